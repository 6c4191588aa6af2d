package dev.refundfence.engine.refund.rules;

import dev.refundfence.engine.refund.rules.RefundTransitions.Row;
import dev.refundfence.refund.RefundState;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Generates the diagram and the table in {@code docs/reference/state-machine.md} from {@link RefundTransitions}. */
final class StateMachinePage {

    static final String REWRITE =
            "./refunds test -pl engine -am -Dtest=StateMachinePageTest -Drefunds.rewrite-docs=true";

    private StateMachinePage() {}

    static String text() {
        List<Row> rows = RefundTransitions.rows();
        return """
                # The states of a refund

                A refund in `ready`, `running` or `manual_review` is unfinished, and its amount is subtracted from the payment's refundable balance.
                When the refund moves to a final state, the payment's refundable balance is recalculated.
                A finished refund never reopens. A final state changes only if the customer's bank sends the money back, or if operators correct the state.
                Every transition adds a row to the table `refund_transitions`, in the same transaction.

                This page is generated from `RefundTransitions`. To regenerate it, run:

                    %s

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

    /** Draws every reachable final state as an end state. */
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
        return state == null ? "(new)" : "`" + state.word() + "`";
    }
}
