package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.operator.api.OperatorHttpClient.Response;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sealing and unsealing through the operator API: roles, refusals, and what other requests get meanwhile. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class DatabaseApiTest {

    private static final String DATABASE = "/operator/v1/database";
    private static final String REASON = "{\"reason\":\"an upgrade\"}";

    private final ReviewApiFixture fixture = ReviewApiFixture.shared();

    @AfterEach
    void leaveNoSeal() {
        fixture.sql
                .sql(
                        "UPDATE database_seal SET token = NULL, sealing_until = NULL, sealed_at = NULL, sealed_server = NULL")
                .update();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/seal", "/unseal"})
    void only_an_approver_seals_and_unseals(String step) {
        assertThat(fixture.as("vera").post(DATABASE + step, REASON).status()).isEqualTo(403);
        assertThat(fixture.as("rita").post(DATABASE + step, REASON).status()).isEqualTo(403);
    }

    @Test
    void sealed_database_answers_reads_and_asks_writers_to_come_back() {
        OperatorHttpClient approver = fixture.as("ann");
        // Other tests of this fixture leave claims open.
        fixture.sql
                .sql("UPDATE refund_jobs SET lease_until = UTC_TIMESTAMP(6) WHERE state = 'running'")
                .update();
        assertThat(field(approver.post(DATABASE + "/seal", REASON), "phase")).isEqualTo("sealed");

        Response write = approver.put("/operator/v1/providers/ledger", "{\"sends_paused\":true,\"reason\":\"r\"}");

        assertThat(write.status()).isEqualTo(503);
        assertThat(write.raw().headers().firstValue("Retry-After")).hasValue("2");
        assertThat(field(fixture.as("vera").get(DATABASE), "phase")).isEqualTo("sealed");
        assertThat(field(approver.post(DATABASE + "/unseal", REASON), "code")).isEqualTo("move_refused");
        assertThat(field(approver.post(DATABASE + "/unseal", "{\"same_server\":true,\"reason\":\"r\"}"), "phase"))
                .isEqualTo("open");
    }

    private static String field(Response response, String name) {
        return response.body().path(name).asString(response.body().toString());
    }
}
