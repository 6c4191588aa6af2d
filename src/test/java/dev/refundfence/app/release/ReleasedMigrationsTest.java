package dev.refundfence.app.release;

import static dev.refundfence.app.release.Records.HOME;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A database that has run a migration never runs it again, so a change would reach only new databases. */
class ReleasedMigrationsTest {
    private static final String RECORD = "migrations.sha256";
    private static final List<String> FOLDERS = List.of(
            "activities/src/main/resources/db/migration",
            "ledger/src/main/resources/ledger/migration",
            "clients/spring-boot-starter/src/main/resources");

    @Test
    void released_migrations_are_unchanged() throws Exception {
        List<String> today = new ArrayList<>();
        for (String folder : FOLDERS) {
            List<Path> files = Records.files(HOME.resolve(folder), ".sql");
            assertThat(files).as(folder).isNotEmpty();
            for (Path file : files) {
                byte[] sum = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
                today.add(HexFormat.of().formatHex(sum) + "  " + HOME.relativize(file));
            }
        }
        Records.recordIfAsked(RECORD, String.join("\n", today) + "\n");

        assertThat(Records.read(RECORD))
                .isNotEmpty()
                .allSatisfy((version, record) -> assertThat(record.lines().filter(line -> !today.contains(line)))
                        .as("changed or removed since %s; restore them, and add a new migration", version)
                        .isEmpty());
    }
}
