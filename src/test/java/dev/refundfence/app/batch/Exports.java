package dev.refundfence.app.batch;

import dev.refundfence.app.settings.InstalledProviders;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvWriter;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.ProviderType;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads an export as an upload does, without storing it. */
final class Exports {
    private static final Providers PROVIDERS = new Providers(Stream.of("adyen", "mollie", "paypal", "stripe")
            .collect(Collectors.toMap(name -> name, Exports::openAdapter)));

    private Exports() {}

    /** The real adapter. Reading a file makes no request, so the fake only supplies valid settings. */
    private static ProviderGateway openAdapter(String name) {
        try (FakeProvider fake = FakeProvider.start(name)) {
            ProviderType type = InstalledProviders.types().get(name);
            return type.open(
                    new ProviderSettings(fake.address(), "default", type.contract(), List.of(), fake.settings()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** In {@code query}, which is not encoded, a later parameter replaces an earlier one. */
    static List<BatchLine> parse(byte[] file, @Nullable String query) throws IOException {
        return read(file, query).lines();
    }

    /** The export's lines as they are read from its result file, which is uploaded without a mapping. */
    static List<BatchLine> parseResultFile(byte[] file, String query) throws IOException {
        Table export = read(file, query);
        var result = new ByteArrayOutputStream();
        var writer = new CsvWriter(result, ',', export.header().toArray(String[]::new));
        export.lines().forEach(line -> writer.row(line.cells().toArray()));
        writer.flush();
        return read(result.toByteArray(), null).lines();
    }

    /** The stored cells of the first line, by column. */
    static Map<String, String> firstLine(byte[] file, String query) throws IOException {
        Table export = read(file, query);
        return IntStream.range(0, export.header().size())
                .boxed()
                .collect(Collectors.toMap(
                        export.header()::get, export.lines().getFirst().cells()::get));
    }

    private record Table(List<String> header, List<BatchLine> lines) {}

    private static Table read(byte[] file, @Nullable String query) throws IOException {
        try (var table = new UploadedTable()) {
            table.receive(new ByteArrayInputStream(file));
            MappedExport export = query == null ? null : new MappedExport(table, mapping(query), PROVIDERS);
            try (CsvFile csv = table.openCsv()) {
                var parser = new BatchFileParser(csv, new Caller("shop"), export);
                List<BatchLine> lines = new ArrayList<>();
                parser.forEachRemaining(lines::add);
                return new Table(parser.header(), lines);
            }
        }
    }

    static ExportSummary summarize(byte[] file) throws IOException {
        try (var table = new UploadedTable()) {
            table.receive(new ByteArrayInputStream(file));
            return ExportSummary.read("export.csv", table, PROVIDERS, null);
        }
    }

    /** For each line its payment and amount, its error's code, or why it is left out. */
    static List<String> describe(byte[] file, String query) throws IOException {
        return parse(file, query).stream()
                .map(line -> switch (line) {
                    case BatchLine.Parsed parsed -> describe(parsed.request());
                    case BatchLine.Invalid invalid -> invalid.code();
                    case BatchLine.LeftOut leftOut -> leftOut.message();
                })
                .toList();
    }

    private static String describe(BatchLine.Request request) {
        return request.paymentId() + " "
                + (request.amountMinor() == null ? "all" : new Money(request.amountMinor(), request.currency()))
                + (request.export().showsRefund() ? ", refunded in file" : "")
                + (request.export().mayBeCutOff() ? ", may be cut off" : "");
    }

    private static ExportMapping mapping(String query) {
        Map<String, String> given = new HashMap<>();
        for (String parameter : query.split("&", -1)) {
            String[] nameAndValue = parameter.split("=", 2);
            given.put(nameAndValue[0], nameAndValue[1]);
        }
        return new ExportMapping(
                given.get("occasion"),
                given.get("provider"),
                given.get("provider_payment_id_column"),
                given.get("payment_id_column"),
                given.get("amount"),
                given.get("amount_column"),
                given.get("currency"),
                given.get("currency_column"),
                given.get("captured_column"),
                given.get("item_column"),
                given.get("status_column"),
                given.get("statuses"),
                given.get("reason"),
                given.get("seller"),
                given.get("seller_column"),
                given.get("order_number_column"),
                given.get("customer_column"));
    }
}
