package dev.refundfence.app.files;

import java.util.ArrayList;
import java.util.List;

/** Counts the wrong lines of a file, and keeps the first twenty to show. */
public final class LineFaults {

    private static final int MOST_SHOWN = 20;

    private final List<String> first = new ArrayList<>();
    private long count;

    /** {@code fault}: the field and the fix. */
    public void add(long line, String fault) {
        if (count++ < MOST_SHOWN) {
            first.add("line " + line + ": " + fault);
        }
    }

    /** Of all, shown or not. */
    public long count() {
        return count;
    }

    /** Each with its line's number. */
    public List<String> first() {
        return List.copyOf(first);
    }
}
