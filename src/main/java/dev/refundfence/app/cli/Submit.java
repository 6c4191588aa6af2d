package dev.refundfence.app.cli;

import static dev.refundfence.app.cli.ApiClient.encode;

import dev.refundfence.app.batch.WarningNames;
import dev.refundfence.app.text.TextTables;
import dev.refundfence.core.Money;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.TextFiles;
import dev.refundfence.engine.batch.LineWarning;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/**
 * Uploads a file of refund requests as a batch, and polls the batch until it finishes or needs an operator (docs/how-to/submit-files.md).
 * The server keeps all state, so an interrupted command can be run again.
 */
@Command(
        name = "submit",
        mixinStandardHelpOptions = true,
        description = {
            "Uploads a file of refunds as a batch. Shows a preview, starts the batch when you confirm, and saves the result.",
            "Safe to repeat: the same file always refers to the same batch."
        },
        footer = {
            "See docs/how-to/submit-files.md for the file format.",
            "Exit status: 0 all lines paid or withdrawn, 1 unpaid lines or another failure, 2 file rejected, 3 no response,"
                    + " 4 waiting for confirmation or an operator. After 3 or 4, run the command again."
        })
final class Submit implements Callable<Integer> {
    private static final Duration MIN_POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration MAX_POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration MAX_TOLERATED_OUTAGE = Duration.ofMinutes(5);
    private static final int MAX_PREVIEW_LINES = 20;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "A CSV or Excel file, or - for standard input.")
    private String file;

    @Option(names = "--yes", description = "Start the batch without a prompt. Required in scripts.")
    private boolean yes;

    @Option(
            names = "--confirm",
            paramLabel = "KIND",
            split = ",",
            description = "The warnings to accept, or none. A line is paid only if you accept all of its warnings.")
    private @Nullable List<String> confirm;

    @Option(names = "--check-again", description = "Create a new batch from the unpaid lines of an earlier upload.")
    private boolean checkAgain;

    @Option(
            names = "--map",
            paramLabel = "NAME=VALUE",
            description = "How to read an exported file, such as --map provider=stripe.")
    private Map<String, String> mapping = new LinkedHashMap<>();

    @Option(
            names = "--result",
            paramLabel = "FILE",
            description = "Where to save the result (default: FILE.batch-N.result.csv).")
    private @Nullable Path resultFile;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Set<LineWarning> confirmed = parseConfirm();
        InputFile input = InputFile.of(file);
        ApiClient api = ApiClient.forCaller();
        Response uploaded = upload(api, input);
        JsonNode batch = api.requireSuccess(uploaded);
        boolean isNew = uploaded.status() == 201;
        String occasion =
                batch.hasNonNull("occasion") ? " for " + batch.path("occasion").asString() : "";
        print("batch " + batch.path("id") + ": " + batch.path("lines") + " lines" + occasion
                + (isNew ? "" : ", uploaded before"));
        batch = awaitCheck(api, batch);
        if (checkAgain && needsCheckAgain(batch)) {
            String path = "/batches/" + batch.path("id") + "/check-again";
            batch = awaitCheck(api, api.requireSuccess(throwIfTemporaryError(api.send(HttpMethod.POST, path, null))));
        } else if (!isNew && !checkAgain && countWithOutcome(batch, "rejected") > 0) {
            print(
                    "the rejected lines were checked during the earlier upload; if you have fixed the cause, add --check-again");
        }
        if (batch.hasNonNull("source_id")) {
            print("batch " + batch.path("id") + " contains the unpaid lines of batch " + batch.path("source_id"));
        }

        if (batch.hasNonNull("replaced_by")) {
            print("an operator has replaced this batch with the corrected batch " + batch.path("replaced_by"));
        }
        if (hasState(batch, "checked") && batch.hasNonNull("outdated_by")) {
            print("nothing was paid, because the newer batch " + batch.path("outdated_by")
                    + " has some of these keys and has started;"
                    + " if the other lines are still owed, run this again with --check-again");
        } else if (hasState(batch, "checked")) {
            printPreview(api, batch, confirmed);
            if (batch.path("needs_approval").asBoolean()) {
                if (batch.at("/preview/totals").isEmpty()) {
                    print("the batch has no lines to pay, so it needs no approval");
                    return reportUnpaidLines(batch, saveResult(api, batch));
                }
                print(approvalNeededText(batch));
            } else if (confirm == null && hasWarnings(batch)) {
                print(confirmationNeededText(batch));
            } else if (yes || promptForYes()) {
                batch = start(api, batch, confirmed);
            } else {
                print("nothing was paid; to start the batch, run this again with --yes");
            }
        }
        batch = pollWhile(
                api,
                batch,
                "paying",
                Submit::isProgressingWithoutOperator,
                now -> now.path("lines").asLong() - countWithOutcome(now, "waiting"));
        return reportAndSaveResult(api, batch);
    }

    private Set<LineWarning> parseConfirm() {
        if (confirm == null || confirm.equals(List.of("none"))) {
            return Set.of();
        }
        try {
            return WarningNames.parse(confirm);
        } catch (IllegalArgumentException unknown) {
            throw new IllegalArgumentException("--confirm " + unknown.getMessage() + ", or just none", unknown);
        }
    }

    private static JsonNode awaitCheck(ApiClient api, JsonNode batch) throws InterruptedException {
        return pollWhile(
                api,
                batch,
                "checking",
                now -> hasState(now, "checking"),
                now -> now.path("checked_lines").asLong());
    }

    /** False for the batch that an earlier run with {@code --check-again} has made, so that a repeated run keeps its preview. */
    private static boolean needsCheckAgain(JsonNode batch) {
        if (batch.hasNonNull("replaced_by")) {
            return false;
        }
        if (batch.hasNonNull("outdated_by")) {
            return true;
        }
        if (batch.hasNonNull("source_id") && !batch.hasNonNull("ended_at")) {
            return false;
        }
        return !hasState(batch, "checked")
                || batch.at("/preview/verdicts/rejected").asLong() > 0;
    }

    private Response upload(ApiClient api, InputFile input) throws IOException {
        // Checks the login with a small request first. The HTTP client would miss a rejection that arrives while it is
        // still sending a large body.
        api.get("/batches?limit=1");
        String path = "/batches?name=" + encode(input.name())
                + mapping.entrySet().stream()
                        .map(option -> "&" + encode(option.getKey()) + "=" + encode(option.getValue()))
                        .collect(Collectors.joining());
        Response response;
        try (ProgressDisplay bar = new ProgressDisplay("uploading bytes", input.size())) {
            response = api.upload(path, input, bar::stepTo);
        }
        if (response.status() == 413
                || response.status() == 422
                || response.code().equals("parameter_invalid")) {
            throw new IllegalArgumentException(response.code() + ": " + response.detail());
        }
        return throwIfTemporaryError(response);
    }

    private static Response throwIfTemporaryError(Response response) {
        if (response.status() >= 500
                || response.status() == 429
                || response.code().equals("replayed_request")) {
            throw new NoResponseException(
                    "status " + response.status() + " " + response.detail() + "; run the same command again");
        }
        return response;
    }

    /**
     * Polls the batch while {@code condition} holds, also through a restart of the server, and returns its last state.
     * {@code done} gives the progress bar's position.
     */
    private static JsonNode pollWhile(
            ApiClient api, JsonNode first, String task, Predicate<JsonNode> condition, ToLongFunction<JsonNode> done)
            throws InterruptedException {
        if (!condition.test(first)) {
            return first;
        }
        JsonNode batch = first;
        long answeredAt = System.nanoTime();
        try (ProgressDisplay bar = new ProgressDisplay(task, first.path("lines").asLong())) {
            for (long pause = MIN_POLL_INTERVAL.toMillis();
                    condition.test(batch);
                    pause = Math.min(2 * pause, MAX_POLL_INTERVAL.toMillis())) {
                Thread.sleep(pause);
                try {
                    Response response =
                            throwIfTemporaryError(api.send(HttpMethod.GET, "/batches/" + first.path("id"), null));
                    batch = api.requireSuccess(response);
                    answeredAt = System.nanoTime();
                    bar.stepTo(done.applyAsLong(batch));
                    bar.setMessage(hasState(batch, "running") ? formatCounts(batch.at("/progress/outcomes")) : "");
                } catch (NoResponseException outage) {
                    if (System.nanoTime() - answeredAt > MAX_TOLERATED_OUTAGE.toNanos()) {
                        throw outage;
                    }
                    bar.setMessage("no response; retrying");
                }
            }
        }
        return batch;
    }

    /** Whether the batch still has work that needs no operator's decision. */
    private static boolean isProgressingWithoutOperator(JsonNode batch) {
        boolean hasOnlyDecisionsLeft =
                countWithOutcome(batch, "waiting") == 0 && countWithOutcome(batch, "needs_person") > 0;
        return (hasState(batch, "running") || hasState(batch, "cancelled"))
                && !batch.hasNonNull("ended_at")
                && !hasOnlyDecisionsLeft;
    }

    private void printPreview(ApiClient api, JsonNode batch, Set<LineWarning> confirmed) {
        JsonNode preview = batch.path("preview");
        print(formatCounts(preview.path("verdicts")));
        for (JsonNode total : preview.path("totals")) {
            print("to pay at " + total.path("provider").asString() + ": " + formatSum(total, List.of(total))
                    + " of " + total.path("payments") + " payments"
                    + (total.path("balance_covers").asBoolean(true)
                            ? ""
                            : "; your balance at the provider does not cover this"));
            printWarnings(total);
            List<JsonNode> unconfirmed = groupsWith(total, warning -> !confirmed.contains(warning));
            if (confirm != null && !batch.path("needs_approval").asBoolean() && !unconfirmed.isEmpty()) {
                print("  not confirmed, and will not be paid: " + formatSum(total, unconfirmed));
            }
        }
        preview.path("daily_limit_left_minor").forEachEntry((currency, left) -> {
            var amount = new Money(Math.abs(left.asLong()), currency);
            print(
                    left.asLong() < 0
                            ? "THIS EXCEEDS THE DAILY LIMIT by " + amount
                                    + ": the excess will wait until at least 00:00 UTC (batches may use 90% of the limit)"
                            : "this leaves " + amount + " of today's limit for other batches");
        });
        long seconds = preview.path("seconds").asLong();
        print("sending takes at least " + (seconds < 120 ? seconds + " s" : seconds / 60 + " min"));
        long duplicates = preview.at("/verdicts/duplicate").asLong();
        if (duplicates > 0 && !mapping.isEmpty()) {
            print("EACH PAYMENT OR ITEM IS REFUNDED ONCE; duplicate lines that will be skipped: " + duplicates);
            print(
                    "  if each line is a separate item, such as a ticket, do not start this batch: specify each item's amount,"
                            + " and add --map item_column=NAME with the column that identifies the item");
        }
        printLinesWithVerdict(
                api, batch, "left_out", "lines excluded by their status (change this with --map statuses=...)");
        printLinesWithVerdict(api, batch, "already_refunded", "lines whose payment is already fully refunded");
        printLinesWithVerdict(api, batch, "rejected", "rejected lines, which will not be paid");
        printLinesWithVerdict(api, batch, "withdrawn", "withdrawn lines, whose keys were cancelled");
        printLinesWithVerdict(api, batch, "needs_confirmation", "lines with warnings");
    }

    private void printWarnings(JsonNode total) {
        for (LineWarning warning : LineWarning.values()) {
            List<JsonNode> groups = groupsWith(total, warning::equals);
            if (!groups.isEmpty()) {
                print("  warning " + warning.word() + ", " + formatSum(total, groups) + ": " + warning.message());
            }
        }
    }

    /** The entries of a total's {@code warnings} that have a matching warning. Each entry counts the lines with one combination. */
    private static List<JsonNode> groupsWith(JsonNode total, Predicate<LineWarning> matches) {
        return total.path("warnings")
                .valueStream()
                .filter(group ->
                        WarningNames.parse(warningNames(group)).stream().anyMatch(matches))
                .toList();
    }

    private static List<String> warningNames(JsonNode lineOrGroup) {
        return lineOrGroup
                .path("warnings")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    /** Adds up these parts of a total, as in {@code 40.00 EUR in 2 refunds}. */
    private static String formatSum(JsonNode total, List<JsonNode> parts) {
        long minor = parts.stream()
                .mapToLong(part -> part.path("amount_minor").asLong())
                .sum();
        long lines =
                parts.stream().mapToLong(part -> part.path("lines").asLong()).sum();
        return new Money(minor, total.path("currency").asString()) + " in " + lines
                + (lines == 1 ? " refund" : " refunds");
    }

    private void printLinesWithVerdict(ApiClient api, JsonNode batch, String verdict, String meaning) {
        long all = batch.at("/preview/verdicts/" + verdict).asLong();
        if (all == 0) {
            return;
        }
        print(meaning + ": " + all + (all > MAX_PREVIEW_LINES ? "; the first " + MAX_PREVIEW_LINES + " follow" : ""));
        for (JsonNode line : api.get(
                        "/batches/" + batch.path("id") + "/lines?verdict=" + verdict + "&limit=" + MAX_PREVIEW_LINES)
                .path("items")) {
            print(Stream.of(
                            line.path("operation_key").asString("-"),
                            line.hasNonNull("order_number")
                                    ? "(order " + line.path("order_number").asString() + ")"
                                    : "",
                            line.path("code").asString(""),
                            String.join(",", warningNames(line)),
                            line.path("detail").asString(""))
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining(" ", "  line " + line.path("line") + " ", "")));
        }
    }

    private static boolean hasWarnings(JsonNode batch) {
        return batch.at("/preview/verdicts/needs_confirmation").asLong() > 0;
    }

    // There is no default, because nobody reads the preview when a script runs. Warnings can mean that the whole file
    // was exported again with new keys.
    private static String confirmationNeededText(JsonNode batch) {
        return "nothing was paid, because some lines have warnings; run this again with --confirm=KIND,..."
                + " to include the lines with those warnings, or with --confirm=none to start without these "
                + batch.at("/preview/verdicts/needs_confirmation") + " lines";
    }

    /** False without a terminal. */
    private boolean promptForYes() throws IOException {
        if (!Ansi.AUTO.enabled() || file.equals("-")) {
            return false;
        }
        print("Type yes to send these refunds:");
        return "yes"
                .equalsIgnoreCase(
                        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine());
    }

    private static JsonNode start(ApiClient api, JsonNode batch, Set<LineWarning> confirmed) {
        Map<String, Object> body =
                Map.of("digest", batch.path("digest").asString(), "confirm", WarningNames.of(confirmed));
        Response response =
                throwIfTemporaryError(api.send(HttpMethod.POST, "/batches/" + batch.path("id") + "/start", body));
        return api.requireSuccess(response);
    }

    private static String approvalNeededText(JsonNode batch) {
        return "nothing was paid yet; an approver must approve batch " + batch.path("id") + " at the desk"
                + (hasWarnings(batch) ? ", and choose which warnings to confirm" : "");
    }

    private int reportAndSaveResult(ApiClient api, JsonNode batch) throws IOException {
        print(batch.path("state").asString()
                + (hasState(batch, "paused")
                        ? " ("
                                + (batch.path("pause").asString() + " "
                                                + batch.path("note").asString(""))
                                        .strip() + ")"
                        : "")
                + ": " + formatCounts(batch.at("/progress/outcomes")));
        if (batch.at("/progress/open_refunds").asLong() > 0) {
            print("open refunds, which can still be paid: " + batch.at("/progress/open_refunds"));
        }
        if (countWithOutcome(batch, "needs_person") > 0) {
            print("waiting for an operator: " + formatCounts(batch.at("/progress/needs_person")));
        }
        if (!batch.path("checked_lines").equals(batch.path("lines"))) {
            return ExitStatus.FAILURE;
        }
        Path saved = saveResult(api, batch);
        return batch.hasNonNull("ended_at") ? reportUnpaidLines(batch, saved) : ExitStatus.NEEDS_OPERATOR;
    }

    private int reportUnpaidLines(JsonNode batch, Path result) throws IOException {
        if (batch.path("lines").asLong() == 0) {
            print("there are no unpaid lines to check again; withdrawn lines are never included");
            return ExitStatus.SUCCESS;
        }

        long unpaid = countUnpaidLines(result);
        long leftOut = batch.at("/preview/verdicts/left_out").asLong();
        long withdrawn = countWithOutcome(batch, "withdrawn");
        if (unpaid > 0) {
            print("lines not paid: " + unpaid + "; see the result file for the reasons");
            return ExitStatus.FAILURE;
        }
        print((withdrawn > 0 ? "lines withdrawn: " + withdrawn + "; " : "")
                + (leftOut > 0 ? "lines excluded by their status: " + leftOut + "; " : "")
                + (withdrawn + leftOut > 0 ? "every other line is paid" : "every line is paid"));
        return leftOut == batch.path("lines").asLong() ? ExitStatus.FAILURE : ExitStatus.SUCCESS;
    }

    private Path saveResult(ApiClient api, JsonNode batch) throws IOException {
        // The same file can become several batches, and none may replace the result of another.
        String prefix = file.equals("-") ? "" : file.replaceFirst("(?i)\\.(csv|xlsx)$", "") + ".";
        Path target = resultFile != null ? resultFile : Path.of(prefix + "batch-" + batch.path("id") + ".result.csv");
        Path part = target.resolveSibling(target.getFileName() + ".part");
        try {
            Files.write(part, new byte[0]);
        } catch (IOException unwritable) {
            throw new RejectedException("cannot write " + target + "; run this again with --result FILE");
        }
        try {
            Response response = throwIfTemporaryError(api.download("/batches/" + batch.path("id") + "/result", part));
            if (!response.isSuccess()) {
                throw new RejectedException(response.code() + ": " + response.detail());
            }
            Files.move(part, target, StandardCopyOption.REPLACE_EXISTING);
            print("result: " + target);
            return target;
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /**
     * Only the result file shows whether a line that was skipped because its refund already exists was paid. A skipped line without a
     * refund is not owed: it was excluded by its status, is already refunded, or duplicates another line.
     */
    static long countUnpaidLines(Path resultFile) throws IOException {
        try (CsvFile csv = new CsvFile(TextFiles.open(resultFile))) {
            int state = csv.header().indexOf("refund_state");
            int outcome = csv.header().indexOf("outcome");
            long lines = 0;
            for (CsvRow row = csv.next(); row != null; row = csv.next()) {
                boolean isNotOwed = row.cell(outcome).equals("withdrawn")
                        || (row.cell(outcome).equals("skipped")
                                && row.cell(state).isEmpty());
                boolean isPaid = List.of("succeeded", "paid_another_way").contains(row.cell(state));
                lines += isNotOwed || isPaid ? 0 : 1;
            }
            return lines;
        }
    }

    private static boolean hasState(JsonNode batch, String state) {
        return batch.path("state").asString().equals(state);
    }

    private static long countWithOutcome(JsonNode batch, String outcome) {
        return batch.at("/progress/outcomes/" + outcome).asLong();
    }

    /** Formats the counts that are not zero, such as {@code 98 paid, 2 rejected}. */
    private static String formatCounts(JsonNode byName) {
        return byName.properties().stream()
                .filter(count -> count.getValue().asLong() > 0)
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }

    private void print(String line) {
        PrintWriter out = spec.commandLine().getOut();
        out.println("  " + TextTables.sanitize(line));
        out.flush();
    }
}
