package dev.refundfence.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnumWordsTest {

    private static final String SOURCE = """
            enum BatchState implements LowerCaseEnum { RUNNING, PAUSED("why"), UNDOCUMENTED }
            enum RefundState implements LowerCaseEnum { RUNNING, FAILED }
            """;

    @Test
    void word_that_only_another_enum_still_has_is_reported(@TempDir Path folder) throws IOException {
        assertThat(lostIn(folder, SOURCE.replace("RUNNING, PAUSED", "PAUSED"))).containsExactly("BatchState.running");
    }

    @Test
    void enum_and_undocumented_word_may_be_renamed(@TempDir Path folder) throws IOException {
        assertThat(lostIn(folder, SOURCE.replace("BatchState", "Phase").replace("UNDOCUMENTED", "OTHER")))
                .isEmpty();
    }

    @Test
    void renaming_the_enum_does_not_hide_a_lost_word(@TempDir Path folder) throws IOException {
        assertThat(lostIn(folder, SOURCE.replace("BatchState", "Phase").replace("PAUSED", "HELD")))
                .contains("BatchState.paused");
    }

    private static Set<String> lostIn(Path folder, String changed) throws IOException {
        var old = EnumWords.parse(List.of(Files.writeString(folder.resolve("Old.java"), SOURCE)));
        var current = EnumWords.parse(List.of(Files.writeString(folder.resolve("Current.java"), changed)));
        return old.missingFrom(current, Set.of("running", "paused", "failed"));
    }
}
