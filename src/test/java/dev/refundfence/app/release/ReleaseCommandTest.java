package dev.refundfence.app.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.services.Folders;
import dev.refundfence.services.Processes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code ./refunds release} rejects before it builds, in a repository of a few files. */
class ReleaseCommandTest {
    private static final String COMMIT =
            "git add -A && git -c user.name=a -c user.email=a@example.com -c commit.gpgsign=false commit -qm a && ";

    private static final String RECORD_DUMP =
            "mkdir -p src/test/resources/releases/1.2.3 && echo a >src/test/resources/releases/1.2.3/database.sql && ";

    @TempDir
    private Path project;

    @BeforeEach
    void create() throws Exception {
        assumeTrue(Processes.findOnPath("git").isPresent(), "needs git");
        Files.copy(
                Folders.home().resolve(".ci/release"),
                Files.createDirectory(project.resolve(".ci")).resolve("release"));
        Files.writeString(project.resolve("pom.xml"), """
                <artifactId>refund-fence</artifactId>
                <version>1.2.3</version>
                <artifactId>library</artifactId>
                <version>1.2.3</version>
                """);
        assertThat(shell("echo '## 1.2.30' >CHANGELOG.md && git init -q && " + COMMIT + "true"))
                .endsWith("exit 0");
    }

    @Test
    void reports_every_missing_prerequisite() throws Exception {
        assertThat(shell("sh .ci/release"))
                .contains("CHANGELOG.md has no section")
                .endsWith("exit 1");
        assertThat(shell("echo '## 1.2.3' >CHANGELOG.md && sh .ci/release"))
                .contains("not committed")
                .endsWith("exit 1");
        assertThat(shell(COMMIT + "sh .ci/release"))
                .contains("1.2.3 has no dump")
                .endsWith("exit 1");
        assertThat(shell(RECORD_DUMP + COMMIT + "sh .ci/release"))
                .contains("--freeze")
                .endsWith("exit 1");
        assertThat(shell("""
                mkdir bin
                echo src/test/resources/releases/1.2.3/database.sql >.ci/released.sha256
                echo 'exit 1' | tee bin/docker >bin/podman && chmod +x bin/*
                """ + COMMIT + "PATH=$PWD/bin:$PATH sh .ci/release"))
                .contains("--no-image")
                .endsWith("exit 3");
    }

    @Test
    void freeze_needs_dump_and_records_all_released_files() throws Exception {
        List<String> files = List.of(
                "engine/src/main/resources/db/migration/V3__a.sql",
                "engine/src/main/resources/db/upgrade/V1__a.sql",
                "ledger/src/main/resources/ledger/migration/V1__a.sql",
                "workflows/src/test/resources/histories/a.json");
        for (String file : files) {
            Files.createDirectories(project.resolve(file).getParent());
            Files.createFile(project.resolve(file));
        }

        assertThat(shell("sh .ci/release --freeze"))
                .contains("1.2.3 has no dump")
                .endsWith("exit 1");

        assertThat(shell(RECORD_DUMP + "sh .ci/release --freeze")).endsWith("exit 0");
        assertThat(project.resolve(".ci/released.sha256"))
                .content()
                .contains(files.subList(0, 3))
                .contains("histories/1.2.3/a.json", "releases/1.2.3/database.sql");
    }

    @Test
    void version_bump_changes_only_project_version() throws Exception {
        assertThat(shell("sh .ci/release --begin 1.3.0")).endsWith("exit 0");
        assertThat(project.resolve("pom.xml")).content().containsSubsequence("1.3.0", "library", "1.2.3");
    }

    private String shell(String command) throws Exception {
        Process shell = new ProcessBuilder("sh", "-c", command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8) + "exit " + shell.waitFor();
    }
}
