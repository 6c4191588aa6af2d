package dev.refundfence.app.reviews;

import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** What the desk shows: names in snake case, and every field there, also one that says nothing. */
final class OperatorJson {

    private static final JsonMapper JSON = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .build();

    private OperatorJson() {}

    static String write(Object value) {
        return JSON.writeValueAsString(value);
    }
}
