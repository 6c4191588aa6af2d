package dev.refundfence.csv;

import dev.refundfence.core.LowerCaseEnum;
import java.io.Serializable;
import java.util.List;
import java.util.stream.Stream;

/**
 * One thing that is wrong with an uploaded table. The APIs show its {@link #text}. The desk has its own words for each kind, in each
 * language, and fills in the same arguments.
 *
 * @param line numbered as in a spreadsheet, from 1; 0 if the error is not about one line
 */
public record FileError(Kind kind, List<String> arguments, long line) implements Serializable {

    /** Each {@code %s} of a kind's text is one argument. */
    public enum Kind implements LowerCaseEnum {
        // Any table.
        EMPTY("the file is empty"),
        NOT_A_TABLE(
                "this is an old Excel file (.xls), a workbook with a password, a PDF or a web page; save the table as .xlsx without a password, or as CSV UTF-8"),
        WRONG_ENCODING(TextFiles.WRONG_ENCODING),
        DATA_ABOVE_HEADER(
                "the column names are on line %s, but line %s looks like data; move it below the column names, or delete it"),
        MISSING_COLUMNS("missing columns: %s"),
        UNKNOWN_COLUMNS("unknown columns: %s"),
        REPEATED_COLUMNS("repeated columns: %s"),
        UNNAMED_COLUMN("column %s has a value but no name in the header; name it or remove it"),
        IN_ONE_CELL(
                "the whole line is in one cell; use the original file, or split the column (in Excel: Text to Columns)"),
        TOO_FEW_CELLS(
                "the line has %s columns, but the table has %s; add the missing cells, or delete the line. If this is the last line, the file may be truncated"),
        TOO_MANY_CELLS(
                "the line has %s columns, but the table has %s; remove any extra delimiter at its end, and put quotes around any field that contains the delimiter"),
        STRAY_QUOTE("a quote is not closed, or text follows it; correct the quotes in this line"),
        SWALLOWED_ROW(
                "a quoted field continues onto the next line, which looks like a separate row; add the closing quote, or remove the line break"),
        LINE_TOO_LONG("the line is longer than %s characters; shorten it, or check for a missing closing quote"),
        ENDS_IN_LINE("the file ends in the middle of this line; download or save it again"),
        TOO_MANY_EMPTY_LINES("the file has more than %s empty lines; delete them"),
        TOO_MANY_LINES("the file has more than %s lines; split it"),

        // Workbooks.
        WORKBOOK_DAMAGED(
                "the file is damaged, or is a zip file that is not an Excel workbook (%s); save it as .xlsx or as CSV UTF-8"),
        WORKBOOK_TOO_LARGE("the workbook is too large when uncompressed; save its sheet as CSV UTF-8"),
        TOO_MANY_SHEETS("the workbook has too many sheets, or repeats one; save only the sheet with the refunds"),
        SECOND_SHEET("a second sheet has content; save only the sheet with the refunds"),
        HIDDEN_ROW("the row is hidden, perhaps by a filter; delete the hidden rows, or show them"),
        FORMULA(
                "cell %s is a formula, whose saved value may be out of date; replace the formulas with their values, or save the sheet as CSV UTF-8"),

        // Files of refunds.
        NO_LINES("the file has no lines below its header"),
        HEADER_TOO_LONG("the header is too long"),
        EXPECTED_COLUMNS(
                "The expected columns are %s. Use metadata.NAME for custom columns, and provider_fields.NAME for provider-specific fields"),
        ROUNDED_IDS(
                "a spreadsheet has rounded the provider's IDs: each has only zeros after its 15th digit. Import the original export again, with this column's type set to Text"),

        // Settlement files.
        UNKNOWN_REPORT("the file's header matches no known format. Upload %s"),
        OTHER_REPORT(
                "the file is %s, but %s accepts %s. Choose the provider that the file came from, or set refunds.providers.%2$s.settlement-format"),
        REPORT_COLUMNS("%s"),
        INVALID_LINES("%s of %s lines are invalid"),
        INVALID_VALUE("%s is %s but must be %s"),
        INVALID_AMOUNT(
                "%s is %s but must be formatted like %s; upload the original download, because saving it in a spreadsheet can change these values"),
        INVALID_MINOR_UNITS("%s must be a whole number of minor units (1500 for 15.00 EUR), but is %s"),
        INVALID_CURRENCY("%s is %s but must be an ISO 4217 code"),
        INVALID_STATUS("status must be succeeded, failed or returned"),
        INVALID_ID("%s is %s but must be an ID of 1 to 255 printable characters without spaces"),
        SHORTENED_ID(
                "%s is %s but must be a complete ID, not scientific notation; upload the original download, because saving it in a spreadsheet can change these values"),
        INVALID_TIME(
                "%s is %s but must look like 2026-12-23 09:26:31; upload the original download, because saving it in a spreadsheet can change these values"),
        AMBIGUOUS_DATE(
                "%s is %s, in which either number may be the month; upload the original download, because saving it in a spreadsheet can change these values"),
        REPEATED_LINE("duplicate of line %s; upload each report once, as it was downloaded"),
        REPEATED_REFUND("the refund on line %s appears on more than %s lines; check the refund ID column"),
        MISPLACED_ROW("%s. Download the report again"),
        SEVERAL_ACCOUNTS(
                "this row is for account %s, but earlier rows are for %s; download a report for a single account"),
        WRONG_TOTAL(
                "the gross total is %s, but the rows above add up to %s: rows are missing or were changed. Download the report again"),
        WRONG_ROW_COUNT("the final row counts %s transactions, but the file has %s. Download the report again"),
        NO_FINAL_ROW("the file is truncated: the final %s row is missing. Download the report again"),
        WRONG_REFUND_COUNT(
                "the file has %s refunds, but you expected %s (returned refunds are not counted). Download the file again"),
        REPORT_TOO_LARGE("the file has more than %s refunds, or their sum is too large; download shorter periods"),

        // Warnings about settlement files.
        NO_CLOSING_ROW("%s"),
        AMOUNT_CUT_OFF("the file ends without a line break, so %s on line %s may be cut off"),
        OTHER_ACCOUNT("the file is for account %s, but this provider is configured for account %s"),
        UNKNOWN_REFUNDS(
                "the file seems to be from another account: our records have none of its first %s refunds, and none of their payments"),

        // A message from an adapter that uses none of these kinds.
        OTHER("%s");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        public FileError with(Object... arguments) {
            return new FileError(this, Stream.of(arguments).map(String::valueOf).toList(), 0);
        }

        public FileErrorException exception(Object... arguments) {
            return new FileErrorException(List.of(with(arguments)));
        }
    }

    public FileError at(long number) {
        return new FileError(kind, arguments, number);
    }

    /** The cause and the fix in English, without a full stop. */
    public String text() {
        return (line == 0 ? "" : "line " + line + ": ") + kind.text.formatted(arguments.toArray());
    }
}
