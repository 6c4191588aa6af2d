package dev.refundfence.csv;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The required and optional columns of a CSV file, in any order. */
public record Columns(List<String> required, List<String> optional) {

    /** Returns an error for each kind of problem: missing, unknown or repeated columns. Empty if the header is valid. */
    public List<String> validate(List<String> header) {
        return Stream.of(
                        error("missing", required.stream().filter(name -> !header.contains(name))),
                        error(
                                "unknown",
                                header.stream().filter(name -> !required.contains(name) && !optional.contains(name))),
                        error(
                                "repeated",
                                header.stream().filter(name -> header.indexOf(name) != header.lastIndexOf(name))))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> error(String kind, Stream<String> names) {
        return names.distinct().reduce((some, next) -> some + ", " + next).map(all -> kind + " columns: " + all);
    }

    /** Formats the columns as a header, with the optional ones in brackets. */
    @Override
    public String toString() {
        return String.join(",", required) + "[," + String.join(",", optional) + "]";
    }
}
