package dev.refundfence.store;

import dev.refundfence.activity.OutsideRefundsTest;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.store.database.TransactionTest;
import dev.refundfence.store.intake.CancellationsTest;
import dev.refundfence.store.intake.DailyLimitsTest;
import dev.refundfence.store.intake.RefundIntakeTest;
import dev.refundfence.store.job.CallResultTest;
import dev.refundfence.store.job.ClaimsTest;
import dev.refundfence.store.job.ClosedRefundTest;
import dev.refundfence.store.job.EvidenceRuleTest;
import dev.refundfence.store.job.FencedCallsTest;
import dev.refundfence.store.job.FencedWritesTest;
import dev.refundfence.store.job.GhostTest;
import dev.refundfence.store.job.HoldsTest;
import dev.refundfence.store.job.RateLimitedClaimsTest;
import dev.refundfence.store.job.TransitionsTest;
import dev.refundfence.store.operations.BookAuditTest;
import dev.refundfence.store.operations.OverdueRefundsTest;
import dev.refundfence.store.outbox.OutboxTest;
import dev.refundfence.store.payment.DisputesTest;
import dev.refundfence.store.query.AuditLogTest;
import dev.refundfence.store.query.RefundSearchTest;
import dev.refundfence.store.query.WorkListTest;
import dev.refundfence.store.review.ApprovalsTest;
import dev.refundfence.store.review.MovedMoneyTest;
import dev.refundfence.store.review.PaidAnotherWayTest;
import dev.refundfence.store.review.ResolutionsTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/**
 * The store's own tests once more, on the embedded MariaDB. Not here: what only MySQL has (the server's identity, which
 * {@code DatabaseChecksTest} and {@code CostTest} ask for).
 */
@Tag("long")
@Tag("mariadb")
@Tag("service")
class StoreOnMariaDbTest {
    @BeforeAll
    static void onMariaDb() {
        StoreFixture.shareOn(DatabaseServer::sharedEmbedded);
    }

    @AfterAll
    static void backToTheUsualServer() {
        StoreFixture.shareOn(DatabaseServer::shared);
    }

    @Nested
    class Acceptance extends RefundIntakeTest {}

    @Nested
    class Approval extends ApprovalsTest {}

    @Nested
    class Book extends BookAuditTest {}

    @Nested
    class Call extends FencedCallsTest {}

    @Nested
    class Cancel extends CancellationsTest {}

    @Nested
    class Claim extends ClaimsTest {}

    @Nested
    class Dispute extends DisputesTest {}

    @Nested
    class Hold extends HoldsTest {}

    @Nested
    class PaidAnotherWay extends PaidAnotherWayTest {}

    @Nested
    class OutsideRefunds extends OutsideRefundsTest {}

    @Nested
    class Evidence extends EvidenceRuleTest {}

    @Nested
    class Find extends RefundSearchTest {}

    @Nested
    class WhoDidWhat extends AuditLogTest {}

    @Nested
    class Ghost extends GhostTest {}

    @Nested
    class Lane extends RateLimitedClaimsTest {}

    @Nested
    class LostAck extends LostAckTest {}

    @Nested
    class MovedMoney extends MovedMoneyTest {}

    @Nested
    class OutgoingEvents extends OutboxTest {}

    @Nested
    class ResolutionByAPerson extends ResolutionsTest {}

    @Nested
    class Sweep extends OverdueRefundsTest {}

    @Nested
    class NeedsMe extends WorkListTest {}

    @Nested
    class Transaction extends TransactionTest {}

    @Nested
    class Transition extends TransitionsTest {}

    @Nested
    class Verify extends ClosedRefundTest {}

    @Nested
    class Receipts extends CallResultTest {}

    @Nested
    class Write extends FencedWritesTest {}

    @Nested
    class Limits extends DailyLimitsTest {}
}
