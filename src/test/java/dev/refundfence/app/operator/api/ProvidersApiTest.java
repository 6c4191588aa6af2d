package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.operator.api.OperatorHttpClient.Response;
import dev.refundfence.engine.failover.FailoverMonitor;
import dev.refundfence.services.SchemaAccess;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Changing provider controls: roles, effects and refusals. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class ProvidersApiTest {

    private static final String LEDGER = "/operator/v1/providers/ledger";

    private static ReviewApiFixture fixture;

    @BeforeAll
    static void open() {
        fixture = ReviewApiFixture.shared();
    }

    @AfterAll
    static void removeControlsAndLosses() {
        SchemaAccess access = fixture.access;
        var owner = JdbcClient.create(
                new DriverManagerDataSource(access.url(), access.migrationUser(), access.migrationPassword()));
        owner.sql("DELETE FROM provider_controls").update();
        owner.sql("DELETE FROM lost_periods").update();
    }

    @AfterEach
    void serverIsTheOldOne() {
        fixture.sql
                .sql("UPDATE database_identity SET unadopted = FALSE, lost_until = NULL, heartbeat_gap_from = NULL")
                .update();
    }

    private static Response put(String operator, String body) {
        return fixture.as(operator).put(LEDGER, body);
    }

    /** A resume of the provider's controls as they are now. */
    private static String resume(String path, boolean newDatabase) {
        return "{\"sends_paused\":false,\"new_database\":%s,\"changed_at\":%s,\"reason\":\"r\"}"
                .formatted(newDatabase, fixture.as("vera").get(path).body().path("changed_at"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resume_of_an_earlier_pause_is_refused_and_adopts_nothing(boolean newDatabase) {
        put("rita", "{\"sends_paused\":true,\"reason\":\"maintenance\"}");
        String stale = resume(LEDGER, newDatabase);
        Response paused = put("rita", "{\"sends_paused\":true,\"reason\":\"it pays twice\"}");

        assertThat(put("ann", stale).brief()).isEqualTo("409 pause_changed");
        assertThat(put("ann", "{\"sends_paused\":false,\"reason\":\"r\"}").brief())
                .isEqualTo("409 pause_changed");

        assertThat(fixture.as("vera").get(LEDGER).body()).isEqualTo(paused.body());
        assertThat(fixture.sql
                        .sql("SELECT COUNT(lost_until) FROM database_identity")
                        .query(Integer.class)
                        .single())
                .isZero();
        assertThat(put("ann", resume(LEDGER, false)).status()).isEqualTo(200);
    }

    @Test
    void pause_is_shown_with_who_when_and_why_until_an_approver_resumes() {
        Response paused = put("rita", "{\"sends_paused\":true,\"reason\":\"the ledger moves house\"}");
        assertThat(paused.status()).isEqualTo(200);
        assertThat(fixture.as("vera").get(LEDGER).body()).isEqualTo(paused.body());
        assertThat(paused.body().toString())
                .contains(
                        "\"sends_paused\":true",
                        "\"pause_reason\":\"the ledger moves house\"",
                        "\"changed_by\":\"rita\"",
                        "\"account\":\"default\"",
                        "\"changed_at\":\"20");
        assertThat(put("Bob", resume(LEDGER, false)).body().toString())
                .contains("\"sends_paused\":false", "\"changed_by\":\"Bob\"")
                .doesNotContain("pause_reason");
    }

    @Test
    void lowered_rate_is_shown_beside_the_limit() {
        assertThat(put("ann", "{\"requests_per_second\":25,\"reason\":\"their limit\"}")
                        .body()
                        .toString())
                .doesNotContain("lowered");

        fixture.sql
                .sql("UPDATE provider_controls SET slowed_until = UTC_TIMESTAMP(6) + INTERVAL 1 HOUR")
                .update();

        assertThat(fixture.as("vera").get(LEDGER).body().toString())
                .contains("\"requests_per_second\":25", "\"lowered_requests_per_second\":0.25");
    }

    @Test
    void rate_limit_is_stored_and_shown() {
        assertThat(put("ann", "{\"requests_per_second\":12.5,\"reason\":\"their limit\"}")
                        .body()
                        .path("requests_per_second")
                        .asDouble())
                .isEqualTo(12.5);
        assertThat(fixture.as("vera")
                        .get(LEDGER)
                        .body()
                        .path("requests_per_second")
                        .asDouble())
                .isEqualTo(12.5);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "vera | {\"sends_paused\":true,\"reason\":\"r\"} | 403 role_missing",
                "rita | {\"sends_paused\":false,\"reason\":\"r\"} | 403 role_missing",
                "rita | {\"requests_per_second\":5,\"reason\":\"r\"} | 403 role_missing",
                "rita | {\"sends_paused\":true,\"requests_per_second\":5,\"reason\":\"r\"} | 403 role_missing",
                "ann | {\"sends_paused\":true} | 422 reason_missing",
                "ann | {\"sends_paused\":false,\"changed_at\":\"today\",\"reason\":\"r\"} | 400 body_invalid",
                "ann | {\"reason\":\"r\"} | 400 body_invalid",
                "ann | {\"requests_per_second\":0,\"reason\":\"r\"} | 400 body_invalid",
                "ann | {\"requests_per_second\":-1,\"reason\":\"r\"} | 400 body_invalid",
                "ann | {\"requests_per_second\":1e9,\"reason\":\"r\"} | 400 body_invalid",
                "ann | {\"sends_paused\":false,\"transfers_checked\":true,\"reason\":\"r\"} | 400 body_invalid",
                "ann | {\"sends_paused\":true,\"new_database\":true,\"reason\":\"r\"} | 400 body_invalid",
            })
    void invalid_change_is_refused(String operator, String body, String answer) {
        assertThat(put(operator, body).brief()).isEqualTo(answer);
    }

    @Test
    void provider_that_is_not_configured_is_not_found() {
        assertThat(fixture.as("vera").get("/operator/v1/providers/nobody").brief())
                .isEqualTo("404 not_found");
    }

    @Test
    void provider_that_is_not_configured_any_more_can_be_resumed() {
        fixture.sql
                .sql("INSERT INTO provider_controls (provider, sends_paused, changed_by, changed_at)"
                        + " VALUES ('old-bank', TRUE, 'ann', UTC_TIMESTAMP(6))")
                .update();
        String path = "/operator/v1/providers/old-bank";
        Response resumed = fixture.as("ann").put(path, resume(path, false));
        assertThat(resumed.body().toString()).contains("\"sends_paused\":false").doesNotContain("\"account\"");
    }

    @Test
    void database_that_has_lost_nothing_is_not_adopted() {
        assertThat(put("ann", resume(LEDGER, true)).brief()).isEqualTo("400 body_invalid");
        assertThat(put("ann", "{\"sends_paused\":true,\"reason\":\"r\"}").status())
                .isEqualTo(200);
        assertThat(put("ann", resume(LEDGER, true)).brief()).isEqualTo("400 body_invalid");
    }

    @Test
    void an_approver_says_that_nothing_was_restored_by_repeating_the_time_of_the_question(@TempDir Path home)
            throws IOException {
        String since = "2026-03-01T22:00:03Z";
        fixture.bean(FailoverMonitor.class).check();
        fixture.sql
                .sql("UPDATE database_identity SET unadopted = TRUE, heartbeat_gap_from = '2026-03-01 22:00:03',"
                        + " heartbeat_gap_until = '2026-03-02 07:00:00'")
                .update();
        assertThat(fixture.as("vera")
                        .get(LEDGER)
                        .body()
                        .path("heartbeat_gap_from")
                        .toString())
                .contains("2026-03-01T22:00:03");
        assertThat(put("ann", "{\"sends_paused\":false,\"reason\":\"r\"}")
                        .body()
                        .path("detail")
                        .toString())
                .contains("--not-restored-since " + since);
        String answer = resume(LEDGER, false).replace("}", ",\"not_restored_since\":\"%s\"}");
        assertThat(put("rita", answer.formatted(since)).brief()).isEqualTo("403 role_missing");
        assertThat(put("ann", answer.formatted("2026-03-01T21:00:00Z")).brief()).isEqualTo("409 database_changed");

        assertThat(fixture.command(home, "ann", "resume", "ledger", "--not-restored-since", since, "--reason", "r"))
                .endsWith("exit 0");

        assertThat(fixture.bean(FailoverMonitor.class).isDatabaseAwaitingOperator())
                .isFalse();
    }

    @Test
    void resume_on_a_new_server_needs_new_database(@TempDir Path home) throws IOException {
        fixture.sql
                .sql(
                        "INSERT INTO database_identity (id, server, unadopted, cancels_lost_until) VALUES (1, 'another', TRUE, UTC_TIMESTAMP(6))"
                                + " ON DUPLICATE KEY UPDATE server = 'another', unadopted = TRUE, cancels_lost_until = UTC_TIMESTAMP(6)")
                .update();
        assertThat(put("ann", "{\"sends_paused\":false,\"reason\":\"r\"}").brief())
                .isEqualTo("409 database_changed");
        fixture.bean(FailoverMonitor.class).check();
        String adopt = "{\"sends_paused\":false,\"new_database\":true,\"reason\":\"r\"}";
        assertThat(put("ann", adopt).body().toString()).contains("may lack some of the bank transfers");
        assertThat(put("ann", adopt).brief()).isEqualTo("409 database_changed");
        assertThat(fixture.command(
                        home, "ann", "resume", "ledger", "--new-database", "--transfers-checked", "--reason", "r"))
                .endsWith("exit 0");
        assertThat(put("ann", "{\"sends_paused\":false,\"reason\":\"r\"}").status())
                .isEqualTo(200);
    }
}
