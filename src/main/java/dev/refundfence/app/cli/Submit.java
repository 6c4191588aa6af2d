package dev.refundfence.app.cli;

import dev.refundfence.app.cli.submit.Bar;
import dev.refundfence.app.cli.submit.Check;
import dev.refundfence.app.cli.submit.InputFile;
import dev.refundfence.app.cli.submit.Outcomes;
import dev.refundfence.app.cli.submit.ResultFile;
import dev.refundfence.app.cli.submit.Stop.Signals;
import dev.refundfence.app.cli.submit.Submission;
import dev.refundfence.app.cli.submit.Tally;
import dev.refundfence.app.text.Cells;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Submits a file of refunds or payments. See docs/how-to/submit-files.md for the rules. */
@Command(
        name = "submit",
        mixinStandardHelpOptions = true,
        description = {
            "Requests the refunds in a file, or registers its payments, and writes each result to a result file.",
            "Safe to repeat: no money moves twice, and an interrupted run continues where it stopped."
        },
        footer = {
            "",
            "Refunds, as CSV or as one JSON object a line: operation_key,payment_id,amount_minor,currency,reason",
            "Payments:                                     payment_id,provider,provider_payment_id,captured_minor,currency",
            "",
            "Exit status: 0 every line was accepted; 1 some were refused; 2 a line is wrong, and nothing was sent;",
            "3 the application stopped responding: run it again."
        })
final class Submit implements Callable<Integer> {

    private static final int MAX_AT_ONCE = 256;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "The file; - for standard input.")
    private String file;

    @Option(names = "--check", description = "Only check the lines; nothing is sent.")
    private boolean onlyCheck;

    @Option(
            names = "--outcome",
            description =
                    "Only show the state of each line's refund; nothing is sent. Exit status 1 unless all succeeded.")
    private boolean outcome;

    @Option(names = "--json", description = "With --outcome: print one JSON object per line.")
    private boolean json;

    @Option(
            names = "--at-once",
            paramLabel = "N",
            defaultValue = "16",
            description = "Concurrent requests (${DEFAULT-VALUE}); 1 keeps the order of the file.")
    private int atOnce;

    @Option(names = "--results", paramLabel = "FILE", description = "The result file (FILE.results.ndjson).")
    private @Nullable Path results;

    @Option(names = "--again", description = "Send every line, even those that are already in the result file.")
    private boolean again;

    @Option(
            names = "--give-up-after",
            paramLabel = "SECONDS",
            defaultValue = "300",
            description = "How long to retry a line that gets no response (${DEFAULT-VALUE}).")
    private int retryFor;

    @Override
    public Integer call() throws IOException {
        if (atOnce < 1 || atOnce > MAX_AT_ONCE) {
            throw new IllegalArgumentException("--at-once must be 1 to " + MAX_AT_ONCE + ", but is " + atOnce);
        }
        if (outcome ? onlyCheck || again : json) {
            throw new IllegalArgumentException(
                    "--json needs --outcome, and --outcome goes with neither --check nor --again");
        }
        InputFile input = InputFile.of(file, System.in);
        Check check = json ? Check.of(input, line -> {}) : check(input);
        if (check.faulty() > 0) {
            return refuse(check);
        }
        if (outcome) {
            return showOutcomes(input);
        }
        if (check.repeated() > 0) {
            print(String.format(
                    Locale.ROOT,
                    "%d lines repeat a key for the same thing: that is one refund; another one needs a key of its own",
                    check.repeated()));
        }
        if (onlyCheck) {
            print(String.format(
                    Locale.ROOT,
                    "%d lines, each well formed%s; nothing was sent",
                    check.lines(),
                    check.allCompared() ? "" : " (too many to compare every key with all others)"));
            return ExitStatus.DONE;
        }
        return send(input, check.lines());
    }

    private static Check check(InputFile input) throws IOException {
        try (Bar bar = new Bar("checking", input.fingerprint().lineEnds())) {
            return Check.of(input, bar::reach);
        }
    }

    private int refuse(Check check) {
        PrintWriter err = spec.commandLine().getErr();
        check.faults().forEach(fault -> err.println("  " + Cells.clean(fault)));
        long more = check.faulty() - check.faults().size();
        err.println("refunds: nothing was sent, because " + check.faulty() + " of "
                + (check.lines() + check.faulty()) + " lines are wrong"
                + (more > 0 ? "; these are the first " + check.faults().size() : ""));
        err.flush();
        return ExitStatus.USAGE;
    }

    private int showOutcomes(InputFile input) throws IOException {
        ClientLogin login = ClientLogin.find(System.getenv(), LocalStack.folder());
        Map<Long, String> refusals = ResultFile.refusals(resultPath(input), head(input, login));
        OutcomeReport report = new OutcomeReport(spec.commandLine().getOut(), json);
        new Outcomes(login.connection(), Duration.ofSeconds(retryFor), refusals, this::warn)
                .forEach(input, report::add);
        return report.finish();
    }

    private void warn(String message) {
        if (!message.isEmpty()) {
            spec.commandLine().getErr().println(Cells.clean(message));
        }
    }

    private Path resultPath(InputFile input) {
        return results == null ? input.defaultResults() : results;
    }

    private static ResultFile.Head head(InputFile input, ClientLogin login) {
        return new ResultFile.Head(input.fingerprint().sha256(), login.url(), login.scope());
    }

    private int send(InputFile input, long lines) throws IOException {
        ClientLogin login = ClientLogin.find(System.getenv(), LocalStack.folder());
        Path kept = resultPath(input);
        Tally tally = new Tally();
        try (ResultFile answers = ResultFile.open(kept, head(input, login), again, tally);
                Signals signals = new Signals()) {
            long before = tally.all();
            try (Bar bar = new Bar("sending", lines)) {
                bar.reach(before);
                new Submission(input, answers, login.connection(), atOnce, Duration.ofSeconds(retryFor))
                        .run(signals.stop(), tally, bar);
            } finally {
                summarize(tally, before, lines);
                print("answers: " + kept);
            }
        }
        if (tally.all() < lines) {
            return ExitStatus.SERVICE_MISSING;
        }
        return tally.notTaken() == 0 ? ExitStatus.DONE : ExitStatus.WRONG;
    }

    private void summarize(Tally tally, long before, long lines) {
        if (tally.all() > 0) {
            Cells.print(
                    spec.commandLine().getOut(), JsonMapper.shared().valueToTree(tally.sums()), "answer code lines");
        }
        if (before > 0) {
            print(String.format(Locale.ROOT, "%d of them were answered in an earlier run", before));
        }
        if (tally.all() < lines) {
            print(String.format(
                    Locale.ROOT,
                    "%d of %d lines have no answer: run the same command again, it goes on where this one ended",
                    lines - tally.all(),
                    lines));
        }
    }

    private void print(String line) {
        spec.commandLine().getOut().println("  " + line);
        spec.commandLine().getOut().flush();
    }

    /** Streams the output of {@code submit --outcome}, so that a file may have any size. */
    private static final class OutcomeReport {

        private final PrintWriter out;
        private final boolean json;
        private final Map<String, Long> counts = new TreeMap<>();

        OutcomeReport(PrintWriter out, boolean json) {
            this.out = out;
            this.json = json;
        }

        void add(Outcomes.Outcome line) {
            if (json) {
                out.println(line.json());
            } else {
                if (counts.isEmpty()) {
                    row("LINE", "KEY", "OUTCOME", "MOVED MINOR", "PROVIDER REFUND ID", "CODE");
                }
                JsonNode refund = Objects.requireNonNullElse(line.refund(), MissingNode.getInstance());
                row(
                        line.line(),
                        line.key(),
                        line.outcome(),
                        refund.path("moved_minor").asString("-"),
                        refund.path("provider_refund_id").asString("-"),
                        Objects.requireNonNullElse(line.code(), "-"));
            }
            out.flush();
            counts.merge(line.outcome(), 1L, Long::sum);
        }

        /** Prints the counts, and returns the exit status. */
        int finish() {
            if (!json) {
                out.println();
                counts.forEach((outcome, lines) -> out.println("  " + outcome + ": " + lines));
                out.flush();
            }
            return counts.keySet().stream().allMatch("succeeded"::equals) ? ExitStatus.DONE : ExitStatus.WRONG;
        }

        private void row(Object... cells) {
            out.println(Cells.clean(String.format(Locale.ROOT, "%6s  %-24s  %-13s  %11s  %-32s  %s", cells)));
        }
    }
}
