package dev.refundfence.app.cli.submit;

import com.fasterxml.jackson.annotation.JsonInclude;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Converts records to and from single-line JSON, with snake-case names and without nulls. */
final class Json {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .changeDefaultPropertyInclusion(
                    any -> JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_NULL))
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private Json() {}

    static String write(Object record) {
        return MAPPER.writeValueAsString(record);
    }

    static ObjectNode without(String field, Object record) {
        ObjectNode fields = MAPPER.valueToTree(record);
        fields.remove(field);
        return fields;
    }

    /** Throws {@link tools.jackson.core.JacksonException} if the text cannot be parsed. */
    static <T> T read(String text, Class<T> type) {
        return MAPPER.readValue(text, type);
    }
}
