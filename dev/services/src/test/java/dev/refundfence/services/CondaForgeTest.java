package dev.refundfence.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "no other platform has locks")
class CondaForgeTest {
    /** Records each pin as installed. $5 is the prefix, ${10} the file of pins. */
    private static final String INSTALLS = """
            mkdir -p "$5/conda-meta"
            grep . "${10}" | tr '=[],' '    ' | while read -r name version _ build _ sum; do
              printf '"sha256": "%s"' "$sum" >"$5/conda-meta/$name-$version-$build.json"
            done
            """;

    @TempDir
    private Path folder;

    @Test
    void failed_installation_is_retried_but_a_successful_one_is_reused() throws IOException {
        Optional<Path> failing = installer("echo 'error: no network'; exit 1");
        assertThatThrownBy(() -> program(failing))
                .isInstanceOf(ServiceMissingException.class)
                .hasMessageContaining("no network");
        assertThat(program(Optional.empty())).isEmpty();

        Optional<Path> installed = program(installer(INSTALLS));

        assertThat(program(installer("exit 1"))).isPresent().isEqualTo(installed);
    }

    @Test
    void rejects_dependency_with_wrong_checksum() throws IOException {
        Optional<Path> careless = installer(INSTALLS + "sed -i 's/: \"../: \"xx/' \"$5\"/conda-meta/openssl-*");
        assertThatThrownBy(() -> program(careless))
                .isInstanceOf(ServiceMissingException.class)
                .hasMessageMatching("openssl-.* does not have the pinned checksum");
        assertThat(program(Optional.empty())).isEmpty();
    }

    @Test
    void error_explains_what_to_do_on_unsupported_platform() {
        assertThatThrownBy(() -> CondaForge.MYSQL.pins("aix-ppc64"))
                .isInstanceOf(ServiceMissingException.class)
                .hasMessageContainingAll("aix-ppc64", "mysqld on the PATH");
    }

    private Optional<Path> program(Optional<Path> installer) {
        return CondaForge.MYSQL.findOrInstall(line -> {}, folder, installer);
    }

    private Optional<Path> installer(String script) throws IOException {
        Path file = Files.writeString(folder.resolve("conda"), "#!/bin/sh\n" + script);
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return Optional.of(file);
    }
}
