package dev.refundfence.http;

import java.util.regex.Pattern;

/** Validates keys and account names: safe in a path, a log line and a header, and short enough for an index. */
public final class Names {

    static final String RULE = "1 to 128 characters of A-Z a-z 0-9 . _ : @ - (and not . or .. alone)";

    /** The allowed characters and length, as a regular expression. */
    static final String FORM = "[A-Za-z0-9._:@-]{1,128}";

    private static final Pattern NAME = Pattern.compile(FORM);

    private Names() {}

    /** Rejects "." and "..": they are path segments, so such an entry could never be looked up. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches() && !text.equals(".") && !text.equals("..");
    }

    /** Returns {@code text}; throws a {@link ProblemException} if it is not a valid name. */
    public static String inBody(String field, String text) {
        if (!isName(text)) {
            throw StrictJson.invalid("the field " + field + " must be " + RULE);
        }
        return text;
    }
}
