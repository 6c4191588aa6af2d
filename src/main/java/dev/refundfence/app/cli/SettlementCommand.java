package dev.refundfence.app.cli;

import static dev.refundfence.app.cli.ApiClient.encode;

import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.settlement.Settlements;
import dev.refundfence.app.settlement.StatementText;
import dev.refundfence.engine.settlement.SettlementFile;
import dev.refundfence.engine.settlement.Statement;
import dev.refundfence.engine.settlement.Statement.Difference;
import dev.refundfence.http.ProblemException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Uploads a provider's settlement file, and prints the statement that compares it with our records. */
@Command(
        name = "settlement",
        mixinStandardHelpOptions = true,
        description =
                "Compares a provider's settlement file with our records. Prints the totals and each difference. Safe to repeat.",
        footer = {
            "Accepts Stripe, Adyen and PayPal reports, or our own CSV format. See docs/how-to/close-the-day.md.",
            "Exit status: 0 no open differences, 1 open differences, 2 the file was rejected."
        })
final class SettlementCommand extends PrintingCommand {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int POLLS_PER_PROGRESS_LINE = 5;

    private static final long SHOW_PROGRESS_ABOVE_BYTES = 1_000_000;

    @Parameters(index = "0", paramLabel = "PROVIDER", description = "The provider's configured name.")
    private String provider;

    @Parameters(index = "1", paramLabel = "FILE", description = "The file, or - for standard input.")
    private String file;

    @Option(names = "--since", paramLabel = "DAY", description = "The first day to compare, such as 2026-12-24 (UTC).")
    private @Nullable String since;

    @Option(
            names = "--refunds",
            paramLabel = "N",
            description = "Reject the file unless it contains exactly N refunds.")
    private @Nullable Long expectedRefundCount;

    @Option(
            names = "--force",
            description = "Accept a file that looks truncated or seems to belong to another account.")
    private boolean force;

    @Option(
            names = "--explain",
            paramLabel = "REFUND_ID",
            description = "Mark this refund's difference as explained. Changes no balance.")
    private List<String> refundIdsToExplain = new ArrayList<>();

    @Option(names = "--reason", description = "The explanation. Required with --explain.")
    private @Nullable String reason;

    @Override
    public Integer call() throws IOException, InterruptedException {
        checkOptions();
        InputFile input = InputFile.of(file);
        boolean isLarge = input.size() > SHOW_PROGRESS_ABOVE_BYTES;
        ApiClient api = ApiClient.forOperator();
        if (isLarge) {
            // Checks the login and the provider with a small request first. The HTTP client would miss a rejection that
            // arrives while it is still sending a large body.
            api.get("/providers/" + encode(provider));
            printProgress("checking " + input.size() / 1_000_000 + " MB");
        }
        String path = awaitComparison(api, upload(api, input));
        if (isLarge) {
            printProgress("preparing the statement");
        }
        JsonNode answer = fetchStatement(api, path);
        if (reason != null) {
            saveExplanations(api, path, ApiClient.read(answer, Statement.class), reason);
            answer = fetchStatement(api, path);
        }
        Statement statement = ApiClient.read(answer, Statement.class);
        print(answer, () -> out().print(StatementText.of(statement)));
        return statement.open() == 0 ? ExitStatus.SUCCESS : ExitStatus.FAILURE;
    }

    /** The options are checked before the upload, because a wrong one exits with status 2, which promises that nothing was stored. */
    private void checkOptions() {
        if (refundIdsToExplain.isEmpty() != (reason == null)) {
            throw new IllegalArgumentException("--explain and --reason must be used together");
        }
        try {
            Optional.ofNullable(reason).ifPresent(Settlements::requireValidExplanation);
            Optional.ofNullable(since).ifPresent(Settlements::parseSince);
        } catch (ProblemException wrong) {
            throw new IllegalArgumentException("--" + wrong.detail(), wrong);
        }
    }

    private SettlementFile upload(ApiClient api, InputFile input) throws IOException {
        String path = "/settlements/" + encode(provider) + "?force=" + force + "&name=" + encode(input.name())
                + (expectedRefundCount == null ? "" : "&refunds=" + expectedRefundCount);
        Response response = api.upload(path, input, sent -> {});
        // A rejected file gets exit status 2 through IllegalArgumentException, because 1 means that the file and our
        // records have an unexplained difference.
        if (response.code().equals(OperatorProblem.FILE_SUSPICIOUS.word())) {
            throw new IllegalArgumentException(response.detail() + ". If the file is correct, add --force");
        }
        if (List.of(400, 404, 413, 422).contains(response.status())
                && !response.code().isEmpty()) {
            throw new IllegalArgumentException(response.detail());
        }
        return ApiClient.read(api.requireSuccess(response), SettlementFile.class);
    }

    private JsonNode fetchStatement(ApiClient api, String path) {
        String query = since == null ? "" : "?since=" + encode(since);
        return api.requireSuccess(api.download(path + "/statement" + query, null));
    }

    /** Waits until the application has stored and compared the file, and returns the file's path in the API. */
    private String awaitComparison(ApiClient api, SettlementFile uploaded) throws InterruptedException {
        String path = "/settlements/" + uploaded.id();
        SettlementFile current = uploaded;
        for (int polls = 0; current.state() != SettlementFile.State.DONE; polls++) {
            if (current.wasInterrupted()) {
                throw new RejectedException(
                        "the import was interrupted, and the file is ignored; run the same command again");
            }
            if (polls % POLLS_PER_PROGRESS_LINE == 0) {
                printProgress(current.state().word() + ": " + current.linesDone() + " of "
                        + current.content().refundLines() + " refund lines");
            }
            Thread.sleep(POLL_INTERVAL);
            current = ApiClient.read(api.get(path), SettlementFile.class);
        }
        return path;
    }

    private void saveExplanations(ApiClient api, String path, Statement statement, String why) {
        List<Difference> toExplain = new ArrayList<>();
        for (String id : refundIdsToExplain) {
            List<Difference> found = statement.differences().stream()
                    .filter(difference -> difference.providerRefundId().equals(id))
                    .toList();
            if (found.isEmpty()) {
                throw new RejectedException("the statement has no difference for " + id + "; no explanation was saved");
            }
            found.stream().filter(Difference::open).forEach(toExplain::add);
        }
        toExplain.forEach(open -> api.post(
                path + "/explanations",
                Map.of("provider_refund_id", open.providerRefundId(), "digest", open.digest(), "reason", why)));
    }
}
