package dev.refundfence.ledger.book;

import dev.refundfence.ledger.book.StateTable.AllowedChange;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The part of {@code docs/reference/ledger.md} that is generated: the pictures and the tables of {@link StateTable}. */
final class StatesPage {

    static final String REWRITE = "./refunds test -pl ledger -am -Dtest=StatesPageTest -Drefunds.rewrite-docs=true";

    private static final String BEGIN = "<!-- generated from StateTable: begin -->\n";
    private static final String END = "<!-- generated from StateTable: end -->\n";

    private StatesPage() {}

    /** The page with its generated part rebuilt from the tables. */
    static String renewed(String page) {
        int begin = page.indexOf(BEGIN) + BEGIN.length();
        return page.substring(0, begin) + text() + page.substring(page.indexOf(END));
    }

    private static String text() {
        return """

                The status transitions of an entry:

                %s
                The state transitions of a successful debit:

                %s
                """.formatted(table(StateTable.ENTRIES), table(StateTable.DEBITS));
    }

    private static <S> String table(StateTable<S> table) {
        return """
                ```mermaid
                stateDiagram-v2
                %s
                ```

                | from | cause | to |
                |---|---|---|
                %s
                """.formatted(
                        lines(
                                table,
                                row -> "    " + (row.from() == null ? "[*]" : row.from()) + " --> " + row.to() + " : "
                                        + word(row)),
                        lines(
                                table,
                                row -> "| " + (row.from() == null ? "(new)" : "`" + row.from() + "`") + " | `"
                                        + word(row) + "` | `" + row.to() + "` |"));
    }

    private static String word(AllowedChange<?> row) {
        return row.cause().name().toLowerCase(Locale.ROOT);
    }

    private static <S> String lines(StateTable<S> table, Function<AllowedChange<S>, String> line) {
        return table.allowedChanges().stream().map(line).collect(Collectors.joining("\n"));
    }
}
