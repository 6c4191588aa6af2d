package dev.refundfence.app.cli;

public final class ExitStatus {
    public static final int SUCCESS = 0;

    /** The command was rejected or found an error. */
    public static final int FAILURE = 1;

    /** The command line or its input is invalid. */
    public static final int USAGE_ERROR = 2;

    /** A required service is unavailable. */
    public static final int SERVICE_MISSING = 3;

    /** The work continues after an operator acts, for example by approving a batch. */
    public static final int NEEDS_OPERATOR = 4;

    private ExitStatus() {}
}
