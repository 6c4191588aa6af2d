package dev.refundfence.engine.settlement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.review.PaidAnotherWayTest;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.SettlementLine.Status;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A refund has come back, and operators have then paid the customer by bank transfer. */
@Tag("service")
class ReturnedRefundTest {

    private static final Money AMOUNT = new Money(1_500, "EUR");

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final long job = PaidAnotherWayTest.paid(store, RefundState.RETURNED);

    @Test
    void refund_that_was_paid_and_then_bounced_is_not_a_discrepancy() {
        Statement statement = statementOf(line(1, Status.SUCCEEDED), line(2, Status.RETURNED));

        assertThat(statement.open()).isZero();
        var once = new Statement.Sum(1, 1_500);
        assertThat(statement.totals())
                .extracting(Statement.Total::refundedInBooks, Statement.Total::cameBackInBooks)
                .containsExactly(tuple(once, once));
        assertThat(store.rows.paymentOf(job).getExternalMinor()).isEqualTo(1_500);
    }

    @Test
    void settlement_file_written_before_a_refund_bounced_still_matches_our_records() {
        Statement statement = statementOf(line(1, Status.SUCCEEDED));

        assertThat(statement.differences())
                .extracting(Statement.Difference::name)
                .doesNotContain(DifferenceKind.NOT_IN_BOOKS, DifferenceKind.TWICE);
        assertThat(statement.totals())
                .extracting(Statement.Total::refundedInBooks)
                .containsExactly(new Statement.Sum(1, 1_500));
    }

    private SettlementLine line(int number, Status status) {
        return new SettlementLine(number, null, "pr-" + job, AMOUNT, status, List.of(), "", false, null);
    }

    private Statement statementOf(SettlementLine... lines) {
        var files = store.engine.settlementFiles;
        var content = new SettlementFile.Content(
                StoreFixture.LEDGER,
                StoreFixture.ACCOUNT,
                "0".repeat(64),
                "plain",
                "day.csv",
                lines.length,
                null,
                null,
                null,
                null);
        SettlementFile file = files.beginUpload(content, "ann");
        files.addLines(file.id(), 0, List.of(lines));
        files.markStored(file.id());
        files.compareAndStoreEvidence(file);
        return store.engine.statements.build(files.find(file.id()), Duration.ofHours(1), null);
    }
}
