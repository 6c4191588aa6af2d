package dev.refundfence.app.cli;

/** The exit statuses of all commands. */
public final class ExitStatus {
    /** The command succeeded. */
    public static final int DONE = 0;

    /** The command was refused or found an error. */
    public static final int WRONG = 1;

    /** The command line or its input is invalid. */
    public static final int USAGE = 2;

    /** A required service is unavailable. */
    public static final int SERVICE_MISSING = 3;

    /** The work is not finished, and continues after a person has acted, for example by approving a batch. */
    public static final int WAITS = 4;

    private ExitStatus() {}
}
