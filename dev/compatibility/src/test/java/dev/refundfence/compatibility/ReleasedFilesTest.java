package dev.refundfence.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Released migrations and workflow histories never change. Flyway would notice a changed migration too, but only at a
 * user's upgrade, because the tests begin with an empty database. {@code ReplayTest} replays the histories.
 */
class ReleasedFilesTest {
    @Test
    void every_released_file_is_there_and_unchanged() throws IOException {
        for (String line : Files.readAllLines(Path.of("baseline/files.sha256"))) {
            String[] checksumAndFile = line.split(" +", 2);
            assertThat(Path.of("../..", checksumAndFile[1]))
                    .as("a released file; see \"What is frozen\" in CONTRIBUTING.md")
                    .hasDigest("SHA-256", checksumAndFile[0]);
        }
    }
}
