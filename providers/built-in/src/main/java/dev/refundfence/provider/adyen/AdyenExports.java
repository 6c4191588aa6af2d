package dev.refundfence.provider.adyen;

import dev.refundfence.csv.CsvRow;
import dev.refundfence.provider.ExportFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adyen's exports. The payment accounting report and the settlement details report have a row for each step of a payment, all under the
 * payment's PSP reference. The payment list has one row with the current status.
 */
final class AdyenExports implements ExportFormat {

    private static final List<String> ID_NAMES = List.of("psp reference", "pspreference", "psp_reference");
    private static final String ORDER_NUMBER = "merchant reference";

    @Override
    public @Nullable Layout recognize(List<String> header) {
        String id = ID_NAMES.stream().filter(header::contains).findFirst().orElse(null);
        if (id == null) {
            return null;
        }
        if (header.containsAll(List.of("type", "gross credit (gc)"))) {
            return new Layout(id, "gross credit (gc)", "gross currency", "type", ORDER_NUMBER, true);
        }
        String amount = header.contains("main amount") ? "main amount" : "value";
        return new Layout(id, amount, "main currency", "record type", ORDER_NUMBER, header.contains("record type"));
    }

    // In the accounting report, the row Settled moves the amount out of Captured, and what is left after fees into
    // Payable.
    @Override
    public boolean showsNetAmount(CsvRow row) {
        String captured = row.text("captured (pc)");
        return captured.startsWith("-") && !captured.equals("-" + row.text("main amount"));
    }

    // CaptureFailed is left unknown, because Adyen tries the capture again.
    @Override
    public @Nullable Status status(String word) {
        return switch (word.replace(" ", "")) {
            case "received", "authorised", "authorisedpending" -> Status.PENDING;
            case "sentforsettle" -> Status.CAPTURED;
            case "settled", "settledbulk", "settledexternally", "settledexternallywithinfo", "settlescheduled" ->
                Status.SETTLED;
            // A payout to a shopper starts with the same steps as a payment.
            case "refused", "cancelled", "expired", "error", "sentforpayout", "paidout" -> Status.NEVER_PAID;
            case "refundauthorised",
                    "sentforrefund",
                    "refundscheduled",
                    "refunded",
                    "refundedbulk",
                    "refundedexternally",
                    "refundedexternallywithinfo",
                    "refundedinstallment",
                    "chargeback",
                    "chargebackexternally",
                    "chargebackexternallywithinfo",
                    "secondchargeback" -> Status.REFUNDED;
            case "refundfailed", "refundedreversed", "chargebackreversed" -> Status.PARTLY_REFUNDED;
            case "balancetransfer",
                    "depositcorrection",
                    "fee",
                    "invoicededuction",
                    "merchantpayout",
                    "misccosts",
                    "paymentcost",
                    "reserveadjustment" -> Status.NOT_A_PAYMENT;
            default -> null;
        };
    }
}
