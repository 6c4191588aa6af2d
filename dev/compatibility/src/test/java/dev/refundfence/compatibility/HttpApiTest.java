package dev.refundfence.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openapitools.openapidiff.core.OpenApiCompare;
import org.openapitools.openapidiff.core.model.ChangedOpenApi;
import org.openapitools.openapidiff.core.output.ConsoleRender;

/** Compares the OpenAPI documents with the released ones. The application's tests keep them equal to what it serves. */
class HttpApiTest {
    @ParameterizedTest
    @ValueSource(strings = {"openapi.json", "operator-openapi.json"})
    void a_client_of_the_released_api_still_works(String document) throws IOException {
        ChangedOpenApi diff = OpenApiCompare.fromContents(
                asOpenApi30(Path.of("baseline", document)), asOpenApi30(Path.of("../../docs/reference", document)));
        var report = new ByteArrayOutputStream();
        new ConsoleRender().render(diff, new OutputStreamWriter(report, StandardCharsets.UTF_8));

        assertThat(diff.isCompatible())
                .withFailMessage("%s", report.toString(StandardCharsets.UTF_8))
                .isTrue();
        // openapi-diff lets an optional field go. But callers read it, and we refuse a request with an unknown field.
        assertThat(diff.getChangedSchemas())
                .flatMap(schema -> schema.getMissingProperties().keySet())
                .as("fields that were removed from %s", document)
                .isEmpty();
    }

    /** In a document of version 3.1, openapi-diff overlooks all types and all webhooks. */
    private static String asOpenApi30(Path file) throws IOException {
        ObjectNode document = (ObjectNode) new ObjectMapper().readTree(file.toFile());
        document.put("openapi", "3.0.3");
        // We write an event and the caller reads it, so the rules for a response apply.
        for (var webhook : document.path("webhooks").properties()) {
            document.withObject("/paths/~1" + webhook.getKey() + "/get")
                    .withObjectProperty("responses")
                    .withObjectProperty("200")
                    .set("content", webhook.getValue().requiredAt("/post/requestBody/content"));
        }
        return document.toString().replaceAll("\"type\":\\[(\"\\w+\"),\"null\"]", "\"type\":$1,\"nullable\":true");
    }
}
