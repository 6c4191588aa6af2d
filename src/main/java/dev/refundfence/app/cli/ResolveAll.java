package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.RefusedException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** Proposes one resolution for many reviews. */
@Command(
        name = "resolve-all",
        mixinStandardHelpOptions = true,
        description = "Proposes one resolution for all reviews of a reason, or for those with the given keys.")
final class ResolveAll extends BulkCommand {

    @Option(names = "--resolution", required = true, description = "As for resolve, except confirm_succeeded.")
    String resolution = "";

    @Option(names = "--evidence", required = true, description = "Where the proof is: a ticket, a statement's line.")
    String evidence = "";

    @Option(names = "--reason", required = true, description = "Words for people.")
    String reason = "";

    @Override
    public Integer call() {
        if (selection.keys.isEmpty() && selection.reviewReason == null) {
            throw new IllegalArgumentException("say which reviews: give --review-reason, or their keys");
        }
        if (resolution.equals("confirm_succeeded")) {
            throw new IllegalArgumentException("confirm_succeeded needs each refund's id at the provider:"
                    + " propose each with review resolve; approve-all approves them together");
        }
        DeskClient desk = DeskClient.ofEnvironment();
        List<ObjectNode> refunds = selection.find(desk).stream()
                .map(review -> ((ObjectNode) review).retain("scope", "operation_key", "attempt"))
                .toList();
        if (refunds.isEmpty()) {
            throw new RefusedException("not_found: no open review matches; see ./refunds review list");
        }
        return report(inBatches(
                refunds,
                batch -> desk.post(
                        "/reviews/resolutions",
                        Map.of("resolution", resolution, "evidence", evidence, "reason", reason, "refunds", batch))));
    }
}
