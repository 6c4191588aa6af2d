package dev.refundfence.app.orders;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.orders.OrdersCaller.Response;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;

/** The document at /v3/api-docs says what the intake does. */
@Tag("service")
class OrdersDocumentTest {

    private static IntakeFixture fixture;
    private static JsonNode document;

    @BeforeAll
    static void open() {
        fixture = IntakeFixture.shared();
        document = fixture.as(IntakeFixture.SHOP).get("/v3/api-docs").body();
    }

    @Test
    void every_call_is_in_the_document_with_its_refusals_and_no_other() {
        List<String> documented = document.path("paths").properties().stream()
                .flatMap(path -> path.getValue().propertyNames().stream()
                        .map(method -> method.toUpperCase(Locale.ROOT) + " " + path.getKey()))
                .toList();

        assertThat(documented).hasSize(8).containsExactlyInAnyOrderElementsOf(served());
        assertThat(document.findValues("responses"))
                .allSatisfy(responses -> assertThat(responses.propertyNames()).contains("200", "4XX", "5XX"));
    }

    @Test
    void every_call_refuses_an_unknown_query_parameter_by_name() {
        assertThat(served()).allSatisfy(call -> {
            String[] parts = call.replaceAll("[{}]", "").split(" ");
            Response response = OrdersCaller.send(fixture.as(IntakeFixture.SHOP)
                    .signed(parts[0], parts[1] + "?dry_run", null, parts[0].equals("GET") ? "" : "{}"));

            assertThat(response.brief()).isEqualTo("400 parameter_invalid");
            assertThat(response.text("detail")).contains("'dry_run' is not known");
        });
    }

    @Test
    void a_browsers_preflight_request_is_allowed_nothing() throws Exception {
        HttpRequest preflight = HttpRequest.newBuilder(
                        URI.create(fixture.as(IntakeFixture.SHOP).url() + "/v1/refunds"))
                .method("OPTIONS", HttpRequest.BodyPublishers.noBody())
                .headers("Origin", "http://elsewhere", "Access-Control-Request-Method", "GET")
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<Void> response = client.send(preflight, HttpResponse.BodyHandlers.discarding());
            assertThat(response.statusCode()).isLessThan(500);
            assertThat(response.headers().firstValue("Access-Control-Allow-Origin"))
                    .isEmpty();
        }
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
    void query_of_the_list_is_described_as_it_is_sent() {
        assertThat(document.at("/paths/~1v1~1refunds/get/parameters").findValuesAsString("name"))
                .contains("state", "payment_id", "provider", "limit", "cursor");
    }

    @Test
    void examples_are_taken_and_answered_as_documented() {
        OrdersCaller shop = fixture.as(IntakeFixture.SHOP);
        Response payment = shop.put("/v1/payments/pay-1001", example("PaymentBody"));
        Response refund = shop.post("/v1/refunds", "refund-7731", example("RefundBody"));

        assertThat(document.at("/paths/~1v1~1refunds/post").findValuesAsString("$ref"))
                .contains("#/components/schemas/RefundBody", "#/components/schemas/RefundAnswer");
        assertThat(payment.status()).isEqualTo(201);
        assertThat(refund.status()).isEqualTo(201);
        assertThat(refund.body().propertyNames())
                .isSubsetOf(document.at("/components/schemas/RefundAnswer/properties")
                        .propertyNames());
    }

    private static String example(String schema) {
        return document.at("/components/schemas/" + schema + "/example").toString();
    }
}
