package dev.refundfence.csv;

import java.util.ArrayList;
import java.util.List;

/** Counts the invalid lines of a file, and keeps the first twenty errors. */
public final class LineErrors {

    private static final int MAX_SHOWN = 20;

    private final List<String> firstErrors = new ArrayList<>();
    private long count;

    /** Records an error. Its text should say which field is wrong and how to correct it. */
    public void add(long line, String error) {
        if (count++ < MAX_SHOWN) {
            firstErrors.add("line " + line + ": " + error);
        }
    }

    public long count() {
        return count;
    }

    public List<String> firstErrors() {
        return List.copyOf(firstErrors);
    }
}
