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
import java.util.stream.IntStream;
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
    @CsvSource({
        // The file's period from now, the refunds paid now, and how many of them are missing and carried over.
        "PT1H, PT5H, 1, 1, 1",
        "P10D, P30D, 1, 1, 1",
        "P10D, P11D, 1, 0, 0",
        "PT1H, PT24H59M59S, 1, 0, 0",
        "PT1H, PT5H, 21, 0, 21"
    })
    void first_file_is_also_compared_with_the_time_before_its_first_row(
            Duration from, Duration until, int paid, int missing, int carriedOver) {
        IntStream.range(0, paid).forEach(_ -> pay());
        Instant now = store.transactions.read(DatabaseClock::read);

        Statement statement = statementOf(now.plus(from), now.plus(until), List.of());

        assertThat(statement.open()).isEqualTo(missing);
        assertThat(statement.totals().stream()
                        .mapToLong(total -> total.carriedOver().count())
                        .sum())
                .isEqualTo(carriedOver);
        assertThat(statement.periodFrom()).isEqualTo(now.plus(from));
    }

    @Test
    void file_without_dates_covers_the_time_of_its_refunds() {
        String earliest = pay();
        var line = new SettlementLine(2, null, pay(), new Money(1_500, "EUR"), SettlementLine.Status.SUCCEEDED);

        Statement statement = statementOf(null, null, List.of(line));

        assertThat(statement.differences())
                .filteredOn("name", "missing")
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
