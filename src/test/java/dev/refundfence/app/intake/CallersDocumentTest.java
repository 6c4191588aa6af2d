package dev.refundfence.app.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.services.Folders;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The document at /v3/api-docs says what the intake does. */
@Tag("service")
@Tag("slow")
class CallersDocumentTest {

    private static IntakeFixture fixture;
    private static JsonNode document;

    @BeforeAll
    static void open() {
        fixture = IntakeFixture.shared();
        document = fixture.as(IntakeFixture.SHOP).get("/v3/api-docs").body();
    }

    @Test
    void documents_every_endpoint_and_its_errors() {
        List<String> documented = document.path("paths").properties().stream()
                .flatMap(path -> path.getValue().propertyNames().stream()
                        .map(method -> method.toUpperCase(Locale.ROOT) + " " + path.getKey()))
                .toList();

        assertThat(documented).hasSize(20).containsExactlyInAnyOrderElementsOf(served());
        assertThat(document.path("paths").findValues("responses"))
                .allSatisfy(responses -> assertThat(responses.propertyNames()).contains("200", "4XX", "5XX"));
    }

    @Test
    void committed_openapi_file_matches_served_document() throws IOException {
        Path home = Folders.home();
        String served = fixture.as(IntakeFixture.SHOP).get("/v3/api-docs").raw().body() + "\n";
        Files.writeString(home.resolve("src/target/openapi.json"), served);

        assertThat(home.resolve("docs/reference/openapi.json"))
                .as("if you changed the API: cp src/target/openapi.json docs/reference")
                .hasContent(served);
    }

    @Test
    void event_fields_match_documented_schema() {
        IntakeClient shop = fixture.as(IntakeFixture.SHOP);
        shop.pay("pay-told", 100);
        shop.refund("refund-told", "pay-told", 100);
        JsonNode data = JsonMapper.shared()
                .readTree(fixture.sql
                        .sql("SELECT payload FROM outbox_events WHERE payload LIKE '%refund-told%'")
                        .query(String.class)
                        .single());
        JsonNode schema = document.at("/components/schemas/RefundEventData");

        assertThat(data.propertyNames())
                .isSubsetOf(schema.path("properties").propertyNames())
                .containsAll(schema.path("required")
                        .valueStream()
                        .map(JsonNode::asString)
                        .toList());
    }

    @Test
    void every_endpoint_rejects_unknown_query_parameter() {
        assertThat(served()).allSatisfy(call -> {
            String[] parts = call.replaceAll("[{}]", "").split(" ");
            Response response = Http.send(fixture.as(IntakeFixture.SHOP)
                    .signed(parts[0], parts[1] + "?dry_run", null, parts[0].equals("GET") ? "" : "{}")
                    .setHeader("Content-Type", call.equals("POST /v1/batches") ? "text/csv" : "application/json"));

            assertThat(response.brief()).isEqualTo("400 parameter_invalid");
            assertThat(response.text("detail")).contains("'dry_run' is not known");
        });
    }

    @Test
    void cors_preflight_request_is_denied() throws Exception {
        HttpRequest.Builder preflight = HttpRequest.newBuilder(
                        URI.create(fixture.as(IntakeFixture.SHOP).url() + "/v1/refunds"))
                .method("OPTIONS", HttpRequest.BodyPublishers.noBody())
                .headers("Origin", "http://elsewhere", "Access-Control-Request-Method", "GET");
        HttpResponse<String> response = Http.exchange(preflight);
        assertThat(response.statusCode()).isLessThan(500);
        assertThat(response.headers().firstValue("Access-Control-Allow-Origin")).isEmpty();
    }

    private static List<String> served() {
        return fixture
                .bean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class)
                .getHandlerMethods()
                .keySet()
                .stream()
                .flatMap(mapping -> mapping.getPatternValues().stream()
                        .flatMap(path -> mapping.getMethodsCondition().getMethods().stream()
                                .map(method -> method + " " + path)))
                .filter(call -> call.contains(" /v1/"))
                .toList();
    }

    @Test
    void openapi_file_documents_filters_for_listing_refunds() {
        assertThat(document.at("/paths/~1v1~1refunds/get/parameters").findValuesAsString("name"))
                .contains("state", "payment_id", "provider", "limit", "cursor");
    }

    @Test
    void documented_examples_return_documented_responses() {
        IntakeClient shop = fixture.as(IntakeFixture.SHOP);
        Response payment = shop.put("/v1/payments/pay-1001", example("PaymentBody"));
        Response refund = shop.post("/v1/refunds", "refund-7731", example("RefundBody"));

        assertThat(document.at("/paths/~1v1~1refunds/post").findValuesAsString("$ref"))
                .contains("#/components/schemas/RefundBody", "#/components/schemas/RefundResponse");
        assertThat(payment.status()).isEqualTo(201);
        assertThat(refund.status()).isEqualTo(201);
        assertThat(refund.body().propertyNames())
                .isSubsetOf(document.at("/components/schemas/RefundResponse/properties")
                        .propertyNames());
    }

    private static String example(String schema) {
        return document.at("/components/schemas/" + schema + "/example").toString();
    }
}
