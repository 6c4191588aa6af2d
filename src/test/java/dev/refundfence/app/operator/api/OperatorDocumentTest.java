package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http;
import dev.refundfence.services.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

/** The operator API's OpenAPI document says what that API does, and only operators get it. */
@Tag("service")
@Tag("slow")
class OperatorDocumentTest {

    private static final String PATH = "/operator/v1/api-docs";

    private final ReviewApiFixture fixture = ReviewApiFixture.shared();
    private final Http.Response served = fixture.as("vera").get(PATH);

    @Test
    void committed_openapi_file_matches_served_document() throws IOException {
        Path home = Folders.home();
        Files.writeString(
                home.resolve("src/target/operator-openapi.json"), served.raw().body() + "\n");

        assertThat(home.resolve("docs/reference/operator-openapi.json"))
                .as("if you changed the API: cp src/target/operator-openapi.json docs/reference")
                .hasContent(served.raw().body() + "\n");
    }

    @Test
    void test_setup_includes_every_controller_of_the_operator_api() {
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AnnotationTypeFilter(RestController.class));

        assertThat(scanner.findCandidateComponents(getClass().getPackageName()))
                .isNotEmpty()
                .allSatisfy(controller -> assertThat(fixture.bean(Class.forName(controller.getBeanClassName())))
                        .isNotNull());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".yaml"})
    void openapi_document_requires_login(String ending) {
        assertThat(new DeskShopOperator(fixture.port(), "", "")
                        .get(PATH + ending)
                        .status())
                .isEqualTo(401);
    }

    @Test
    void every_endpoint_in_openapi_document_has_description() {
        assertThat(served.body().required("paths").findParents("operationId"))
                .isNotEmpty()
                .allSatisfy(request ->
                        assertThat(request.path("description").asString("")).isNotBlank());
    }

    @Test
    void response_fields_match_documented_schema() {
        String key = fixture.lookedUp(900, "TWD");
        DeskShopOperator vera = fixture.as("vera");

        assertMatches("RefundResponse", vera.refund(key).body());
        assertMatches("Refund", vera.refund(key).body().required("refund"));
        assertMatches(
                "PaymentResponse",
                vera.get("/operator/v1/payments/desk-shop/pay-" + key).body());
        assertMatches("ListedReview", vera.get("/operator/v1/reviews").body().requiredAt("/items/0"));
    }

    private void assertMatches(String name, JsonNode response) {
        JsonNode schema = served.body().requiredAt("/components/schemas/" + name);
        List<String> required = schema.required("required")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
        assertThat(response.propertyNames())
                .isSubsetOf(schema.path("properties").propertyNames())
                .containsAll(required);
    }
}
