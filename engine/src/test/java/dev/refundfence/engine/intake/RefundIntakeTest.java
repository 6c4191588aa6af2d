package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.OUTBOX_EVENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.DirectIntake;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.worker.Providers;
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
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class RefundIntakeTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    @Test
    void accepted_refund_is_ready_and_reserves_its_amount() {
        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);
        Accepted accepted = (Accepted) store.refundIntake.accept(request);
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
    void retry_returns_same_refund_without_reserving_again() {
        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);
        Accepted first = (Accepted) store.refundIntake.accept(request);
        AlreadyAccepted again = (AlreadyAccepted) store.refundIntake.accept(request);
        long job = first.refund().jobId();
        assertThat(again.refund().jobId()).isEqualTo(job);
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isEqualTo(1_500);
    }

    @Test
    void retry_keeps_original_reason_and_metadata() {
        String payment = store.payment();
        ValidRefundRequest first = with(StoreFixture.request("k-labels", payment, eur(1_500)), "broken", "red");
        ValidRefundRequest other = with(StoreFixture.request("k-labels", payment, eur(1_500)), "late", "blue");
        long job = ((Accepted) store.refundIntake.accept(first)).refund().jobId();
        assertThat(store.refundIntake.accept(other)).isInstanceOf(AlreadyAccepted.class);
        assertThat(store.rows.job(job).getReason()).isEqualTo("broken");
        assertThat(store.rows.job(job).getMetadata()).contains("colour", "red");
    }

    @Test
    void published_event_omits_the_refund_reason_and_metadata() {
        ValidRefundRequest request = with(StoreFixture.request(store.payment(), 1_500), "for Ms Miller", "secret");
        long job = ((Accepted) store.refundIntake.accept(request)).refund().jobId();
        String payload = store.transactions.read(sql ->
                sql.fetchSingle(OUTBOX_EVENTS, OUTBOX_EVENTS.JOB_ID.eq(job)).getPayload());
        assertThat(payload)
                .contains("\"operation_key\"")
                .doesNotContain("Miller")
                .doesNotContain("secret");
    }

    @Test
    void same_key_with_different_amount_is_a_conflict() {
        String payment = store.payment();
        ValidRefundRequest first = StoreFixture.request("k-conflict", payment, eur(1_500));
        long job = ((Accepted) store.refundIntake.accept(first)).refund().jobId();
        ValidRefundRequest other = StoreFixture.request("k-conflict", payment, eur(1_600));
        assertThat(store.refundIntake.accept(other))
                .isInstanceOfSatisfying(
                        Conflict.class,
                        conflict -> assertThat(conflict.message())
                                .contains("15.00 EUR for payment " + payment, "ready", "is for 16.00 EUR"));
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isEqualTo(1_500);
    }

    @Test
    void rejection_event_for_excessive_amount_includes_refundable_balance() {
        ValidRefundRequest request = StoreFixture.request("k-cent", store.payment(6_200, "EUR"), eur(6_201));

        store.refundIntake.accept(request);

        String payload = store.transactions.read(sql -> sql.fetchSingle(
                        OUTBOX_EVENTS,
                        OUTBOX_EVENTS.JOB_ID.eq(Objects.requireNonNull(Jobs.find(sql, request.key()))
                                .id()))
                .getPayload());
        assertThat(payload).containsPattern("\"refundable_minor\": ?6200");
    }

    @Test
    void operation_keys_are_case_sensitive() {
        String payment = store.payment();
        assertThat(store.refundIntake.accept(StoreFixture.request("k-Case", payment, eur(100))))
                .isInstanceOf(Accepted.class);
        assertThat(store.refundIntake.accept(StoreFixture.request("k-case", payment, eur(100))))
                .isInstanceOf(Accepted.class);
    }

    @Test
    void key_conflict_is_reported_before_validation_errors() {
        store.refundIntake.accept(StoreFixture.request("k-first", store.payment(), eur(1_500)));
        IntakeResult result = store.refundIntake.accept(StoreFixture.request("k-first", "pay-nowhere", eur(-1)));
        assertThat(result).isInstanceOf(Conflict.class);
    }

    @Test
    void invalid_request_is_rejected_and_not_stored() {
        String payment = store.payment();
        assertRejected(StoreFixture.request("pay-nowhere", -1), RejectionCode.PAYMENT_UNKNOWN);
        assertRejected(StoreFixture.request("k-usd", payment, new Money(-1, "USD")), RejectionCode.CURRENCY_MISMATCH);
        assertRejected(StoreFixture.request(payment, 0), RejectionCode.AMOUNT_INVALID);
        assertRejected(StoreFixture.request(payment, -1), RejectionCode.AMOUNT_INVALID);
        assertRejected(StoreFixture.request(payment, Money.MAX_MINOR + 1), RejectionCode.AMOUNT_INVALID);
    }

    @Test
    void amount_with_too_many_decimals_is_rejected_not_rounded() {
        // The test contract allows no decimals for TWD, although ISO 4217 defines two.
        String payment = store.payment(10_000, "TWD");
        assertRejected(StoreFixture.request("k-twd", payment, new Money(1_550, "TWD")), RejectionCode.AMOUNT_INVALID);
        assertThat(store.refundIntake.accept(StoreFixture.request("k-twd", payment, new Money(1_500, "TWD"))))
                .isInstanceOf(Accepted.class);
    }

    @Test
    void partial_refund_is_rejected_if_provider_lacks_support() {
        Capabilities wholeOnly = new Capabilities(false, false, Map.of());
        DirectIntake strict = new DirectIntake(store.engine(StoreFixture.CONTRACT.with(wholeOnly)));
        String payment = store.payment(10_000, "EUR");
        Rejected part = (Rejected) strict.accept(StoreFixture.request("k-part", payment, eur(9_999)));
        assertThat(part.code()).isEqualTo(RejectionCode.AMOUNT_INVALID);
        assertThat(strict.accept(StoreFixture.request("k-part", payment, eur(10_000))))
                .isInstanceOf(Accepted.class);
    }

    @Test
    void rejected_request_stays_rejected_even_if_the_refundable_balance_grows() {
        String payment = store.payment();
        ValidRefundRequest tooMuch = StoreFixture.request(payment, 10_001);
        Rejected rejected = (Rejected) store.refundIntake.accept(tooMuch);
        assertThat(rejected.code()).isEqualTo(RejectionCode.EXCEEDS_REFUNDABLE);
        store.asOwner("UPDATE payments SET captured_minor = 20000 WHERE payment_id = '" + payment + "'");
        assertThat(store.refundIntake.accept(tooMuch)).isEqualTo(rejected);
        long job = store.rows.jobId(tooMuch.key());
        assertThat(store.rows.job(job).getFailureCode()).isEqualTo("exceeds_refundable");
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isZero();
        assertThat(store.rows.causes(job)).containsExactly("rejected");
        assertThat(store.rows.events(job)).containsExactly("refund.failed");
    }

    @Test
    void open_dispute_does_not_cause_new_refund_to_be_rejected() {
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

        assertThat(store.refundIntake.accept(request))
                .isInstanceOfSatisfying(
                        Accepted.class,
                        held -> assertThat(held.refund().waitsFor()).isEqualTo("held_disputed"));
        assertThat(store.refundIntake.accept(StoreFixture.request(payment, 7_001)))
                .isInstanceOfSatisfying(
                        Rejected.class, r -> assertThat(r.code()).isEqualTo(RejectionCode.EXCEEDS_REFUNDABLE));
    }

    @Test
    void batch_refund_of_disputed_payment_is_accepted_but_waits() {
        String payment = store.payment();
        store.rows.dispute(payment);

        var requester = new Requester.Batch(1, "ann", true);
        var line = StoreFixture.request(payment, 3_000);

        IntakeResult result = store.transactions.read(sql -> store.engine.lineIntake.accept(sql, line, requester, 0));

        assertThat(((Accepted) result).refund().waitsFor()).isEqualTo("held_disputed");
    }

    @Test
    void concurrent_refunds_never_exceed_captured_amount() {
        String payment = store.payment();
        List<IntakeResult> results = Concurrently.run(IntStream.range(0, 20)
                .mapToObj(i -> Concurrently.call(() -> store.refundIntake.accept(StoreFixture.request(payment, 1_500))))
                .toList());
        assertThat(results).filteredOn(Accepted.class::isInstance).hasSize(6);
        assertThat(results).filteredOn(Rejected.class::isInstance).hasSize(14);
        assertThat(store.payments.find(StoreFixture.SHOP, payment).orElseThrow().reservedMinor())
                .isEqualTo(9_000);
    }

    @Test
    void concurrent_requests_with_same_key_are_accepted_once() {
        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);
        List<IntakeResult> results = Concurrently.run(IntStream.range(0, 12)
                .mapToObj(i -> Concurrently.call(() -> store.refundIntake.accept(request)))
                .toList());
        assertThat(results).filteredOn(Accepted.class::isInstance).hasSize(1);
        assertThat(results).filteredOn(AlreadyAccepted.class::isInstance).hasSize(11);
        assertThat(store.rows.paymentOf(store.rows.jobId(request.key())).getReservedMinor())
                .isEqualTo(1_500);
    }

    @Test
    void concurrent_rejections_of_same_key_are_stored_once() {
        ValidRefundRequest request = StoreFixture.request(store.payment(), 10_001);
        List<IntakeResult> results = Concurrently.run(IntStream.range(0, 12)
                .mapToObj(i -> Concurrently.call(() -> store.refundIntake.accept(request)))
                .toList());
        assertThat(results).hasOnlyElementsOfType(Rejected.class);
        assertThat(store.rows.causes(store.rows.jobId(request.key()))).containsExactly("rejected");
    }

    @Test
    void request_rejected_for_an_unconfigured_provider_succeeds_once_it_is_configured() {
        DirectIntake elsewhere = new DirectIntake(store.engine(new Providers(Map.of()), settings -> settings));
        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);
        assertThat(elsewhere.accept(request)).isInstanceOfSatisfying(Rejected.class, rejected -> {
            assertThat(rejected.code()).isEqualTo(RejectionCode.PROVIDER_UNKNOWN);
            assertThat(rejected.message()).contains("refunds.providers.ledger");
        });
        assertThat(store.refundIntake.accept(request)).isInstanceOf(Accepted.class);
        assertThat(elsewhere.accept(request)).isInstanceOf(AlreadyAccepted.class);
    }

    private static void assertRejected(ValidRefundRequest request, RejectionCode code) {
        assertThat(store.refundIntake.accept(request))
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
                new Extras(reason, Map.of("colour", colour), false, Map.of()),
                null,
                false,
                null);
    }

    private static Money eur(long minor) {
        return new Money(minor, "EUR");
    }
}
