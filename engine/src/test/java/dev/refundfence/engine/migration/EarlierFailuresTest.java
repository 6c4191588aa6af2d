package dev.refundfence.engine.migration;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which of the refunds that failed before 0.4.0 the migration puts into the inbox. */
@Tag("service")
@Tag("mariadb")
class EarlierFailuresTest {

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @Test
    void failed_refunds_enter_the_inbox_unless_the_records_show_that_they_were_settled() {
        long forgotten = fail(store.payment());

        String retried = store.payment();
        fail(retried);
        store.accepted(retried);

        String refundedBefore = store.payment();
        store.accepted(refundedBefore);
        long secondItem = fail(refundedBefore);

        String otherAmount = store.payment();
        long beforeOtherAmount = fail(otherAmount);
        store.refundIntake.accept(StoreFixture.request(otherAmount, 2_000));

        String twoFailures = store.payment();
        long olderOfTwo = fail(twoFailures);
        fail(twoFailures);
        store.accepted(twoFailures);

        String doubleClick = store.payment();
        store.accepted(doubleClick);
        ValidRefundRequest click = StoreFixture.request(doubleClick, 1_500);
        store.refundIntake.accept(
                new ValidRefundRequest(click.key(), doubleClick, click.amount(), click.extras(), null, false, 10_000L));

        String inFull = store.payment(1_500, "EUR");
        Fence paid = store.claimed(store.accepted(inFull));
        store.callAndWrite(paid, NextAction.SEND, StoreFixture.succeeded(paid));
        store.refundIntake.accept(StoreFixture.request(inFull, 700));

        store.engine.workList.markHandled(Scope.ALL, List.of(fail(store.payment())), "ann", "took a voucher");
        store.cancels.waiveIfUnpaid(store.rows.key(fail(store.payment())));
        store.asOwner("UPDATE refund_jobs SET batch_id = 1 WHERE id = " + fail(store.payment()));
        store.asOwner("UPDATE refund_jobs SET waits_for = NULL WHERE state = 'failed'");

        store.asOwner(Scripts.statements("db/migration/V4__inbox_movements_corrections.sql").stream()
                .filter(statement -> statement.startsWith("UPDATE refund_jobs"))
                .findAny()
                .orElseThrow());

        List<Long> listed = store.transactions.read(
                sql -> sql.fetchValues(REFUND_JOBS.ID, REFUND_JOBS.WAITS_FOR.eq(WaitsFor.Simple.UNPAID)));
        assertThat(listed).containsExactlyInAnyOrder(forgotten, secondItem, beforeOtherAmount, olderOfTwo);
    }

    private long fail(String payment) {
        Fence fence = store.claimed(store.accepted(payment));
        store.begin(fence, NextAction.SEND);
        store.storeResultWithoutResponse(fence, new Declined("card_gone"));
        store.write(fence, new Decision.Fail("card_gone"));
        return fence.jobId();
    }
}
