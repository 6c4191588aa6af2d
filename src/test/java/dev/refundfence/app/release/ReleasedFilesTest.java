package dev.refundfence.app.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Released migrations, workflow histories and dumps never change. {@code ReplayTest} replays the histories, and
 * {@code UpgradeIT} upgrades the dumps.
 */
class ReleasedFilesTest {
    @Test
    void released_files_are_unchanged() throws IOException {
        List<String> released = Files.readAllLines(Folders.home().resolve(".ci/released.sha256"));

        assertThat(released).isNotEmpty();
        for (String line : released) {
            String[] checksumAndFile = line.split(" +", 2);
            assertThat(Folders.home().resolve(checksumAndFile[1]))
                    .as("a released file; see \"What is frozen\" in CONTRIBUTING.md")
                    .hasDigest("SHA-256", checksumAndFile[0]);
        }
    }
}
