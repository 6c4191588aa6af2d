package dev.refundfence.app.cli;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientCommandsTest {

    private static final String BODY = "{\"payment_id\": \"pay-1\", \"amount_minor\": 5, \"currency\": \"EUR\"}";

    @TempDir
    Path home;

    private FakeIntake intake;
    private CommandFixture fixture;

    @BeforeEach
    void start() throws IOException {
        intake = FakeIntake.start();
        fixture = CommandFixture.at(home, intake);
    }

    @AfterEach
    void stop() {
        fixture.close();
        intake.close();
    }

    @Test
    void call_sends_one_signed_request_and_prints_what_came_back() throws IOException {
        Path body = Files.writeString(home.resolve("body.json"), "\uFEFF" + BODY, StandardCharsets.UTF_16LE);

        assertThat(refunds("call", "POST", "/v1/refunds", "--key", "r-1", BODY))
                .contains("\"operation_key\":\"r-1\"")
                .endsWith("exit 0");
        assertThat(refunds("call", "post", "/v1/refunds", "--key", "r-1", "@" + body, "-i"))
                .startsWith("HTTP 200")
                .contains("content-type: application/json", "\"replayed\":true");
        assertThat(refunds("call", "GET", "/v1/refunds/unknown"))
                .contains("\"code\":\"not_found\"")
                .endsWith("exit 1");
        assertThat(refunds("call", "GET", "v1/refunds"))
                .contains("begin with a slash")
                .endsWith("exit 2");
    }

    @Test
    void get_and_history_print_text_or_the_raw_json() {
        refunds("call", "POST", "/v1/refunds", "--key", "r-1", BODY);

        assertThat(refunds("get", "r-1")).containsPattern("state +ready").endsWith("exit 0");
        assertThat(refunds("get", "r-1", "--json")).contains("\"state\":\"ready\"");
        assertThat(refunds("history", "r-1"))
                .contains("Changes", "TO STATE", "accepted")
                .endsWith("exit 0");
        assertThat(refunds("get", "unknown")).contains("refunds: not_found: ").endsWith("exit 1");
    }

    @Test
    void list_follows_the_pages_as_far_as_asked() {
        for (int i = 1; i <= 5; i++) {
            refunds("call", "POST", "/v1/refunds", "--key", "r-" + i, BODY);
        }

        assertThat(refunds("list")).contains("r-1", "r-5").doesNotContain("more");
        assertThat(refunds("list", "--limit", "4"))
                .contains("r-4", "and more: --limit 40")
                .doesNotContain("r-5");
        assertThat(refunds("list", "--json").lines().filter(line -> line.contains("\"items\"")))
                .hasSize(3);
    }

    @Test
    void unreachable_application_is_a_missing_service_with_the_fix() {
        intake.close();

        assertThat(refunds("get", "r-1"))
                .contains("nobody answers at", "./refunds up")
                .endsWith("exit 3");
    }

    @Test
    void environment_says_which_order_service_asks_and_what_is_missing_is_named() {
        ClientLogin login = ClientLogin.find(
                Map.of("REFUNDS_URL", "https://refunds/", "REFUNDS_CLIENT", "web-shop", "REFUNDS_SECRET", "secret"),
                home);

        assertThat(login.toString()).isEqualTo("web-shop at https://refunds");
        assertThatThrownBy(() -> ClientLogin.find(Map.of("REFUNDS_CLIENT", "web-shop"), home))
                .hasMessageContaining("Set REFUNDS_SECRET to what it signs with, or start a stack");
        assertThatThrownBy(() -> ClientLogin.find(Map.of("REFUNDS_SECRET", "secret"), home))
                .hasMessageContaining("Set REFUNDS_CLIENT to its name, or start a stack");
        assertThatThrownBy(() -> ClientLogin.find(Map.of("REFUNDS_URL", "refunds:8080"), home))
                .hasMessageContaining("REFUNDS_URL must be like http://127.0.0.1:8080");
    }
}
