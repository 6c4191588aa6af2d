package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http.Response;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Listing and redriving undelivered events. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class EventsApiTest {

    private static final String REDRIVE = "/operator/v1/events/redrive";

    private static ReviewApiFixture fixture;

    @BeforeAll
    static void open() {
        fixture = ReviewApiFixture.shared();
    }

    @BeforeEach
    void noEventIsPending() {
        fixture.sql.sql("DELETE FROM outbox_events").update();
    }

    /** Creates a refund whose events are dead, and returns their ids. */
    private static List<String> dead(String key) {
        fixture.sql
                .sql(
                        "UPDATE outbox_events SET dead_at = UTC_TIMESTAMP(6), next_try_at = NULL, tries = 80, last_error = 'HTTP 500'"
                                + " WHERE job_id = ?")
                .param(fixture.job(key))
                .update();
        return fixture.sql
                .sql("SELECT event_id FROM outbox_events WHERE job_id = ? ORDER BY id")
                .param(fixture.job(key))
                .query(String.class)
                .list();
    }

    private static String body(List<String> ids, String reason) {
        return "{\"event_ids\":[\"" + String.join("\",\"", ids) + "\"],\"reason\":\"" + reason + "\"}";
    }

    private static List<String> listed(String query) {
        List<String> ids = new ArrayList<>();
        fixture.as("vera")
                .get("/operator/v1/events" + query)
                .body()
                .path("items")
                .forEach(event -> ids.add(event.path("event_id").asString()));
        return ids;
    }

    @Test
    void lists_undeliverable_events_with_refund_and_error() {
        String key = fixture.inReview(5, "TWD");
        List<String> dead = dead(key);
        fixture.inReview(5, "TWD");

        Response first = fixture.as("vera").get("/operator/v1/events?limit=1");

        assertThat(first.body().path("items").get(0).toString())
                .contains(
                        "\"operation_key\":\"" + key + "\"",
                        "\"type\":\"refund.accepted\"",
                        "\"last_error\":\"HTTP 500\"");
        assertThat(listed("?state=dead")).isEqualTo(dead);
        assertThat(listed("?limit=1&cursor=" + first.body().path("next_cursor").asString()))
                .containsExactly(dead.getLast());
        assertThat(listed("?state=waiting")).hasSize(2).doesNotContainAnyElementsOf(dead);
    }

    @Test
    void resending_undeliverable_event_is_idempotent() {
        List<String> dead = dead(fixture.inReview(5, "TWD"));

        Response response = fixture.as("ann").post(REDRIVE, body(dead, "it is back"));

        assertThat(response.raw().body()).isEqualTo("{\"redriven\":2,\"passed_over\":0}");
        assertThat(fixture.as("ann")
                        .post(REDRIVE, body(dead, "it is back"))
                        .raw()
                        .body())
                .isEqualTo("{\"redriven\":0,\"passed_over\":2}");
        assertThat(listed("?state=dead")).isEmpty();
        assertThat(fixture.as("vera")
                        .get("/operator/v1/events?state=waiting")
                        .body()
                        .path("items")
                        .get(0)
                        .toString())
                .contains("\"tries\":0");
    }

    @Test
    void viewer_can_list_but_not_resend_events() {
        List<String> dead = dead(fixture.inReview(5, "TWD"));

        assertThat(fixture.as("vera").post(REDRIVE, body(dead, "it is back")).brief())
                .isEqualTo("403 role_missing");
        assertThat(new DeskShopOperator(fixture.port(), "", "")
                        .get("/operator/v1/events")
                        .status())
                .isEqualTo(401);
        assertThat(listed("")).isEqualTo(dead);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{\"event_ids\":[\"a\"]}|422 reason_missing",
                "{\"event_ids\":[\"a\"],\"reason\":\" \"}|422 reason_missing",
                "{\"event_ids\":[],\"reason\":\"r\"}|400 body_invalid",
                "{\"reason\":\"r\"}|400 body_invalid",
                "{\"event_ids\":[null],\"reason\":\"r\"}|200 ",
            })
    void resending_events_requires_event_ids_and_a_reason(String body, String answer) {
        assertThat(fixture.as("ann").post(REDRIVE, body).brief().strip()).isEqualTo(answer.strip());
    }

    @Test
    void filtering_events_by_unknown_state_is_rejected() {
        assertThat(fixture.as("vera").get("/operator/v1/events?state=lost").brief())
                .isEqualTo("400 parameter_invalid");
    }
}
