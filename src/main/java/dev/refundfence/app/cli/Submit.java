package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.Connection;
import dev.refundfence.app.cli.call.NoResponseException;
import dev.refundfence.app.cli.call.RefusedException;
import dev.refundfence.app.cli.call.Reply;
import dev.refundfence.app.text.Cells;
import dev.refundfence.core.Money;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.TextFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Uploads a file as a batch, and follows it to its result (docs/how-to/submit-files.md). The service keeps all state. */
@Command(
        name = "submit",
        mixinStandardHelpOptions = true,
        description = {
            "Uploads a file of refunds, shows what it will pay, starts it after you confirm, and saves the result.",
            "Safe to repeat: the same file is the same batch, which goes on if this command is interrupted."
        },
        footer = {
            "",
            "The file is CSV with the columns operation_key,payment_id,amount,currency. See docs/how-to/submit-files.md.",
            "Exit status: 0 every line is paid; 1 the batch has ended with unpaid lines, or the login is refused;",
            "2 the file is refused, and nothing was stored; 3 no answer; 4 the batch waits for a person.",
            "After 3 or 4, run the same command again."
        })
final class Submit implements Callable<Integer> {
    private static final Duration FIRST_POLL = Duration.ofMillis(100);
    private static final Duration SLOWEST_POLL = Duration.ofSeconds(2);
    private static final Duration LONGEST_OUTAGE = Duration.ofMinutes(5);
    private static final int LINES_SHOWN = 20;
    private static final Set<String> NEEDS_ANOTHER_APPROVER = Set.of("own_batch", "role_missing");

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "The file; - for standard input.")
    private String file;

    @Option(
            names = "--yes",
            description = "Start without asking. Without it and without a terminal, only the preview is shown.")
    private boolean yes;

    @Option(names = "--pay-repeats", description = "With --yes, start even if some lines look like a repeated run.")
    private boolean payRepeats;

    @Option(
            names = "--scope",
            description =
                    "Log in as an operator, and upload for this caller. A second operator approves with the same command.")
    private @Nullable String scope;

    @Option(names = "--result", paramLabel = "FILE", description = "Where to save the result (FILE.result.csv).")
    private @Nullable Path result;

    /** Authenticates a request whose body is not in memory. {@code sha256}: of that body; null for none. */
    private interface Credentials {
        void add(Call call, byte @Nullable [] sha256, HttpHeaders headers);
    }

    /** The batches of the callers' API or of the operator API, which have the same requests under {@code path}. */
    private record Api(Connection connection, String path, Credentials credentials) {
        JsonNode get(String rest) {
            return connection.sendExpectingSuccess(Call.get(path + rest)).json();
        }
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        InputFile input = InputFile.of(file);
        Api api = logIn();
        Reply uploaded = upload(api, input);
        JsonNode batch = api.connection().requireSuccess(uploaded).json();
        boolean isNew = uploaded.status() == 201;
        print("batch " + batch.path("id") + ": " + batch.path("lines") + " lines" + (isNew ? "" : ", uploaded before"));

        batch = watch(
                api,
                batch,
                "checking",
                now -> is(now, "checking"),
                now -> now.path("checked_lines").asLong());
        if (is(batch, "checked")) {
            printPreview(api, batch);
            boolean mayStart = scope == null ? !batch.path("needs_approval").asBoolean() : !isNew;
            if (mayStart && isConfirmed(batch)) {
                batch = start(api, batch);
            } else {
                print(
                        mayStart
                                ? "nothing was paid; to start the batch, run this again with --yes"
                                        + (looksRepeated(batch) ? " --pay-repeats" : "")
                                : awaitsApproval(batch));
            }
        }
        batch = watch(
                api, batch, "paying", Submit::isMoving, now -> now.path("lines").asLong() - count(now, "waiting"));
        return finish(api, batch);
    }

    private Api logIn() {
        if (scope == null) {
            ClientLogin caller = ClientLogin.find(System.getenv(), LocalStack.folder());
            return new Api(caller.connection(), "/v1/batches", caller::sign);
        }
        OperatorLogin operator = OperatorLogin.find(System.getenv(), LocalStack.folder());
        return new Api(
                operator.connection(), "/operator/v1/batches", (call, sha256, headers) -> operator.addTo(headers));
    }

    private Reply upload(Api api, InputFile input) throws IOException {
        // A refusal of the login that comes while a large body is being sent would be lost.
        api.get("?limit=1");
        byte[] sha256 = input.sha256();
        Call call =
                new Call("POST", api.path() + "?name=" + Call.part(input.name()) + Call.parameter("scope", scope), "");
        Reply reply;
        try (Bar bar = new Bar("uploading bytes", input.size())) {
            reply = api.connection()
                    .upload(call, input.path(), headers -> api.credentials().add(call, sha256, headers), bar::reach);
        }
        if (reply.status() == 413 || reply.status() == 422) {
            throw new IllegalArgumentException(reply.code() + ": " + reply.detail());
        }
        return answered(reply);
    }

    /** Throws {@link NoResponseException} if the same request may succeed later. */
    private static Reply answered(Reply reply) {
        if (reply.status() >= 500 || reply.status() == 429 || reply.code().equals("replayed_request")) {
            throw new NoResponseException(
                    "status " + reply.status() + " " + reply.detail() + "; run the same command again");
        }
        return reply;
    }

    /** Reads the batch again and again while {@code goesOn}, also through a restart of the service. Returns it as it is then. */
    private static JsonNode watch(
            Api api, JsonNode first, String task, Predicate<JsonNode> goesOn, ToLongFunction<JsonNode> done)
            throws InterruptedException {
        if (!goesOn.test(first)) {
            return first;
        }
        JsonNode batch = first;
        long answeredAt = System.nanoTime();
        try (Bar bar = new Bar(task, first.path("lines").asLong())) {
            for (long pause = FIRST_POLL.toMillis();
                    goesOn.test(batch);
                    pause = Math.min(2 * pause, SLOWEST_POLL.toMillis())) {
                Thread.sleep(pause);
                try {
                    Reply reply = answered(api.connection().send(Call.get(api.path() + "/" + first.path("id"))));
                    batch = api.connection().requireSuccess(reply).json();
                    answeredAt = System.nanoTime();
                    bar.reach(done.applyAsLong(batch));
                    bar.say(is(batch, "running") ? counts(batch.at("/progress/outcomes")) : "");
                } catch (NoResponseException outage) {
                    if (System.nanoTime() - answeredAt > LONGEST_OUTAGE.toNanos()) {
                        throw outage;
                    }
                    bar.say("no answer; trying again");
                }
            }
        }
        return batch;
    }

    /** Whether the batch gets on without a person. */
    private static boolean isMoving(JsonNode batch) {
        boolean hasOnlyDecisionsLeft = count(batch, "waiting") == 0 && count(batch, "needs_person") > 0;
        return (is(batch, "running") || is(batch, "cancelled"))
                && !batch.hasNonNull("ended_at")
                && !hasOnlyDecisionsLeft;
    }

    private void printPreview(Api api, JsonNode batch) {
        JsonNode preview = batch.path("preview");
        print(counts(preview.path("verdicts")));
        for (JsonNode total : preview.path("totals")) {
            print("to pay at " + total.path("provider").asString() + ": "
                    + new Money(
                            total.path("amount_minor").asLong(),
                            total.path("currency").asString())
                    + " in " + total.path("lines") + " refunds"
                    + (total.path("balance_covers").asBoolean(true) ? "" : "; the balance there does not cover this"));
        }
        preview.path("daily_limit_left_minor").forEachEntry((currency, left) -> {
            var amount = new Money(Math.abs(left.asLong()), currency);
            print(
                    left.asLong() < 0
                            ? "THIS EXCEEDS THE DAILY LIMIT by " + amount
                                    + ": the rest and all single refunds would wait until 00:00 UTC, or longer"
                            : "this leaves " + amount + " of today's limit for single refunds");
        });
        long seconds = preview.path("seconds").asLong();
        print("sending takes at least " + (seconds < 120 ? seconds + " s" : seconds / 60 + " min"));
        printLines(api, batch, "refused", "are refused, and will not be paid");
        printLines(
                api,
                batch,
                "looks_repeated",
                "WILL BE PAID, although their payments already have a refund of that amount");
    }

    private void printLines(Api api, JsonNode batch, String verdict, String meaning) {
        long all = batch.at("/preview/verdicts/" + verdict).asLong();
        if (all == 0) {
            return;
        }
        print(all + " lines " + meaning + (all > LINES_SHOWN ? "; the first " + LINES_SHOWN + ":" : ":"));
        for (JsonNode line : api.get("/" + batch.path("id") + "/lines?verdict=" + verdict + "&limit=" + LINES_SHOWN)
                .path("items")) {
            print(("  line " + line.path("line") + " "
                            + line.path("operation_key").asString("-") + " "
                            + line.path("code").asString("") + " "
                            + line.path("detail").asString(""))
                    .stripTrailing());
        }
    }

    private static boolean looksRepeated(JsonNode batch) {
        return batch.at("/preview/verdicts/looks_repeated").asLong() > 0;
    }

    // Nobody reads a script's preview, and a second export with new keys would pay every line again.
    private boolean isConfirmed(JsonNode batch) throws IOException {
        if (yes || !Ansi.AUTO.enabled() || file.equals("-")) {
            return yes && (payRepeats || !looksRepeated(batch));
        }
        print("Type yes to pay this:");
        return "yes"
                .equalsIgnoreCase(
                        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine());
    }

    private JsonNode start(Api api, JsonNode batch) {
        String body = JsonMapper.shared()
                .writeValueAsString(Map.of("digest", batch.path("digest").asString()));
        Reply reply =
                answered(api.connection().send(new Call("POST", api.path() + "/" + batch.path("id") + "/start", body)));
        if (NEEDS_ANOTHER_APPROVER.contains(reply.code())) {
            print(awaitsApproval(batch));
            return batch;
        }
        return api.connection().requireSuccess(reply).json();
    }

    private static String awaitsApproval(JsonNode batch) {
        return "nothing was paid yet; an approver who has not uploaded it must approve batch " + batch.path("id")
                + ", at the desk or with this command and --scope "
                + batch.path("scope").asString();
    }

    /** Prints where the batch stands, saves its result, and returns the exit status. */
    private int finish(Api api, JsonNode batch) throws IOException {
        print(batch.path("state").asString()
                + (is(batch, "paused")
                        ? " ("
                                + (batch.path("pause").asString() + " "
                                                + batch.path("note").asString(""))
                                        .strip() + ")"
                        : "")
                + ": " + counts(batch.at("/progress/outcomes")));
        if (count(batch, "needs_person") > 0) {
            print("an operator must decide: " + counts(batch.at("/progress/needs_person")));
        }
        if (!batch.path("checked_lines").equals(batch.path("lines"))) {
            return ExitStatus.WRONG;
        }
        Path saved = saveResult(api, batch);
        print("result: " + saved);
        if (!batch.hasNonNull("ended_at")) {
            return ExitStatus.WAITS;
        }
        // A skipped line counts as paid only if the earlier refund under its key is.
        long unpaid = batch.path("lines").asLong() - succeeded(saved);
        print(unpaid == 0 ? "every line is paid" : unpaid + " lines are not paid; the result says why");
        return unpaid == 0 ? ExitStatus.DONE : ExitStatus.WRONG;
    }

    private Path saveResult(Api api, JsonNode batch) throws IOException {
        Path target = result != null
                ? result
                : Path.of((file.equals("-") ? "batch-" + batch.path("id") : file.replaceFirst("(?i)\\.csv$", ""))
                        + ".result.csv");
        // Under another name until it is complete.
        Path part = target.resolveSibling(target.getFileName() + ".part");
        try {
            Files.write(part, new byte[0]);
        } catch (IOException unwritable) {
            throw new RefusedException("cannot write " + target + "; run this again with --result FILE");
        }
        try {
            Call call = Call.get(api.path() + "/" + batch.path("id") + "/result");
            Reply reply = answered(
                    api.connection().download(call, headers -> api.credentials().add(call, null, headers), part));
            if (!reply.isSuccess()) {
                throw new RefusedException(reply.code() + ": " + reply.detail());
            }
            return Files.move(part, target, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private static long succeeded(Path result) throws IOException {
        try (CsvFile csv = new CsvFile(TextFiles.open(result))) {
            int state = csv.header().indexOf("refund_state");
            long lines = 0;
            for (CsvRow row = csv.next(); row != null; row = csv.next()) {
                lines += row.cell(state).equals("succeeded") ? 1 : 0;
            }
            return lines;
        }
    }

    private static boolean is(JsonNode batch, String state) {
        return batch.path("state").asString().equals(state);
    }

    private static long count(JsonNode batch, String outcome) {
        return batch.at("/progress/outcomes/" + outcome).asLong();
    }

    /** Such as {@code 98 paid, 2 refused}. */
    private static String counts(JsonNode byName) {
        return byName.properties().stream()
                .filter(count -> count.getValue().asLong() > 0)
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }

    private void print(String line) {
        PrintWriter out = spec.commandLine().getOut();
        out.println("  " + Cells.clean(line));
        out.flush();
    }
}
