package dev.refundfence.engine.scenarios;

import static dev.refundfence.core.EarlierRefund.ID_UNKNOWN;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.refund.RejectionCode.PAYMENT_CONFLICT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.intake.RegistrationResult;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidPaymentRequest;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A registration can grow or be corrected, and no refund then leaves twice or leaves the wrong payment. */
@Tag("service")
@Tag("slow")
class PaymentCorrectionTest extends PaymentWithAPast {

    private final String wrongId = key("wrong");

    private RegistrationResult correct(long minor) {
        return corrections.correct(payment(id, euros(minor)));
    }

    @Test
    void registering_payment_again_can_raise_but_not_lower_captured_amount() {
        registrations.register(payment(id, euros(4_000)));
        register();
        registrations.register(payment(id, euros(4_000)));

        assertThat(books.balance().refundableMinor()).isEqualTo(10_000);
    }

    @Test
    void refund_above_registered_amount_is_accepted_if_provider_captured_more() {
        registrations.register(payment(id, euros(4_000)));

        assertThat(work(accepted("second-parcel", 6_000))).isEqualTo("succeeded");
    }

    @Test
    void refund_rejected_during_provider_outage_is_accepted_on_retry() {
        registrations.register(payment(id, euros(4_000)));
        isDown = true;
        assertThat(ask("second-parcel", 6_000)).isInstanceOf(IntakeResult.Rejected.class);
        isDown = false;

        assertThat(ask("second-parcel", 6_000)).isInstanceOf(IntakeResult.Accepted.class);
    }

    @Test
    void registering_payment_again_cannot_change_currency_or_provider_payment_id() {
        register();

        assertRejectedWhole(
                () -> registrations.register(payment(id, new Money(20_000, "USD"))), PAYMENT_CONFLICT, "correction");
        assertRejectedWhole(
                () -> registrations.register(payment(wrongId, euros(20_000))), PAYMENT_CONFLICT, "correction");
    }

    @Test
    void waiting_refund_uses_corrected_payment_id() {
        registrations.register(payment(wrongId, euros(10_000)));
        long job = accepted("waits", 3_000);

        correct(10_000);

        assertThat(work(job)).isEqualTo("succeeded");
        assertThat(sentTo).containsExactly(id);
    }

    @Test
    void correcting_the_payment_id_just_before_sending_causes_no_duplicate_refund() {
        provider.make(null, 3_000);
        registrations.register(payment(wrongId, euros(10_000)));
        long job = accepted("paid-in-the-dashboard", 3_000);
        duringRead = () -> correct(10_000);

        assertThat(work(job)).isEqualTo("manual_review");
        assertThat(sentTo).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refund_needs_new_review_after_payment_id_is_corrected(boolean decidesFirst) {
        captured = 9_000;
        registrations.register(payment(wrongId, euros(10_000)));
        long job = accepted("waits", 3_000);
        assertThat(work(job)).isEqualTo("manual_review");
        Runnable sendAgain = () -> books.resolve(job, Resolution.SEND_AGAIN, Proposal.Details.NONE);
        List<Runnable> steps = List.of(sendAgain, () -> correct(10_000));

        (decidesFirst ? steps : steps.reversed()).forEach(Runnable::run);

        assertThat(work(job)).isEqualTo("manual_review");
        assertThat(sentTo).isEmpty();

        sendAgain.run();
        assertThat(work(job)).isEqualTo("succeeded");
    }

    @Test
    void balance_is_recalculated_when_the_payment_id_is_corrected() {
        registrations.register(payment(wrongId, euros(10_000)));
        webhook(provider.make(null, 3_000));

        correct(10_000);
        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);

        corrections.correct(payment(wrongId, euros(10_000)));
        assertThat(books.balance().refundableMinor()).isEqualTo(10_000);
    }

    /** The provider takes 30.00 for the wrong id, and then fails that refund. */
    private DashboardProvider.Refund rejectedLater() {
        registrations.register(payment(wrongId, euros(10_000)));
        long job = accepted("rejected", 3_000);
        String providerKey = store.rows.job(job).getProviderKey();
        duringSend = () -> provider.make(providerKey, 3_000).status = ReportedRefund.Status.PENDING;
        books.turn(job);
        duringSend = () -> {};
        assertRejectedWhole(() -> correct(10_000), PAYMENT_CONFLICT, "was sent");
        DashboardProvider.Refund refund = provider.withKey(providerKey);
        refund.status = ReportedRefund.Status.FAILED;
        reportForWrongId(refund);
        assertThat(work(job)).isEqualTo("failed");
        return refund;
    }

    private void reportForWrongId(DashboardProvider.Refund refund) {
        var reported =
                new ReportedRefund(refund.id, List.of(wrongId), euros(refund.minor), refund.status, refund.madeBy);
        books.inbox.store(
                new Origin(StoreFixture.LEDGER, id, ReportSource.EVENT, Origin.Grade.PROOF, true),
                new ProviderEvent(
                        refund.id + refund.status,
                        new ProviderEvent.RefundRef(refund.key, refund.id),
                        send -> reported.outcome(),
                        new Response(refund.status.name(), euros(refund.minor), "{}"),
                        reported));
    }

    @Test
    void payment_id_can_be_corrected_after_a_failed_refund() {
        rejectedLater();

        assertRejectedWhole(
                () -> corrections.correct(payment(id, new Money(10_000, "USD"))),
                PAYMENT_CONFLICT,
                "may have accepted a refund");
        assertThat(correct(10_000)).isInstanceOf(RegistrationResult.AlreadyRegistered.class);
        assertThat(work(accepted("again", 3_000))).isEqualTo("succeeded");
        assertThat(paid()).containsExactly(0L, 3_000L);
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void retry_needs_review_if_the_original_refund_succeeds_under_the_wrong_payment_id() {
        DashboardProvider.Refund rejected = rejectedLater();
        correct(10_000);
        long again = accepted("again", 3_000);

        reportForWrongId(new DashboardProvider.Refund(rejected.id + "-late", rejected.key, 3_000));

        assertThat(books.cases()).containsExactly("succeeded_after_failed");
        assertThat(work(again)).isEqualTo("manual_review");
        assertThat(sentTo).containsExactly(wrongId);
    }

    @Test
    void retry_is_not_sent_if_failed_refund_succeeds_late() {
        isReadable = false;
        DashboardProvider.Refund rejected = rejectedLater();
        correct(10_000);
        long again = accepted("again", 3_000);

        rejected.status = ReportedRefund.Status.SUCCEEDED;
        rejected.madeBy = Instant.now().plusSeconds(3_600);
        reportForWrongId(rejected);

        assertThat(work(again)).isNotEqualTo("succeeded");
        assertThat(sentTo).containsExactly(wrongId);
    }

    @Test
    void payment_id_cannot_be_corrected_after_refund_was_sent() {
        registrations.register(payment(wrongId, euros(10_000)));
        work(accepted("sent", 3_000));

        assertRejectedWhole(() -> correct(10_000), PAYMENT_CONFLICT, "was sent");
    }

    @Test
    void payment_id_cannot_change_after_its_refund_history_is_imported() {
        isReadable = false;
        registrations.register(payment(wrongId, euros(10_000), new EarlierRefund(3_000, null, ID_UNKNOWN, null)));

        assertRejectedWhole(() -> correct(10_000), PAYMENT_CONFLICT, "earlier refunds");
    }

    @Test
    void payment_id_cannot_change_after_a_refund_is_imported_as_paid() {
        DashboardProvider.Refund old = provider.make(null, 3_000);
        register();
        long job = accepted("old", 3_000);
        work(job);
        register(new EarlierRefund(3_000, null, old.id, key("old")));

        RegistrationResult answer = corrections.correct(payment(key("second-capture"), euros(10_000)));

        work(job);
        assertThat(provider.refunds).containsExactly(old);
        assertThat(answer).isInstanceOf(RegistrationResult.Rejected.class);
    }

    @Test
    void payment_becomes_disputed_if_its_corrected_id_has_an_open_dispute() {
        isReadable = false;
        register();
        books.inbox.store(books.source(), new Dispute("dp", List.of(id), Dispute.Status.OPEN, euros(3_000), null));

        corrections.correct(payment(wrongId, euros(10_000)));
        assertThat(books.balance().disputed()).isFalse();

        correct(10_000);
        assertThat(books.balance().disputed()).isTrue();
    }

    @Test
    void currency_cannot_change_while_refund_is_open() {
        register();
        accepted("open", 3_000);

        assertRejectedWhole(
                () -> corrections.correct(payment(id, new Money(10_000, "USD"))), PAYMENT_CONFLICT, "open refund");
    }

    @Test
    void captured_amount_cannot_drop_below_refunded_amount() {
        register();
        work(accepted("sent", 3_000));

        assertRejectedWhole(() -> correct(2_999), RejectionCode.AMOUNT_INVALID, "1 too low");
        assertThat(correct(3_000)).isInstanceOf(RegistrationResult.AlreadyRegistered.class);
    }

    @Test
    void refund_waits_in_review_while_it_exceeds_corrected_captured_amount() {
        register();
        long job = accepted("waits", 3_000);

        correct(2_000);
        assertThat(work(job)).isEqualTo("manual_review");

        register();
        assertThat(work(job)).isEqualTo("succeeded");
    }

    @Test
    void corrected_payment_id_must_not_belong_to_another_caller() {
        register();
        var stranger = new Caller("stranger");
        registrations.register(new ValidPaymentRequest(stranger, id, at(wrongId), euros(10_000)));

        assertRejectedWhole(
                () -> corrections.correct(new ValidPaymentRequest(stranger, id, at(charge), euros(99_999))),
                PAYMENT_CONFLICT,
                "another caller");
    }

    @Test
    void unregistered_payment_cannot_be_corrected() {
        assertRejectedWhole(() -> correct(10_000), RejectionCode.PAYMENT_UNKNOWN, "register it first");
        assertThat(store.payments.find(SHOP, id)).isEmpty();
    }

    @Test
    void provider_payment_id_cannot_be_corrected_once_a_refund_request_has_included_it() {
        String wrong = key("wrong");
        registrations.register(payment(wrong, euros(10_000)));
        assertThat(ask("k", 3_000, new ValidPaymentRequest(SHOP, wrong, at(wrong), null)))
                .isInstanceOf(IntakeResult.Accepted.class);

        assertRejectedWhole(
                () -> correct(10_000),
                RejectionCode.PAYMENT_CONFLICT,
                "was requested with the old provider_payment_id");
    }
}
