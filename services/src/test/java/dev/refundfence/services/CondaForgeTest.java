package dev.refundfence.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CondaForgeTest {
    @TempDir
    private Path folder;

    @Test
    void installation_that_failed_is_done_again_and_one_that_worked_is_kept() throws IOException {
        Optional<Path> failing = installer("echo 'error: no network'; exit 1");
        assertThatThrownBy(() -> program(failing))
                .isInstanceOf(ServiceMissingException.class)
                .hasMessageContaining("no network");
        assertThat(program(Optional.empty())).isEmpty();

        Optional<Path> installed = program(installer("exit 0"));

        assertThat(program(installer("exit 1"))).isPresent().isEqualTo(installed);
    }

    private Optional<Path> program(Optional<Path> installer) {
        return CondaForge.MYSQL.program(line -> {}, folder, installer);
    }

    private Optional<Path> installer(String script) throws IOException {
        Path file = Files.writeString(folder.resolve("conda"), "#!/bin/sh\n" + script);
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return Optional.of(file);
    }
}
