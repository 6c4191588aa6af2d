package dev.refundfence.app.batch;

import dev.refundfence.http.ProblemCode;

/** The error codes for a rejected file (422) and for a rejected batch action. Codes are stable; titles may change. */
public enum BatchProblem implements ProblemCode {
    /** The file is empty or in an unsupported format. Save it as "CSV UTF-8". */
    FILE_UNREADABLE(422, "File unreadable"),
    /** A column is missing, unknown or repeated. Fix the header row. */
    HEADER_INVALID(422, "Header invalid"),
    /** The column mapping is missing or does not match the file. Fix the parameter named in {@code detail}. */
    MAPPING_INVALID(422, "Mapping invalid"),
    /** The Excel workbook contains a formula, a hidden row or a second sheet. Remove it, or save the sheet as CSV. */
    WORKBOOK_UNSUPPORTED(422, "Workbook not supported"),
    /** The file contains only a header. Add a line for each refund. */
    NO_LINES(422, "No lines"),
    /** A line cannot be parsed. Fix the line named in {@code detail}. */
    LINE_MALFORMED(422, "Line malformed"),
    /** The file ends in the middle of a line. Download or save it again. */
    FILE_TRUNCATED(422, "File truncated"),
    /** The file has more than 1,000,000 lines. Split the file. */
    TOO_MANY_LINES(422, "Too many lines"),
    /** You cannot perform this action on the batch. See {@code detail}. */
    NOT_ALLOWED(403, "Not allowed"),
    /** The batch requires approval. Ask an approver to start it in the desk. */
    APPROVAL_REQUIRED(403, "Approval required"),
    /**
     * The {@code digest} that you sent does not identify the batch's current preview. Retrieve the batch, and send its current
     * {@code digest}.
     */
    DIGEST_MISMATCH(409, "Digest mismatch"),
    /** A newer batch with some of the same operation keys has started. Check this batch again to pay its other lines, or cancel it. */
    PREVIEW_OUTDATED(409, "Preview outdated"),
    /** The batch's state does not allow this action. Check its {@code state}. */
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
