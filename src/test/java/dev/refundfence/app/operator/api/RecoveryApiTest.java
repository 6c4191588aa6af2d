package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http.Response;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Recovery mode through the operator API and the command line. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class RecoveryApiTest {

    private static final String RECOVERY = "/operator/v1/recovery";
    private static final String LEDGER = "/operator/v1/providers/ledger";

    private final ReviewApiFixture fixture = ReviewApiFixture.shared();
    private final JdbcClient owner = JdbcClient.create(new DriverManagerDataSource(
            fixture.access.url(), fixture.access.migrationUser(), fixture.access.migrationPassword()));

    @TempDir
    private Path home;

    @AfterEach
    void resetSharedDatabase() {
        owner.sql("UPDATE recovery_state SET cause = NULL, detail = NULL, last_data_loss_at = NULL")
                .update();
        owner.sql("DELETE FROM provider_controls").update();
        owner.sql("DELETE FROM operator_actions WHERE action LIKE '%_recovery'").update();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "               | vera | /start | {\"reason\":\"r\"}                              | 403 role_missing",
                "               | rita | /start | {\"reason\":\"r\"}                              | 403 role_missing",
                "operator       | rita | /end   | {\"outcome\":\"data_lost\",\"reason\":\"r\"}    | 403 role_missing",
                "               | ann  | /start | {}                                              | 422 reason_missing",
                "operator       | ann  | /end   | {\"outcome\":\"data_lost\"}                     | 422 reason_missing",
                "operator       | ann  | /end   | {\"reason\":\"r\"}                              | 400 body_invalid",
                "operator       | ann  | /end   | {\"outcome\":\"maybe\",\"reason\":\"r\"}        | 400 body_invalid",
                "server_changed | ann  | /start | {\"reason\":\"r\"}                              | 409 recovery_command_rejected",
                "               | ann  | /end   | {\"outcome\":\"data_lost\",\"reason\":\"r\"}    | 409 recovery_command_rejected",
                "               | ann  | /end   | {\"outcome\":\"nothing_lost\",\"reason\":\"r\"} | 409 recovery_command_rejected",
                "result_missing | ann  | /end   | {\"outcome\":\"nothing_lost\",\"reason\":\"r\"} | 409 recovery_command_rejected"
            })
    void rejected_recovery_command_changes_nothing(
            String cause, String operator, String path, String body, String expected) {
        setCause(cause);
        List<Object> before = snapshot();

        assertThat(fixture.as(operator).post(RECOVERY + path, body).brief()).isEqualTo(expected);

        assertThat(snapshot()).isEqualTo(before);
    }

    @Test
    void recovery_commands_appear_in_audit_log() {
        Response started = fixture.as("ann").post(RECOVERY + "/start", "{\"reason\":\"moving\"}");
        assertThat(started.body().toString())
                .contains("\"active\":true", "\"cause\":\"operator\"", "\"detail\":\"moving\"", "\"since\":\"20");
        assertThat(fixture.as("vera").get(RECOVERY).body()).isEqualTo(started.body());

        Response ended =
                fixture.as("Bob").post(RECOVERY + "/end", "{\"outcome\":\"nothing_lost\",\"reason\":\"moved\"}");

        assertThat(ended.body().toString()).contains("\"active\":false", "\"refunds_moved_to_review\":0");
        assertThat(auditLog()).containsExactly("ann start_recovery moving", "Bob end_recovery moved");
    }

    @Test
    void recovery_mode_allows_pausing_provider_but_not_resuming_it() {
        setCause("server_changed");

        Response resume = fixture.as("ann").put(LEDGER, "{\"sends_paused\":false,\"reason\":\"r\"}");
        Response pause = fixture.as("ann").put(LEDGER, "{\"sends_paused\":true,\"reason\":\"r\"}");

        assertThat(resume.brief()).isEqualTo("503 recovery_mode");
        assertThat(resume.raw().headers().firstValue("Retry-After")).hasValue("30");
        assertThat(pause.status()).isEqualTo(200);
    }

    @Test
    void status_command_suggests_how_to_end_recovery_mode() throws IOException {
        assertThat(fixture.command(home, "vera", "recovery", "status")).contains("Recovery mode is off");

        setCause("server_changed");
        assertThat(fixture.command(home, "vera", "recovery", "status"))
                .contains("on a different server", "--nothing-lost", "--data-lost");

        setCause("commit_missing");
        assertThat(fixture.command(home, "vera", "recovery", "status"))
                .contains("--data-lost")
                .doesNotContain("--nothing-lost");
    }

    @Test
    void ending_recovery_requires_stating_whether_data_was_lost() throws IOException {
        setCause("operator");

        assertThat(fixture.command(home, "ann", "recovery", "end", "--reason", "r"))
                .endsWith("exit 2");
        assertThat(fixture.command(home, "ann", "recovery", "end", "--nothing-lost", "--data-lost", "--reason", "r"))
                .endsWith("exit 2");
        assertThat(auditLog()).isEmpty();
    }

    @Test
    void ending_recovery_with_data_loss_pauses_providers_and_prints_checklist() throws IOException {
        assertThat(fixture.command(home, "ann", "recovery", "start", "--reason", "restored"))
                .endsWith("exit 0");
        assertThat(fixture.command(home, "ann", "resume", "ledger", "--reason", "r"))
                .contains("recovery_mode: recovery mode is on")
                .endsWith("exit 1");

        assertThat(fixture.command(home, "ann", "recovery", "end", "--data-lost", "--reason", "r"))
                .contains("refunds_moved_to_review", "Have callers resend", "refunds resume PROVIDER")
                .endsWith("exit 0");

        assertThat(fixture.as("vera").get(LEDGER).body().path("pause_reason").asString())
                .startsWith("data_loss:");
        assertThat(fixture.command(home, "ann", "recovery", "end", "--data-lost", "--reason", "r"))
                .contains("recovery mode is not on")
                .endsWith("exit 1");
        assertThat(fixture.command(home, "ann", "resume", "ledger", "--reason", "r"))
                .endsWith("exit 0");
    }

    private void setCause(String cause) {
        owner.sql("UPDATE recovery_state SET cause = ?").param(cause).update();
    }

    private List<String> auditLog() {
        return owner.sql("SELECT CONCAT_WS(' ', operator, action, reason) FROM operator_actions"
                        + " WHERE action LIKE '%_recovery' ORDER BY id")
                .query(String.class)
                .list();
    }

    private List<Object> snapshot() {
        Map<String, Object> state = owner.sql("SELECT cause, detail, changed_at, last_data_loss_at FROM recovery_state")
                .query()
                .singleRow();
        return List.of(state, auditLog(), fixture.as("vera").get(LEDGER).body());
    }
}
