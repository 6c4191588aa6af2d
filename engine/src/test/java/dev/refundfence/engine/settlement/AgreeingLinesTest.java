package dev.refundfence.engine.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.settlement.SettlementFile.Content;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** We have paid one refund of 15.00 EUR. A line is its status, amount, currency and booking id, and + separates lines. */
@Tag("service")
@Tag("mariadb")
class AgreeingLinesTest {
    private static final String REFUND = "re_1";
    private static final Instant BOOKED_AT = Instant.parse("2026-12-24T12:00:00Z");

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private int files;

    @BeforeEach
    void pay() {
        Fence fence = store.newStartedSend();
        store.callAndWrite(fence, NextAction.SEND, new Succeeded(REFUND));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            succeeded 1500 EUR a                        |                      | 1 |
            succeeded 1500 EUR a                        | succeeded 1500 EUR a | 1 |
            succeeded 1700 USD a converted              |                      | 1 |
            succeeded 1500 USD a                        |                      | 0 | OTHER_AMOUNT
            succeeded 1501 EUR a converted              |                      | 0 | OTHER_AMOUNT
            succeeded 1500 EUR a                        | succeeded 1500 EUR b | 0 | TWICE
            succeeded 1500 EUR a + succeeded 1500 EUR a |                      | 0 |
            succeeded 1500 EUR a                        | returned 1500 EUR a  | 0 | CAME_BACK
            failed 1500 EUR a                           |                      | 0 | CAME_BACK
            """)
    void only_a_line_without_any_difference_skips_the_comparison(
            String lines, @Nullable String inOtherFile, int agreeing, @Nullable DifferenceKind difference) {
        SettlementFile file = upload(lines);
        if (inOtherFile != null) {
            upload(inOtherFile);
        }
        List<AgreeingLines.Agreeing> found = new ArrayList<>();

        new AgreeingLines(store.transactions, file).forEachChunk(null, chunk -> found.addAll(chunk.agreeing()));

        assertThat(found).hasSize(agreeing);
        assertThat(statementOf(file, null).differences())
                .extracting(Statement.Difference::name)
                .isEqualTo(difference == null ? List.of() : List.of(difference));
    }

    @Test
    void agreeing_line_is_in_the_totals_unless_it_is_too_old() {
        SettlementFile file = upload("succeeded 1700 USD a converted");

        Statement whole = statementOf(file, BOOKED_AT);
        Statement later = statementOf(file, BOOKED_AT.plusSeconds(1));

        assertThat(whole.totals())
                .map(total -> total.currency() + " " + total.refundedInFile().minor() + " "
                        + total.refundedInBooks().minor())
                .containsExactly("EUR 0 1500", "USD 1700 0");
        assertThat(whole.amountsNotCompared()).isOne();
        assertThat(later.totals()).isEmpty();
        assertThat(later.refundsBeforeSince()).isOne();
    }

    private Statement statementOf(SettlementFile file, @Nullable Instant since) {
        return store.engine.statements.build(file, Duration.ZERO, since);
    }

    private SettlementFile upload(String text) {
        List<SettlementLine> lines = new ArrayList<>();
        for (String line : text.split(" \\+ ", -1)) {
            String[] words = line.split(" ", -1);
            // The first line ends one query's range, and the second starts the next.
            lines.add(new SettlementLine(
                    10_000L + lines.size(),
                    null,
                    REFUND,
                    new Money(Long.parseLong(words[1]), words[2]),
                    SettlementLine.Status.of(words[0]),
                    List.of(),
                    words[3],
                    line.endsWith("converted"),
                    BOOKED_AT));
        }
        String sha256 = String.valueOf(++files).repeat(64);
        SettlementFiles stored = store.engine.settlementFiles;
        SettlementFile file = stored.beginUpload(
                new Content(
                        StoreFixture.LEDGER,
                        StoreFixture.ACCOUNT,
                        sha256,
                        "plain",
                        "",
                        lines.size(),
                        null,
                        null,
                        null,
                        null),
                "ann");
        stored.addLines(file.id(), 0, lines);
        stored.markStored(file.id());
        return file;
    }
}
