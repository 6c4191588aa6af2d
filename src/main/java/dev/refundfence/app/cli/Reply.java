package dev.refundfence.app.cli;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** An HTTP response from the application. */
record Reply(int status, String body) {

    /** Whether the status is 2xx. */
    boolean isSuccess() {
        return status >= 200 && status < 300;
    }

    /** The parsed body; a missing node if it is not JSON. */
    JsonNode json() {
        try {
            return JsonMapper.shared().readTree(body);
        } catch (JacksonException foreign) {
            return MissingNode.getInstance();
        }
    }

    /** The problem's stable code (RFC 9457); empty if the body has none. */
    String code() {
        return json().path("code").asString("");
    }

    /** The problem's detail message; empty if the body has none. */
    String detail() {
        return json().path("detail").asString("");
    }
}
