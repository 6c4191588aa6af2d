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
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** The review desk on the command line; docs/reviews.md tells its rules. */
@Command(
        name = "review",
        subcommands = {ResolveAll.class, ApproveAll.class},
        mixinStandardHelpOptions = true,
        description = "Refunds that a person must decide about.",
        footer = {
            "The desk is at REFUNDS_URL; you are REFUNDS_OPERATOR with REFUNDS_OPERATOR_PASSWORD. A stack of ./refunds up is",
            "found without them."
        })
final class Review implements Runnable {

    private static final String SCOPE = "The caller whose refund it is; needed where two callers use the same key.";
    private static final String JSON = "The desk's own answer, for machines.";
    private static final int PAGE = 500;

    @Spec
    @SuppressWarnings("NullAway.Init") // Set by picocli before anything is called.
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "Which one: list, show, resolve, approve, resolve-all or approve-all?");
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "What waits, the longest first.")
    int list(
            @Option(names = "--reason", description = "Only those of this reason.") @Nullable String reason,
            @Option(names = "--provider", description = "Only those of this provider.") @Nullable String provider,
            @Option(names = "--json", description = JSON) boolean json) {
        String path =
                "/reviews?limit=" + PAGE + Call.parameter("reason", reason) + Call.parameter("provider", provider);
        JsonNode page = OperatorClient.ofEnvironment().get(path);
        say(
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

    @Command(name = "show", mixinStandardHelpOptions = true, description = "Everything about one refund.")
    int show(
            @Parameters(paramLabel = "KEY", description = "The refund's operation key.") String key,
            @Option(names = "--scope", description = SCOPE) @Nullable String scope,
            @Option(names = "--json", description = JSON) boolean json) {
        OperatorClient desk = OperatorClient.ofEnvironment();
        JsonNode file = desk.get("/refunds/" + name(desk, scope, key));
        say(json, file, () -> tell(file));
        return ExitStatus.DONE;
    }

    /** What is to be decided. */
    static final class Decided {
        @Option(
                names = "--resolution",
                required = true,
                description = "confirm_succeeded, confirm_nothing_moved, look_up_again, send_again or dismiss.")
        @SuppressWarnings("NullAway.Init") // Set by picocli before anything is called.
        String resolution;

        @Option(
                names = "--evidence",
                required = true,
                description = "Where the proof is: a ticket, a statement's line.")
        @SuppressWarnings("NullAway.Init") // As above.
        String evidence;

        @Option(names = "--reason", required = true, description = "Words for people.")
        @SuppressWarnings("NullAway.Init") // As above.
        String reason;

        @Option(names = "--provider-refund-id", description = "The provider's refund, for confirm_succeeded.")
        @Nullable
        String providerRefundId;

        @Option(names = "--moved", description = "What moved, in minor units, if not what was ordered.")
        @Nullable
        Long moved;

        @Option(names = "--moved-currency", description = "In which currency it moved, if not the ordered one.")
        @Nullable
        String movedCurrency;

        @Option(names = "--attempt", description = "The attempt that you saw; without it, the newest.")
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

    @Command(name = "resolve", mixinStandardHelpOptions = true, description = "Decides, or proposes to.")
    int resolve(
            @Parameters(paramLabel = "KEY", description = "The refund's operation key.") String key,
            @picocli.CommandLine.Mixin Decided decided,
            @Option(names = "--scope", description = SCOPE) @Nullable String scope,
            @Option(names = "--json", description = JSON) boolean json) {
        OperatorClient desk = OperatorClient.ofEnvironment();
        String name = name(desk, scope, key);
        long seen = desk.get("/refunds/" + name).path("refund").path("attempt").asLong();
        return outcome(json, desk.post("/reviews/" + name + "/resolutions", decided.body(seen)));
    }

    /** What the approver was shown. */
    static final class Shown {
        @Option(
                names = "--proposal",
                required = true,
                paramLabel = "ID",
                description = "The proposal that you looked at.")
        long proposal;

        @Option(
                names = "--effect",
                required = true,
                description = "What it does to the money, as shown: 'book 15.00 EUR'.")
        String effect = "";
    }

    @Command(
            name = "approve",
            mixinStandardHelpOptions = true,
            description = {
                "Approves what another person proposed.",
                "Without --proposal and --effect it shows the proposal and the command that approves it."
            })
    int approve(
            @Parameters(paramLabel = "KEY", description = "The refund's operation key.") String key,
            @ArgGroup(exclusive = false) @Nullable Shown shown,
            @Option(names = "--scope", description = SCOPE) @Nullable String scope,
            @Option(names = "--json", description = JSON) boolean json) {
        OperatorClient desk = OperatorClient.ofEnvironment();
        JsonNode file = desk.get("/refunds/" + name(desk, scope, key));
        if (shown == null) {
            JsonNode proposal = openProposal(file);
            if (proposal == null) {
                throw new RefusedException("not_found: nothing waits for approval about " + key);
            }
            say(json, proposal, () -> tellProposal(file.path("refund"), proposal));
            throw new IllegalArgumentException(
                    "nothing was approved: name what you approve with --proposal and --effect");
        }
        if (file.path("resolutions")
                .valueStream()
                .noneMatch(one -> one.path("id").asLong() == shown.proposal)) {
            throw new RefusedException("not_found: " + key + " has no proposal " + shown.proposal);
        }
        return outcome(json, desk.post("/resolutions/" + shown.proposal + "/approve", Map.of("effect", shown.effect)));
    }

    /** The newest proposal, if it is about the present attempt and not applied; else null. */
    private static @Nullable JsonNode openProposal(JsonNode file) {
        JsonNode newest = file.path("resolutions").path(file.path("resolutions").size() - 1);
        return newest.path("applied_at").isNull()
                        && newest.path("attempt").equals(file.path("refund").path("attempt"))
                ? newest
                : null;
    }

    private void tellProposal(JsonNode refund, JsonNode proposal) {
        out().printf("%nWaits for approval%n");
        Cells.fields(out(), proposal);
        out().printf(
                        "%nTo approve it:%n  ./refunds review approve --scope=%s --proposal %s --effect %s -- %s%n",
                        shellWord(refund.path("scope")),
                        proposal.path("id").asLong(),
                        shellWord(proposal.path("effect")),
                        shellWord(refund.path("operation_key")));
    }

    /** The line is pasted into a shell. */
    private static String shellWord(JsonNode value) {
        String word = value.asString("").replaceAll("[^A-Za-z0-9._:@ -]", "_");
        return word.contains(" ") ? "'" + word + "'" : word;
    }

    private int outcome(boolean json, JsonNode outcome) {
        say(
                json,
                outcome,
                () -> out().println("  resolution " + outcome.path("id").asLong() + ": "
                        + (outcome.path("status").asString("").equals("applied")
                                ? "applied"
                                : "waits for another person: ./refunds review approve KEY")));
        return ExitStatus.DONE;
    }

    private void tell(JsonNode file) {
        Cells.fields(out(), file.path("refund"));
        Cells.section(
                out(),
                "Claims",
                file.path("claims"),
                List.of("attempt", "kind", "claimed_at", "called_at", "heard", "ended_as"));
        Cells.section(
                out(),
                "Evidence",
                file.path("evidence"),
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
                file.path("transitions"),
                List.of("at", "from_state", "to_state", "cause", "actor", "reason"));
        Cells.section(
                out(),
                "Resolutions",
                file.path("resolutions"),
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
        JsonNode proposal = openProposal(file);
        if (proposal != null) {
            tellProposal(file.path("refund"), proposal);
        }
    }

    /** {@code scope/key} as it stands in a path; the scope is looked for where it is not given. */
    private static String name(OperatorClient desk, @Nullable String scope, String key) {
        String caller = scope != null
                ? scope
                : ReviewSelection.byKey(desk, key).path("scope").asString();
        return Call.part(caller) + "/" + Call.part(key);
    }

    private void say(boolean json, JsonNode answer, Runnable table) {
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
