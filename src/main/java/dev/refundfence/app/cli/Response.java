package dev.refundfence.app.cli;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

record Response(int status, String body) {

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

    /** The stable error code of a problem response (RFC 9457); empty if the body has none. */
    String code() {
        return json().path("code").asString("");
    }

    /** The explanation in a problem response; empty if the body has none. */
    String detail() {
        return json().path("detail").asString("");
    }
}
