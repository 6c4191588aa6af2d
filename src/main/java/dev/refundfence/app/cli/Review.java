package dev.refundfence.app.cli;

import dev.refundfence.app.cli.BulkCommand.ApproveAll;
import dev.refundfence.app.cli.BulkCommand.ResolveAll;
import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.RefusedException;
import dev.refundfence.app.text.Cells;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import tools.jackson.databind.JsonNode;

/** The {@code review} commands. See docs/how-to/reviews.md for the rules. */
@Command(
        name = "review",
        subcommands = {ResolveAll.class, ApproveAll.class, RequestCommand.class},
        mixinStandardHelpOptions = true,
        description = "Lists and resolves the refunds and payments that need an operator's decision.",
        footer = {
            "Uses REFUNDS_URL, REFUNDS_OPERATOR and REFUNDS_OPERATOR_PASSWORD. A stack started by ./refunds up is",
            "found without them."
        })
final class Review extends PrintingCommand {

    @Override
    public Integer call() {
        throw new ParameterException(
                spec.commandLine(),
                "Which one: list, show, resolve, approve, reject, resolve-all, approve-all or request?");
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description =
                    "Lists refunds in review or held for approval, open cases and waiting proposals, oldest first.")
    int list(
            @Option(names = "--reason", description = "Filter by the reason of the review or case, or held_approval.")
                    @Nullable
                    String reason,
            @Option(names = "--provider", description = "Filter by provider.") @Nullable String provider) {
        String path =
                "/reviews?limit=" + PAGE + Call.parameter("reason", reason) + Call.parameter("provider", provider);
        return printPage(
                OperatorClient.ofEnvironment().get(path),
                "scope operation_key payment_id reason age_seconds amount_minor currency provider awaiting_approval");
    }

    @Override
    String howToGoOn(String cursor) {
        return "; narrow it with --reason or --provider";
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = {
                "Shows everything about one refund or payment: its history, outflows, suspects and cases,",
                "the resolutions that apply with what stops each, and the version to decide on."
            })
    int show(@Mixin ReviewSubject subject) {
        OperatorClient api = OperatorClient.ofEnvironment();
        ReviewText text = read(api, subject.paths(api));
        return print(text.details(), text::print);
    }

    /** The options of {@code resolve}. */
    static final class ResolutionOptions {
        // Not the standard options, which have a --version of their own.
        @Option(
                names = {"-h", "--help"},
                usageHelp = true,
                description = "Show this help message and exit.")
        boolean help;

        @Option(
                names = "--resolution",
                required = true,
                description = "One of those below; review show says which apply.")
        String resolution;

        @Option(names = "--evidence", required = true, description = "A reference to the proof, such as a ticket.")
        String evidence;

        @Option(names = "--reason", required = true, description = "The reason for the decision.")
        String reason;

        @Option(names = "--provider-refund-id", description = "The provider's refund id, for confirm_succeeded.")
        @Nullable
        String providerRefundId;

        @Option(
                names = "--moved",
                paramLabel = "MINOR",
                description =
                        "The minor units that moved: for record_transfer, for confirm_succeeded if not as ordered, and for close_dispute if it was lost.")
        @Nullable
        Long moved;

        @Option(names = "--moved-currency", description = "The currency that moved, if not the ordered one.")
        @Nullable
        String movedCurrency;

        @Option(
                names = "--outflow",
                paramLabel = "ID",
                description = "For already_paid, confirm_outflow and dismiss_outflow.")
        @Nullable
        Long outflow;

        @Option(names = "--case", paramLabel = "ID", description = "For accept_difference.")
        @Nullable
        Long caseId;

        @Option(names = "--dispute", paramLabel = "ID", description = "For close_dispute.")
        @Nullable
        String disputeId;

        @Option(
                names = "--version",
                required = true,
                description =
                        "The version that review show printed. Nothing is decided if the facts have changed since.")
        String version = "";

        Map<String, Object> body() {
            Map<String, Object> body = new LinkedHashMap<>();
            BiConsumer<String, @Nullable Object> optional = (field, value) -> {
                if (value != null) {
                    body.put(field, value);
                }
            };
            body.put("resolution", resolution);
            body.put("version", version);
            body.put("evidence", evidence);
            body.put("reason", reason);
            optional.accept("provider_refund_id", providerRefundId);
            optional.accept("moved_minor", moved);
            optional.accept("moved_currency", movedCurrency);
            optional.accept("outflow", outflow);
            optional.accept("case_id", caseId);
            optional.accept("dispute_id", disputeId);
            return body;
        }
    }

    @Command(
            name = "resolve",
            description = "Decides about a refund or a payment, or proposes that for a second operator's approval.",
            footer = {
                "",
                "About a refund:",
                "  look_up_again          ask the provider again",
                "  send_again             send it again; it is paid at most once",
                "  already_paid           the suspect --outflow has paid this debt",
                "  both_owed              its suspects were for other debts",
                "  confirm_succeeded      the provider has paid it: --provider-refund-id",
                "  confirm_nothing_moved  no money moved, and none will",
                "  paid_another_way       the customer gets the money by a transfer",
                "  send                   not for resolve: a refund that needs approval proposes it",
                "About a payment, with --payment:",
                "  confirm_outflow        the customer has the money of --outflow",
                "  dismiss_outflow        --outflow never left, came back or is counted twice",
                "  accept_difference      the difference of --case is true",
                "  close_dispute          --dispute is over: won, or lost with --moved",
                "  record_transfer        a transfer of --moved was made to the customer"
            })
    int resolve(@Mixin ReviewSubject subject, @Mixin ResolutionOptions options) {
        OperatorClient api = OperatorClient.ofEnvironment();
        ReviewSubject.Paths paths = subject.paths(api);
        ReviewText text = read(api, paths);
        return outcome(text, api.post(paths.resolutions(), options.body()));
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
                "Approves another operator's proposal, or a refund that is held for approval.",
                "Without --proposal and --effect it shows the facts, the proposal and the command that approves it."
            })
    int approve(@Mixin ReviewSubject subject, @ArgGroup(exclusive = false) @Nullable Shown shown) {
        OperatorClient api = OperatorClient.ofEnvironment();
        ReviewText text = read(api, subject.paths(api));
        if (shown == null) {
            JsonNode proposal = text.proposal();
            if (proposal == null) {
                throw new RefusedException(
                        "not_found: nothing waits for approval; a proposal lapses when the facts change");
            }
            print(proposal, text::print);
            throw new IllegalArgumentException(
                    "nothing was approved: name what you approve with --proposal and --effect");
        }
        return outcome(text, api.post(path(text, shown.proposal) + "/approve", Map.of("effect", shown.effect)));
    }

    @Command(
            name = "reject",
            mixinStandardHelpOptions = true,
            description = {
                "Turns a proposal down, or withdraws your own. A refund that is held for approval is cancelled.",
                "A transfer that it has recorded still counts, until two operators decide dismiss_outflow."
            })
    int reject(
            @Mixin ReviewSubject subject,
            @Option(names = "--proposal", required = true, paramLabel = "ID", description = "As review show prints it.")
                    long proposal,
            @Option(names = "--reason", required = true, description = "Why it is wrong.") String reason) {
        OperatorClient api = OperatorClient.ofEnvironment();
        ReviewText text = read(api, subject.paths(api));
        return outcome(text, api.post(path(text, proposal) + "/reject", Map.of("reason", reason)));
    }

    private ReviewText read(OperatorClient api, ReviewSubject.Paths paths) {
        return new ReviewText(out(), api.get(paths.details()));
    }

    /** Refuses the proposal of another refund or payment, so that a mistyped id decides nothing. */
    private static String path(ReviewText text, long proposal) {
        if (text.resolution(proposal) == null) {
            throw new RefusedException("not_found: this refund or payment has no proposal " + proposal);
        }
        return "/resolutions/" + proposal;
    }

    private int outcome(ReviewText text, JsonNode outcome) {
        String status = outcome.path("status").asString();
        String said = status.equals("awaiting_approval")
                ? "waits for another person: ./refunds review approve " + text.name()
                : Cells.clean(status);
        return printLine(outcome, "resolution " + outcome.path("id").asLong() + ": " + said);
    }
}
