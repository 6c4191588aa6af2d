package dev.refundfence.engine.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.settlement.SettlementFile.Content;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("service")
class AbsentRefundsTest {
    private static final Content ACCOUNT =
            new Content(StoreFixture.LEDGER, StoreFixture.ACCOUNT, "", "plain", "", 0, null, null, null, null);

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @ParameterizedTest
    @CsvSource({"re_, NULL, 1", ParsedRefund.LOCAL_ID_PREFIX + ", NULL, 0", "re_, \"acct_club\", 0"})
    void refund_is_reported_missing_only_if_the_settlement_file_should_list_it(
            String prefix, String seller, int missing) {
        Fence fence = store.newStartedSend();
        store.rows.execute("UPDATE payments SET seller = " + seller);
        String id = prefix + store.rows.job(fence.jobId()).getProviderKey();
        store.callAndWrite(fence, NextAction.SEND, new Succeeded(id));

        var absent = store.transactions.read(sql -> new AbsentRefunds(store.transactions, ACCOUNT).absencesOf(sql, id));

        assertThat(store.rows.job(fence.jobId()).getProviderRefundId()).isEqualTo(id);
        assertThat(absent).hasSize(missing);
    }

    @ParameterizedTest
    @CsvSource({"PT0S, MISSING, 1", "P1D, BEFORE_PERIOD, 0", "P30D, BEFORE_PERIOD, 0"})
    void first_file_lists_a_refund_from_before_its_first_row(Duration later, DifferenceKind kind, int open) {
        pay();
        Instant firstRow = store.transactions.read(DatabaseClock::read).plus(later);

        Statement statement = statementOf(firstRow, firstRow.plusSeconds(60), List.of());

        assertThat(statement.differences()).extracting("name").containsExactly(kind);
        assertThat(statement.open()).isEqualTo(open);
        assertThat(statement.countInNoFile()).isEqualTo(1 - open);
        assertThat(statement.periodFrom()).isEqualTo(firstRow);
    }

    @Test
    void file_without_dates_covers_the_time_of_its_refunds() {
        String earliest = pay();
        var line = new SettlementLine(2, null, pay(), new Money(1_500, "EUR"), SettlementLine.Status.SUCCEEDED);

        Statement statement = statementOf(null, null, List.of(line));

        assertThat(statement.differences())
                .filteredOn("name", DifferenceKind.MISSING)
                .extracting(Statement.Difference::providerRefundId)
                .containsExactly(earliest);
        assertThat(statement.periodFrom()).isNotNull().isEqualTo(statement.periodUntil());
    }

    private String pay() {
        Fence fence = store.newStartedSend();
        String id = "re_" + fence.jobId();
        store.callAndWrite(fence, NextAction.SEND, new Succeeded(id));
        return id;
    }

    private Statement statementOf(@Nullable Instant from, @Nullable Instant until, List<SettlementLine> lines) {
        var files = store.engine.settlementFiles;
        SettlementFile file = files.beginUpload(
                new Content(
                        StoreFixture.LEDGER,
                        StoreFixture.ACCOUNT,
                        "0".repeat(64),
                        "plain",
                        "",
                        lines.size(),
                        from,
                        until,
                        null,
                        null),
                "ann");
        if (!lines.isEmpty()) {
            files.addLines(file.id(), 0, lines);
        }
        files.markStored(file.id());
        return store.engine.statements.build(file, Duration.ZERO, null);
    }
}
