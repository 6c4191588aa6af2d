package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http.Response;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ann and Bob have both roles, Rita is a reviewer and Vera a viewer. */
@Tag("service")
@Tag("slow")
class ApprovalsApiTest {
    private static final String EFFECT = "{\"effect\":\"send 6.00 TWD\"}";

    private final ReviewApiFixture fixture = ReviewApiFixture.shared();
    private final String name = fixture.payment(1_000, "TWD");
    private final String path = "/operator/v1/refunds/desk-shop/" + name;

    @Test
    void dry_run_reports_results_without_storing_anything() {
        assertThat(ask("rita", true, line(name, 600)).body().path("status").asString())
                .isEqualTo("accepted");
        assertThat(ask("rita", true, line(name, 1_001)).body().path("code").asString())
                .isEqualTo("exceeds_refundable");
        assertThat(ask("rita", true, line("no key", 1)).body().path("code").asString())
                .isEqualTo("idempotency_key_invalid");
        assertThat(fixture.as("vera").get(path).status()).isEqualTo(404);
    }

    @Test
    void approval_requires_right_role_and_different_operator() {
        assertThat(ask("vera", false, line(name, 600)).brief()).isEqualTo("403 role_missing");
        ask("ann", false, line(name, 600));

        assertThat(fixture.as("vera")
                        .post(proposal() + "/reject", "{\"reason\":\"no\"}")
                        .brief())
                .isEqualTo("403 role_missing");
        assertThat(fixture.as("rita")
                        .post(proposal() + "/reject", "{\"reason\":\" \"}")
                        .brief())
                .isEqualTo("422 reason_missing");
        assertThat(fixture.as("rita").post(proposal() + "/approve", EFFECT).brief())
                .isEqualTo("403 role_missing");
        assertThat(fixture.as("ANN").post(proposal() + "/approve", EFFECT).brief())
                .isEqualTo("403 self_approval");
        assertThat(fixture.as("bob")
                        .post(proposal() + "/approve", "{\"effect\":\"x\"}")
                        .brief())
                .isEqualTo("409 review_changed");
        assertThat(fixture.as("bob").post(proposal() + "/approve", EFFECT).brief())
                .isEqualTo("200 applied");
        assertThat(fixture.lastActor(name)).isEqualTo("ann");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{%s}", "{\"dry_run\":false}", "{\"dry_run\":false,\"bulk\":true,%s}"})
    void malformed_request_stores_nothing(String body) {
        assertThat(fixture.as("ann")
                        .post("/operator/v1/refunds", body.formatted(line(name, 600)))
                        .brief())
                .isEqualTo("400 body_invalid");
        assertThat(fixture.as("ann").get(path).status()).isEqualTo(404);
    }

    @Test
    void operator_can_approve_or_reject_a_requested_refund() {
        DeskShopOperator bob = fixture.as("Bob");
        for (String key : new String[] {name, name + "-b"}) {
            assertThat(ask("ann", false, line(key, 500) + ",\"reason\":\"broken vase\"")
                            .brief())
                    .isEqualTo("200 accepted");
        }

        assertThat(bob.get("/operator/v1/reviews?reason=held_approval&limit=500")
                        .body()
                        .findValuesAsString("operation_key"))
                .contains(name + "-b");
        assertThat(bob.get(path).body().toString()).contains("broken vase");
        assertThat(bob.approveAsShown(path).brief()).isEqualTo("200 applied");
        bob.post(
                "/operator/v1/resolutions/" + bob.get(path + "-b").body().path("proposal") + "/reject",
                "{\"reason\":\"twice\"}");

        assertThat(bob.get(path).body().at("/resolutions/0").toString())
                .contains("\"resolution\":\"send\"", "\"status\":\"applied\"", "\"approved_by\":\"Bob\"");
        assertThat(fixture.state(name + "-b")).isEqualTo("cancelled");
    }

    private String proposal() {
        return "/operator/v1/resolutions/" + fixture.as("vera").get(path).body().path("proposal");
    }

    private Response ask(String operator, boolean dryRun, String fields) {
        return fixture.as(operator).post("/operator/v1/refunds", "{\"dry_run\":" + dryRun + "," + fields + "}");
    }

    private String line(String key, long minor) {
        return "\"caller\":\"desk-shop\",\"operation_key\":\"%s\",\"payment_id\":\"pay-%s\",\"amount_minor\":%d,\"currency\":\"TWD\""
                .formatted(key, name, minor);
    }
}
