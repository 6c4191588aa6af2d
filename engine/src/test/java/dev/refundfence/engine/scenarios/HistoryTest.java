package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.refund.RejectionCode.HISTORY_INVALID;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.OperationKey;
import dev.refundfence.engine.Together;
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
class HistoryTest extends PaymentWithAPast {

    private static final Instant LONG_AGO = Instant.parse("2020-06-03T12:00:00Z");

    private final Refund old = provider.make(null, 3_000);
    private final EarlierRefund whole = new EarlierRefund(3_000, LONG_AGO, old.id, key("old"));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_replayed_key_answers_as_the_old_refund_and_pays_nothing(boolean readable) {
        isReadable = readable;
        register(whole);

        assertIsAnsweredAsPaid(ask("old", 3_000));
        assertThat(ask("old", 2_500)).isInstanceOf(IntakeResult.Conflict.class);
        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
    }

    @Test
    void a_request_may_carry_the_history_that_has_its_own_key() {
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
    void an_equal_refund_under_a_new_key_needs_nobody(boolean hasKey) {
        register(hasKey ? whole : new EarlierRefund(3_000, null, null, null));

        assertThat(work(accepted("new", 3_000))).isEqualTo("succeeded");
        assertThat(books.cases()).isEmpty();
        assertThat(books.balance().refundableMinor()).isEqualTo(4_000);
    }

    @Test
    void a_repeated_declaration_and_the_webhook_count_the_refund_once() {
        isReadable = false;
        register(whole);
        webhook(old);

        assertThat(register(whole)).isInstanceOf(RegistrationResult.AlreadyRegistered.class);
        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
    }

    @Test
    void a_shorter_history_takes_nothing_back() {
        register(whole);
        register();

        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
    }

    @Test
    void a_late_declaration_with_its_key_ends_the_review_that_the_old_refund_has_caused() {
        register();
        long job = accepted("new", 3_000);
        assertThat(work(job)).isEqualTo("manual_review");

        register(whole);

        assertThat(work(job)).isEqualTo("succeeded");
    }

    @Test
    void a_late_declaration_without_a_key_is_not_seen() {
        isReadable = false;
        register();
        long job = accepted("new", 3_000);

        register(new EarlierRefund(3_000, LONG_AGO, old.id, null));

        assertThat(work(job)).isEqualTo("manual_review");
    }

    @Test
    void a_key_that_both_systems_were_asked_for_is_not_sent() {
        isReadable = false;
        register();
        long job = accepted("old", 3_000);

        register(whole);

        assertThat(work(job)).isEqualTo("manual_review");
        assertThat(sentTo).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_key_that_the_old_system_has_paid_with_another_amount_is_not_sent(boolean readable) {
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
    void a_declared_key_outweighs_the_earlier_answer_that_both_are_owed() {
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
    void match_by_amount_and_date_does_not_end_a_review() {
        isReadable = false;
        register();
        long job = accepted("paid-in-the-dashboard", 3_000);
        Refund byHand = provider.make(null, 3_000);
        byHand.madeBy = LONG_AGO.plusSeconds(3_600);
        webhook(byHand);
        assertThat(work(job)).isEqualTo("manual_review");

        // The export is older than the dashboard's refund, and the old refund is older than our webhooks.
        assertIsInvalid("[0].provider_refund_id is needed", new EarlierRefund(3_000, LONG_AGO, null, key("old")));
        register(whole);

        assertThat(books.balance().refundableMinor()).isEqualTo(1_000);
        String state = work(job);
        assertThat(provider.refunds).containsExactly(old, byHand);
        assertThat(state).isEqualTo("manual_review");
    }

    @Test
    void a_match_by_amount_and_date_does_not_clear_money_that_may_have_paid_a_cancelled_refund() {
        isReadable = false;
        register();
        store.cancels.cancel(store.rows.key(accepted("cancelled", 3_000)));
        Refund byHand = provider.make(null, 3_000);
        byHand.madeBy = LONG_AGO.plusSeconds(3_600);
        webhook(byHand);

        assertIsInvalid("[0].provider_refund_id is needed", new EarlierRefund(3_000, LONG_AGO, null, key("old")));

        assertThat(work(accepted("asked-again", 3_000))).isEqualTo("manual_review");
        assertThat(sentTo).isEmpty();
    }

    @Test
    void a_key_that_is_added_to_the_history_stops_its_waiting_replay() {
        isReadable = false;
        register(new EarlierRefund(3_000, LONG_AGO, old.id, null));
        long job = accepted("old", 3_000);

        register(whole);

        assertThat(work(job)).isEqualTo("manual_review");
        assertThat(sentTo).isEmpty();
    }

    @Test
    void a_declaration_frees_no_reservation_of_a_refund_whose_send_is_under_way() {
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
    void the_failure_of_the_old_systems_refund_does_not_fail_ours_of_the_same_key() {
        isReadable = false;
        register();
        long job = accepted("old", 3_000);
        register(whole);

        old.status = ReportedRefund.Status.FAILED;
        webhook(old);

        assertThat(work(job)).isEqualTo("succeeded");
    }

    @Test
    void a_key_that_both_systems_have_paid_is_a_case() {
        isReadable = false;
        register();
        work(accepted("old", 3_000));

        register(whole);

        assertThat(books.cases()).singleElement().asString().contains("paid_twice");
    }

    @Test
    void an_old_refund_without_an_id_is_not_mistaken_for_our_returned_refund_of_its_key() {
        isReadable = false;
        register();
        work(accepted("old", 3_000));
        Refund ours = provider.refunds.getLast();
        ours.status = ReportedRefund.Status.FAILED;
        webhook(ours);

        register(new EarlierRefund(3_000, LONG_AGO, null, key("old")));

        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
    }

    @Test
    void an_old_refund_that_comes_back_frees_its_money_and_a_repeat_does_not_revive_it() {
        isReadable = false;
        register(whole);
        old.status = ReportedRefund.Status.FAILED;
        webhook(old);

        assertThat(register(whole)).isInstanceOf(RegistrationResult.AlreadyRegistered.class);
        assertThat(books.balance().refundableMinor()).isEqualTo(10_000);
    }

    @Test
    void a_history_above_the_capture_is_rejected() {
        isReadable = false;

        assertIsInvalid("110.00 EUR would be refunded", whole, new EarlierRefund(8_000, null, null, null));
    }

    @Test
    void a_refund_that_the_provider_does_not_list_is_rejected() {
        assertIsInvalid("[1]: the provider lists no such", whole, new EarlierRefund(500, null, null, null));
    }

    @Test
    void another_amount_than_the_providers_is_rejected() {
        assertIsInvalid("[0].amount_minor", new EarlierRefund(2_500, null, old.id, null));
    }

    @Test
    void a_refund_that_has_failed_is_rejected() {
        old.status = ReportedRefund.Status.FAILED;

        assertIsInvalid("has paid nothing", whole);
    }

    @Test
    void a_date_in_the_future_is_rejected() {
        var future = Instant.parse("2999-01-01T00:00:00Z");

        assertIsInvalid("[0].refunded_at", new EarlierRefund(3_000, future, old.id, null));
    }

    @Test
    void another_payments_refund_or_key_is_rejected() {
        isReadable = false;
        registrations.register(
                new ValidPaymentRequest(SHOP, key("other"), at(key("other")), euros(10_000), List.of(whole)));

        assertIsInvalid("a refund of another payment", new EarlierRefund(3_000, null, old.id, null));
        assertIsInvalid("each key has one payment", new EarlierRefund(3_000, null, null, key("old")));
    }

    @Test
    void a_declared_refund_keeps_its_key_and_its_amount() {
        isReadable = false;
        register(whole);

        assertIsInvalid("has the key", new EarlierRefund(3_000, null, old.id, key("renamed")));
        assertIsInvalid("cannot change", new EarlierRefund(2_500, null, null, key("old")));
    }

    @Test
    void a_rejected_history_does_not_raise_the_capture_that_came_with_it() {
        registrations.register(payment(id, euros(4_000)));

        assertIsInvalid("lists no such", new EarlierRefund(500, null, null, null));
    }

    private void assertIsInvalid(String message, EarlierRefund... history) {
        assertRejectedWhole(() -> register(history), HISTORY_INVALID, message);
    }

    @Test
    void nothing_is_stored_while_the_provider_cannot_confirm_the_history() {
        isDown = true;

        assertRejectedWhole(() -> register(whole), RejectionCode.PROVIDER_UNAVAILABLE, "repeat the same request");
    }

    @Test
    void another_caller_cannot_reach_the_payment_by_its_charge_id() {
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
    void both_forms_of_an_id_share_one_balance() {
        register(whole);

        assertThat(ask("by-charge", 2_500, new ValidPaymentRequest(SHOP, charge, at(charge), null)))
                .isInstanceOf(IntakeResult.Accepted.class);
        assertThat(books.balance().refundableMinor()).isEqualTo(4_500);
    }

    @Test
    void racing_registrations_count_a_refund_without_id_and_key_once() {
        isReadable = false;

        List<RegistrationResult> answers =
                Together.run(Collections.nCopies(4, () -> register(new EarlierRefund(3_000, null, null, null))));

        assertThat(answers)
                .filteredOn(RegistrationResult.Registered.class::isInstance)
                .hasSize(1);
        assertThat(answers)
                .filteredOn(RegistrationResult.AlreadyRegistered.class::isInstance)
                .hasSize(3);
        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
    }

    @Test
    void a_registration_that_another_caller_overtakes_is_rejected() {
        var stranger = new Caller("stranger");
        duringRead = () -> registrations.register(new ValidPaymentRequest(stranger, id, at(id), euros(10_000)));

        assertThat(register(whole)).isInstanceOf(RegistrationResult.Rejected.class);
        assertThat(store.payments.find(SHOP, id)).isEmpty();
        assertThat(store.payments.find(stranger, id).orElseThrow().refundableMinor())
                .isEqualTo(10_000);
    }

    @Test
    void a_key_that_nobody_can_verify_needs_an_id_or_an_old_date() {
        isReadable = false;
        assertIsInvalid("[0].operation_key: nothing shows", new EarlierRefund(3_000, null, null, key("new")));
        assertIsInvalid("[0].operation_key: nothing shows", new EarlierRefund(3_000, Instant.now(), null, key("new")));

        var carried = payment(id, euros(10_000), new EarlierRefund(3_000, LONG_AGO, null, key("old")));
        assertThat(ask("old", 3_000, carried)).isInstanceOf(IntakeResult.Rejected.class);
        registrations.register(carried);
        assertIsAnsweredAsPaid(ask("old", 3_000, carried));
    }

    @Test
    void an_unsent_request_that_is_listed_as_history_is_still_paid() {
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
    void a_transfer_counts_once_beside_an_equal_refund_at_the_provider(boolean hasKey) {
        var transfer = new EarlierRefund(3_000, null, null, hasKey ? key("transfer") : null, true);
        register(transfer);
        register(transfer, whole);

        assertThat(work(accepted("new", 3_000))).isEqualTo("succeeded");
        assertThat(books.cases()).isEmpty();
        assertThat(books.balance().refundableMinor()).isEqualTo(1_000);
    }

    @Test
    void a_refund_that_failed_and_was_paid_by_transfer_is_not_paid_again() {
        old.status = ReportedRefund.Status.FAILED;
        register(new EarlierRefund(3_000, LONG_AGO, null, key("old"), true));

        assertIsAnsweredAsPaid(ask("old", 3_000));
        assertThat(work(accepted("new", 7_000))).isEqualTo("succeeded");
    }

    @Test
    void a_pending_refund_is_history_too() {
        old.status = ReportedRefund.Status.PENDING;
        register(whole);

        assertThat(work(accepted("new", 3_000))).isEqualTo("succeeded");
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void a_transfer_for_a_waiting_request_stops_its_send() {
        register(whole);
        long job = accepted("new", 2_000);
        register(whole, new EarlierRefund(2_000, null, null, key("new"), true));

        assertThat(work(job)).isEqualTo("manual_review");
        assertThat(sentTo).isEmpty();
    }

    @Test
    void a_declared_refund_that_is_later_marked_as_a_transfer_counts_once() {
        isReadable = false;
        register(new EarlierRefund(3_000, LONG_AGO, null, key("old")));
        register(new EarlierRefund(3_000, LONG_AGO, null, key("old"), true));

        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
    }

    @Test
    void transfers_above_the_capture_are_rejected() {
        assertIsInvalid("110.00 EUR would be refunded", whole, new EarlierRefund(8_000, null, null, null, true));
    }

    @Test
    void an_equal_refund_at_the_provider_does_not_pay_a_request_that_lists_itself() {
        var carried = payment(id, euros(10_000), new EarlierRefund(3_000, null, null, key("new")));

        assertThat(ask("new", 3_000, carried)).isInstanceOf(IntakeResult.Rejected.class);
    }

    @Test
    void a_transfer_in_place_of_a_declared_refund_with_an_id_counts_beside_it_until_that_is_known_to_have_failed() {
        isReadable = false;
        register(new EarlierRefund(3_000, LONG_AGO, old.id, key("old")));

        register(new EarlierRefund(3_000, LONG_AGO, null, key("old"), true));

        assertThat(books.balance().refundableMinor()).isEqualTo(4_000);
        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void a_refund_without_a_key_is_not_counted_again_as_a_transfer() {
        isReadable = false;
        register(new EarlierRefund(3_000, LONG_AGO, null, null));

        assertIsInvalid("declared before", new EarlierRefund(3_000, LONG_AGO, null, null, true));
    }
}
