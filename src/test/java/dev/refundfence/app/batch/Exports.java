package dev.refundfence.app.batch;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.engine.calls.Providers;
import dev.refundfence.engine.calls.ScriptedGateway;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads an export as an upload does, without storing it. */
final class Exports {
    private static final Providers PROVIDERS =
            new Providers(Map.of("stripe", new ScriptedGateway().readingPayments(), "adyen", new ScriptedGateway()));

    private Exports() {}

    /** In {@code query}, which is not encoded, a later parameter replaces an earlier one. */
    static List<BatchLine> parse(byte[] file, String query) throws IOException {
        try (var table = new UploadedTable()) {
            table.receive(new ByteArrayInputStream(file));
            try (CsvFile csv = table.openCsv()) {
                var export = new MappedExport(ExportColumns.of(csv), mapping(query), PROVIDERS);
                List<BatchLine> lines = new ArrayList<>();
                new BatchFileParser(csv, new Caller("shop"), export).forEachRemaining(lines::add);
                return lines;
            }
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
                + (request.amountMinor() == null ? "all" : new Money(request.amountMinor(), request.currency()));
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
                given.get("seller_column"));
    }
}
