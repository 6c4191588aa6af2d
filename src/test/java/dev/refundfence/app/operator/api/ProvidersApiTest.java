package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http.Response;
import dev.refundfence.services.SchemaAccess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Changing provider controls: roles, effects and rejections. */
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
    static void removeControls() {
        SchemaAccess access = fixture.access;
        var owner = JdbcClient.create(
                new DriverManagerDataSource(access.url(), access.migrationUser(), access.migrationPassword()));
        owner.sql("DELETE FROM provider_controls").update();
    }

    private static Response put(String operator, String body) {
        return fixture.as(operator).put(LEDGER, body);
    }

    /** A resume of the provider's controls as they are now. */
    private static String resume(String path) {
        return "{\"sends_paused\":false,\"changed_at\":%s,\"reason\":\"r\"}"
                .formatted(fixture.as("vera").get(path).body().path("changed_at"));
    }

    @Test
    void cannot_resume_a_paused_provider_based_on_outdated_information() {
        put("rita", "{\"sends_paused\":true,\"reason\":\"maintenance\"}");
        String stale = resume(LEDGER);
        Response paused = put("rita", "{\"sends_paused\":true,\"reason\":\"it pays twice\"}");

        assertThat(put("ann", stale).brief()).isEqualTo("409 pause_changed");
        assertThat(put("ann", "{\"sends_paused\":false,\"reason\":\"r\"}").brief())
                .isEqualTo("409 pause_changed");

        assertThat(fixture.as("vera").get(LEDGER).body()).isEqualTo(paused.body());

        assertThat(put("ann", resume(LEDGER)).status()).isEqualTo(200);
    }

    @Test
    void paused_provider_shows_who_paused_it_and_why_until_resumed() {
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
        assertThat(put("Bob", resume(LEDGER)).body().toString())
                .contains("\"sends_paused\":false", "\"changed_by\":\"Bob\"")
                .doesNotContain("pause_reason");
    }

    @Test
    void throttled_provider_shows_both_lowered_and_configured_rate_limit() {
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
            })
    void invalid_change_to_provider_settings_is_rejected(String operator, String body, String answer) {
        assertThat(put(operator, body).brief()).isEqualTo(answer);
    }

    @Test
    void unconfigured_provider_is_not_found() {
        assertThat(fixture.as("vera").get("/operator/v1/providers/nobody").brief())
                .isEqualTo("404 not_found");
    }

    @Test
    void provider_removed_from_configuration_can_still_be_resumed() {
        fixture.sql
                .sql("INSERT INTO provider_controls (provider, sends_paused, changed_by, changed_at)"
                        + " VALUES ('old-bank', TRUE, 'ann', UTC_TIMESTAMP(6))")
                .update();
        String path = "/operator/v1/providers/old-bank";
        Response resumed = fixture.as("ann").put(path, resume(path));
        assertThat(resumed.body().toString()).contains("\"sends_paused\":false").doesNotContain("\"account\"");
    }
}
