package dev.refundfence.app.cli;

import static dev.refundfence.app.cli.ApiClient.encode;

import dev.refundfence.app.batch.BatchResponse;
import dev.refundfence.app.batch.BatchResponse.BatchPreview;
import dev.refundfence.app.batch.BatchResponse.BatchProgress;
import dev.refundfence.app.batch.BatchResponse.BatchTotal;
import dev.refundfence.app.batch.BatchResponse.LinePage;
import dev.refundfence.app.batch.BatchResponse.LineResponse;
import dev.refundfence.app.batch.BatchResponse.WarnedLines;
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
import java.util.Objects;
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
        BatchResponse batch = readBatch(api, uploaded);
        boolean isNew = uploaded.status() == 201;
        String occasion = batch.occasion() == null ? "" : " for " + batch.occasion();
        print("batch " + batch.id() + ": " + batch.lines() + " lines" + occasion + (isNew ? "" : ", uploaded before"));
        batch = awaitCheck(api, batch);
        if (checkAgain && needsCheckAgain(batch)) {
            String path = "/batches/" + batch.id() + "/check-again";
            batch = awaitCheck(api, readBatch(api, api.send(HttpMethod.POST, path, null)));
        } else if (!isNew && !checkAgain && countWithOutcome(batch, "rejected") > 0) {
            print(
                    "the rejected lines were checked during the earlier upload; if you have fixed the cause, add --check-again");
        }
        if (batch.sourceId() != null) {
            print("batch " + batch.id() + " contains the unpaid lines of batch " + batch.sourceId());
        }

        if (batch.replacedBy() != null) {
            print("an operator has replaced this batch with the corrected batch " + batch.replacedBy());
        }
        if (hasState(batch, "checked") && batch.outdatedBy() != null) {
            print("nothing was paid, because the newer batch " + batch.outdatedBy()
                    + " has some of these keys and has started;"
                    + " if the other lines are still owed, run this again with --check-again");
        } else if (hasState(batch, "checked")) {
            printPreview(api, batch, confirmed);
            if (batch.needsApproval()) {
                if (previewOf(batch).totals().isEmpty()) {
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
                now -> now.lines() - countWithOutcome(now, "waiting"));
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

    private static BatchResponse awaitCheck(ApiClient api, BatchResponse batch) throws InterruptedException {
        return pollWhile(api, batch, "checking", now -> hasState(now, "checking"), BatchResponse::checkedLines);
    }

    /** False for the batch that an earlier run with {@code --check-again} has made, so that a repeated run keeps its preview. */
    private static boolean needsCheckAgain(BatchResponse batch) {
        if (batch.replacedBy() != null) {
            return false;
        }
        if (batch.outdatedBy() != null) {
            return true;
        }
        if (batch.sourceId() != null && batch.endedAt() == null) {
            return false;
        }
        return !hasState(batch, "checked") || countWithVerdict(batch, "rejected") > 0;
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
        return response;
    }

    private static BatchResponse readBatch(ApiClient api, Response response) {
        return ApiClient.read(api.requireSuccess(throwIfTemporaryError(response)), BatchResponse.class);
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
    private static BatchResponse pollWhile(
            ApiClient api,
            BatchResponse first,
            String task,
            Predicate<BatchResponse> condition,
            ToLongFunction<BatchResponse> done)
            throws InterruptedException {
        if (!condition.test(first)) {
            return first;
        }
        BatchResponse batch = first;
        long answeredAt = System.nanoTime();
        try (ProgressDisplay bar = new ProgressDisplay(task, first.lines())) {
            for (long pause = MIN_POLL_INTERVAL.toMillis();
                    condition.test(batch);
                    pause = Math.min(2 * pause, MAX_POLL_INTERVAL.toMillis())) {
                Thread.sleep(pause);
                try {
                    batch = readBatch(api, api.send(HttpMethod.GET, "/batches/" + first.id(), null));
                    answeredAt = System.nanoTime();
                    bar.stepTo(done.applyAsLong(batch));
                    bar.setMessage(
                            hasState(batch, "running")
                                    ? formatCounts(progressOf(batch).outcomes())
                                    : "");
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
    private static boolean isProgressingWithoutOperator(BatchResponse batch) {
        boolean hasOnlyDecisionsLeft =
                countWithOutcome(batch, "waiting") == 0 && countWithOutcome(batch, "needs_person") > 0;
        return (hasState(batch, "running") || hasState(batch, "cancelled"))
                && batch.endedAt() == null
                && !hasOnlyDecisionsLeft;
    }

    private void printPreview(ApiClient api, BatchResponse batch, Set<LineWarning> confirmed) {
        BatchPreview preview = previewOf(batch);
        print(formatCounts(preview.verdicts()));
        for (BatchTotal total : preview.totals()) {
            print("to pay at " + total.provider() + ": " + formatSum(total, total.amountMinor(), total.lines()) + " of "
                    + total.payments() + " payments"
                    + (Boolean.FALSE.equals(total.balanceCovers())
                            ? "; your balance at the provider does not cover this"
                            : ""));
            printWarnings(total);
            List<WarnedLines> unconfirmed = groupsWith(total, warning -> !confirmed.contains(warning));
            if (confirm != null && !batch.needsApproval() && !unconfirmed.isEmpty()) {
                print("  not confirmed, and will not be paid: " + formatSum(total, unconfirmed));
            }
        }
        preview.dailyLimitLeftMinor().forEach((currency, left) -> {
            var amount = new Money(Math.abs(left), currency);
            print(
                    left < 0
                            ? "THIS EXCEEDS THE DAILY LIMIT by " + amount
                                    + ": the excess will wait until at least 00:00 UTC (batches may use 90% of the limit)"
                            : "this leaves " + amount + " of today's limit for other batches");
        });
        long seconds = preview.seconds();
        print("sending takes at least " + (seconds < 120 ? seconds + " s" : seconds / 60 + " min"));
        long duplicates = countWithVerdict(batch, "duplicate");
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

    private void printWarnings(BatchTotal total) {
        for (LineWarning warning : LineWarning.values()) {
            List<WarnedLines> groups = groupsWith(total, warning::equals);
            if (!groups.isEmpty()) {
                print("  warning " + warning.word() + ", " + formatSum(total, groups) + ": " + warning.message());
            }
        }
    }

    /** The entries of a total's {@code warnings} that have a matching warning. Each entry counts the lines with one combination. */
    private static List<WarnedLines> groupsWith(BatchTotal total, Predicate<LineWarning> matches) {
        return total.warnings().stream()
                .filter(group -> WarningNames.parse(group.warnings()).stream().anyMatch(matches))
                .toList();
    }

    private static String formatSum(BatchTotal total, List<WarnedLines> groups) {
        return formatSum(
                total,
                groups.stream().mapToLong(WarnedLines::amountMinor).sum(),
                groups.stream().mapToLong(WarnedLines::lines).sum());
    }

    /** Formats a part of the total, as in {@code 40.00 EUR in 2 refunds}. */
    private static String formatSum(BatchTotal total, long minor, long lines) {
        return new Money(minor, total.currency()) + " in " + lines + (lines == 1 ? " refund" : " refunds");
    }

    private void printLinesWithVerdict(ApiClient api, BatchResponse batch, String verdict, String meaning) {
        long all = countWithVerdict(batch, verdict);
        if (all == 0) {
            return;
        }
        print(meaning + ": " + all + (all > MAX_PREVIEW_LINES ? "; the first " + MAX_PREVIEW_LINES + " follow" : ""));
        String path = "/batches/" + batch.id() + "/lines?verdict=" + verdict + "&limit=" + MAX_PREVIEW_LINES;
        for (LineResponse line : ApiClient.read(api.get(path), LinePage.class).items()) {
            print(Stream.of(
                            Objects.toString(line.operationKey(), "-"),
                            line.orderNumber() == null ? "" : "(order " + line.orderNumber() + ")",
                            Objects.toString(line.code(), ""),
                            String.join(",", line.warnings()),
                            Objects.toString(line.detail(), ""))
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining(" ", "  line " + line.line() + " ", "")));
        }
    }

    private static boolean hasWarnings(BatchResponse batch) {
        return countWithVerdict(batch, "needs_confirmation") > 0;
    }

    // There is no default, because nobody reads the preview when a script runs. Warnings can mean that the whole file
    // was exported again with new keys.
    private static String confirmationNeededText(BatchResponse batch) {
        return "nothing was paid, because some lines have warnings; run this again with --confirm=KIND,..."
                + " to include the lines with those warnings, or with --confirm=none to start without these "
                + countWithVerdict(batch, "needs_confirmation") + " lines";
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

    private static BatchResponse start(ApiClient api, BatchResponse batch, Set<LineWarning> confirmed) {
        Map<String, Object> body =
                Map.of("digest", Objects.requireNonNull(batch.digest()), "confirm", WarningNames.of(confirmed));
        return readBatch(api, api.send(HttpMethod.POST, "/batches/" + batch.id() + "/start", body));
    }

    private static String approvalNeededText(BatchResponse batch) {
        return "nothing was paid yet; an approver must approve batch " + batch.id() + " at the desk"
                + (hasWarnings(batch) ? ", and choose which warnings to confirm" : "");
    }

    private int reportAndSaveResult(ApiClient api, BatchResponse batch) throws IOException {
        BatchProgress progress = progressOf(batch);
        String pause = (Objects.toString(batch.pause(), "") + " " + Objects.toString(batch.note(), "")).strip();
        print(batch.state() + (hasState(batch, "paused") ? " (" + pause + ")" : "") + ": "
                + formatCounts(progress.outcomes()));
        if (progress.openRefunds() > 0) {
            print("open refunds, which can still be paid: " + progress.openRefunds());
        }
        if (countWithOutcome(batch, "needs_person") > 0) {
            print("waiting for an operator: " + formatCounts(progress.needsPerson()));
        }
        if (batch.checkedLines() != batch.lines()) {
            return ExitStatus.FAILURE;
        }
        Path saved = saveResult(api, batch);
        return batch.endedAt() != null ? reportUnpaidLines(batch, saved) : ExitStatus.NEEDS_OPERATOR;
    }

    private int reportUnpaidLines(BatchResponse batch, Path result) throws IOException {
        if (batch.lines() == 0) {
            print("there are no unpaid lines to check again; withdrawn lines are never included");
            return ExitStatus.SUCCESS;
        }

        long unpaid = countUnpaidLines(result);
        long leftOut = countWithVerdict(batch, "left_out");
        long withdrawn = countWithOutcome(batch, "withdrawn");
        if (unpaid > 0) {
            print("lines not paid: " + unpaid + "; see the result file for the reasons");
            return ExitStatus.FAILURE;
        }
        print((withdrawn > 0 ? "lines withdrawn: " + withdrawn + "; " : "")
                + (leftOut > 0 ? "lines excluded by their status: " + leftOut + "; " : "")
                + (withdrawn + leftOut > 0 ? "every other line is paid" : "every line is paid"));
        return leftOut == batch.lines() ? ExitStatus.FAILURE : ExitStatus.SUCCESS;
    }

    private Path saveResult(ApiClient api, BatchResponse batch) throws IOException {
        // The same file can become several batches, and none may replace the result of another.
        String prefix = file.equals("-") ? "" : file.replaceFirst("(?i)\\.(csv|xlsx)$", "") + ".";
        Path target = resultFile != null ? resultFile : Path.of(prefix + "batch-" + batch.id() + ".result.csv");
        Path part = target.resolveSibling(target.getFileName() + ".part");
        try {
            Files.write(part, new byte[0]);
        } catch (IOException unwritable) {
            throw new RejectedException("cannot write " + target + "; run this again with --result FILE");
        }
        try {
            Response response = throwIfTemporaryError(api.download("/batches/" + batch.id() + "/result", part));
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

    private static boolean hasState(BatchResponse batch, String state) {
        return batch.state().equals(state);
    }

    private static long countWithOutcome(BatchResponse batch, String outcome) {
        return progressOf(batch).outcomes().getOrDefault(outcome, 0);
    }

    private static long countWithVerdict(BatchResponse batch, String verdict) {
        return batch.preview() == null ? 0 : batch.preview().verdicts().getOrDefault(verdict, 0);
    }

    private static BatchPreview previewOf(BatchResponse batch) {
        return Objects.requireNonNull(batch.preview(), "a checked batch has a preview");
    }

    private static BatchProgress progressOf(BatchResponse batch) {
        return Objects.requireNonNull(batch.progress(), "only the list of batches omits the progress");
    }

    /** Formats the counts that are not zero, such as {@code 98 paid, 2 rejected}. */
    private static String formatCounts(Map<String, Integer> byName) {
        return byName.entrySet().stream()
                .filter(count -> count.getValue() > 0)
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }

    private void print(String line) {
        PrintWriter out = spec.commandLine().getOut();
        out.println("  " + TextTables.sanitize(line));
        out.flush();
    }
}
