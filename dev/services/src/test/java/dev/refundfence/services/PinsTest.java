package dev.refundfence.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What is downloaded is named by version and checksum. */
class PinsTest {
    private static final String SUM = "[0-9a-f]{64}";

    @Test
    void images_have_a_full_version_and_a_digest() {
        for (String file : List.of("docker-compose.yml", "deploy/Dockerfile")) {
            assertThat(lines(file))
                    .filteredOn(line -> line.matches(" *(image:|FROM) .*"))
                    .isNotEmpty()
                    .allMatch(line -> line.matches(".*:v?\\d+\\.\\d+\\.\\d\\S*@sha256:" + SUM + "( AS build)?"));
        }
    }

    @Test
    void conda_packages_have_a_version_a_build_and_a_checksum() throws IOException {
        try (Stream<Path> locks = Files.list(Folders.home().resolve("dev/services/src/main/resources/conda-forge"))) {
            assertThat(locks.flatMap(lock -> Folders.readLines(lock).stream()))
                    .isNotEmpty()
                    .allMatch(line -> line.matches("[\\w-]+==[\\w.]+\\[build=\\w+,sha256=" + SUM + "]"));
        }
    }

    @Test
    void python_packages_have_a_version_and_hashes() {
        for (String folder : List.of("examples/python", "src/test/resources/schemathesis")) {
            assertThat(lines(folder + "/requirements.txt"))
                    .isNotEmpty()
                    .allMatch(line -> line.matches("[\\w-]+==[\\w.]+( --hash=sha256:" + SUM + ")+"));
        }
    }

    @Test
    void go_modules_have_a_version_and_a_sum() {
        assertThat(List.of(".ci/install-stripe-mock", ".ci/install-temporal-server"))
                .allSatisfy(script -> assertThat(lines(script))
                        .anyMatch(line -> line.matches("module=.*@v\\d+\\.\\d+\\.\\d+"))
                        .anyMatch(line -> line.matches("sum=h1:\\S{44}"))
                        .noneMatch(line -> line.contains("latest")));
    }

    @Test
    void maven_verifies_checksums_and_uses_only_fixed_versions() {
        assertThat(lines(".mvn/maven.config")).contains("--strict-checksums");
        Stream<String> modules = lines("pom.xml").stream()
                .filter(line -> line.contains("<module>"))
                .map(line -> line.replaceAll(" *</?module>", ""));
        assertThat(Stream.concat(Stream.of("."), modules))
                .allSatisfy(module -> assertThat(
                                // The enforcer's ranges are about the JDK and Maven themselves.
                                String.join("", lines(module + "/pom.xml")).replaceAll("<rules>.*?</rules>", ""))
                        .isNotEmpty()
                        .doesNotContainPattern("version>(LATEST|RELEASE|[\\[(])"));
    }

    private static List<String> lines(String file) {
        return Folders.readLines(Folders.home().resolve(file));
    }
}
