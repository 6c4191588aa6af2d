package dev.refundfence.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderLockTest {
    @Test
    void folder_stays_locked_after_second_lock_attempt_fails(@TempDir Path folder) throws Exception {
        try (FolderLock held = FolderLock.acquire(folder)) {
            assertThatThrownBy(() -> FolderLock.acquire(held.folder()))
                    .isInstanceOf(FolderLock.FolderInUseException.class);

            assertThat(lockInAnotherProcess(folder)).contains("another process is using");
        }
        assertThat(lockInAnotherProcess(folder)).contains("locked").doesNotContain("another process is using");
    }

    private static String lockInAnotherProcess(Path folder) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process other = new ProcessBuilder(
                        java,
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherProcess.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .start();
        return new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    static final class OtherProcess {
        private OtherProcess() {}

        public static void main(String[] args) {
            try (FolderLock lock = FolderLock.acquire(Path.of(args[0]))) {
                System.out.println("locked " + lock.folder());
            }
        }
    }
}
