package dev.refundfence.app.reviews;

import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Writes the operator API's JSON: snake-case names, with null fields included. */
final class OperatorJson {

    private static final JsonMapper JSON = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .build();

    private OperatorJson() {}

    static String write(Object value) {
        return JSON.writeValueAsString(value);
    }

    /** One JSON object with the fields of both. */
    static ObjectNode merge(Object first, Object second) {
        ObjectNode both = JSON.valueToTree(first);
        return both.setAll(JSON.<ObjectNode>valueToTree(second));
    }
}
