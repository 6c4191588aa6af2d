package dev.refundfence.app.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A caller of a released version must work with every later one. OrdersDocumentTest keeps today's document true. */
class ReleasedHttpApiTest {
    private static final String RECORD = "openapi.json";
    private static final JsonMapper JSON = JsonMapper.shared();

    @Test
    void the_api_keeps_what_every_release_documented() throws IOException {
        Records.recordIfAsked(RECORD, today());

        assertThat(Records.read(RECORD)).isNotEmpty();
        Records.read(RECORD)
                .forEach((version, record) -> assertThat(breaks(JSON.readTree(record), JSON.readTree(today())))
                        .as("breaks callers of %s", version)
                        .isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | /paths                                       | /v1/refunds  | {}
            true  | /components/schemas/RefundAnswer/properties  | amount_minor | {"type":"string"}
            true  | /components/schemas/RefundAnswer             | required     | []
            true  | /components/schemas/RefundEventData          | properties   | {}
            true  | /components/schemas/RefundBody               | required     | ["reason"]
            true  | /components/schemas/RefundBody/properties/payment_id | maxLength | 3
            true  | /paths/~1v1~1refunds/get/parameters/0        | required     | true
            true  | /paths/~1v1~1refunds/get                     | requestBody  | {"required":true}
            false | /paths                                       | /v1/new      | {"post":{"requestBody":{"required":true}}}
            false | /components/schemas/RefundAnswer/properties  | new          | {"type":"string"}
            false | /components/schemas/RefundBody/properties    | new          | {"type":"string","maxLength":3}
            false | /components/schemas/RefundBody               | required     | []
            false | /paths/~1v1~1refunds/get                     | summary      | "Other words"
            """)
    void only_a_change_that_a_caller_could_trip_over_is_a_break(
            boolean isBreak, String place, String name, String value) {
        JsonNode changed = JSON.readTree(today());
        ((ObjectNode) changed.at(place)).set(name, JSON.readTree(value));

        assertThat(!breaks(JSON.readTree(today()), changed).isEmpty()).isEqualTo(isBreak);
    }

    private static List<String> breaks(JsonNode released, JsonNode later) {
        return new HttpApi(released).breaksIn(new HttpApi(later));
    }

    private static String today() {
        try {
            return Files.readString(Records.HOME.resolve("docs/reference/openapi.json"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
