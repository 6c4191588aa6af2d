package dev.refundfence.csv;

import java.util.ArrayList;
import java.util.List;

/** Counts the invalid lines of a file, and keeps the first twenty errors. */
public final class LineErrors {

    private static final int MAX_SHOWN = 20;

    private final List<FileError> firstErrors = new ArrayList<>();
    private long count;

    /** Records an error. Its text should say which field is wrong and how to correct it. */
    public void add(long line, String error) {
        add(line, List.of(FileError.Kind.OTHER.with(error)));
    }

    /** Records one invalid line. */
    public void add(long line, List<FileError> errors) {
        if (count++ < MAX_SHOWN) {
            errors.forEach(error -> firstErrors.add(error.at(line)));
        }
    }

    public long count() {
        return count;
    }

    /** The texts of {@link #first}. */
    public List<String> firstErrors() {
        return firstErrors.stream().map(FileError::text).toList();
    }

    public List<FileError> first() {
        return List.copyOf(firstErrors);
    }
}
