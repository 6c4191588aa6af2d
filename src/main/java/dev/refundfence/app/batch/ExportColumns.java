package dev.refundfence.app.batch;

import dev.refundfence.csv.CsvFile;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The columns of an export, and what we know of the names that providers and shop systems give them.
 *
 * @param names as the file has them, but unique: the fifth column is "column 5" if it has no name, and "Amount (column 5)" if another is
 *     named Amount too
 */
record ExportColumns(List<String> names) {
    /** In place of a column's position. */
    static final int NONE = -1;

    /** The {@link #statusWord} of an empty cell. */
    static final String EMPTY_STATUS = "empty";

    // Shopify has "Financial Status", WooCommerce "Order Status", and Adyen's accounting report "Record Type".
    private static final List<String> STATUS_NAMES =
            List.of("payment status", "financial status", "status", "order status", "record type");

    // A payment that is pending or not captured may still be paid. Its line stays in the batch, so that it is not
    // forgotten.
    private static final Set<String> UNPAID_STATUSES = Set.of(
            EMPTY_STATUS,
            "blocked",
            "canceled",
            "cancelled",
            "created",
            "declined",
            "denied",
            "error",
            "expired",
            "failed",
            "incomplete",
            "open",
            "refused",
            "rejected",
            "requires action",
            "requires confirmation",
            "requires payment method",
            "unpaid",
            "voided");

    // The money has gone back, perhaps by bank transfer, or at a provider that cannot be asked. The check would not
    // notice.
    private static final Set<String> RETURNED_STATUSES = Set.of(
            "chargeback",
            "charged back",
            "chargedback",
            "dispute lost",
            "fully refunded",
            "refund",
            "refunded",
            "refunded externally",
            "refundedexternally",
            "reversal",
            "reversed",
            "second chargeback",
            "secondchargeback",
            "sent for refund",
            "sentforrefund",
            "wc-refunded");

    static ExportColumns of(CsvFile csv) {
        List<String> written = csv.headerAsWritten();
        if (BatchFileParser.isTooLong(written)) {
            throw new RefusedFileException(BatchProblem.HEADER_INVALID, 1, "the header is too long");
        }
        List<String> lowerCase =
                written.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
        return new ExportColumns(IntStream.range(0, written.size())
                .mapToObj(i -> {
                    if (written.get(i).isEmpty()) {
                        return "column " + (i + 1);
                    }
                    return Collections.frequency(lowerCase, lowerCase.get(i)) == 1
                            ? written.get(i)
                            : written.get(i) + " (column " + (i + 1) + ")";
                })
                .toList());
    }

    /** The position from 0 of the column with this name, in any case; {@link #NONE} if there is none. */
    int positionOf(String name) {
        return IntStream.range(0, names.size())
                .filter(i -> names.get(i).equalsIgnoreCase(name.strip()))
                .findFirst()
                .orElse(NONE);
    }

    /** The name of the first candidate that the file has; empty if it has none. */
    String firstOf(String... candidates) {
        return Stream.of(candidates)
                .map(this::positionOf)
                .filter(position -> position != NONE)
                .map(names::get)
                .findFirst()
                .orElse("");
    }

    /** Empty if no column has a usual name of a status. */
    String usualStatusColumn() {
        return firstOf(STATUS_NAMES.toArray(String[]::new));
    }

    /** A status as it is compared: "Partially_Refunded" is "partially refunded". */
    static String statusWord(String cell) {
        String word = cell.toLowerCase(Locale.ROOT).replaceAll("[\\s_,]+", " ").strip();
        return word.isEmpty() ? EMPTY_STATUS : word;
    }

    static boolean isLeftOutByDefault(String statusWord) {
        return UNPAID_STATUSES.contains(statusWord) || RETURNED_STATUSES.contains(statusWord);
    }
}
