package dev.refundfence.app.intake;

import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.core.Caller;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The intake's HTTP responses to a caller. */
@Tag("service")
class IntakeTest {

    private static final AtomicInteger NUMBER = new AtomicInteger();
    private static IntakeFixture fixture;
    private static IntakeClient shop;

    private final String name = "n" + NUMBER.incrementAndGet();
    private final String pay = "pay-" + name;

    @BeforeAll
    static void open() {
        fixture = IntakeFixture.shared();
        shop = fixture.as(IntakeFixture.SHOP);
    }

    @Test
    void repeated_request_returns_existing_refund() {
        shop.pay(pay, 4500);

        Response first = shop.refund(name, pay, 1500);
        Response again = shop.refund(name, pay, 1500);

        assertThat(first.brief()).isEqualTo("201 ready");
        assertThat(first.body().path("replayed").asBoolean()).isFalse();
        assertThat(first.body().has("workflow_id"))
                .as("a queued refund has no workflow")
                .isFalse();
        assertThat(again.brief()).isEqualTo("200 ready");
        assertThat(again.body().path("replayed").asBoolean()).isTrue();
        assertThat(shop.get("/v1/payments/" + pay)
                        .body()
                        .path("refundable_minor")
                        .asLong())
                .isEqualTo(3000);
    }

    @Test
    void post_and_get_responses_describe_the_refund_in_the_same_way() {
        shop.pay(pay, 100);
        Response created = shop.refund(name, pay, 60);

        assertThat(created.status()).isEqualTo(201);
        ObjectNode shown = (ObjectNode) shop.get("/v1/refunds/" + name).body();
        assertThat(shown.remove("queue_position").asLong()).isPositive();
        assertThat(shown.remove("expected_send_at")).isNotNull();
        assertThat(created.body()).isEqualTo(shown);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void repeating_a_request_cannot_change_whether_it_is_a_bulk_refund(boolean bulk) {
        shop.pay(pay, 100);
        String body = "{\"payment_id\":\"" + pay + "\",\"amount_minor\":60,\"currency\":\"TWD\",\"bulk\":%s}";

        Response first = shop.post("/v1/refunds", name, body.formatted(bulk));
        Response repeat = shop.post("/v1/refunds", name, body.formatted(!bulk));

        assertThat(first.brief()).isEqualTo("201 ready");
        assertThat(repeat.brief()).isEqualTo("200 ready");
        assertThat(first.body().required("bulk").asBoolean()).isEqualTo(bulk);
        assertThat(repeat.body().required("bulk").asBoolean()).isEqualTo(bulk);
    }

    @Test
    void reusing_key_for_different_refund_is_conflict() {
        shop.pay(pay, 100);
        shop.refund(name, pay, 60);

        assertThat(shop.refund(name, pay, 61).brief()).isEqualTo("422 operation_key_conflict");
        assertThat(shop.refund(name, "pay-nobody-knows", 60).brief()).isEqualTo("422 operation_key_conflict");
        assertThat(shop.refund(name, pay, -1).brief()).isEqualTo("422 operation_key_conflict");
        assertThat(fixture.counted).hasAtLeastOneElementOfType(IntakeResult.Conflict.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'amount_minor':30.5,'currency':'TWD'",
                "'currency':'TWD','reason':'Miller'",
                "'amount_minor':60,'currency':'dollars','reason':'Miller'",
                "'amount_minor':60,'currency':'TWD','metadata':{'Miller':1}"
            })
    void free_text_from_a_malformed_request_is_not_stored(String fields) {
        String body = ("{'payment_id':'" + pay + "'," + fields + "}").replace('\'', '"');

        assertThat(shop.post("/v1/refunds", name, body).brief()).isEqualTo("400 body_invalid");

        assertThat(fixture.sql
                        .sql("SELECT * FROM rejected_requests WHERE operation_key = ?")
                        .param(name)
                        .query()
                        .singleRow())
                .containsEntry("payment_id", pay)
                .containsEntry("code", "body_invalid")
                .asString()
                .doesNotContain("Miller");
        shop.post("/v1/refunds/" + name + "/cancel", null, "");
        assertThat(shop.post("/v1/refunds", name, body).brief()).isEqualTo("422 operation_key_cancelled");
    }

    @Test
    void invalid_request_does_not_use_up_operation_key() {
        assertThat(shop.refund(name, pay, 60).brief()).isEqualTo("422 payment_unknown");
        shop.pay(pay, 100);

        assertThat(shop.refund(name, pay, 60).brief()).isEqualTo("201 ready");
    }

    @Test
    void refunds_are_held_until_dispute_closes() {
        shop.pay(pay, 100);
        shop.markDisputed(pay, true);
        assertThat(shop.refund(name + "-a", pay, 60).text("pending_reason"))
                .startsWith("held: the payment is disputed");

        Response over = shop.markDisputed(pay, false);

        assertThat(over.body().path("disputed").asBoolean()).isFalse();
        assertThat(shop.refund(name + "-a", pay, 60).text("pending_reason")).isEmpty();
    }

    @Test
    void reporting_a_lost_dispute_fails_if_the_amount_is_null() {
        shop.pay(pay, 100);
        String lost = "{\"disputed\":false,\"lost_dispute_id\":\"dp-1\",\"lost_minor\":null}";

        assertThat(shop.post("/v1/payments/" + pay + "/dispute", null, lost).brief())
                .isEqualTo("400 body_invalid");

        assertThat(shop.refund(name, pay, 100).brief()).isEqualTo("201 ready");
    }

    @Test
    void registering_payment_again_can_only_increase_amount() {
        assertThat(shop.pay(pay, 100).status()).isEqualTo(201);
        assertThat(shop.pay(pay, 100).status()).isEqualTo(200);
        assertThat(shop.pay(pay, 101).body().path("captured_minor").asLong()).isEqualTo(101);
        assertThat(shop.pay(pay, 100).body().path("captured_minor").asLong()).isEqualTo(101);
        assertThat(shop.put("/v1/payments/" + pay, IntakeClient.paymentBody("another/" + pay, 101))
                        .brief())
                .isEqualTo("409 payment_conflict");
        IntakeClient other = fixture.as(IntakeFixture.OTHER);
        assertThat(other.pay(pay, 100).brief()).isEqualTo("409 payment_conflict");
        assertThat(other.put("/v1/payments/" + pay, IntakeClient.paymentBody("its-own/" + pay, 101))
                        .status())
                .isEqualTo(201);
    }

    @Test
    void registering_a_payment_is_idempotent_even_if_its_provider_is_no_longer_configured() {
        shop.pay(pay, 100);
        fixture.sql
                .sql("UPDATE payments SET provider = 'former' WHERE payment_id = ?")
                .param(pay)
                .update();
        String body = IntakeClient.paymentBody("w/" + pay, 100).replace("\"ledger\"", "\"former\"");

        assertThat(shop.put("/v1/payments/" + pay, body).status()).isEqualTo(200);
        assertThat(shop.put("/v1/payments/" + pay, body.replace("100", "101")).brief())
                .isEqualTo("422 provider_unknown");
    }

    /** Each would have its own balance, and together they could refund more than was captured. */
    @Test
    void provider_payment_cannot_be_registered_under_two_ids() {
        shop.pay(pay, 100);
        String same = IntakeClient.paymentBody("w/" + pay, 100);

        assertThat(shop.put("/v1/payments/" + pay + "-again", same).brief()).isEqualTo("409 payment_conflict");
        assertThat(shop.put("/v1/payments/" + pay, same).status()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "'ledger'|'nobody'|422 provider_unknown",
                ":100|:0|422 amount_invalid",
                "'TWD'|'NTD'|422 currency_invalid",
                "'TWD'|7|400 body_invalid",
                "'w/1'|''|400 body_invalid",
                "'w/1'|'no-slash'|400 body_invalid",
                "}|,'provider_account':'my account'}|400 body_invalid",
                "}|,'provider_account':'acct_seller17/test'}|422 provider_unknown",
                "}|,'colour':'red'}|400 body_invalid",
                "'provider':'ledger',||400 body_invalid",
            })
    void malformed_payment_error_identifies_field(String part, String instead, String answer) {
        String body = IntakeClient.paymentBody("w/1", 100)
                .replace('"', '\'')
                .replace(part, instead == null ? "" : instead)
                .replace('\'', '"');

        assertThat(shop.put("/v1/payments/" + pay, body).brief()).isEqualTo(answer);
    }

    @Test
    void caller_sees_only_its_own_refunds() {
        shop.pay(pay, 100);
        shop.refund(name, pay, 60);
        IntakeClient other = fixture.as(IntakeFixture.OTHER);

        assertThat(other.get("/v1/refunds/" + name).brief()).isEqualTo("404 not_found");
        assertThat(other.get("/v1/refunds/" + name + "/history").brief()).isEqualTo("404 not_found");
        assertThat(other.post("/v1/refunds/" + name + "/cancel", null, "")
                        .body()
                        .has("refund"))
                .isFalse();
        assertThat(shop.get("/v1/refunds/" + name).brief()).isEqualTo("200 ready");
        assertThat(other.get("/v1/payments/" + pay).brief()).isEqualTo("404 not_found");
        assertThat(other.markDisputed(pay, true).brief()).isEqualTo("404 not_found");
        assertThat(other.get("/v1/refunds?payment_id=" + pay).body().path("items"))
                .isEmpty();
    }

    @Test
    void refund_list_is_paginated_by_cursor() {
        shop.pay(pay, 100);
        List.of("a", "b", "c").forEach(end -> shop.refund(name + end, pay, 10));

        Response all = shop.get("/v1/refunds?limit=3&payment_id=" + pay);
        Response first = shop.get("/v1/refunds?limit=2&state=ready&payment_id=" + pay);
        Response second = shop.get(
                "/v1/refunds?limit=2&payment_id=" + pay + "&provider=ledger&cursor=" + first.text("next_cursor"));

        assertThat(first.body().findValuesAsString("operation_key")).containsExactly(name + "c", name + "b");
        assertThat(second.body().findValuesAsString("operation_key")).containsExactly(name + "a");
        assertThat(second.body().has("next_cursor")).isFalse();
        assertThat(all.body().has("next_cursor")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "created_from=2020-06-15, c b",
        "created_before=2020-06-15, a",
        "created_from=2020-06-14&created_before=2020-06-16, b a",
        "created_from=2020-06-15T08:00:01%2B08:00, c"
    })
    void date_filter_includes_start_and_excludes_end(String period, String expected) {
        shop.pay(pay, 100);
        Map.of("a", "2020-06-14 23:59:59", "b", "2020-06-15", "c", "2020-06-16").forEach((end, time) -> {
            shop.refund(name + end, pay, 10);
            fixture.sql
                    .sql("UPDATE refund_jobs SET created_at = ? WHERE operation_key = ?")
                    .params(time, name + end)
                    .update();
        });

        JsonNode page = shop.get("/v1/refunds?payment_id=" + pay + "&" + period).body();

        assertThat(page.findValuesAsString("operation_key"))
                .map(key -> key.substring(name.length()))
                .containsExactly(expected.split(" "));
    }

    @Test
    void location_header_points_to_created_resource() {
        Response payment = shop.pay(pay, 100);
        Response refund = shop.refund(name + ":a@b", pay, 10);

        assertThat(shop.get(payment.location()).text("payment_id")).isEqualTo(pay);
        assertThat(shop.get(refund.location()).text("operation_key")).isEqualTo(name + ":a@b");
    }

    @Test
    void search_does_not_find_refunds_of_another_caller() {
        shop.pay(pay, 100);
        shop.refund(name, pay, 1);
        shop.refund(name + "b", pay, 1);
        fixture.sql
                .sql("UPDATE refund_jobs SET provider_refund_id = 're_1' WHERE operation_key = ?")
                .param(name)
                .update();
        String search = "/v1/refunds?provider_refund_id=re_1";

        assertThat(shop.get(search).body().findValuesAsString("operation_key")).containsExactly(name);
        assertThat(fixture.as(IntakeFixture.OTHER).get(search).body().path("items"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"limit=0", "limit=501", "limit=x", "cursor=x", "state=open", "state=", "batch_id=", "payment_id=a%20b"})
    @CsvSource({"status=failed", "paymentId=a", "state%5B0%5D=ready", "provider_refund_id=a&provider_refund_id=b"})
    @CsvSource({"created_from=yesterday", "created_from=2026-02-30", "created_before=%2B999999999-01-01"})
    void invalid_parameter_is_rejected(String query) {
        assertThat(shop.get("/v1/refunds?" + query).brief()).isEqualTo("400 parameter_invalid");
    }

    @Test
    void cancelling_unsent_refund_is_idempotent() {
        shop.pay(pay, 100);
        shop.refund(name, pay, 60);

        assertThat(shop.post("/v1/refunds/" + name + "/cancel", null, "").brief())
                .isEqualTo("200 cancelled");
        assertThat(shop.post("/v1/refunds/" + name + "/cancel", null, "").brief())
                .isEqualTo("200 cancelled");
        assertThat(shop.refund(name, pay, 60).brief()).isEqualTo("200 cancelled");
        assertThat(shop.get("/v1/refunds/" + name + "/history").body().findValuesAsString("cause"))
                .containsExactly("accepted", "cancelled");
    }

    @Test
    void cancellation_works_even_if_it_arrives_before_the_refund_request() {
        shop.pay(pay, 100);
        String cancel = "/v1/refunds/" + name + "/cancel";

        Response early = shop.post(cancel, null, "");

        assertThat(early.brief()).isEqualTo("200 cancelled");
        assertThat(early.body().propertyNames()).containsExactly("operation_key", "state");
        assertThat(shop.get("/v1/refunds/" + name).brief()).isEqualTo("404 not_found");
        assertThat(shop.refund(name, pay, 60).brief()).isEqualTo("200 cancelled");
        assertThat(shop.post(cancel, null, "").body().at("/refund/amount_minor").asLong())
                .isEqualTo(60);
        assertThat(shop.get("/v1/payments/" + pay)
                        .body()
                        .path("refundable_minor")
                        .asLong())
                .isEqualTo(100);
    }

    @Test
    void refund_cannot_be_cancelled_once_worker_is_processing_it() {
        shop.pay(pay, 100);
        shop.refund(name, pay, 60);
        Fence fence = fixture.engine
                .claims
                .claim(
                        new RefundKey(new Caller(IntakeFixture.SHOP), new OperationKey(name)),
                        UUID.randomUUID(),
                        UNLIMITED)
                .fence();
        Response held = shop.post("/v1/refunds/" + name + "/cancel", null, "");
        assertThat(held.brief()).isEqualTo("409 in_progress");
        assertThat(held.raw().headers().firstValueAsLong("Retry-After").orElse(0))
                .isPositive();

        StoreFixture.begin(fixture.engine.fencedCalls, fence, NextAction.SEND);
        assertThat(shop.post("/v1/refunds/" + name + "/cancel", null, "").brief())
                .isEqualTo("409 already_sent");
    }

    @Test
    void rate_limited_caller_does_not_block_other_callers() {
        IntakeClient slow = fixture.as(IntakeFixture.SLOW);
        slow.get("/v1/refunds");
        slow.get("/v1/refunds");

        Response third = slow.get("/v1/refunds");

        assertThat(third.brief()).isEqualTo("429 rate_limited");
        assertThat(third.raw().headers().firstValueAsLong("Retry-After")).hasValue(1);
        assertThat(shop.get("/v1/refunds").status()).isEqualTo(200);
    }

    @Test
    void rate_limited_request_causes_no_database_write() {
        IntakeClient slow = fixture.as(IntakeFixture.SLOW);
        long before = fixture.count("SELECT COUNT(*) FROM request_nonces WHERE caller = 'slow-shop'");

        long rejected = IntStream.range(0, 50)
                .filter(i -> slow.refund(name, pay, 1).status() == 429)
                .count();

        assertThat(rejected).isPositive();
        assertThat(fixture.count("SELECT COUNT(*) FROM request_nonces WHERE caller = 'slow-shop'") - before)
                .isEqualTo(50 - rejected);
    }

    @Test
    void payment_id_with_trailing_space_is_not_found() {
        shop.pay(pay, 100);

        assertThat(shop.get("/v1/payments/" + pay + "%20").brief()).isEqualTo("404 not_found");
    }

    @Test
    void database_outage_returns_503_with_advice_to_retry() {
        shop.pay(pay, 100);

        Response first = fixture.losingDatabase(() -> shop.refund(name, pay, 60));
        Response again = fixture.losingDatabase(() -> shop.refund(name, pay, 60));

        assertThat(first.brief()).isEqualTo("201 ready");
        assertThat(again.brief()).isEqualTo("503 database_unavailable");
        assertThat(again.text("detail")).contains("whether").contains("same request again");
    }

    @Test
    void replayed_get_request_is_rejected_without_database_write() {
        HttpRequest.Builder request = shop.signed("GET", "/v1/refunds/" + name, null, "");

        assertThat(Http.send(request).brief()).isEqualTo("404 not_found");
        assertThat(Http.send(request).brief()).isEqualTo("401 replayed_request");
        assertThat(fixture.count("SELECT COUNT(*) FROM request_nonces WHERE path = '/v1/refunds/" + name + "'"))
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "/v1/refunds, '', body_invalid",
        "/v1/refunds, {, body_invalid",
        "/v1/refunds?a=1, {}, parameter_invalid"
    })
    void replayed_request_is_detected_even_if_the_original_was_invalid(String path, String body, String code) {
        HttpRequest.Builder request =
                shop.signed("POST", path, name, body).setHeader("Content-Type", "application/json");

        assertThat(Http.send(request).brief()).isEqualTo("400 " + code);
        assertThat(Http.send(request).brief()).isEqualTo("401 replayed_request");
    }

    @Test
    void endpoint_without_access_rule_is_denied() throws NoSuchMethodException {
        var mappings = fixture.bean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class);
        var mapping = RequestMappingInfo.paths("/v1/new")
                .options(mappings.getBuilderConfiguration())
                .build();
        mappings.registerMapping(mapping, new Object(), Object.class.getMethod("toString"));
        try {
            assertThat(shop.get("/v1/new").brief()).isEqualTo("403 access_denied");
        } finally {
            mappings.unregisterMapping(mapping);
        }
    }

    @Test
    void replayed_request_is_rejected_unless_signed_again() {
        shop.pay(pay, 100);
        HttpRequest.Builder request = shop.signed("POST", "/v1/refunds", name, IntakeClient.refundBody(pay, 60, "TWD"));

        assertThat(Http.send(request).brief()).isEqualTo("201 ready");
        assertThat(Http.send(request).brief()).isEqualTo("401 replayed_request");
        assertThat(shop.refund(name, pay, 60).brief()).isEqualTo("200 ready");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a%2Fb", "a%5Cb", "%00", "%FF", "a?state[0]=ready", "a?state%00=ready"})
    void malformed_url_gets_400_with_problem_json_body(String path) {
        Response response = shop.get("/v1/refunds/" + path);

        assertThat(response.brief()).isEqualTo("400 request_invalid");
        assertThat(response.raw().headers().firstValue("Content-Type").orElse(""))
                .startsWith("application/problem+json");
    }

    @Test
    void request_is_validated_in_documented_order() {
        IntakeClient stranger = new IntakeClient(shop.url(), "stranger", shop.secret());
        String large = "x".repeat(70_000);

        assertThat(stranger.get("/v1/nothing").brief()).isEqualTo("404 not_found");
        assertThat(stranger.put("/v1/refunds", "{}").brief()).isEqualTo("405 method_not_allowed");
        assertThat(Http.send(stranger.signed("POST", "/v1/refunds", null, large)
                                .setHeader("Content-Type", "text/plain"))
                        .brief())
                .isEqualTo("413 body_too_large");
        assertThat(Http.send(stranger.signed("POST", "/v1/refunds", null, "{}").setHeader("Content-Type", "text/plain"))
                        .brief())
                .isEqualTo("415 media_type_unsupported");
        assertThat(stranger.post("/v1/refunds", null, "{").brief()).isEqualTo("401 signature_invalid");
        assertThat(shop.post("/v1/refunds", null, "{").brief()).isEqualTo("400 idempotency_key_missing");
        assertThat(shop.post("/v1/refunds", "..", "{").brief()).isEqualTo("400 idempotency_key_invalid");
        assertThat(shop.post("/v1/refunds", name, "{").brief()).isEqualTo("400 body_invalid");
        assertThat(shop.refund(name, pay, 0).brief()).isEqualTo("422 payment_unknown");
        shop.pay(pay, 100);
        assertThat(shop.refund(name, pay, 0, "EUR").brief()).isEqualTo("422 currency_mismatch");
        assertThat(shop.refund(name, pay, 0).brief()).isEqualTo("422 amount_invalid");
    }
}
