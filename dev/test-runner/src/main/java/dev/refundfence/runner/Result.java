package dev.refundfence.runner;

/**
 * One line of what a forked JVM reports.
 *
 * @param millis wall-clock time
 * @param name of the class, or {@code Class#method}
 * @param reason why it failed or was skipped, else empty
 */
record Result(Kind kind, long millis, String name, String reason) {
    private static final int MAX_REASON = 300;

    enum Kind {
        PASSED,
        FAILED,
        SKIPPED,
        /** A whole class, with its set-up. */
        CLASS,
        /** The JVM's last line; without it the JVM ended early. */
        END
    }

    static Result failure(String name, String reason) {
        return new Result(Kind.FAILED, 0, name, reason);
    }

    static Result parse(String line) {
        String[] fields = line.split("\t", -1);
        return new Result(Kind.valueOf(fields[0]), Long.parseLong(fields[1]), fields[2], fields[3]);
    }

    String line() {
        return String.join(
                "\t",
                kind.name(),
                "" + millis,
                oneLine(name),
                oneLine(reason.substring(0, Math.min(MAX_REASON, reason.length()))));
    }

    private static String oneLine(String text) {
        return text.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
    }
}
