package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.OUTBOX_EVENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.Together;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.fence.Jobs;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ProviderContract.Capabilities;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.IntakeResult.Accepted;
import dev.refundfence.refund.IntakeResult.AlreadyAccepted;
import dev.refundfence.refund.IntakeResult.Conflict;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.refund.ValidRefundRequest.Extras;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class RefundIntakeTest {
    static StoreFixture store;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @Test
    void accepted_refund_is_ready_at_once_and_its_amount_is_reserved() {
        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);
        Accepted accepted = (Accepted) store.acceptances.accept(request);
        assertThat(accepted.refund().provider()).isEqualTo("ledger");
        assertThat(accepted.refund().state()).isEqualTo(RefundState.READY);
        assertThat(accepted.refund().dueIn()).isEqualTo(Duration.ZERO);
        long job = accepted.refund().jobId();
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isEqualTo(1_500);
        assertThat(store.rows.causes(job)).containsExactly("accepted");
        assertThat(store.rows.events(job)).containsExactly("refund.accepted");
        assertThat(store.rows.job(job).getProviderKey())
                .isEqualTo(ProviderKey.derive(request.key(), 32).value());
    }

    @Test
    void same_request_again_gets_the_same_refund_and_reserves_nothing() {
        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);
        Accepted first = (Accepted) store.acceptances.accept(request);
        AlreadyAccepted again = (AlreadyAccepted) store.acceptances.accept(request);
        long job = first.refund().jobId();
        assertThat(again.refund().jobId()).isEqualTo(job);
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isEqualTo(1_500);
    }

    @Test
    void reason_and_labels_are_not_part_of_the_meaning_and_the_first_ones_stay() {
        String payment = store.payment();
        ValidRefundRequest first = with(StoreFixture.request("k-labels", payment, eur(1_500)), "broken", "red");
        ValidRefundRequest other = with(StoreFixture.request("k-labels", payment, eur(1_500)), "late", "blue");
        long job = ((Accepted) store.acceptances.accept(first)).refund().jobId();
        assertThat(store.acceptances.accept(other)).isInstanceOf(AlreadyAccepted.class);
        assertThat(store.rows.job(job).getReason()).isEqualTo("broken");
        assertThat(store.rows.job(job).getMetadata()).contains("colour", "red");
    }

    @Test
    void outgoing_event_holds_neither_the_reason_nor_the_labels() {
        ValidRefundRequest request = with(StoreFixture.request(store.payment(), 1_500), "for Ms Miller", "secret");
        long job = ((Accepted) store.acceptances.accept(request)).refund().jobId();
        String payload = store.transactions.read(sql ->
                sql.fetchSingle(OUTBOX_EVENTS, OUTBOX_EVENTS.JOB_ID.eq(job)).getPayload());
        assertThat(payload)
                .contains("\"operation_key\"")
                .doesNotContain("Miller")
                .doesNotContain("secret");
    }

    @Test
    void same_key_with_another_amount_is_a_conflict_and_stores_nothing() {
        String payment = store.payment();
        ValidRefundRequest first = StoreFixture.request("k-conflict", payment, eur(1_500));
        long job = ((Accepted) store.acceptances.accept(first)).refund().jobId();
        ValidRefundRequest other = StoreFixture.request("k-conflict", payment, eur(1_600));
        assertThat(store.acceptances.accept(other))
                .isInstanceOfSatisfying(
                        Conflict.class,
                        conflict -> assertThat(conflict.message())
                                .contains("15.00 EUR for payment " + payment, "ready", "is for 16.00 EUR"));
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isEqualTo(1_500);
    }

    @Test
    void event_of_a_too_large_request_has_what_was_left() {
        ValidRefundRequest request = StoreFixture.request("k-cent", store.payment(6_200, "EUR"), eur(6_201));

        store.acceptances.accept(request);

        String payload = store.transactions.read(sql -> sql.fetchSingle(
                        OUTBOX_EVENTS,
                        OUTBOX_EVENTS.JOB_ID.eq(Objects.requireNonNull(Jobs.find(sql, request.key()))
                                .getId()))
                .getPayload());
        assertThat(payload).containsPattern("\"refundable_minor\": ?6200");
    }

    @Test
    void keys_that_differ_in_case_are_two_refunds() {
        String payment = store.payment();
        assertThat(store.acceptances.accept(StoreFixture.request("k-Case", payment, eur(100))))
                .isInstanceOf(Accepted.class);
        assertThat(store.acceptances.accept(StoreFixture.request("k-case", payment, eur(100))))
                .isInstanceOf(Accepted.class);
    }

    @Test
    void conflict_comes_before_every_fault_of_the_request() {
        store.acceptances.accept(StoreFixture.request("k-first", store.payment(), eur(1_500)));
        IntakeResult answer = store.acceptances.accept(StoreFixture.request("k-first", "pay-nowhere", eur(-1)));
        assertThat(answer).isInstanceOf(Conflict.class);
    }

    @Test
    void faults_of_the_request_are_rejected_in_the_documented_order_and_not_stored() {
        String payment = store.payment();
        assertRejected(StoreFixture.request("pay-nowhere", -1), RejectionCode.PAYMENT_UNKNOWN);
        assertRejected(StoreFixture.request("k-usd", payment, new Money(-1, "USD")), RejectionCode.CURRENCY_MISMATCH);
        assertRejected(StoreFixture.request(payment, 0), RejectionCode.AMOUNT_INVALID);
        assertRejected(StoreFixture.request(payment, -1), RejectionCode.AMOUNT_INVALID);
        assertRejected(StoreFixture.request(payment, Money.MAX_MINOR + 1), RejectionCode.AMOUNT_INVALID);
    }

    @Test
    void amount_with_more_decimals_than_the_provider_takes_is_rejected_and_never_rounded() {
        // The test contract takes TWD without decimals, ISO 4217 has two.
        String payment = store.payment(10_000, "TWD");
        assertRejected(StoreFixture.request("k-twd", payment, new Money(1_550, "TWD")), RejectionCode.AMOUNT_INVALID);
        assertThat(store.acceptances.accept(StoreFixture.request("k-twd", payment, new Money(1_500, "TWD"))))
                .isInstanceOf(Accepted.class);
    }

    @Test
    void part_of_a_payment_is_rejected_where_the_provider_promises_no_partial_refunds() {
        Capabilities wholeOnly = new Capabilities(false, false, Map.of());
        RefundIntake strict =
                StoreFixture.intake(store.transactions, provider -> StoreFixture.CONTRACT.with(wholeOnly));
        String payment = store.payment(10_000, "EUR");
        Rejected part = (Rejected) strict.accept(StoreFixture.request("k-part", payment, eur(9_999)));
        assertThat(part.code()).isEqualTo(RejectionCode.AMOUNT_INVALID);
        assertThat(strict.accept(StoreFixture.request("k-part", payment, eur(10_000))))
                .isInstanceOf(Accepted.class);
    }

    @Test
    void stored_rejection_stays_after_the_balance_changed() {
        String payment = store.payment();
        ValidRefundRequest tooMuch = StoreFixture.request(payment, 10_001);
        Rejected rejected = (Rejected) store.acceptances.accept(tooMuch);
        assertThat(rejected.code()).isEqualTo(RejectionCode.EXCEEDS_REFUNDABLE);
        store.asOwner("UPDATE payments SET captured_minor = 20000 WHERE payment_id = '" + payment + "'");
        assertThat(store.acceptances.accept(tooMuch)).isEqualTo(rejected);
        long job = store.rows.jobId(tooMuch.key());
        assertThat(store.rows.job(job).getFailureCode()).isEqualTo("exceeds_refundable");
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isZero();
        assertThat(store.rows.causes(job)).containsExactly("rejected");
        assertThat(store.rows.events(job)).containsExactly("refund.failed");
    }

    @Test
    void an_open_chargeback_rejects_only_what_would_not_fit_after_a_win() {
        String payment = store.payment();
        var at = store.payments
                .find(StoreFixture.SHOP, payment)
                .orElseThrow()
                .payment()
                .providerRef();
        for (Dispute.Status status : List.of(Dispute.Status.LOST, Dispute.Status.OPEN)) {
            var dispute = new Dispute("dp-" + payment, List.of(at.providerPaymentId()), status, null, null);
            store.transactions.write(sql -> Disputes.storeAndApplyReport(sql, at, dispute, true));
        }
        ValidRefundRequest request = StoreFixture.request(payment, 3_000);

        assertThat(store.acceptances.accept(request))
                .isInstanceOfSatisfying(
                        Accepted.class,
                        held -> assertThat(held.refund().waitsFor()).isEqualTo("held_disputed"));
        assertThat(store.acceptances.accept(StoreFixture.request(payment, 7_001)))
                .isInstanceOfSatisfying(
                        Rejected.class, r -> assertThat(r.code()).isEqualTo(RejectionCode.EXCEEDS_REFUNDABLE));
    }

    @Test
    void a_line_of_a_file_is_held_during_a_dispute() {
        String payment = store.payment();
        store.rows.dispute(payment);

        var terms = new Requester.Batch(1, "ann", true);
        var line = StoreFixture.request(payment, 3_000);

        IntakeResult answer = store.transactions.read(sql -> store.acceptances.acceptPreviewed(sql, line, terms, 0));

        assertThat(((Accepted) answer).refund().waitsFor()).isEqualTo("held_disputed");
    }

    @Test
    void over_refund_by_twenty_concurrent_refunds_never_exceeds_what_was_captured() {
        String payment = store.payment();
        List<IntakeResult> answers = Together.run(IntStream.range(0, 20)
                .mapToObj(i -> Together.call(() -> store.acceptances.accept(StoreFixture.request(payment, 1_500))))
                .toList());
        assertThat(answers).filteredOn(Accepted.class::isInstance).hasSize(6);
        assertThat(answers).filteredOn(Rejected.class::isInstance).hasSize(14);
        assertThat(store.payments.find(StoreFixture.SHOP, payment).orElseThrow().reservedMinor())
                .isEqualTo(9_000);
    }

    @Test
    void same_key_at_the_same_time_is_accepted_once() {
        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);
        List<IntakeResult> answers = Together.run(IntStream.range(0, 12)
                .mapToObj(i -> Together.call(() -> store.acceptances.accept(request)))
                .toList());
        assertThat(answers).filteredOn(Accepted.class::isInstance).hasSize(1);
        assertThat(answers).filteredOn(AlreadyAccepted.class::isInstance).hasSize(11);
        assertThat(store.rows.paymentOf(store.rows.jobId(request.key())).getReservedMinor())
                .isEqualTo(1_500);
    }

    @Test
    void same_rejection_at_the_same_time_is_stored_once() {
        ValidRefundRequest request = StoreFixture.request(store.payment(), 10_001);
        List<IntakeResult> answers = Together.run(IntStream.range(0, 12)
                .mapToObj(i -> Together.call(() -> store.acceptances.accept(request)))
                .toList());
        assertThat(answers).hasOnlyElementsOfType(Rejected.class);
        assertThat(store.rows.causes(store.rows.jobId(request.key()))).containsExactly("rejected");
    }

    @Test
    void provider_that_is_not_configured_here_is_named_and_rejects_nothing_for_ever() {
        RefundIntake elsewhere = StoreFixture.intake(store.transactions, provider -> null);
        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);
        assertThat(elsewhere.accept(request)).isInstanceOfSatisfying(Rejected.class, rejected -> {
            assertThat(rejected.code()).isEqualTo(RejectionCode.PROVIDER_UNKNOWN);
            assertThat(rejected.message()).contains("refunds.providers.ledger");
        });
        assertThat(store.acceptances.accept(request)).isInstanceOf(Accepted.class);
        assertThat(elsewhere.accept(request)).isInstanceOf(AlreadyAccepted.class);
    }

    private static void assertRejected(ValidRefundRequest request, RejectionCode code) {
        assertThat(store.acceptances.accept(request))
                .isInstanceOfSatisfying(
                        Rejected.class, r -> assertThat(r.code()).isEqualTo(code));
        int stored = store.transactions.read(sql -> sql.fetchCount(
                REFUND_JOBS,
                REFUND_JOBS.OPERATION_KEY.eq(request.key().operationKey().value())));
        assertThat(stored).isZero();
    }

    private static ValidRefundRequest with(ValidRefundRequest request, String reason, String colour) {
        return new ValidRefundRequest(
                request.key(),
                request.paymentId(),
                request.amount(),
                new Extras(reason, Map.of("colour", colour), false));
    }

    private static Money eur(long minor) {
        return new Money(minor, "EUR");
    }
}
