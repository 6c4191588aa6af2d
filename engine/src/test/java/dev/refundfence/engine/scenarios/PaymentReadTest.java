package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.scenarios.DashboardProvider.Form;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentRead.RefundCoverage;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A payment of 100.00 EUR at a provider that must be asked about it before a send. */
@Tag("service")
@Tag("slow")
class PaymentReadTest {
    private static final AtomicInteger NUMBER = new AtomicInteger();

    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    /** For each read, the refunded total in our records. */
    private final List<Long> reads = new ArrayList<>();

    private final List<Dispute> disputes = new ArrayList<>();
    private PaymentRead answer = shown(OnePayment.CAPTURED, null, RefundCoverage.EXPLAINED);
    private boolean losesRequests;
    private boolean rejectsAsRefunded;

    private final DashboardProvider provider = new DashboardProvider("read-" + NUMBER.incrementAndGet()) {
        @Override
        public ProviderContract contract() {
            return CONTRACT.with(new ProviderContract.Capabilities(false, true, Map.of(), true));
        }

        @Override
        public PaymentResult readPayment(PaymentQuery query) {
            reads.add(query.knownRefundedMinor());
            return new PaymentResult(
                    answer,
                    refunds.stream()
                            .map(refund -> event(refund.id, refund, refund.status, Form.FULL))
                            .toList(),
                    disputes);
        }

        @Override
        public ProviderResult send(SendRequest send) {
            if (rejectsAsRefunded) {
                var response = new Response("400", null, "{}", null, null, new PaymentHint(List.of(), null), null);
                return new ProviderResult(new ProviderOutcome.Declined("already_refunded"), response);
            }
            return losesRequests ? silence() : super.send(send);
        }
    };
    private final OnePayment books = new OnePayment(store, provider).register();

    @AfterEach
    void resume() {
        store.rows.execute("UPDATE provider_controls SET sends_paused = FALSE");
    }

    @Test
    void two_equal_refunds_of_same_payment_are_both_sent() {
        long first = books.accept(3_000);
        long second = books.accept(3_000);

        assertThat(List.of(turn(first), turn(second))).containsOnly("succeeded");
        assertThat(reads).containsExactly(0L, 3_000L);
        assertThat(books.entries()).isEmpty();
    }

    @Test
    void refund_is_not_resent_if_we_discover_a_dashboard_refund() {
        long job = books.accept(3_000);
        losesRequests = true;
        turn(job);
        losesRequests = false;
        store.rows.backdateSends(job, "2 HOUR");
        turn(job);
        provider.make(null, 3_000);

        assertThat(turn(job)).isEqualTo("manual_review possible_duplicate");
        assertThat(provider.refunds).hasSize(1);
    }

    @Test
    void refund_is_not_sent_if_we_discover_a_dashboard_refund() {
        provider.make(null, 2_000);
        long job = books.accept(3_000);

        assertThat(turn(job)).isEqualTo("manual_review possible_duplicate");
        assertThat(provider.refunds).hasSize(1);

        books.resolve(job, Resolution.BOTH_OWED, Proposal.Details.NONE);
        assertThat(turn(job)).isEqualTo("succeeded");
        assertThat(reads).containsExactly(0L, 2_000L);
    }

    @Test
    void refund_that_provider_already_lists_is_completed_without_sending() {
        long job = books.accept(3_000);
        provider.make(store.rows.job(job).getProviderKey(), 3_000);
        answer = shown(OnePayment.CAPTURED, null, RefundCoverage.CONTAINS_THIS_REFUND);

        assertThat(List.of(turn(job), turn(job))).containsExactly("ready", "succeeded");
        assertThat(store.rows.job(job).getFirstSentAt()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"500, succeeded", "1500, manual_review possible_duplicate", "10000, paid_another_way dispute_lost"})
    void chargeback_found_just_before_sending_reduces_the_refundable_balance(long lostMinor, String result) {
        disputes.add(new Dispute("dp", List.of(provider.name), Dispute.Status.LOST, new Money(lostMinor, "EUR"), null));

        assertThat(turn(books.accept(3_000))).isEqualTo(result);
        assertThat(books.balance().externalMinor()).isEqualTo(lostMinor);
        assertThat(provider.refunds).hasSize(result.equals("succeeded") ? 1 : 0);
    }

    @Test
    void operator_must_override_each_warning_separately() {
        answer = shown(9_000, "its numbers are not confirmed", RefundCoverage.EXPLAINED);
        long job = books.accept(3_000);

        assertThat(turn(job)).isEqualTo("manual_review check_payment");
        sendAgain(job);
        assertThat(turn(job)).isEqualTo("manual_review check_payment");
        assertThat(provider.refunds).isEmpty();
        sendAgain(job);
        assertThat(turn(job)).isEqualTo("succeeded");
    }

    @Test
    void refund_waits_as_long_as_the_provider_asks_if_the_payment_cannot_be_fetched() {
        answer = new PaymentRead.NoResponse(new NotSent("busy", Duration.ofMinutes(5)));
        long job = books.accept(3_000);

        assertThat(turn(job)).isEqualTo("ready");
        var row = store.rows.job(job);
        assertThat(row.getNextAction().word() + ", " + row.getPendingReason()).isEqualTo("send, not sent: busy");
        assertThat(row.getNextRunAt()).isAfterOrEqualTo(row.getUpdatedAt().plusSeconds(300));
        assertThat(provider.refunds).isEmpty();
    }

    @Test
    void sending_is_paused_when_api_key_lacks_permission() {
        answer = new PaymentRead.NoResponse(new NotSent(StopReason.CREDENTIALS_REJECTED, "needs Disputes", null));

        assertThat(turn(books.accept(3_000))).isEqualTo("ready");
        assertThat(store.engine.providerControls.get(StoreFixture.LEDGER).pauseReason())
                .isEqualTo("needs Disputes");
        assertThat(provider.refunds).isEmpty();
    }

    @Test
    void webhook_that_reports_only_the_total_refunded_still_reduces_the_balance() {
        provider.make(null, 2_000);
        hint(new Money(2_000, "EUR"));
        long job = books.accept(3_000);
        assertThat(books.entries()).containsExactly("reported 2000");

        books.lookUp();

        assertThat(reads).containsExactly((Long) null);
        assertThat(books.entries()).containsExactly("confirmed 2000");
        assertThat(turn(job)).isEqualTo("manual_review possible_duplicate");
    }

    @Test
    void our_refund_is_not_counted_twice_when_a_webhook_reports_the_total_refunded() {
        turn(books.accept(3_000));

        hint(new Money(3_000, "EUR"));
        assertThat(books.lookUp()).isFalse();

        hint(new Money(3_500, "EUR"));
        hint(new Money(3_200, "EUR"));
        assertThat(books.entries()).containsExactly("reported 500");
    }

    @Test
    void refund_waits_while_the_provider_reports_an_unexplained_refunded_total() {
        hint(new Money(2_000, "EUR"));
        answer = new PaymentRead.NoResponse(new NotSent("busy"));
        books.lookUp();
        answer = shown(OnePayment.CAPTURED, null, RefundCoverage.UNEXPLAINED);
        books.lookUp();
        assertThat(turn(books.accept(3_000))).isEqualTo("ready");
        assertThat(books.cases()).isEmpty();

        books.aDayPasses();
        books.lookUp();

        assertThat(books.cases()).containsExactly("report_unconfirmed");
        assertThat(books.entries()).containsExactly("reported 2000");
        assertThat(provider.refunds).isEmpty();
    }

    @Test
    void balance_is_corrected_after_the_provider_wrongly_says_a_payment_is_fully_refunded() {
        rejectsAsRefunded = true;
        assertThat(turn(books.accept(3_000))).isEqualTo("failed already_refunded");
        assertThat(books.entries()).containsExactly("reported 10000");

        provider.make(null, 8_000);
        books.lookUp();

        assertThat(books.entries()).containsExactly("confirmed 8000");
        assertThat(books.balance().refundableMinor()).isEqualTo(2_000);
        assertThat(books.lookUp()).isFalse();
    }

    @Test
    void nothing_is_refundable_if_provider_says_already_refunded_but_lists_no_refunds() {
        rejectsAsRefunded = true;
        turn(books.accept(3_000));

        books.aDayPasses();
        books.lookUp();

        assertThat(books.balance().refundableMinor()).isZero();
        assertThat(books.cases()).containsExactly("report_unconfirmed");
    }

    @Test
    void chargebacks_from_settlement_file_are_verified_with_provider() {
        Money lost = new Money(500, "EUR");
        for (String id : List.of("dp-real", "dp-mistyped")) {
            books.importChargeback(
                    new ReportedRefund(id, List.of(provider.name), lost, ReportedRefund.Status.SUCCEEDED));
        }
        assertThat(books.balance().externalMinor()).isEqualTo(1_000);
        disputes.add(new Dispute("dp-real", List.of(provider.name), Dispute.Status.LOST, lost, null));

        books.lookUp();

        assertThat(books.entries()).containsExactly("reversed 0", "confirmed 500");
    }

    private void hint(Money total) {
        books.inbox.store(books.source(), new PaymentHint(List.of(provider.name), total));
    }

    private static PaymentRead shown(long captured, String unsupported, RefundCoverage refunds) {
        return new PaymentRead.Described(new Money(captured, "EUR"), unsupported, false, refunds);
    }

    private void sendAgain(long job) {
        books.resolve(job, Resolution.SEND_AGAIN, Proposal.Details.NONE);
    }

    /** Returns the state after one claim, with the reason of a review or a failure. */
    private String turn(long job) {
        books.turn(job);
        var row = store.rows.job(job);
        String reason = row.getReviewReason() == null
                ? row.getFailureCode()
                : row.getReviewReason().word();
        return row.getState().word() + (reason == null ? "" : " " + reason);
    }
}
