package dev.refundfence.engine.fence.rules;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of {@code docs/reference/refund-policy.md}: the rows of {@link PolicyRow} and the names of their tests. */
final class PolicyPage {

    static final String REWRITE = "./refunds test -pl engine -am -Dtest=PolicyPageTest -Drefunds.rewrite-docs=true";

    private PolicyPage() {}

    static String text() {
        return """
                # Refund policy: from outcome to decision

                Generated from `PolicyRow`, the table that tests `RefundPolicy`; a test fails if it differs. To regenerate it:

                    %s

                After each call, `RefundPolicy` decides what happens to an open refund. A closed one is never claimed; see [outflows](../explanation/outflows.md).

                - The **outcome** is the combined result of all evidence, not only of the last response.
                - An **open send** is one that may have reached the provider. `reconcile` is the name of the lookup step.
                - If no send is open, no commit may be lost and no report names the refund, a lookup without an answer counts as NotFound.
                - Time limits and delays come from the provider's [contract](provider-contracts.md). An unknown outcome is looked up until
                  `unknown-for` has passed since the first send, and then goes to review.
                - **Backoff** starts at one second and doubles up to five minutes.

                | outcome | when | decision | tested by |
                |---|---|---|---|
                %s
                """.formatted(
                REWRITE, Stream.of(PolicyRow.values()).map(PolicyPage::line).collect(Collectors.joining("\n")));
    }

    private static String line(PolicyRow row) {
        String tests = row.examples().stream().map(PolicyRow.Example::name).collect(Collectors.joining("; "));
        return "| " + row.outcome + " | " + row.condition + " | `" + row.decision + "` | " + tests + " |";
    }
}
