package dev.refundfence.app.cli;

import dev.refundfence.app.cli.BulkCommand.ApproveAll;
import dev.refundfence.app.cli.BulkCommand.ResolveAll;
import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.RefusedException;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** The {@code review} commands. See docs/reviews.md for the rules. */
@Command(
        name = "review",
        subcommands = {ResolveAll.class, ApproveAll.class},
        mixinStandardHelpOptions = true,
        description = "Lists and resolves refunds that need an operator's decision.",
        footer = {
            "Uses REFUNDS_URL, REFUNDS_OPERATOR and REFUNDS_OPERATOR_PASSWORD. A stack started by ./refunds up is",
            "found without them."
        })
final class Review implements Runnable {

    private static final String SCOPE = "The refund's caller; required if two callers use the same key.";
    private static final String JSON = "Print JSON.";
    private static final int PAGE = 500;

    @Spec
    @SuppressWarnings("NullAway.Init") // Set by picocli.
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "Which one: list, show, resolve, approve, resolve-all or approve-all?");
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Lists open reviews, oldest first.")
    int list(
            @Option(names = "--reason", description = "Filter by review reason.") @Nullable String reason,
            @Option(names = "--provider", description = "Filter by provider.") @Nullable String provider,
            @Option(names = "--json", description = JSON) boolean json) {
        String path =
                "/reviews?limit=" + PAGE + Call.parameter("reason", reason) + Call.parameter("provider", provider);
        JsonNode page = OperatorClient.ofEnvironment().get(path);
        print(
                json,
                page,
                () -> Cells.print(
                        out(),
                        page.path("items"),
                        List.of(
                                "scope",
                                "operation_key",
                                "reason",
                                "age_seconds",
                                "amount_minor",
                                "currency",
                                "provider",
                                "attempt",
                                "awaiting_approval")));
        if (!json && !page.path("next_cursor").isNull()) {
            out().println("  … and more; narrow it with --reason or --provider");
        }
        return ExitStatus.DONE;
    }

    @Command(name = "show", mixinStandardHelpOptions = true, description = "Shows everything about one refund.")
    int show(
            @Parameters(paramLabel = "KEY", description = "The refund's operation key.") String key,
            @Option(names = "--scope", description = SCOPE) @Nullable String scope,
            @Option(names = "--json", description = JSON) boolean json) {
        OperatorClient api = OperatorClient.ofEnvironment();
        JsonNode details = api.get("/refunds/" + name(api, scope, key));
        print(json, details, () -> printDetails(details));
        return ExitStatus.DONE;
    }

    /** The options of {@code resolve}. */
    static final class ResolutionOptions {
        @Option(
                names = "--resolution",
                required = true,
                description =
                        "confirm_succeeded, confirm_nothing_moved, look_up_again, send_again, paid_another_way or dismiss.")
        @SuppressWarnings("NullAway.Init") // Set by picocli.
        String resolution;

        @Option(names = "--evidence", required = true, description = "A reference to the proof, such as a ticket.")
        @SuppressWarnings("NullAway.Init") // Set by picocli.
        String evidence;

        @Option(names = "--reason", required = true, description = "The reason for the decision.")
        @SuppressWarnings("NullAway.Init") // Set by picocli.
        String reason;

        @Option(names = "--provider-refund-id", description = "The provider's refund id, for confirm_succeeded.")
        @Nullable
        String providerRefundId;

        @Option(names = "--moved", description = "The minor units that moved, if not the ordered amount.")
        @Nullable
        Long moved;

        @Option(names = "--moved-currency", description = "The currency that moved, if not the ordered one.")
        @Nullable
        String movedCurrency;

        @Option(names = "--attempt", description = "The attempt that you reviewed. Default: the newest.")
        @Nullable
        Long attempt;

        Map<String, Object> body(long seen) {
            Map<String, Object> body = new LinkedHashMap<>();
            body.put("resolution", resolution);
            body.put("attempt", Objects.requireNonNullElse(attempt, seen));
            body.put("evidence", evidence);
            body.put("reason", reason);
            if (providerRefundId != null) {
                body.put("provider_refund_id", providerRefundId);
            }
            if (moved != null) {
                body.put("moved_minor", moved);
            }
            if (movedCurrency != null) {
                body.put("moved_currency", movedCurrency);
            }
            return body;
        }
    }

    @Command(
            name = "resolve",
            mixinStandardHelpOptions = true,
            description = "Resolves a review, or proposes a resolution for approval.")
    int resolve(
            @Parameters(paramLabel = "KEY", description = "The refund's operation key.") String key,
            @Mixin ResolutionOptions options,
            @Option(names = "--scope", description = SCOPE) @Nullable String scope,
            @Option(names = "--json", description = JSON) boolean json) {
        OperatorClient api = OperatorClient.ofEnvironment();
        String name = name(api, scope, key);
        long seen = api.get("/refunds/" + name).path("refund").path("attempt").asLong();
        return outcome(json, api.post("/reviews/" + name + "/resolutions", options.body(seen)));
    }

    /** What the approver was shown. */
    static final class Shown {
        @Option(
                names = "--proposal",
                required = true,
                paramLabel = "ID",
                description = "The proposal that you reviewed.")
        long proposal;

        @Option(
                names = "--effect",
                required = true,
                description = "Its effect on the money, as shown: 'book 15.00 EUR'.")
        String effect = "";
    }

    @Command(
            name = "approve",
            mixinStandardHelpOptions = true,
            description = {
                "Approves another operator's proposal.",
                "Without --proposal and --effect it shows the proposal and the command that approves it."
            })
    int approve(
            @Parameters(paramLabel = "KEY", description = "The refund's operation key.") String key,
            @ArgGroup(exclusive = false) @Nullable Shown shown,
            @Option(names = "--scope", description = SCOPE) @Nullable String scope,
            @Option(names = "--json", description = JSON) boolean json) {
        OperatorClient api = OperatorClient.ofEnvironment();
        JsonNode details = api.get("/refunds/" + name(api, scope, key));
        if (shown == null) {
            JsonNode proposal = openProposal(details);
            if (proposal == null) {
                throw new RefusedException("not_found: nothing waits for approval about " + key);
            }
            print(json, proposal, () -> printProposal(details.path("refund"), proposal));
            throw new IllegalArgumentException(
                    "nothing was approved: name what you approve with --proposal and --effect");
        }
        if (details.path("resolutions")
                .valueStream()
                .noneMatch(one -> one.path("id").asLong() == shown.proposal)) {
            throw new RefusedException("not_found: " + key + " has no proposal " + shown.proposal);
        }
        return outcome(json, api.post("/resolutions/" + shown.proposal + "/approve", Map.of("effect", shown.effect)));
    }

    /** Returns the newest proposal if it is for the current attempt and not yet applied; else null. */
    private static @Nullable JsonNode openProposal(JsonNode details) {
        JsonNode newest =
                details.path("resolutions").path(details.path("resolutions").size() - 1);
        return newest.path("applied_at").isNull()
                        && newest.path("attempt").equals(details.path("refund").path("attempt"))
                ? newest
                : null;
    }

    private void printProposal(JsonNode refund, JsonNode proposal) {
        out().printf("%nWaits for approval%n");
        Cells.fields(out(), proposal);
        out().printf(
                        "%nTo approve it:%n  ./refunds review approve --scope=%s --proposal %s --effect %s -- %s%n",
                        shellQuote(refund.path("scope")),
                        proposal.path("id").asLong(),
                        shellQuote(proposal.path("effect")),
                        shellQuote(refund.path("operation_key")));
    }

    /** Escapes a value for a line that is pasted into a shell. */
    private static String shellQuote(JsonNode value) {
        String word = value.asString("").replaceAll("[^A-Za-z0-9._:@ -]", "_");
        return word.contains(" ") ? "'" + word + "'" : word;
    }

    private int outcome(boolean json, JsonNode outcome) {
        print(
                json,
                outcome,
                () -> out().println("  resolution " + outcome.path("id").asLong() + ": "
                        + (outcome.path("status").asString("").equals("applied")
                                ? "applied"
                                : "waits for another person: ./refunds review approve KEY")));
        return ExitStatus.DONE;
    }

    private void printDetails(JsonNode details) {
        Cells.fields(out(), details.path("refund"));
        Cells.section(
                out(),
                "Claims",
                details.path("claims"),
                List.of("attempt", "kind", "claimed_at", "called_at", "outcome", "ended_as"));
        Cells.section(
                out(),
                "Evidence",
                details.path("evidence"),
                List.of(
                        "id",
                        "kind",
                        "attempt",
                        "outcome",
                        "verified",
                        "unread",
                        "provider_refund_id",
                        "amount_minor",
                        "currency",
                        "detail"));
        Cells.section(
                out(),
                "Changes",
                details.path("transitions"),
                List.of("at", "from_state", "to_state", "cause", "actor", "reason"));
        Cells.section(
                out(),
                "Resolutions",
                details.path("resolutions"),
                List.of(
                        "id",
                        "attempt",
                        "resolution",
                        "effect",
                        "evidence",
                        "reason",
                        "proposed_by",
                        "approved_by",
                        "applied_at"));
        Cells.section(out(), "Approvals", details.path("approvals"), List.of("at", "decision", "operator", "reason"));
        JsonNode proposal = openProposal(details);
        if (proposal != null) {
            printProposal(details.path("refund"), proposal);
        }
    }

    /** Returns {@code scope/key} for a URL path. A missing scope is taken from the open review with that key. */
    private static String name(OperatorClient api, @Nullable String scope, String key) {
        String caller = scope != null
                ? scope
                : ReviewSelection.byKey(api, key).path("scope").asString();
        return Call.part(caller) + "/" + Call.part(key);
    }

    private void print(boolean json, JsonNode answer, Runnable table) {
        if (json) {
            out().println(answer);
        } else {
            table.run();
        }
        out().flush();
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
