package dev.refundfence.provider.report;

import dev.refundfence.core.Money;
import dev.refundfence.core.Truncate;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.FileError.Kind;
import dev.refundfence.csv.Numbers;
import dev.refundfence.csv.TextFiles;
import java.math.BigDecimal;
import java.text.DateFormatSymbols;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses the cells of settlement files. A value that a spreadsheet has reformatted is accepted only if that needs no guess, so {@code 1,200} and
 * {@code 01/02/2026} are rejected. An invalid value throws {@link IllegalArgumentException}.
 */
public final class ReportCells {

    private static final Pattern ID_PATTERN = Pattern.compile("\\p{Graph}{1,255}");
    // A spreadsheet turns an id of many digits into a number such as 8.5E+15, and loses the last digits.
    private static final Pattern SCIENTIFIC_NOTATION = Pattern.compile("\\d([.,]\\d+)?E\\+\\d+");
    private static final Pattern PROVIDER_KEY_PATTERN = Pattern.compile("[a-z0-9-]{16,52}");
    private static final Pattern DECIMAL = Pattern.compile("-?\\d{1,12}(\\.\\d{1,3})?");
    private static final Pattern DIGITS_ONLY = Pattern.compile("\\d{1,14}");
    private static final Pattern TIME = Pattern.compile(
            "(2\\d{3})[-/](\\d\\d?)[-/](\\d\\d?)[ T](\\d\\d?):(\\d\\d)(?::(\\d\\d)(?:\\.\\d+)?)?(?: ([-+]\\d{4}))?");
    private static final Pattern YEAR_LAST = Pattern.compile("(\\d\\d?)([./])(\\d\\d?)\\2(2\\d{3})( .*)");
    private static final Pattern MONTH_NAME = Pattern.compile("(\\d\\d?)[- ](\\p{Alpha}{3})[- ](2\\d{3})( .*)");
    private static final List<String> MONTHS =
            List.of(DateFormatSymbols.getInstance(Locale.US).getShortMonths()).subList(0, 12);
    private static final int MAX_QUOTED_LENGTH = 40;

    private ReportCells() {}

    public static String id(CsvRow row, String column) {
        String text = row.text(column);
        if (SCIENTIFIC_NOTATION.matcher(text).matches()) {
            throw Kind.SHORTENED_ID.exception(column, quoted(text));
        }
        if (!ID_PATTERN.matcher(text).matches()) {
            throw Kind.INVALID_ID.exception(column, quoted(text));
        }
        return text;
    }

    /** The ids in these columns, skipping empty cells. */
    public static List<String> ids(CsvRow row, String... columns) {
        return Stream.of(columns)
                .filter(column -> row.optional(column) != null)
                .map(column -> id(row, column))
                .toList();
    }

    /** The first value in these free-text columns that has the form of the idempotency keys that we send; null if none has. */
    public static @Nullable String providerKey(CsvRow row, String... columns) {
        return Stream.of(columns)
                .map(row::text)
                .filter(PROVIDER_KEY_PATTERN.asMatchPredicate())
                .findFirst()
                .orElse(null);
    }

    public static boolean isDecimal(String text) {
        return DECIMAL.matcher(text).matches();
    }

    /** Parses an amount such as {@code -12.50}, and drops its sign. It may have two decimals, or more if its currency has more. */
    public static Money decimalAmount(CsvRow row, String column, String currencyColumn) {
        String currency = currency(row, currencyColumn);
        String number = Numbers.plain(row.text(column));
        BigDecimal major = isDecimal(number) ? new BigDecimal(number) : null;
        if (major == null || major.scale() > Math.max(2, Money.decimals(currency))) {
            throw Kind.INVALID_AMOUNT.exception(
                    column, quoted(row.text(column)), BigDecimal.valueOf(1250).setScale(Money.decimals(currency)));
        }
        return toPositiveMoney(row, column, major.abs(), currency);
    }

    /** An amount in hundredths of the major unit, whatever the currency. */
    public static Money amountInHundredths(CsvRow row, String column, String currencyColumn) {
        if (!DIGITS_ONLY.matcher(row.text(column)).matches()) {
            throw invalid(row, column, "digits only, like 1250 for 12.50; upload the original download");
        }
        return toPositiveMoney(
                row, column, new BigDecimal(row.text(column)).movePointLeft(2), currency(row, currencyColumn));
    }

    /** A time like {@code 2026-12-23 09:26:31}, at {@code offset} unless it ends with its own. */
    public static Instant time(CsvRow row, String column, ZoneOffset offset) {
        return time(column, row.text(column), offset);
    }

    public static Instant time(String name, String text, ZoneOffset offset) {
        Matcher time = TIME.matcher(withYearFirst(name, text));
        if (!time.matches()) {
            throw Kind.INVALID_TIME.exception(name, quoted(text));
        }
        try {
            return LocalDateTime.of(
                            groupAsInt(time, 1),
                            groupAsInt(time, 2),
                            groupAsInt(time, 3),
                            groupAsInt(time, 4),
                            groupAsInt(time, 5),
                            time.group(6) == null ? 0 : groupAsInt(time, 6))
                    .toInstant(time.group(7) == null ? offset : ZoneOffset.of(time.group(7)));
        } catch (DateTimeException noSuchTime) {
            throw Kind.INVALID_TIME.exception(name, quoted(text));
        }
    }

    /** With points, the day always comes first. With slashes, that depends on the country. */
    private static String withYearFirst(String name, String text) {
        Matcher named = MONTH_NAME.matcher(text);
        if (named.matches()) {
            return named.group(3) + "-" + (MONTHS.indexOf(named.group(2)) + 1) + "-" + named.group(1) + named.group(4);
        }
        Matcher date = YEAR_LAST.matcher(text);
        if (!date.matches()) {
            return text;
        }
        int first = groupAsInt(date, 1);
        int second = groupAsInt(date, 3);
        boolean isDayFirst = date.group(2).equals(".") || first > MONTHS.size() || first == second;
        if (!isDayFirst && second <= MONTHS.size()) {
            throw Kind.AMBIGUOUS_DATE.exception(name, quoted(text));
        }
        return date.group(4) + "-" + (isDayFirst ? second + "-" + first : first + "-" + second) + date.group(5);
    }

    public static IllegalArgumentException invalid(CsvRow row, String column, String rule) {
        return Kind.INVALID_VALUE.exception(column, quoted(row.text(column)), rule);
    }

    public static String quoted(String text) {
        return "'" + Truncate.text(text, MAX_QUOTED_LENGTH).replaceAll("\\p{Cntrl}", "?") + "'";
    }

    private static Money toPositiveMoney(CsvRow row, String column, BigDecimal major, String currency) {
        BigDecimal minor = major.movePointRight(Money.decimals(currency));
        if (minor.signum() == 0 || minor.stripTrailingZeros().scale() > 0) {
            throw invalid(row, column, "a whole number of the smallest unit of " + currency + ", above zero");
        }
        return new Money(minor.longValueExact(), currency);
    }

    static String currency(CsvRow row, String column) {
        String code = TextFiles.halfWidth(row.text(column)).toUpperCase(Locale.ROOT);
        if (!Money.isCurrency(code)) {
            throw Kind.INVALID_CURRENCY.exception(column, quoted(row.text(column)));
        }
        return code;
    }

    private static int groupAsInt(Matcher match, int group) {
        return Integer.parseInt(match.group(group));
    }
}
