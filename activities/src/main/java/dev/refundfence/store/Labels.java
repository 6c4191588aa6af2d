package dev.refundfence.store;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A caller's own labels, as the JSON object that {@code refund_jobs.metadata} holds. */
final class Labels {

    private Labels() {}

    /** Null when there are none. */
    static @Nullable String text(Map<String, String> labels) {
        if (labels.isEmpty()) {
            return null;
        }
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        labels.forEach(object::put);
        return object.toString();
    }
}
