package dev.refundfence.app.files;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The columns that a CSV file must have and may have, in any order. */
public record Columns(List<String> required, List<String> optional) {

    /** Each missing, unknown and repeated column by name; empty if the header fits. */
    public List<String> faults(List<String> header) {
        return Stream.of(
                        fault("missing", required.stream().filter(name -> !header.contains(name))),
                        fault(
                                "unknown",
                                header.stream().filter(name -> !required.contains(name) && !optional.contains(name))),
                        fault(
                                "repeated",
                                header.stream().filter(name -> header.indexOf(name) != header.lastIndexOf(name))))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> fault(String kind, Stream<String> names) {
        return names.distinct().reduce((some, next) -> some + ", " + next).map(all -> kind + " columns: " + all);
    }

    /** As a header; the optional columns stand in brackets. */
    @Override
    public String toString() {
        return String.join(",", required) + "[," + String.join(",", optional) + "]";
    }
}
