package dev.refundfence.app.batch;

import dev.refundfence.http.ProblemCode;

/**
 * The problem codes for a rejected file (422), and for a rejected command to a batch. Codes are stable; titles may
 * change.
 */
public enum BatchProblem implements ProblemCode {
    /** The file is empty, or is neither text in UTF-8 or UTF-16 nor an Excel workbook that we can read. Save it as CSV; Excel calls that "CSV UTF-8". */
    FILE_UNREADABLE(422, "File unreadable"),
    /** A column is missing, unknown or repeated. Fix the first row as {@code detail} says. */
    HEADER_INVALID(422, "Header invalid"),
    /** The file is an export, and the query does not say how to read it, or does not fit it. Fix the parameter that {@code detail} names. */
    MAPPING_INVALID(422, "Mapping invalid"),
    /** The Excel workbook has a formula, a hidden row or a second sheet with content. Fix what {@code detail} names, or save the sheet as CSV. */
    WORKBOOK_UNSUPPORTED(422, "Workbook unclear"),
    /** The file has only its header. Add a line for each refund. */
    NO_LINES(422, "No lines"),
    /** A line has too few or too many cells, an unclosed quote, rounded ids, or more than 8,000 characters. Fix the line that {@code detail} names. */
    LINE_MALFORMED(422, "Line damaged"),
    /**
     * The last line has no line break, so the file may be cut off. If it is complete, add a line break, or make {@code currency} the last
     * column.
     */
    FILE_TRUNCATED(422, "File cut off"),
    /** The file has more than 1,000,000 lines. Split it. */
    TOO_MANY_LINES(422, "Too many lines"),
    /** You may not give this command to this batch, for example because only an operator can end its pause. See {@code detail}. */
    NOT_ALLOWED(403, "Not allowed"),
    /** The batch needs an approval, so its caller cannot start it. Ask an operator with the role {@code approver} to approve it at the desk. */
    APPROVAL_REQUIRED(403, "Approval required"),
    /** The {@code digest} in the start request is not that of this batch's preview. Read the preview again, and send its {@code digest}. */
    DIGEST_MISMATCH(409, "Digest differs"),
    /** The batch's state does not allow this. Read the batch again. */
    WRONG_STATE(409, "Wrong state");

    private final int status;
    private final String title;

    BatchProblem(int status, String title) {
        this.status = status;
        this.title = title;
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public String title() {
        return title;
    }
}
