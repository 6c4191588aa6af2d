package dev.refundfence.engine.fence.rules;

import dev.refundfence.engine.fence.rules.RefundTransitions.Row;
import dev.refundfence.refund.RefundState;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The text of {@code docs/reference/state-machine.md}: the picture and the table of {@link RefundTransitions}. */
final class StateMachinePage {

    static final String REWRITE =
            "./refunds test -pl engine -am -Dtest=StateMachinePageTest -Drefunds.rewrite-docs=true";

    private StateMachinePage() {}

    static String text() {
        List<Row> rows = RefundTransitions.rows();
        return """
                # The states of a refund

                Generated from `RefundTransitions`; a test fails if it differs. To regenerate it:

                    %s

                Every transition adds one row to `refund_transitions`, in the same transaction. The enums `RefundState` and `TransitionCause` document
                the states and causes. Unreachable states: %s.
                An open refund reserves its amount. A transition to a closed state computes the payment's balance anew.

                ```mermaid
                stateDiagram-v2
                %s
                %s
                ```

                | from | cause | to | event |
                |---|---|---|---|
                %s
                """.formatted(
                        REWRITE,
                        unreached(rows),
                        lines(
                                rows,
                                row -> "    " + node(row.from()) + " --> " + node(row.to()) + " : "
                                        + row.cause().word()),
                        ends(rows),
                        lines(rows, StateMachinePage::tableLine));
    }

    private static String tableLine(Row row) {

        String event = row.event() == null ? "-" : "`" + row.event() + "`";
        return "| %s | `%s` | %s | %s |".formatted(word(row.from()), row.cause().word(), word(row.to()), event);
    }

    private static String lines(List<Row> rows, Function<Row, String> line) {
        return rows.stream().map(line).collect(Collectors.joining("\n"));
    }

    private static String unreached(List<Row> rows) {
        List<RefundState> reached = rows.stream().map(Row::to).toList();
        String names = Stream.of(RefundState.values())
                .filter(state -> !reached.contains(state))
                .map(StateMachinePage::word)
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "none" : names;
    }

    /** Every reachable closed state is drawn as an end state. */
    private static String ends(List<Row> rows) {
        return rows.stream()
                .map(Row::to)
                .filter(RefundState::isClosed)
                .distinct()
                .map(state -> "    " + state.word() + " --> [*]")
                .collect(Collectors.joining("\n"));
    }

    private static String node(@Nullable RefundState state) {
        return state == null ? "[*]" : state.word();
    }

    private static String word(@Nullable RefundState state) {
        return state == null ? "(not stored)" : "`" + state.word() + "`";
    }
}
