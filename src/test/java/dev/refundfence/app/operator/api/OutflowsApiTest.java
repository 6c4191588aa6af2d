package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http.Response;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Outflows, external money and cases, and the decisions about them, over HTTP. */
@Tag("service")
@Tag("slow")
class OutflowsApiTest {

    private final ReviewApiFixture fixture = ReviewApiFixture.shared();
    private final String key = fixture.lookedUp(900, "TWD");
    private final String payment = "/operator/v1/payments/desk-shop/pay-" + key;

    @Test
    void refund_details_list_refunds_made_outside_this_service() {
        fixture.providerPaid(key, "outside-" + key, 900, false);

        JsonNode shown = fixture.as("vera").refund(key).body();

        assertThat(shown.required("outflows")).isEmpty();
        assertThat(shown.requiredAt("/external_money/outflows").toString())
                .matches(("\\[\\{'id':\\d+,'kind':'refund','reference':'outside-" + key + "','state':'confirmed',"
                                + "'amount_minor':900,'currency':'TWD','counted_minor':900,"
                                + "'source':'event','in_doubt':false,'since':'[-\\d]+T[:.\\d]+Z'}]")
                        .replace('\'', '"'));
        assertThat(shown.required("choices").toString().replace('"', '\''))
                .contains(
                        "{'resolution':'look_up_again','needs_approval':false}",
                        "{'resolution':'paid_another_way','needs_approval':true,'code':'may_be_paid','detail':'");
        assertThat(shown.requiredAt("/external_money/total_minor").asLong()).isEqualTo(900);
        assertThat(shown.requiredAt("/external_money/seen_minor").asLong()).isZero();
        assertThat(shown.requiredAt("/external_money/open_refunds")).isEmpty();
    }

    @Test
    void removing_a_recorded_manual_payout_takes_two_operators() {
        long proposal = resolvePayment("record_transfer", "\"moved_minor\":300").id();

        assertThat(fixture.as("bob")
                        .post("/operator/v1/resolutions/" + proposal + "/reject", "{\"reason\":\"typo\"}")
                        .brief())
                .isEqualTo("200 rejected");
        JsonNode shown = fixture.as("vera").get(payment).body();
        assertThat(shown.at("/payment/external_minor").asLong()).isEqualTo(300);
        assertThat(shown.at("/resolutions/0/status").asString()).isEqualTo("rejected");
        assertThat(shown.has("proposal")).isFalse();
        assertThat(shown.required("cases").findValuesAsString("reason")).contains("transfer_unapproved");
        assertThat(fixture.as("vera")
                        .get("/operator/v1/reviews?reason=transfer_unapproved")
                        .body()
                        .findValuesAsString("version"))
                .contains(shown.required("version").asString());

        resolvePayment("dismiss_outflow", "\"outflow\":" + shown.at("/outflows/0/id"));
        assertThat(fixture.as("bob").approveAsShown(payment).brief()).isEqualTo("200 applied");
        JsonNode after = fixture.as("vera").get(payment).body();
        assertThat(after.at("/payment/external_minor").asLong()).isZero();
        assertThat(after.required("cases")).isEmpty();
    }

    @Test
    void two_operators_can_close_an_alert_about_an_unexpectedly_paid_refund() {
        fixture.as("bob")
                .approve(fixture.as("ann").resolve(key, "confirm_nothing_moved").id(), "release 9.00 TWD");
        fixture.providerPaid(key, "late-" + key, 900, true);
        JsonNode open = fixture.as("vera").refund(key).body().at("/cases/0");
        assertThat(open.required("reason").asString()).isEqualTo("succeeded_after_failed");
        assertThat(listedPayments("succeeded_after_failed")).contains("pay-" + key);

        resolvePayment("accept_difference", "\"case_id\":" + open.required("id"));
        assertThat(fixture.as("bob").approveAsShown(payment).brief()).isEqualTo("200 applied");

        assertThat(listedPayments("succeeded_after_failed")).doesNotContain("pay-" + key);
        assertThat(fixture.as("vera")
                        .get(payment)
                        .body()
                        .at("/cases/0/accepted")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void rejecting_a_proposal_requires_permission_and_a_reason() {
        String version =
                fixture.as("vera").get(payment).body().required("version").asString();
        String body = DeskShopOperator.resolution(version, "record_transfer", "\"moved_minor\":100");

        assertThat(fixture.as("vera").post(payment + "/resolutions", body).brief())
                .isEqualTo("403 role_missing");
        Response proposed = fixture.as("rita").post(payment + "/resolutions", body);
        assertThat(proposed.brief()).isEqualTo("201 awaiting_approval");
        assertThat(fixture.as("vera").get(proposed.location()).body().toString())
                .contains("record_transfer", "proposed_at", "waiting");
        String reject = "/operator/v1/resolutions/" + proposed.id() + "/reject";
        assertThat(fixture.as("vera").post(reject, "{\"reason\":\"r\"}").brief())
                .isEqualTo("403 role_missing");
        assertThat(fixture.as("rita").post(reject, "{}").brief()).isEqualTo("422 reason_missing");
        assertThat(fixture.as("rita").post(reject, "{\"reason\":\"r\"}").brief())
                .isEqualTo("200 rejected");
        assertThat(fixture.as("bob").approve(proposed.id(), "record 1.00 TWD").brief())
                .isEqualTo("409 review_changed");
    }

    @Test
    void payment_endpoint_rejects_refund_decisions_and_vice_versa() {
        DeskShopOperator ann = fixture.as("ann");

        assertThat(ann.get(payment + "x").brief()).isEqualTo("404 not_found");
        assertThat(ann.get(payment + "%20").brief()).isEqualTo("404 not_found");
        assertThat(ann.post(payment + "/resolutions", DeskShopOperator.resolution(ann.version(key), "look_up_again"))
                        .brief())
                .isEqualTo("400 body_invalid");
        assertThat(ann.resolve(key, "record_transfer", "\"moved_minor\":1").brief())
                .isEqualTo("400 body_invalid");
    }

    private List<String> listedPayments(String reason) {
        return fixture.as("ann")
                .get("/operator/v1/reviews?limit=500&reason=" + reason)
                .body()
                .findValuesAsString("payment_id");
    }

    private Response resolvePayment(String resolution, String field) {
        DeskShopOperator ann = fixture.as("ann");
        String version = ann.get(payment).body().required("version").asString();
        return ann.post(payment + "/resolutions", DeskShopOperator.resolution(version, resolution, field));
    }
}
