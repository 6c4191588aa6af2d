package dev.refundfence.engine.scenarios;

import static dev.refundfence.core.EarlierRefund.ID_UNKNOWN;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.refund.RejectionCode.HISTORY_INVALID;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.OperationKey;
import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.intake.RegistrationResult;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.scenarios.DashboardProvider.Refund;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidPaymentRequest;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The earlier refunds of a registration count, are seen by the shop, and are never paid again under their keys. */
@Tag("service")
@Tag("slow")
class RefundHistoryTest extends PaymentWithAPast {

    private static final Instant LONG_AGO = Instant.parse("2020-06-03T12:00:00Z");

    private final Refund old = provider.make(null, 3_000);
    private final EarlierRefund whole = new EarlierRefund(3_000, LONG_AGO, old.id, key("old"));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void request_with_key_of_imported_refund_is_not_paid_again(boolean readable) {
        isReadable = readable;
        register(whole);

        assertIsAnsweredAsPaid(ask("old", 3_000));
        assertThat(ask("old", 2_500)).isInstanceOf(IntakeResult.Conflict.class);
        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
    }

    @Test
    void refund_is_not_sent_if_the_caller_lists_it_among_past_refunds() {
        assertIsAnsweredAsPaid(ask("old", 3_000, payment(charge, null, whole)));
    }

    private static void assertIsAnsweredAsPaid(IntakeResult answer) {
        assertThat(answer)
                .isInstanceOfSatisfying(
                        IntakeResult.AlreadyAccepted.class,
                        repeat -> assertThat(repeat.refund().state()).isEqualTo(RefundState.SUCCEEDED));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void new_refund_with_same_amount_as_imported_one_needs_no_review(boolean hasKey) {
        register(hasKey ? whole : new EarlierRefund(3_000, null, null, null));

        assertThat(work(accepted("new", 3_000))).isEqualTo("succeeded");
        assertThat(books.cases()).isEmpty();
        assertThat(books.balance().refundableMinor()).isEqualTo(4_000);
    }

    @Test
    void refund_imported_twice_and_reported_by_webhook_counts_once() {
        isReadable = false;
        register(whole);
        webhook(old);

        assertThat(register(whole)).isInstanceOf(RegistrationResult.AlreadyRegistered.class);
        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
    }

    @Test
    void registering_a_payment_again_keeps_its_imported_refunds() {
        register(whole);
        register();

        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
    }

    @Test
    void possible_duplicate_is_sent_after_an_import_proves_it_is_not_a_duplicate() {
        register();
        long job = accepted("new", 3_000);
        assertThat(work(job)).isEqualTo("manual_review");

        register(whole);

        assertThat(work(job)).isEqualTo("succeeded");
    }

    @Test
    void possible_duplicate_still_needs_review_if_the_imported_refund_has_no_key() {
        isReadable = false;
        register();
        long job = accepted("new", 3_000);

        register(new EarlierRefund(3_000, LONG_AGO, old.id, null));

        assertThat(work(job)).isEqualTo("manual_review");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refund_paid_by_the_old_system_is_not_sent_again_even_if_the_amounts_differ(boolean readable) {
        isReadable = readable;
        old.madeBy = LONG_AGO;
        register();
        long job = accepted("old", 2_500);

        register(whole);
        webhook(old);

        assertThat(work(job)).isEqualTo("manual_review");
        assertThat(sentTo).isEmpty();
    }

    @Test
    void refund_paid_by_the_old_system_is_not_sent_even_if_operators_approved_it() {
        register();
        long job = accepted("old", 3_000);
        assertThat(work(job)).isEqualTo("manual_review");
        books.resolve(job, Resolution.BOTH_OWED, Proposal.Details.NONE);

        register(whole);

        String state = work(job);
        assertThat(provider.refunds).containsExactly(old);
        assertThat(state).isEqualTo("manual_review");
    }

    @Test
    void dashboard_refund_is_not_mistaken_for_an_imported_refund_of_the_same_amount() {
        isReadable = false;
        register();
        long job = accepted("paid-in-the-dashboard", 3_000);
        Refund byHand = provider.make(null, 3_000);
        byHand.madeBy = LONG_AGO.plusSeconds(3_600);
        webhook(byHand);
        assertThat(work(job)).isEqualTo("manual_review");

        // The export is older than the dashboard's refund, and the old refund is older than our webhooks.
        assertIsInvalid("[0].provider_refund_id is required", new EarlierRefund(3_000, LONG_AGO, null, key("old")));
        register(whole);

        assertThat(books.balance().refundableMinor()).isEqualTo(1_000);
        String state = work(job);
        assertThat(provider.refunds).containsExactly(old, byHand);
        assertThat(state).isEqualTo("manual_review");
    }

    @Test
    void import_needs_a_refund_id_if_it_could_be_confused_with_a_dashboard_refund() {
        isReadable = false;
        register();
        store.cancel(store.rows.key(accepted("cancelled", 3_000)));
        Refund byHand = provider.make(null, 3_000);
        byHand.madeBy = LONG_AGO.plusSeconds(3_600);
        webhook(byHand);

        assertIsInvalid("[0].provider_refund_id is required", new EarlierRefund(3_000, LONG_AGO, null, key("old")));

        assertThat(work(accepted("asked-again", 3_000))).isEqualTo("manual_review");
        assertThat(sentTo).isEmpty();
    }

    @Test
    void waiting_refund_goes_to_review_when_an_import_shows_it_was_already_paid() {
        isReadable = false;
        register(new EarlierRefund(3_000, LONG_AGO, old.id, null));
        long job = accepted("old", 3_000);

        register(whole);

        assertThat(work(job)).isEqualTo("manual_review");
        assertThat(sentTo).isEmpty();
    }

    @Test
    void imported_refund_is_counted_separately_from_a_refund_that_we_are_sending() {
        isReadable = false;
        register();
        long job = accepted("old", 3_000);
        duringSend = () -> {
            register(whole);
            assertThat(books.balance().refundableMinor()).isEqualTo(4_000);
        };

        work(job);

        assertThat(sentTo).hasSize(1);
    }

    @Test
    void we_send_a_refund_that_the_old_system_failed_to_pay() {
        isReadable = false;
        register();
        long job = accepted("old", 3_000);
        register(whole);

        old.status = ReportedRefund.Status.FAILED;
        webhook(old);

        assertThat(work(job)).isEqualTo("succeeded");
    }

    @Test
    void operator_is_alerted_if_an_import_reveals_that_a_refund_was_paid_twice() {
        isReadable = false;
        register();
        work(accepted("old", 3_000));

        register(whole);

        assertThat(books.cases()).singleElement().asString().contains("paid_twice");
    }

    @Test
    void detects_a_double_refund_even_if_the_imported_refund_has_no_id() {
        isReadable = false;
        register();
        work(accepted("old", 3_000));

        register(new EarlierRefund(3_000, LONG_AGO, ID_UNKNOWN, key("old")));

        assertThat(books.balance().refundableMinor()).isEqualTo(4_000);
        assertThat(books.cases()).singleElement().asString().contains("paid_twice");
    }

    @Test
    void imported_refund_reduces_the_balance_even_if_our_refund_with_the_same_key_failed() {
        isReadable = false;
        register();
        work(accepted("old", 3_000));
        Refund ours = provider.refunds.getLast();
        ours.status = ReportedRefund.Status.FAILED;
        webhook(ours);

        register(new EarlierRefund(3_000, LONG_AGO, ID_UNKNOWN, key("old")));

        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
    }

    @Test
    void importing_a_failed_refund_again_does_not_reduce_the_balance() {
        isReadable = false;
        register(whole);
        old.status = ReportedRefund.Status.FAILED;
        webhook(old);

        assertThat(register(whole)).isInstanceOf(RegistrationResult.AlreadyRegistered.class);
        assertThat(books.balance().refundableMinor()).isEqualTo(10_000);
    }

    @Test
    void rejects_imported_refunds_that_exceed_captured_amount() {
        isReadable = false;

        assertIsInvalid("110.00 EUR would be refunded", whole, new EarlierRefund(8_000, null, ID_UNKNOWN, null));
    }

    @Test
    void refund_that_we_cannot_look_up_is_imported_without_its_id_only_on_purpose() {
        isReadable = false;
        var withoutId = new EarlierRefund(3_000, LONG_AGO, null, null);

        assertIsInvalid("[0].provider_refund_id is required, because we cannot look", withoutId);
        assertThat(ask("new", 100, payment(id, euros(10_000), withoutId))).isInstanceOf(IntakeResult.Rejected.class);

        register(new EarlierRefund(3_000, LONG_AGO, ID_UNKNOWN, null), new EarlierRefund(500, null, ID_UNKNOWN, null));
        assertThat(register(withoutId)).as("a repeat").isInstanceOf(RegistrationResult.AlreadyRegistered.class);
        assertThat(books.balance().refundableMinor()).isEqualTo(6_500);
    }

    @Test
    void rejects_imported_refund_that_provider_does_not_list() {
        assertIsInvalid("[1]: the provider lists no such", whole, new EarlierRefund(500, null, null, null));
    }

    @Test
    void rejects_imported_refund_if_the_provider_shows_a_different_amount() {
        assertIsInvalid("[0].amount_minor", new EarlierRefund(2_500, null, old.id, null));
    }

    @Test
    void rejects_imported_refund_that_failed_at_provider() {
        old.status = ReportedRefund.Status.FAILED;

        assertIsInvalid("this refund was not paid", whole);
    }

    @Test
    void rejects_imported_refund_dated_in_the_future() {
        var future = Instant.parse("2999-01-01T00:00:00Z");

        assertIsInvalid("[0].refunded_at", new EarlierRefund(3_000, future, old.id, null));
    }

    @Test
    void rejects_imported_refund_that_belongs_to_another_payment() {
        isReadable = false;
        registrations.register(
                new ValidPaymentRequest(SHOP, key("other"), at(key("other")), euros(10_000), List.of(whole)));

        assertIsInvalid("a refund of another payment", new EarlierRefund(3_000, null, old.id, null));
        assertIsInvalid("cannot be used for two payments", new EarlierRefund(3_000, null, null, key("old")));
    }

    @Test
    void imported_refund_cannot_change_key_or_amount() {
        isReadable = false;
        register(whole);

        assertIsInvalid("has the key", new EarlierRefund(3_000, null, old.id, key("renamed")));
        assertIsInvalid("cannot change", new EarlierRefund(2_500, null, null, key("old")));
    }

    @Test
    void rejected_import_does_not_change_the_amount_of_the_payment() {
        registrations.register(payment(id, euros(4_000)));

        assertIsInvalid("lists no such", new EarlierRefund(500, null, null, null));
    }

    private void assertIsInvalid(String message, EarlierRefund... history) {
        assertRejectedWhole(() -> register(history), HISTORY_INVALID, message);
    }

    @Test
    void refund_import_stores_nothing_while_provider_is_unavailable() {
        isDown = true;

        assertRejectedWhole(() -> register(whole), RejectionCode.PROVIDER_UNAVAILABLE, "retry the same request");
    }

    @Test
    void caller_cannot_take_over_the_payment_of_another_caller() {
        register();
        var theirs = new ValidPaymentRequest(new Caller("stranger"), charge, at(charge), euros(99_999), List.of(whole));

        assertRejectedWhole(() -> registrations.register(theirs), RejectionCode.PAYMENT_CONFLICT, "another caller");
        assertRejectedWhole(
                () -> registrations.findOrRegister(theirs, new OperationKey("theirs")),
                RejectionCode.PAYMENT_CONFLICT,
                "another caller");
        assertThat(ask("theirs", 100, new ValidPaymentRequest(theirs.caller(), charge, at(charge), null)))
                .isInstanceOf(IntakeResult.Rejected.class);
    }

    @Test
    void refunds_by_payment_id_and_by_charge_id_share_one_balance() {
        register(whole);

        assertThat(ask("by-charge", 2_500, new ValidPaymentRequest(SHOP, charge, at(charge), null)))
                .isInstanceOf(IntakeResult.Accepted.class);
        assertThat(books.balance().refundableMinor()).isEqualTo(4_500);
    }

    @Test
    void concurrent_imports_of_the_same_refund_reduce_the_balance_only_once() {
        isReadable = false;

        List<RegistrationResult> answers = Concurrently.run(
                Collections.nCopies(4, () -> register(new EarlierRefund(3_000, null, ID_UNKNOWN, null))));

        assertThat(answers)
                .filteredOn(RegistrationResult.Registered.class::isInstance)
                .hasSize(1);
        assertThat(answers)
                .filteredOn(RegistrationResult.AlreadyRegistered.class::isInstance)
                .hasSize(3);
        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
    }

    @Test
    void registration_is_rejected_if_another_caller_registers_same_payment_first() {
        var stranger = new Caller("stranger");
        duringRead = () -> registrations.register(new ValidPaymentRequest(stranger, id, at(id), euros(10_000)));

        assertThat(register(whole)).isInstanceOf(RegistrationResult.Rejected.class);
        assertThat(store.payments.find(SHOP, id)).isEmpty();
        assertThat(store.payments.find(stranger, id).orElseThrow().refundableMinor())
                .isEqualTo(10_000);
    }

    @Test
    void rejects_importing_a_recent_refund_without_proof_that_it_was_paid() {
        isReadable = false;
        assertIsInvalid("[0].operation_key: nothing shows", new EarlierRefund(3_000, null, null, key("new")));
        assertIsInvalid("[0].operation_key: nothing shows", new EarlierRefund(3_000, Instant.now(), null, key("new")));

        var carried = payment(id, euros(10_000), new EarlierRefund(3_000, LONG_AGO, ID_UNKNOWN, key("old")));
        assertThat(ask("old", 3_000, carried)).isInstanceOf(IntakeResult.Rejected.class);
        registrations.register(carried);
        assertIsAnsweredAsPaid(ask("old", 3_000, carried));
    }

    @Test
    void refund_is_still_sent_if_an_import_wrongly_claims_it_was_paid() {
        isReadable = false;
        register();
        long job = accepted("new", 2_000);
        var row = new EarlierRefund(2_000, null, null, key("new"));

        assertIsInvalid("nothing shows", row);

        assertThat(work(job)).isEqualTo("succeeded");
        assertThat(register(row)).isInstanceOf(RegistrationResult.AlreadyRegistered.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void manual_payout_is_counted_separately_from_a_refund_of_the_same_amount(boolean hasKey) {
        var transfer = new EarlierRefund(3_000, null, null, hasKey ? key("transfer") : null, true);
        register(transfer);
        register(transfer, whole);

        assertThat(work(accepted("new", 3_000))).isEqualTo("succeeded");
        assertThat(books.cases()).isEmpty();
        assertThat(books.balance().refundableMinor()).isEqualTo(1_000);
    }

    @Test
    void failed_refund_paid_manually_is_not_paid_again() {
        old.status = ReportedRefund.Status.FAILED;
        register(new EarlierRefund(3_000, LONG_AGO, null, key("old"), true));

        assertIsAnsweredAsPaid(ask("old", 3_000));
        assertThat(work(accepted("new", 7_000))).isEqualTo("succeeded");
    }

    @Test
    void refund_still_pending_at_provider_can_be_imported() {
        old.status = ReportedRefund.Status.PENDING;
        register(whole);

        assertThat(work(accepted("new", 3_000))).isEqualTo("succeeded");
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void waiting_refund_is_not_sent_after_its_manual_payout_is_imported() {
        register(whole);
        long job = accepted("new", 2_000);
        register(whole, new EarlierRefund(2_000, null, null, key("new"), true));

        assertThat(work(job)).isEqualTo("manual_review");
        assertThat(sentTo).isEmpty();
    }

    @Test
    void reimporting_a_refund_as_a_manual_payout_does_not_count_it_twice() {
        isReadable = false;
        register(new EarlierRefund(3_000, LONG_AGO, ID_UNKNOWN, key("old")));
        register(new EarlierRefund(3_000, LONG_AGO, null, key("old"), true));

        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
    }

    @Test
    void rejects_manual_payouts_above_captured_amount() {
        assertIsInvalid("110.00 EUR would be refunded", whole, new EarlierRefund(8_000, null, null, null, true));
    }

    @Test
    void rejects_a_request_that_claims_without_proof_that_the_refund_was_already_paid() {
        var carried = payment(id, euros(10_000), new EarlierRefund(3_000, null, null, key("new")));

        assertThat(ask("new", 3_000, carried)).isInstanceOf(IntakeResult.Rejected.class);
    }

    @Test
    void import_detects_a_refund_that_was_paid_both_manually_and_through_the_provider() {
        isReadable = false;
        register(new EarlierRefund(3_000, LONG_AGO, old.id, key("old")));

        register(new EarlierRefund(3_000, LONG_AGO, null, key("old"), true));

        assertThat(books.balance().refundableMinor()).isEqualTo(4_000);
        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void imported_refund_cannot_be_changed_into_a_manual_payout_if_it_has_no_key() {
        isReadable = false;
        register(new EarlierRefund(3_000, LONG_AGO, ID_UNKNOWN, null));

        assertIsInvalid("declared before", new EarlierRefund(3_000, LONG_AGO, null, null, true));
    }
}
