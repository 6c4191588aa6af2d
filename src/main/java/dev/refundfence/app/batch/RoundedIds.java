package dev.refundfence.app.batch;

import dev.refundfence.csv.FileError.Kind;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Detects IDs that a spreadsheet has converted to numbers, keeping only 15 digits. Adyen's 8515461234567893 is then saved as 8.51546E+15,
 * which shows the damage, or as 8515461234567890, which may be another customer's payment. One true id in ten ends with a zero too, so
 * that damage shows only in a whole column. Not thread-safe.
 */
final class RoundedIds {

    private static final Pattern SCIENTIFIC_NOTATION = Pattern.compile("\\d([.,]\\d+)?[Ee]\\+\\d+");
    private static final Pattern LONG_NUMBER = Pattern.compile("\\d{16,}");
    private static final Pattern ROUNDED_NUMBER = Pattern.compile("\\d{15}0+");
    // Four intact IDs all end with a zero in one file out of 10,000, which is then wrongly rejected.
    private static final int ENOUGH_IDS = 4;

    private final Set<String> endingWithZeros = new HashSet<>();
    private long firstLine;
    private boolean hasIntactId;

    static boolean isScientific(String id) {
        return SCIENTIFIC_NOTATION.matcher(id).matches();
    }

    static InvalidValueException errorOf(String column) {
        return new InvalidValueException(
                LineError.ID_CORRUPTED,
                column
                        + ": a spreadsheet has turned this ID into a number and lost digits. Import the original export again, with this column's type set to Text");
    }

    void add(long line, String id) {
        if (ROUNDED_NUMBER.matcher(id).matches()) {
            firstLine = endingWithZeros.isEmpty() ? line : firstLine;
            if (endingWithZeros.size() < ENOUGH_IDS) {
                endingWithZeros.add(id);
            }
        } else if (LONG_NUMBER.matcher(id).matches()) {
            hasIntactId = true;
        }
    }

    /** Call it after the column's last id. */
    void requireIntactColumn() {
        if (!hasIntactId && endingWithZeros.size() == ENOUGH_IDS) {
            throw new InvalidFileException(BatchProblem.LINE_MALFORMED, firstLine, Kind.ROUNDED_IDS.with());
        }
    }
}
