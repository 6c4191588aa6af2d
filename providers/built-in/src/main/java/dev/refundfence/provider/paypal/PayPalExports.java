package dev.refundfence.provider.paypal;

import dev.refundfence.core.Money;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.Numbers;
import dev.refundfence.provider.ExportFormat;
import dev.refundfence.provider.report.ReportCells;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * PayPal's activity download and monthly statement, in any language. Besides sales it lists everything else that happened on the account, such as invoices, the
 * merchant's own purchases, holds and withdrawals, mostly with the status Completed. A pending sale can be listed again when it ends.
 */
final class PayPalExports implements ExportFormat {

    private static final Pattern PAYMENT_ID = Pattern.compile("(?=.*\\d)(?=.*[A-Z])[A-Z0-9]{17}");

    // Sales have many types, such as Website Payment and Donation Payment, and PayPal adds new ones. So this lists the
    // other types, and a row of an unknown type is looked up at PayPal.
    private static final Pattern OTHER_TYPE = Pattern.compile(
            "\\b(adjustment|(re)?authori[sz]ation|bonus|buyer credit|cash ?back|chargeback|conversion|correction|deposit"
                    + "|dispute|fee|funding|hold|invoice (received|sent)|item|paypal debit card|refund|release"
                    + "|request (received|sent)|reserve|reversal|transfer|withdrawal)\\b",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern REFUND_TYPE =
            Pattern.compile("\\b(chargeback|refund|reversal)\\b", Pattern.CASE_INSENSITIVE);
    private static final Pattern PAYMENT_TYPE = Pattern.compile("\\bpayment\\b", Pattern.CASE_INSENSITIVE);

    private static final Pattern TIME_OF_DAY = Pattern.compile("\\d\\d?:\\d\\d(:\\d\\d)?");
    // In every language, both files start with the date, the time and its zone, and have the currency, gross, fee and
    // net side by side.
    private static final int TIME = 1;
    private static final int NAME_IN_ACTIVITY = 3;
    private static final int CURRENCY_IN_ACTIVITY = 6;
    private static final int CURRENCY_IN_STATEMENT = 4;
    private static final int NAME_IN_STATEMENT = 11;

    /** The cells of a row that need no language. {@code ids} has the positions of the transaction's ID and of the one that it refers to. */
    private record Transaction(int currency, BigDecimal gross, BigDecimal fee, List<Integer> ids, boolean lacksName) {

        static @Nullable Transaction of(List<String> row) {
            for (int currency : List.of(CURRENCY_IN_ACTIVITY, CURRENCY_IN_STATEMENT)) {
                List<BigDecimal> amounts = row.stream()
                        .skip(currency + 1L)
                        .limit(3)
                        .map(Numbers::plain)
                        .filter(ReportCells::isDecimal)
                        .map(BigDecimal::new)
                        .toList();
                if (amounts.size() == 3
                        && amounts.get(0).add(amounts.get(1)).compareTo(amounts.get(2)) == 0
                        && Money.isCurrency(row.get(currency))
                        && TIME_OF_DAY.matcher(row.get(TIME)).matches()) {
                    List<Integer> ids = IntStream.range(currency, row.size())
                            .filter(i -> PAYMENT_ID.matcher(row.get(i)).matches())
                            .boxed()
                            .toList();
                    int name = currency == CURRENCY_IN_ACTIVITY ? NAME_IN_ACTIVITY : NAME_IN_STATEMENT;
                    return new Transaction(
                            currency,
                            amounts.get(0),
                            amounts.get(1),
                            ids,
                            name < row.size() && row.get(name).isBlank());
                }
            }
            return null;
        }

        /** Null for an English file, whose types say more. */
        static @Nullable Transaction inOtherLanguage(CsvRow row) {
            return row.optional("transaction id") == null ? of(row.cells()) : null;
        }

        /** Such as a deposit or a currency conversion. A sale whose buyer's name was deleted still has a fee. */
        boolean isWithinAccount() {
            return lacksName && fee.signum() == 0;
        }
    }

    @Override
    public boolean isPaymentId(String text) {
        return PAYMENT_ID.matcher(text).matches();
    }

    @Override
    public @Nullable Layout recognize(List<String> header) {
        // A shop's own export can have Transaction ID and Gross too, with a row for each ticket.
        boolean isFromPayPal = header.contains("transaction id")
                && (header.containsAll(List.of("type", "gross", "fee", "net"))
                        || Stream.of("balance impact", "reference txn id", "from email address")
                                .anyMatch(header::contains));
        return isFromPayPal
                ? new Layout("transaction id", "gross", "currency", "status", "invoice number", true)
                : null;
    }

    @Override
    public @Nullable Layout recognizeByRow(List<String> header, List<String> row) {
        Transaction found = Transaction.of(row);
        if (found == null || found.ids().isEmpty()) {
            return null;
        }
        int currency = found.currency();
        String status = currency == CURRENCY_IN_ACTIVITY ? header.get(currency - 1) : "";
        return new Layout(
                header.get(found.ids().getFirst()), header.get(currency + 1), header.get(currency), status, "", true);
    }

    @Override
    public @Nullable Status status(String word) {
        return switch (word) {
            case "pending" -> Status.PENDING;
            case "completed" -> Status.CAPTURED;
            default -> null;
        };
    }

    @Override
    public @Nullable String whyNotAPayment(CsvRow row) {
        String type = typeOf(row);
        // A memo does not change the balance. That is also true of a sale that is still pending.
        boolean isOtherMemo = row.text("balance impact").equalsIgnoreCase("memo")
                && !type.isEmpty()
                && !PAYMENT_TYPE.matcher(type).find();
        if (isOtherMemo || OTHER_TYPE.matcher(type).find()) {
            return "Type: " + type + " is not a received payment";
        }
        Transaction translated = Transaction.inOtherLanguage(row);
        if (isDebit(row) || (translated != null && translated.gross().signum() < 0)) {
            return "Gross: negative, so this is not a received payment";
        }
        return translated != null && translated.isWithinAccount()
                ? "No payer and no fee, so this is not a received payment"
                : null;
    }

    @Override
    public @Nullable String refundedPaymentId(CsvRow row) {
        Transaction translated = Transaction.inOtherLanguage(row);
        if (translated != null) {
            // Without its type, a hold looks like a refund. That costs only a confirmation.
            return translated.gross().signum() < 0
                            && !translated.isWithinAccount()
                            && translated.ids().size() > 1
                    ? row.cell(translated.ids().getLast())
                    : null;
        }
        return isDebit(row) && REFUND_TYPE.matcher(typeOf(row)).find() ? row.optional("reference txn id") : null;
    }

    /** The monthly statement has the type under Description. */
    private static String typeOf(CsvRow row) {
        return row.text(row.optional("type") == null ? "description" : "type");
    }

    /** A personal account's download has Amount instead of Gross. */
    private static boolean isDebit(CsvRow row) {
        return row.text(row.optional("gross") == null ? "amount" : "gross").startsWith("-");
    }
}
