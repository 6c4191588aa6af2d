package dev.refundfence.app.cli;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.services.LoginFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CallerCommandsTest {

    @TempDir
    Path home;

    @Test
    void command_explains_what_to_do_when_server_is_unreachable() throws IOException {
        Path stack = Files.createDirectories(home.resolve(".cache/stack"));
        Files.writeString(LoginFile.path(stack), "caller.shop=a secret for tests, longer than 32 bytes");
        var fixture = new CommandFixture(home, Map.of("application", "http://127.0.0.1:1"));

        try (fixture) {
            assertThat(refunds("cancel", "r-1"))
                    .contains("cannot connect to", "./refunds up")
                    .endsWith("exit 3");
        }
    }

    @Test
    void reads_api_credentials_from_environment_variables() {
        CallerLogin login = CallerLogin.find(
                Map.of("REFUNDS_URL", "https://refunds/", "REFUNDS_CALLER", "web-shop", "REFUNDS_SECRET", "secret"),
                home);

        assertThat(login.toString()).isEqualTo("web-shop at https://refunds");
        assertThatThrownBy(() -> CallerLogin.find(Map.of("REFUNDS_CALLER", "web-shop"), home))
                .hasMessageContaining("Set REFUNDS_SECRET to the caller's signing secret");
        assertThatThrownBy(() -> CallerLogin.find(Map.of("REFUNDS_SECRET", "secret"), home))
                .hasMessageContaining("Set REFUNDS_CALLER to the caller's name");
        assertThatThrownBy(() -> CallerLogin.find(Map.of("REFUNDS_URL", "refunds:8080"), home))
                .hasMessageContaining("REFUNDS_URL must be a URL without a query");
    }
}
