package dev.refundfence.app.batch;

import dev.refundfence.engine.batch.LineWarning;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts between warnings and their names in the API, the result file and the command line, such as {@code may_be_paid}. */
public final class WarningNames {

    private WarningNames() {}

    /** The names, in the order in which the warnings are declared. */
    public static List<String> of(Set<LineWarning> warnings) {
        return warnings.stream().sorted().map(LineWarning::word).toList();
    }

    /**
     * The warnings with these names.
     *
     * @throws IllegalArgumentException if a name is unknown. The message lists the valid names, and is meant to follow the field's name
     */
    public static Set<LineWarning> parse(List<? extends @Nullable String> names) {
        List<String> valid = of(Set.of(LineWarning.values()));
        if (!names.stream().allMatch(name -> name != null && valid.contains(name))) {
            throw new IllegalArgumentException(
                    "has an unknown warning; the valid warnings are " + String.join(", ", valid));
        }
        return Stream.of(LineWarning.values())
                .filter(warning -> names.contains(warning.word()))
                .collect(Collectors.toSet());
    }
}
