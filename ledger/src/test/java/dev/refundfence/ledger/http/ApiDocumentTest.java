package dev.refundfence.ledger.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.book.Rejection.Reason;
import dev.refundfence.ledger.http.LedgerClient.Response;
import java.net.http.HttpRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;

/** The document at /v3/api-docs says what the controllers do. */
@Tag("service")
class ApiDocumentTest {

    private final TestLedger ledger = TestLedger.shared();
    private final JsonNode document = get(ledger, "/v3/api-docs").body();

    private static Response get(TestLedger ledger, String path) {
        return LedgerClient.send(HttpRequest.newBuilder(ledger.at(path)));
    }

    private static Stream<String> calls(RequestMappingInfo mapping) {
        return mapping.getPatternValues().stream()
                .flatMap(path ->
                        mapping.getMethodsCondition().getMethods().stream().map(method -> method + " " + path));
    }

    private Stream<JsonNode> operations() {
        return document.path("paths").values().stream().flatMap(path -> path.values().stream());
    }

    @Test
    void openapi_document_lists_exactly_the_implemented_endpoints() {
        List<String> documented = document.path("paths").properties().stream()
                .flatMap(path -> path.getValue().propertyNames().stream()
                        .map(method -> method.toUpperCase(Locale.ROOT) + " " + path.getKey()))
                .toList();
        List<String> served = ledger.beans(RequestMappingHandlerMapping.class).stream()
                .flatMap(mapping -> mapping.getHandlerMethods().keySet().stream())
                .flatMap(ApiDocumentTest::calls)
                .filter(call -> call.contains(" /ledger/v1/"))
                .toList();
        assertThat(documented).containsExactlyInAnyOrderElementsOf(served).hasSizeGreaterThan(5);
    }

    @Test
    void documents_all_endpoint_summaries_and_error_codes() {
        assertThat(operations()).allMatch(operation -> operation.has("summary"));
        assertThat(document.at("/components/schemas/Problem/properties/code/enum")
                        .values())
                .map(JsonNode::asString)
                .containsExactlyInAnyOrderElementsOf(Stream.of(RequestProblem.values(), Reason.values())
                        .<ProblemCode>flatMap(Arrays::stream)
                        .map(ProblemCode::word)
                        .toList());
    }

    @Test
    void openapi_schema_lists_response_fields_under_their_json_names() {
        JsonNode schema = document.at("/components/schemas/EntryResult");
        assertThat(schema.path("properties").propertyNames()).contains("refunded_minor", "ref_tx");
        assertThat(schema.path("required").values())
                .extracting(JsonNode::asString)
                .contains("tx_id")
                .doesNotContain("ref_tx");
        assertThat(schema.at("/properties/status/enum").values())
                .extracting(JsonNode::asString)
                .contains("EXCEEDS_REFUNDABLE");
    }
}
