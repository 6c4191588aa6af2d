package dev.refundfence.engine.books;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.fence.LockedRefund;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ReportedRefund;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A refund from outside ends an account's declaration that nobody else refunds its payments. */
@Tag("service")
class OutsideRefundOfAccountTest {

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @Test
    void it_still_counts_after_operators_have_booked_a_refund_of_ours_as_it() {
        long job = store.accepted();
        var origin = new Origin(
                StoreFixture.LEDGER, StoreFixture.ACCOUNT, ReportSource.TOTAL, Origin.Grade.LATEST_PROOF, true);

        String newest = store.transactions.read(sql -> {
            LockedRefund refund = LockedRefund.lock(sql, job);
            var byHand = new ReportedRefund(
                    "by-hand",
                    List.of(refund.payment.row().getProviderPaymentId()),
                    new Money(1_500, "EUR"),
                    ReportedRefund.Status.SUCCEEDED);
            LockedOutflow outflow = LockedOutflow.lockOrAdd(sql, origin, OutflowKind.REFUND, "by-hand");
            outflow.applyReport(byHand, origin, null);
            outflow.recordAsPayoutOf(refund.row(), refund.now());
            outflow.save();
            return Outflows.newestRefundNotSentByUs(sql, StoreFixture.LEDGER, StoreFixture.ACCOUNT, Instant.EPOCH)
                    .getReference();
        });

        assertThat(newest).isEqualTo("by-hand");
    }
}
