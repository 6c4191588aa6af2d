package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.evidence.OutflowLookups;
import dev.refundfence.engine.review.ProposalDetails;
import dev.refundfence.engine.review.ReviewFixture;
import dev.refundfence.engine.scenarios.DashboardProvider.Form;
import dev.refundfence.engine.scenarios.DashboardProvider.Refund;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Lookups of the outflows of a payment of 100.00 EUR, by each way that a contract may have. */
@Tag("service")
@Tag("slow")
class OutflowLookupTest {
    private static final AtomicInteger NUMBER = new AtomicInteger();

    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    private final List<LookupWay> asked = new ArrayList<>();
    private List<LookupWay> ways = DashboardProvider.CONTRACT.lookup().ways();
    private ProviderContract.KeyPromise key = DashboardProvider.CONTRACT.key();
    private ProviderResult scripted;
    private Status sendsEndAs = Status.SUCCEEDED;

    private final DashboardProvider provider = new DashboardProvider("ways-" + NUMBER.incrementAndGet()) {
        @Override
        public ProviderContract contract() {
            return CONTRACT.with(key)
                    .with(
                            ways.isEmpty()
                                    ? LookupPromise.NONE
                                    : new LookupPromise(ways, Duration.ZERO, 1, Duration.ZERO, 1));
        }

        @Override
        public ProviderResult send(SendRequest send) {
            make(send.providerKey().value(), send.amount().minor()).status = sendsEndAs;
            ProviderResult result = super.send(send);
            return scripted == null ? result : scripted;
        }

        @Override
        public ProviderResult find(String id) {
            asked.add(LookupWay.PROVIDER_ID);
            return scripted == null ? super.find(id) : scripted;
        }

        @Override
        public ProviderResult lookUp(SendRequest send, LookupWay way) {
            asked.add(way);
            if (way == LookupWay.LIST_BY_PAYMENT && listHidesAll) {
                return new ProviderResult(new ProviderOutcome.NotFound("in the list"), null);
            }
            return way == LookupWay.MERCHANT_REFERENCE ? super.send(send) : super.lookUp(send, way);
        }
    };
    private boolean listHidesAll;
    private final OnePayment books = new OnePayment(store, provider).register();

    @ParameterizedTest
    @EnumSource(names = {"PROVIDER_ID", "LIST_BY_PAYMENT", "MERCHANT_REFERENCE"})
    void every_kind_of_lookup_detects_that_the_bank_returned_a_refund(LookupWay way) {
        ways = List.of(way);
        long job = comesBack();
        assertThat(books.balance().refundedMinor()).isEqualTo(3_000);

        asked.clear();

        books.lookUp();

        assertThat(asked).containsExactly(way);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.RETURNED);
        assertThat(store.rows.dueLane(job)).isEqualTo(Lane.NO_CALL);
        assertThat(books.balance().refundableMinor()).isEqualTo(10_000);
        assertThat(books.lookUp()).isFalse();
    }

    @Test
    void unverifiable_failure_webhook_alerts_operator_after_one_day() {
        ways = List.of();
        long job = comesBack();
        books.lookUp();
        assertThat(books.cases()).isEmpty();

        books.aDayPasses();
        books.lookUp();

        assertThat(asked).isEmpty();
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(books.cases()).containsExactly("report_unconfirmed");
        assertThat(books.lookUp()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"PROVIDER_ID", "LIST_BY_PAYMENT"})
    void refund_from_a_settlement_file_is_discarded_if_the_provider_does_not_know_it(LookupWay way) {
        ways = List.of(way);
        byHand(500);
        books.tell(provider.event(new Refund("re-signed", null, 3_000), Form.FULL));
        books.importLine(
                provider.event(new Refund("re-typed", null, 1_000), Form.FULL).refund());

        books.lookUp();
        assertThat(books.entries()).containsExactly("reversed 0", "reported 3000", "confirmed 500");
        assertThat(books.cases()).isEmpty();

        books.aDayPasses();
        books.lookUp();
        assertThat(books.entries()).containsExactly("reversed 0", "reported 3000", "confirmed 500");
        assertThat(books.cases()).containsExactly("report_unconfirmed");
    }

    @Test
    void pending_dashboard_refund_is_polled_until_it_finishes() {
        Refund refund = byHand(3_000);
        refund.status = Status.PENDING;
        books.lookUp();
        assertThat(books.entries()).containsExactly("confirmed 3000");

        refund.status = Status.FAILED;
        books.lookUp();

        assertThat(books.entries()).containsExactly("reversed 0");
        assertThat(books.lookUp()).isFalse();
    }

    @Test
    void our_pending_refund_is_not_also_polled_as_dashboard_refund() {
        sendsEndAs = Status.PENDING;
        books.turn(books.accept(3_000));

        asked.clear();

        assertThat(books.lookUp()).isTrue();

        assertThat(asked).isEmpty();
    }

    @Test
    void refund_that_the_provider_does_not_list_is_found_by_the_id_in_its_webhook() {
        listHidesAll = true;
        scripted = DashboardProvider.silence();
        long job = books.accept(3_000);
        books.turn(job);
        scripted = null;

        books.tell(provider.event(provider.refunds.getFirst(), Form.FULL));
        books.lookUp();
        books.turn(job);

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(provider.refunds).hasSize(1);
        assertThat(books.balance().refundableMinor()).isEqualTo(7_000);
    }

    @Test
    void stale_lookup_does_not_overwrite_newer_result() {
        Refund refund = byHand(3_000);
        ProviderEvent success = provider.event(refund, Form.FULL);
        OutflowLookups.Claim old = claim(refund).orElseThrow();
        assertThat(claim(refund)).isEmpty();

        refund.status = Status.FAILED;
        books.lookUp();
        books.lookups.storeFoundRefund(old, success);

        assertThat(books.entries()).containsExactly("reversed 0");
    }

    @Test
    void webhook_during_lookup_triggers_another_lookup() {
        Refund refund = byHand(3_000);
        ProviderEvent success = provider.event(refund, Form.FULL);
        OutflowLookups.Claim slow = claim(refund).orElseThrow();
        refund.status = Status.FAILED;
        books.tell(provider.event(refund, Form.THIN));

        books.lookups.storeFoundRefund(slow, success);
        books.lookupDue();

        assertThat(books.entries()).containsExactly("reversed 0");
    }

    @Test
    void result_of_an_old_lookup_is_ignored_once_a_new_lookup_has_started() {
        Refund refund = provider.make(null, 3_000);
        books.importLine(provider.event(refund, Form.FULL).refund());
        OutflowLookups.Claim lost = claim(refund).orElseThrow();
        scripted = DashboardProvider.silence();
        books.lookUp();

        books.lookups.storeUnsuccessfulLookup(lost, new ProviderOutcome.NotFound("by its id"));

        assertThat(books.entries()).containsExactly("reported 3000");
    }

    @Test
    void only_one_concurrent_worker_can_claim_a_lookup() {
        Refund refund = byHand(3_000);

        List<Boolean> granted =
                Concurrently.run(Collections.nCopies(12, () -> claim(refund).isPresent()));

        assertThat(granted).containsOnlyOnce(true);
    }

    @Test
    void retry_after_header_delays_all_lookups_at_provider() {
        Refund newest = byHand(3_000);
        scripted = new ProviderResult(new ProviderOutcome.NotSent("rate_limited", Duration.ofMinutes(50)), null);

        Duration rest = books.outflowCalls.lookUp(
                StoreFixture.LEDGER, store.rows.outflow(newest.id).getId());

        assertThat(rest).isEqualTo(Duration.ofMinutes(50));
        var row = store.rows.outflow(newest.id);
        assertThat(row.getNextLookupAt()).isAfterOrEqualTo(row.getCountedAt().plus(Duration.ofMinutes(50)));
    }

    @Test
    void alert_about_an_unconfirmed_refund_closes_when_the_provider_confirms_it() {
        byHand(3_000);
        scripted = DashboardProvider.silence();
        books.aDayPasses();
        books.lookUp();
        assertThat(books.cases()).containsExactly("report_unconfirmed");

        scripted = null;
        books.lookUp();

        assertThat(books.entries()).containsExactly("confirmed 3000");
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void balance_is_not_restored_while_a_request_could_still_reach_the_provider() {
        key = new ProviderContract.KeyPromise(
                ProviderContract.Alphabet.LETTERS_AND_DIGITS,
                32,
                Duration.ofDays(365),
                ProviderContract.Resend.EXECUTES_FAILED_AGAIN);
        scripted = DashboardProvider.silence();
        long job = books.accept(3_000);
        books.turn(job);
        scripted = null;
        books.turn(job);
        Refund ours = provider.refunds.getFirst();
        ours.status = Status.FAILED;
        books.tell(provider.event(ours, Form.FULL));

        books.lookUp();
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.SUCCEEDED);

        store.rows.backdateSends(job, "2 HOUR");
        books.lookUp();
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.RETURNED);
    }

    @Test
    void settlement_file_updates_known_refund_even_if_payment_id_is_unrecognized() {
        Refund refund = byHand(1_000);

        books.importLine(line(refund, "charge-" + provider.name, 3_000));

        assertThat(books.entries()).containsExactly("reported 3000");
    }

    @Test
    void settlement_file_cannot_change_refund_amount_confirmed_by_operators() {
        Refund refund = byHand(1_000);
        var desk = new ReviewFixture(store);
        var outflow = ProposalDetails.ofOutflow(store.rows.outflow(refund.id).getId());
        desk.apply(desk.proposal(provider.name, Resolution.CONFIRM_OUTFLOW, outflow));

        books.importLine(line(refund, provider.name, 3_000));

        assertThat(books.entries()).containsExactly("confirmed 1000");
    }

    private static ReportedRefund line(Refund refund, String paymentId, long minor) {
        return new ReportedRefund(refund.id, List.of(paymentId), new Money(minor, "EUR"), Status.SUCCEEDED);
    }

    /** Our refund of 30.00 EUR succeeds and comes back, and a hint says so. */
    private long comesBack() {
        long job = books.accept(3_000);
        books.turn(job);
        Refund ours = provider.refunds.getFirst();
        ours.status = Status.FAILED;
        books.tell(provider.event(ours, Form.FULL));
        return job;
    }

    private Refund byHand(long minor) {
        Refund refund = provider.make(null, minor);
        books.tell(provider.event(refund, Form.FULL));
        return refund;
    }

    private Optional<OutflowLookups.Claim> claim(Refund refund) {
        return books.lookups.claim(store.rows.outflow(refund.id).getId(), provider.contract());
    }
}
