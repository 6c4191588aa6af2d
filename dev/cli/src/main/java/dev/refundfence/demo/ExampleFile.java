package dev.refundfence.demo;

import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.TextFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Reads a CSV file such as {@code examples/refunds.csv}, where a line has a refund and may have the details of the refunded payment. */
final class ExampleFile {

    /**
     * The payment that a line of the file refunds.
     *
     * @param providerPaymentId the provider's id of the payment. For the provider "ledger" it is a wallet's id and the id of a debit from
     *     that wallet, as in {@code shopper-1001/order-1001}.
     */
    record ShopPayment(
            String paymentId, String provider, String providerPaymentId, long capturedMinor, String currency) {

        String walletId() {
            return providerPaymentId.substring(0, providerPaymentId.indexOf('/'));
        }

        String idAtProvider() {
            return provider.equals("ledger")
                    ? providerPaymentId.substring(providerPaymentId.indexOf('/') + 1)
                    : providerPaymentId;
        }
    }

    private ExampleFile() {}

    static List<ShopPayment> payments(Path file) {
        return read(file).stream()
                .filter(line -> line.optional("provider") != null)
                .map(line -> new ShopPayment(
                        line.text("payment_id"),
                        line.text("provider"),
                        line.text("provider_payment_id"),
                        line.minorUnits("captured_minor"),
                        line.text("currency")))
                .distinct()
                .sorted(Comparator.comparing(ShopPayment::paymentId))
                .toList();
    }

    static List<NewRefund> refunds(Path file) {
        return read(file).stream()
                .map(line -> new NewRefund(
                        line.text("operation_key"),
                        line.text("payment_id"),
                        new Money(line.minorUnits("amount_minor"), line.text("currency")),
                        line.text("reason"),
                        Map.of()))
                .toList();
    }

    static List<CsvRow> read(Path file) {
        try (CsvFile csv = new CsvFile(TextFiles.open(file))) {
            List<CsvRow> rows = new ArrayList<>();
            for (CsvRow row = csv.next(); row != null; row = csv.next()) {
                rows.add(row);
            }
            return rows;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
