package dev.refundfence.app.settlement;

import dev.refundfence.http.ProblemCode;

/** The problem codes of settlement files, listed in docs/settlement-files.md. */
public enum SettlementProblem implements ProblemCode {
    FILE_REFUSED(422, "File refused"),
    FILE_DOUBTFUL(422, "File doubtful"),
    FILE_NOT_DONE(409, "File not done"),
    DIFFERENCE_CHANGED(409, "Difference changed"),
    TOO_MANY_FILES(429, "Too many files");

    private final int status;
    private final String title;

    SettlementProblem(int status, String title) {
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
