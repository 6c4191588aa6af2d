package dev.refundfence.engine.db;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CaseInsensitiveLookupTest {

    @Test
    void finds_all_ids_that_differ_only_in_letter_case() {
        List<String> ids = idsUpTo(3);
        for (String text : List.of("A", "-", "AB", "A-B", "_BA", "BAB")) {
            TreeSet<String> spellings = new TreeSet<>(ids);
            spellings.removeIf(id -> !id.toUpperCase(Locale.ROOT).equals(text));

            for (String id : idsUpTo(4)) {
                assertThat(CaseInsensitiveLookup.spellingAfter(id, text)).isEqualTo(spellings.higher(id));
            }
        }
    }

    /** The hyphen sorts before the capitals, and the underscore between them and the small letters. */
    private static List<String> idsUpTo(int length) {
        return length == 0
                ? List.of("")
                : idsUpTo(length - 1).stream()
                        .flatMap(id ->
                                Stream.of("", "-", "A", "B", "_", "a", "b").map(id::concat))
                        .distinct()
                        .toList();
    }
}
