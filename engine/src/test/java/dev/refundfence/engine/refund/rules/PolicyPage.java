package dev.refundfence.engine.refund.rules;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates {@code docs/reference/refund-policy.md} from the rows of {@link PolicyRow}. */
final class PolicyPage {

    static final String REWRITE = "./refunds test -pl engine -am -Dtest=PolicyPageTest -Drefunds.rewrite-docs=true";

    private PolicyPage() {}

    static String text() {
        return """
                # Refund policy: what happens after a provider call

                After each call to the provider, `RefundPolicy` decides the refund's next step. The table lists every rule.
                A refund's *outcome* combines everything that the provider has reported about the refund, not just its last response.
                A *request* asks the provider to pay the refund, and a *lookup* asks for the refund's status.

                | decision | meaning |
                |---|---|
                | `complete` | The refund is recorded as paid. |
                | `fail` | Nothing was paid, and the amount is refundable again. |
                | `paid another way` | A chargeback has already paid the customer. |
                | `reschedule` | We call the provider again later, to send the refund (`send`), look it up (`reconcile`), or repeat the last call. |
                | `review` | An operator must decide. The code after `review` gives the reason. |

                The outcome NotSent means that the call never reached the provider, or that the provider did not process it.
                Resending a refund is *safe* as long as the provider guarantees to remember the refund's idempotency key.
                The table shows default time limits. Named limits such as `unknown-for` are [set for each provider](provider-contracts.md).
                The delay between retries starts at one second and doubles up to five minutes.

                This page is generated from the test cases in `PolicyRow`. To regenerate it, run:

                    %s

                | outcome | situation | decision |
                |---|---|---|
                %s
                """.formatted(
                REWRITE, Stream.of(PolicyRow.values()).map(PolicyPage::line).collect(Collectors.joining("\n")));
    }

    private static String line(PolicyRow row) {
        return "| " + row.outcome + " | " + row.condition + " | `" + row.decision + "` |";
    }
}
