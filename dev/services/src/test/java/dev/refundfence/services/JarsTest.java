package dev.refundfence.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarsTest {

    @TempDir
    private Path folder;

    private Path jar;

    @BeforeEach
    void build() throws Exception {
        FakeService.packInto(folder);
        jar = folder.resolve("ledger/target/ledger-exec.jar");
    }

    @Test
    void jar_is_unpacked_once_and_only_two_newest_builds_are_kept() throws Exception {
        Path first = unpacked(1);
        assertThat(first).hasSameBinaryContentAs(jar);
        assertThat(Jars.unpack(jar, folder)).isEqualTo(first);
        Path second = unpacked(2);
        assertThat(second).hasSameBinaryContentAs(jar);
        assertThat(first).exists();
        Path third = unpacked(3);
        assertThat(third).hasSameBinaryContentAs(jar);
        assertThat(second).exists();
        assertThat(first).doesNotExist();
    }

    @Test
    void concurrent_unpacking_yields_one_complete_folder() throws Exception {
        Callable<Path> start = () -> Jars.unpack(jar, folder);
        try (ExecutorService both = Executors.newFixedThreadPool(2)) {
            List<Future<Path>> started = both.invokeAll(List.of(start, start));
            assertThat(started.getFirst().get())
                    .isEqualTo(started.getLast().get())
                    .hasSameBinaryContentAs(jar);
        }
        try (var left = Files.list(folder.resolve("jars"))) {
            assertThat(left).hasSize(1);
        }
    }

    @Test
    void error_says_to_build_project_when_jar_is_missing() {
        assertThatThrownBy(() -> Jars.unpack(folder.resolve("none.jar"), folder))
                .isInstanceOf(ServiceMissingException.class)
                .hasMessageContaining("./refunds build");
    }

    private Path unpacked(int build) throws Exception {
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            Files.writeString(content.getPath("build"), "" + build);
        }
        Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
        Path unpacked = Jars.unpack(jar, folder);
        // As if builds were a minute apart.
        assertThat(unpacked.getParent().toFile().setLastModified(60_000L * build))
                .isTrue();
        return unpacked;
    }
}
