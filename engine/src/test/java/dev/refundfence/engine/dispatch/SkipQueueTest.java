package dev.refundfence.engine.dispatch;

import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.refund.ClaimResult.Status.CLAIMED;
import static dev.refundfence.refund.ClaimResult.Status.PAUSED;
import static dev.refundfence.refund.ClaimResult.Status.QUEUED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A claim takes its own permits if the dispatcher's last round has left nothing queued. */
@Tag("service")
class SkipQueueTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final PermitBalances balances = new PermitBalances();
    private final Admissions admissions =
            StoreFixture.started(store.engineWith(settings -> settings.permitBalances(balances))).admissions;

    @Test
    void refund_is_claimed_immediately_if_queue_is_empty() {
        admissions.admitDueWork();
        double before = balances.balanceOf(LEDGER);

        ClaimResult answer = claim(store.accepted());

        assertThat(answer.result()).isEqualTo(CLAIMED);
        assertThat(answer.permits().count()).isPositive();
        assertThat(balances.balanceOf(LEDGER))
                .isEqualTo(before - answer.permits().count());
    }

    @Test
    void refund_waits_its_turn_if_others_are_queued() {
        store.rows.execute("INSERT INTO provider_controls (provider, requests_per_second, changed_by, changed_at)"
                + " VALUES ('ledger', 0.01, 'test', UTC_TIMESTAMP(6))");
        store.accepted();
        store.accepted();
        assertThat(admissions.admitDueWork()).hasSize(1);
        balances.add(LEDGER, 10);

        assertThat(claim(store.accepted()).result()).isEqualTo(QUEUED);
        assertThat(balances.balanceOf(LEDGER)).isEqualTo(10);
    }

    @Test
    void refund_is_queued_when_rate_limit_is_reached() {
        admissions.admitDueWork();
        balances.add(LEDGER, -balances.balanceOf(LEDGER));
        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);
        store.refundIntake.accept(request, RequestSource.OWN_WORKFLOW);
        long job = store.rows.jobId(request.key());

        assertThat(claim(job).result()).isEqualTo(QUEUED);
        assertThat(store.rows.job(job).getDueAt()).isEqualTo(store.rows.job(job).getNextRunAt());
    }

    @Test
    void rejected_claim_does_not_count_toward_rate_limit() {
        admissions.admitDueWork();
        double before = balances.balanceOf(LEDGER);
        store.rows.pauseSends("maintenance");

        assertThat(claim(store.accepted()).result()).isEqualTo(PAUSED);
        assertThat(balances.balanceOf(LEDGER)).isEqualTo(before);
    }

    private ClaimResult claim(long job) {
        return store.claims.claim(store.rows.key(job), UUID.randomUUID(), admissions);
    }
}
