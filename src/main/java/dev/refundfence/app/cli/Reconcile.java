package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.submit.Bar;
import dev.refundfence.app.cli.submit.InputFile;
import dev.refundfence.app.files.Columns;
import dev.refundfence.app.files.CsvFile;
import dev.refundfence.app.files.CsvRow;
import dev.refundfence.app.files.LineFaults;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.SettlementLine;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** Imports a provider's settlement file as evidence. Importing the same file again changes nothing. */
@Command(
        name = "reconcile",
        mixinStandardHelpOptions = true,
        description = {
            "Imports a settlement file. Each line is stored as a hint, which a look-up confirms. Lines that match",
            "none of our refunds are listed by ./refunds orphans. Safe to repeat."
        },
        footer = {
            "CSV with a header: provider_refund_id,amount_minor,currency,status and optionally provider_key (the key that we sent).",
            "status is succeeded, failed or returned. All lines are checked before the first is sent."
        })
final class Reconcile implements Callable<Integer> {

    // This many lines of maximum length fit into one request.
    private static final int BATCH = 50;
    private static final Columns COLUMNS =
            new Columns(List.of("provider_refund_id", "amount_minor", "currency", "status"), List.of("provider_key"));

    @Spec
    @SuppressWarnings("NullAway.Init") // Set by picocli.
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "PROVIDER", description = "The provider's name in the configuration.")
    @SuppressWarnings("NullAway.Init") // Set by picocli.
    private String provider;

    @Parameters(index = "1", paramLabel = "SETTLEMENT.csv", description = "The file; - for standard input.")
    @SuppressWarnings("NullAway.Init") // Set by picocli.
    private String file;

    @Option(names = "--json", description = "Print only the totals, as JSON.")
    private boolean json;

    private long stored;
    private long seenBefore;
    private long unmatched;

    @Override
    public Integer call() throws IOException {
        InputFile input = InputFile.of(file, System.in);
        sendAll(input, check(input));
        PrintWriter out = spec.commandLine().getOut();
        out.printf(
                Locale.ROOT,
                json
                        ? "{\"stored\":%d,\"seen_before\":%d,\"unmatched\":%d}%n"
                        : "  stored %d, seen before %d, of no refund of ours %d%n",
                stored,
                seenBefore,
                unmatched);
        out.flush();
        return ExitStatus.DONE;
    }

    private void sendAll(InputFile input, long lines) throws IOException {
        OperatorClient api = OperatorClient.ofEnvironment();
        List<Map<String, Object>> batch = new ArrayList<>();
        try (CsvFile csv = input.csv();
                Bar bar = json ? null : new Bar("settlement lines", lines)) {
            for (long position = 1; position <= lines; position++) {
                CsvRow row = csv.next();
                if (row == null || !input.isUnchanged()) {
                    throw new IllegalArgumentException(
                            file + " was changed while it was being sent; run the same command again");
                }
                batch.add(fields(parse(row, position)));
                if (batch.size() == BATCH || position == lines) {
                    send(api, input.fingerprint().sha256(), batch);
                    batch.clear();
                }
                if (bar != null) {
                    bar.step();
                }
            }
        }
    }

    private void send(OperatorClient api, String hash, List<Map<String, Object>> batch) {
        JsonNode taken = api.post(
                "/settlements/" + Call.part(provider), Map.of("file_sha256", hash, "lines", List.copyOf(batch)));
        stored += taken.path("stored").asLong();
        seenBefore += taken.path("seen_before").asLong();
        unmatched += taken.path("unmatched").asLong();
    }

    /** Returns the number of lines. Refuses the whole file if any line is invalid. */
    private long check(InputFile input) throws IOException {
        long lines = 0;
        LineFaults faults = new LineFaults();
        try (CsvFile csv = input.csv()) {
            checkHeader(csv.header());
            for (CsvRow row = csv.next(); row != null; row = csv.next()) {
                try {
                    parse(row, ++lines);
                } catch (IllegalArgumentException wrong) {
                    faults.add(row.number(), "" + wrong.getMessage());
                }
            }
        }
        if (faults.count() > 0) {
            throw new IllegalArgumentException("nothing was stored, because " + faults.count() + " of " + lines
                    + " lines are wrong:\n  " + String.join("\n  ", faults.first()));
        }
        if (lines == 0) {
            throw new IllegalArgumentException(file + " has no lines below its header");
        }
        return lines;
    }

    private static void checkHeader(List<String> header) {
        List<String> faults = COLUMNS.faults(header);
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException(
                    String.join("; ", faults) + ". The header must be " + COLUMNS
                            + "\nA provider's own report must be converted first; for Stripe see docs/providers/stripe.md#settlement-files");
        }
    }

    /** {@code position} counts non-empty rows. Together with the file's hash it identifies a line across imports. */
    private static SettlementLine parse(CsvRow row, long position) {
        return new SettlementLine(
                position,
                row.optional("provider_key"),
                row.text("provider_refund_id"),
                new Money(row.whole("amount_minor"), row.text("currency")),
                SettlementLine.Status.of(row.text("status")));
    }

    private static Map<String, Object> fields(SettlementLine line) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("line", line.line());
        fields.put("provider_refund_id", line.providerRefundId());
        fields.put("amount_minor", line.amount().minor());
        fields.put("currency", line.amount().currency());
        fields.put("status", line.status().word());
        if (line.providerKey() != null) {
            fields.put("provider_key", line.providerKey());
        }
        return fields;
    }
}
