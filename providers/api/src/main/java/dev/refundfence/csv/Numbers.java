package dev.refundfence.csv;

import java.util.regex.Pattern;

/** Reads numbers in the notations that spreadsheets save. */
public final class Numbers {

    private static final Pattern COMMAS_THEN_POINT = Pattern.compile("-?[1-9]\\d{0,2}(,\\d{3}){1,4}\\.\\d+");
    private static final Pattern POINTS_THEN_COMMA = Pattern.compile("-?[1-9]\\d{0,2}(\\.\\d{3}){1,4},\\d{1,2}");
    // As in France and Switzerland.
    private static final Pattern SPACE_OR_APOSTROPHE = Pattern.compile("[\\h'’]");
    private static final Pattern SPACED = Pattern.compile("-?[1-9]\\d{0,2}([\\h'’]\\d{3}){1,4}([.,]\\d{1,2})?");
    private static final Pattern DECIMAL_COMMA = Pattern.compile("-?\\d+,\\d{1,2}");

    // As spreadsheets and accountants write a negative number: −45.00, (45.00) or 45.00-. But 45,- means 45.00.
    private static final Pattern OTHER_MINUS = Pattern.compile("^(?:−(\\d.*)|\\((\\d.*)\\)|(\\d.*)(?<=\\d)-)\\z");

    private Numbers() {}

    /**
     * Rewrites a number with a decimal point and without thousands separators, where that needs no guess: {@code 1,200.00}, {@code
     * 1.200,00} and {@code 1 200,00} become {@code 1200.00}, and {@code (5)} becomes {@code -5}. Any other text, such as {@code 1,200}, is returned as it is.
     */
    public static String plain(String written) {
        String text = OTHER_MINUS.matcher(written).replaceFirst("-$1$2$3");
        String number = text;
        if (COMMAS_THEN_POINT.matcher(text).matches()) {
            number = text.replace(",", "");
        } else if (POINTS_THEN_COMMA.matcher(text).matches()) {
            number = text.replace(".", "");
        } else if (SPACED.matcher(text).matches()) {
            number = SPACE_OR_APOSTROPHE.matcher(text).replaceAll("");
        }
        return DECIMAL_COMMA.matcher(number).matches() ? number.replace(',', '.') : number;
    }
}
