package dev.refundfence.csv;

import dev.refundfence.core.Truncate;
import dev.refundfence.csv.FileError.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The required and optional columns of a CSV file, in any order. */
public record Columns(List<String> required, List<String> optional) {

    private static final int MAX_NAMES_LENGTH = 200;

    /** The texts of {@link #findErrors}. */
    public List<String> validate(List<String> header) {
        return findErrors(header).stream().map(FileError::text).toList();
    }

    /** Returns an error for each kind of problem: missing, unknown or repeated columns. Empty if the header is valid. */
    public List<FileError> findErrors(List<String> header) {
        return Stream.of(
                        error(Kind.MISSING_COLUMNS, required.stream().filter(name -> !header.contains(name))),
                        error(
                                Kind.UNKNOWN_COLUMNS,
                                header.stream().filter(name -> !required.contains(name) && !optional.contains(name))),
                        error(
                                Kind.REPEATED_COLUMNS,
                                header.stream().filter(name -> header.indexOf(name) != header.lastIndexOf(name))))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<FileError> error(Kind kind, Stream<String> names) {
        return names.distinct()
                .reduce((some, next) -> some + ", " + next)
                .map(all -> kind.with(Truncate.text(all, MAX_NAMES_LENGTH)));
    }

    /** Formats the columns as a header, with the optional ones in brackets. */
    @Override
    public String toString() {
        return String.join(",", required) + "[," + String.join(",", optional) + "]";
    }
}
