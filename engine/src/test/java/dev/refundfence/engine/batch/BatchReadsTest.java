package dev.refundfence.engine.batch;

import static dev.refundfence.engine.StoreFixture.ACCOUNT;
import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static dev.refundfence.engine.batch.BatchFixture.carrying;
import static dev.refundfence.engine.batch.BatchFixture.line;
import static dev.refundfence.engine.batch.BatchFixture.tickets;
import static dev.refundfence.engine.schema.Tables.PROVIDER_RATE_LIMITS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.refundfence.core.Money;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.Change;
import dev.refundfence.engine.scenarios.DashboardProvider;
import dev.refundfence.engine.schema.Tables;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.engine.worker.WithoutTemporal;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a batch's check asks the provider, and whose word counts. Unless a test says otherwise, each payment has 100.00 captured. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class BatchReadsTest {
    @AutoClose
    private final BatchFixture shop = new BatchFixture();

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Map<String, Long> refunded = new HashMap<>();
    private final List<Dispute> disputes = new ArrayList<>();
    private final List<String> unanswered = new ArrayList<>();
    private boolean isTotalSure = true;
    private int requestsPerFind = 1;
    private long captured = 10_000;
    private Money refundLimit;
    private Runnable beforeResponse = () -> {};

    private final DashboardProvider provider = new DashboardProvider(ACCOUNT) {
        @Override
        public ProviderContract contract() {
            return super.contract().with(new ProviderContract.Capabilities(true, true, Map.of(), true));
        }

        @Override
        public FoundPayment findPayment(String id) throws PaymentReadException {
            requests.add("find " + id);
            beforeResponse.run();
            if (!unanswered.isEmpty() && unanswered.remove(id)) {
                throw new PaymentReadException(new NotSent("http_429"));
            }
            return new FoundPayment(
                    id, euros(captured), isTotalSure ? refunded.getOrDefault(id, 0L) : null, requestsPerFind);
        }

        @Override
        public PaymentResult readPayment(PaymentQuery query) {
            requests.add("read " + query.providerPaymentId());
            return new PaymentResult(
                    new PaymentRead.Described(euros(captured), null, false, PaymentRead.RefundCoverage.EXPLAINED),
                    super.readPayment(query).refunds(),
                    disputes,
                    null,
                    refundLimit);
        }
    };

    private void askProvider() {
        shop.providers = new Providers(Map.of(LEDGER, provider));
    }

    @Test
    @Timeout(60)
    void preview_fetches_payments_in_parallel_and_each_only_once() {
        askProvider();
        shop.requests = Thread::startVirtualThread;
        var allAreOpen = new Phaser(3);
        beforeResponse = allAreOpen::arriveAndAwaitAdvance;
        List<BatchLine.Request> lines = new ArrayList<>(tickets(3));
        lines.add(carrying("parking", "order-1", "debit-1", 500L));

        shop.checked(ANN, lines);

        assertThat(requests).containsExactlyInAnyOrder("find debit-1", "find debit-2", "find debit-3");
    }

    @Test
    void preview_counts_refunds_made_before_the_payment_was_registered() {
        askProvider();
        refunded.putAll(Map.of("debit-1", 10_000L, "debit-2", 9_000L, "debit-3", 750L));

        long id = shop.checked(ANN, tickets(4));

        assertThat(shop.lines(id))
                .extracting(LineResult::verdict, BatchFixture::codeOrWarnings)
                .containsExactly(
                        tuple(LineVerdict.ALREADY_REFUNDED, null),
                        tuple(LineVerdict.REJECTED, "exceeds_refundable"),
                        tuple(LineVerdict.NEEDS_CONFIRMATION, "may_be_paid"),
                        tuple(LineVerdict.READY, null));
        assertThat(requests).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void every_request_to_provider_counts_toward_rate_limit(int count) {
        requestsPerFind = count;
        shop.store.engine.providerControls.change(
                LEDGER, new Change(null, 1.0, null), new AuditInfo("ann", "one request a second"));
        askProvider();
        refunded.put("debit-1", 500L);
        Instant before = shop.store.transactions.read(DatabaseClock::read);

        shop.checked(ANN, tickets(1));

        // The check has half of the limit, so each request takes two seconds of the quota.
        Instant after = shop.store.transactions.read(DatabaseClock::read);
        assertThat(shop.store.transactions.<Instant>read(sql -> sql.fetchSingle(
                                PROVIDER_RATE_LIMITS, PROVIDER_RATE_LIMITS.PROVIDER.eq(LEDGER + "/reads"))
                        .getPermitsUsedUntil()))
                .isBetween(before.plusSeconds(2L * count - 1), after.plusSeconds(2L * count));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void preview_rejects_amount_above_what_provider_says_is_refundable(boolean isRegistered) {
        askProvider();
        refundLimit = euros(5_500);
        isTotalSure = false;
        if (isRegistered) {
            register(ACCOUNT, 10_000);
        }

        long id = shop.checked(
                ANN,
                List.of(carrying("over", "order-1", ACCOUNT, 5_501L), carrying("fits", "order-1", ACCOUNT, 5_500L)));

        assertThat(shop.lines(id)).extracting(LineResult::code).containsExactly("exceeds_refundable", null);
    }

    @Test
    void preview_rejects_a_refund_while_a_full_dashboard_refund_is_pending() {
        askProvider();
        provider.make(null, 10_000).status = ReportedRefund.Status.PENDING;
        isTotalSure = false;

        long id = shop.checked(
                ANN, List.of(carrying("all", "order-1", ACCOUNT, null), carrying("part", "order-1", ACCOUNT, 500L)));

        assertThat(shop.lines(id)).extracting(LineResult::code).containsExactly("balance_reserved", "balance_reserved");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pending_refund_reduces_the_balance_available_to_a_batch(boolean isRegistered) {
        askProvider();
        provider.make(null, 6_000).status = ReportedRefund.Status.PENDING;
        isTotalSure = false;
        if (isRegistered) {
            register(ACCOUNT, 10_000);
        }

        long id = shop.checked(
                ANN, List.of(carrying("a", "order-1", ACCOUNT, 3_000L), carrying("b", "order-1", ACCOUNT, 2_000L)));

        assertThat(shop.lines(id).getLast().code()).isEqualTo("balance_reserved");
    }

    @Test
    void preview_notices_dashboard_refund_that_failed_without_webhook() {
        askProvider();
        register(ACCOUNT, 10_000);
        DashboardProvider.Refund byHand = provider.make(null, 10_000);
        refunded.put(ACCOUNT, 10_000L);
        assertThat(shop.lines(shop.checked(ANN, List.of(line("before", "order-1", null)))))
                .extracting(LineResult::verdict)
                .containsExactly(LineVerdict.ALREADY_REFUNDED);
        byHand.status = ReportedRefund.Status.FAILED;
        refunded.clear();

        long id = shop.checked(ANN, List.of(line("after", "order-1", null)));

        assertThat(shop.lines(id)).extracting(LineResult::code).containsExactly("balance_reserved");
    }

    @Test
    void batch_line_refunded_in_the_dashboard_is_reported_as_unpaid_if_that_refund_fails() {
        askProvider();
        register(ACCOUNT, 10_000);
        DashboardProvider.Refund byHand = provider.make(null, 10_000);
        refunded.put(ACCOUNT, 10_000L);
        long id = shop.approved(List.of(line("ticket", "order-1", null)));
        shop.runAndSend();
        assertThat(shop.batch(id).unhandledLines()).isZero();
        assertThat(shop.reports.countLinesWithReturns(id)).isZero();

        byHand.status = ReportedRefund.Status.FAILED;
        refunded.clear();
        deliverWebhook(byHand);
        shop.countUnpaidLines();
        assertThat(shop.batch(id).unhandledLines()).isOne();
        assertThat(shop.lines(id)).extracting(LineResult::code).containsExactly(LineResult.EARLIER_MONEY_RETURNED);
        assertThat(shop.engine().lineSearch.find(Scope.ALL, new FoundLine.Position(id, 1)))
                .map(FoundLine::status)
                .contains(FoundLine.Status.EARLIER_MONEY_RETURNED);

        shop.start(shop.checkedAgain(id, ANN), BatchFixture.BOB);
        shop.sendTo(provider);
        shop.runAndSend();
        assertThat(shop.batches.listWithUnhandledLines(Scope.ALL, 10)).isEmpty();
        assertThat(shop.store.rows.job(shop.job("ticket")).getState()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(shop.lines(id)).extracting(LineResult::code).containsExactly(LineResult.EARLIER_MONEY_RETURNED);
        assertThat(shop.reports.countLinesWithReturns(id)).isOne();
    }

    private void deliverWebhook(DashboardProvider.Refund refund) {
        var inbox = shop.store.engine.evidenceInbox;
        inbox.store(Reports.webhooks(LEDGER, ACCOUNT, false), provider.event(refund, DashboardProvider.Form.FULL));
        shop.store.asOwner("UPDATE outflows SET next_lookup_at = UTC_TIMESTAMP(6) WHERE next_lookup_at IS NOT NULL");

        WithoutTemporal.lookupDue(shop.engine().outflowCalls, shop.store.transactions, LEDGER, ACCOUNT);
    }

    @Test
    void full_refund_amount_is_reduced_by_chargeback() {
        askProvider();
        isTotalSure = false;
        disputes.add(new Dispute("dp", List.of("debit-1"), Dispute.Status.LOST, euros(4_000), null));

        long id = shop.checked(ANN, List.of(carrying("all", "order-1", "debit-1", null)));

        assertThat(shop.lines(id)).extracting(LineResult::amount).containsExactly(euros(6_000));
    }

    @Test
    void full_refund_uses_current_balance_from_provider() {
        askProvider();
        register(ACCOUNT, 4_000);
        shop.sendTo(provider);
        provider.make(null, 2_500);
        refunded.put(ACCOUNT, 2_500L);

        long id = shop.approved(List.of(line("all", "order-1", null)));
        shop.runAndSend();

        assertThat(shop.lines(id))
                .extracting(LineResult::amount, LineResult::outcome, LineResult::code)
                .containsExactly(tuple(euros(7_500), LineResult.Outcome.PAID, null));
        Integer cases = shop.store.transactions.read(sql -> sql.fetchCount(Tables.CASES));
        assertThat(cases).isZero();
    }

    @Test
    void preview_rejects_csv_line_that_overstates_captured_amount() {
        askProvider();
        captured = 4_500;

        long id = shop.checked(ANN, tickets(1));

        assertThat(shop.lines(id)).extracting(LineResult::code).containsExactly("amount_invalid");
    }

    @Test
    void csv_cannot_increase_captured_amount_of_registered_payment() {
        register("debit-1", 4_500);

        long id = shop.approved(tickets(2));
        shop.runAndSend();

        assertThat(shop.lines(id)).extracting(LineResult::code).containsExactly("payment_conflict", null);
        assertThat(registeredCapture()).isEqualTo(euros(4_500));
    }

    @Test
    void csv_cannot_increase_amount_of_payment_registered_after_preview() {
        shop.approved(tickets(1));
        register("debit-1", 4_500);

        shop.runAndSend();

        assertThat(shop.payouts("k-1")).isOne();
        assertThat(registeredCapture()).isEqualTo(euros(4_500));
    }

    @Test
    void full_refund_is_rejected_if_the_payment_amount_cannot_be_verified() {
        register("debit-1", 100_000);

        long id = shop.checked(ANN, List.of(carrying("all", "order-1", "debit-1", null)));

        assertThat(shop.lines(id)).extracting(LineResult::code).containsExactly("payment_conflict");
    }

    @Test
    void preview_immediately_retries_only_the_provider_request_that_failed() {
        askProvider();
        unanswered.add("debit-1");

        shop.checked(ANN, tickets(2));

        assertThat(requests).containsExactly("find debit-1", "find debit-2", "find debit-1");
    }

    @Test
    void preview_waits_before_retrying_a_payment_that_it_could_not_fetch() {
        askProvider();
        unanswered.addAll(List.of("debit-1", "debit-2", "debit-1"));
        long id = shop.upload(ANN, tickets(2));
        shop.store.asOwner("UPDATE batches SET changed_at = changed_at + INTERVAL 1 DAY");
        shop.checkUploads();

        shop.store.asOwner("UPDATE batches SET check_retry_at = check_retry_at + INTERVAL 1 DAY");
        shop.checkUploads();
        shop.store.asOwner("UPDATE batches SET check_retry_at = check_retry_at - INTERVAL 2 DAY");
        shop.checkUploads();

        assertThat(requests).containsExactly("find debit-1", "find debit-2", "find debit-1");
        assertThat(shop.batch(id).state()).isEqualTo(BatchState.CHECKING);
    }

    private void register(String providerPaymentId, long minor) {
        shop.store.paymentIntake.register(new Payment(
                SHOP, "order-1", new Payment.ProviderRef(LEDGER, ACCOUNT, providerPaymentId), euros(minor)));
    }

    private Money registeredCapture() {
        return shop.store.payments.find(SHOP, "order-1").orElseThrow().payment().captured();
    }

    private static Money euros(long minor) {
        return new Money(minor, "EUR");
    }
}
