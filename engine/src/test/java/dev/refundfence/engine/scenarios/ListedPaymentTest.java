package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A payment that cannot be read, but whose refunds can be listed. The provider rejects our refund of 30.00 EUR. */
@Tag("service")
@Tag("slow")
class ListedPaymentTest {
    private final StoreFixture store = StoreFixture.shared();
    private PaymentHint hint;
    private boolean silent;

    private final DashboardProvider provider = new DashboardProvider("listed") {
        @Override
        public ProviderResult send(SendRequest send) {
            return new ProviderResult(
                    new Declined("rejected"), new Response("400", null, "{}", null, null, hint, null));
        }

        @Override
        public ProviderResult lookUp(SendRequest send, LookupWay way) {
            return silent ? silence() : super.lookUp(send, way);
        }
    };
    private final OnePayment books = new OnePayment(store, provider).register();

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void dashboard_refund_is_discovered_after_the_provider_declines_our_refund() {
        hint = new PaymentHint(List.of(), new Money(0, "EUR"));
        provider.make(null, 10_000);
        rejected();

        books.lookUp();

        assertThat(books.entries()).containsExactly("confirmed 10000");
        assertThat(books.lookUp()).isFalse();
    }

    @Test
    void manual_payout_is_rejected_if_provider_lists_dashboard_refund() {
        long job = rejected();
        provider.make(null, 2_000);

        silent = true;
        assertThat(obstacleToTransfer(job)).isEqualTo(Obstacle.PAYMENT_UNREAD);
        silent = false;
        assertThat(List.of(obstacleToTransfer(job), obstacleToTransfer(job)))
                .containsExactly(Obstacle.REVIEW_CHANGED, Obstacle.MAY_BE_PAID);
    }

    @Test
    void dashboard_refund_is_looked_up_if_the_provider_lists_it_as_failed() {
        var outside = provider.make(null, 2_000);
        books.tell(provider.event(outside, DashboardProvider.Form.FULL));
        books.lookUp();
        outside.status = ReportedRefund.Status.FAILED;
        ProviderEvent full = provider.event(outside, DashboardProvider.Form.FULL);

        books.inbox.storeListedRefunds(
                StoreFixture.LEDGER,
                provider.name,
                provider.contract(),
                List.of(new ProviderEvent(
                        full.id(),
                        new ProviderEvent.RefundRef(outside.id, null),
                        full.outcomeFor(),
                        full.response(),
                        full.refund())));
        books.lookUp();

        assertThat(books.entries()).containsExactly("reversed 0");
    }

    private long rejected() {
        long job = books.accept(3_000);
        books.turn(job);
        store.rows.backdateSends(job, "2 HOUR");
        return job;
    }

    private Obstacle obstacleToTransfer(long job) {
        ResolutionResult answer = books.resolutions.propose(
                Scope.ALL,
                store.proposal(job, Resolution.PAID_ANOTHER_WAY, Details.NONE),
                Resolutions.DecisionMode.SINGLE);
        return answer instanceof ResolutionResult.Rejected rejected ? rejected.obstacle() : null;
    }
}
