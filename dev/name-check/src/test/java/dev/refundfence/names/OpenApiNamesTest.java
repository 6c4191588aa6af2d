package dev.refundfence.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class OpenApiNamesTest {

    private final JsonNode document = JsonMapper.shared().readTree(Path.of("../../docs/reference/openapi.json"));

    @ParameterizedTest
    @CsvSource({
        "/components/schemas/RefundBody/properties,      reason,       RefundBody.reason",
        "/components/schemas/RefundResponse/properties,  failure_code, RefundResponse.failure_code",
        "/components/schemas/RefundEventData/properties, failure_code, RefundEventData.failure_code",
        "/components/schemas/Transition/properties,      cause,        Transition.cause",
        "/paths/~1v1~1refunds,                           post,         POST /v1/refunds"
    })
    void removed_name_is_reported_alone_even_if_it_exists_elsewhere(String parent, String name, String label) {
        JsonNode changed = document.deepCopy();
        ((ObjectNode) changed.requiredAt(parent)).remove(name);

        assertThat(lostAfter(_ -> changed.toString())).containsExactly(label);
    }

    @Test
    void changed_type_is_reported() {
        JsonNode changed = document.deepCopy();
        changed.withObject("/components/schemas/RefundResponse/properties/amount_minor")
                .put("type", "string");

        assertThat(lostAfter(_ -> changed.toString())).containsExactly("RefundResponse.amount_minor");
    }

    @Test
    void renamed_enum_values_are_reported() {
        assertThat(lostAfter(
                        json -> json.replace("\"external.recorded\"", "\"a\"").replace("\"already_sent\"", "\"b\"")))
                .containsExactly("OutflowEvent.type.external.recorded", "already_sent");
    }

    @Test
    void names_that_are_never_sent_may_change() {
        assertThat(lostAfter(json -> json.replace("RefundBody", "NewRefund").replace("{paymentId}", "{id}")))
                .isEmpty();
    }

    private Set<String> lostAfter(UnaryOperator<String> change) {
        var old = new Names();
        var current = new Names();
        OpenApiNames.collect(document.toString(), "", old);
        OpenApiNames.collect(change.apply(document.toString()), "", current);
        return old.missingFrom(current);
    }
}
