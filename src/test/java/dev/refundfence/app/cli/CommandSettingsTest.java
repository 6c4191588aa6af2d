package dev.refundfence.app.cli;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every command reads the configuration of {@code serve}. */
class CommandSettingsTest {

    @TempDir
    Path folder;

    @Test
    @Tag("service")
    @Tag("slow")
    void database_commands_read_their_settings_from_files() throws IOException {
        SchemaAccess schema = DatabaseServer.shared().freshSchema();
        Path secrets = Files.createDirectory(folder.resolve("secrets"));
        Files.writeString(secrets.resolve("refunds.db.password"), schema.password() + "\n");
        Files.writeString(folder.resolve("password"), schema.migrationPassword() + "\n");
        String file = yaml("""
                spring.config.import: configtree:%s/
                refunds:
                  stripe-key: a name of the user's own, whose placeholder is in a file that the migration does not get
                  db: {url: "%s", user: %s, migration-user: %s, migration-password-file: "%s"}
                  callers.shop.secrets: ${NOT_GIVEN_TO_THE_MIGRATION}
                """.formatted(
                        secrets, schema.url(), schema.user(), schema.migrationUser(), folder.resolve("password")));

        assertThat(refunds("migrate", file)).endsWith("exit 0");
        assertThat(refunds("verify", file))
                .contains("our records are consistent")
                .endsWith("exit 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"migrate", "verify"})
    void misspelled_setting_in_file_stops_command(String command) throws IOException {
        assertThat(refunds(command, yaml("refunds.db.uri: jdbc:mysql://db/refunds")))
                .contains("refunds.db.uri is not a setting")
                .endsWith("exit 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"refunds.db.password=hidden", "--refunds.db.password", "--jsno"})
    void malformed_or_misspelled_argument_is_a_usage_error(String argument) {
        assertThat(refunds("verify", argument))
                .contains("unknown argument: expected an option")
                .doesNotContain("hidden")
                .endsWith("exit 2");
    }

    @Test
    void commands_use_configured_application_port_and_path() throws IOException {
        assertThat(LocalStack.urlOnThisMachine(
                        SettingArguments.read(yaml("server: {port: 9000, servlet.context-path: /refunds}"))))
                .isEqualTo("http://127.0.0.1:9000/refunds");
    }

    private String yaml(String text) throws IOException {
        return "--spring.config.additional-location=" + Files.writeString(folder.resolve("settings.yml"), text);
    }
}
