package dev.refundfence.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.app.text.TextTables;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorLoginTest {

    @TempDir
    Path noStack;

    @Test
    void reads_operator_credentials_and_server_url_from_environment() {
        OperatorLogin login = OperatorLogin.find(
                Map.of("REFUNDS_URL", "https://desk", "REFUNDS_OPERATOR", "ann", "REFUNDS_OPERATOR_PASSWORD", "secret"),
                noStack);

        assertThat(login.url()).isEqualTo("https://desk");
        assertThat(login.name()).isEqualTo("ann");
        assertThat(login.toString()).isEqualTo("ann at https://desk").doesNotContain("secret");
    }

    @Test
    void error_message_says_which_variable_to_set_if_the_password_is_missing() {
        assertThatThrownBy(() -> OperatorLogin.find(Map.of("REFUNDS_OPERATOR", "ann"), noStack))
                .hasMessageContaining("Set REFUNDS_OPERATOR_PASSWORD");
    }

    @Test
    void untrusted_text_cannot_inject_terminal_control_codes() {
        assertThat(TextTables.sanitize("ok\u001b[2Jgone\u202e")).isEqualTo("ok?[2Jgone?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://desk", "http://127.0.0.1.example", "http://localhost:80@desk"})
    void password_is_not_sent_unencrypted_to_another_machine(String url) {
        assertThatThrownBy(() -> OperatorLogin.find(
                        Map.of("REFUNDS_URL", url, "REFUNDS_OPERATOR", "ann", "REFUNDS_OPERATOR_PASSWORD", "secret"),
                        noStack))
                .hasMessageContaining("https://");
    }
}
