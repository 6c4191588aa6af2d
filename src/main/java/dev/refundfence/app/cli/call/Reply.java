package dev.refundfence.app.cli.call;

import org.springframework.http.HttpHeaders;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * An HTTP response from the application.
 *
 * @param status the HTTP status
 * @param headers the response headers
 * @param body the raw body; empty for none
 */
public record Reply(int status, HttpHeaders headers, String body) {

    /** Whether the status is 2xx. */
    public boolean isSuccess() {
        return status >= 200 && status < 300;
    }

    /** The parsed body; a missing node if it is not JSON. */
    public JsonNode json() {
        try {
            return JsonMapper.shared().readTree(body);
        } catch (JacksonException foreign) {
            return MissingNode.getInstance();
        }
    }

    /** The problem's stable code (RFC 9457); empty if the body has none. */
    public String code() {
        return json().path("code").asString("");
    }

    /** The problem's detail message; empty if the body has none. */
    public String detail() {
        return json().path("detail").asString("");
    }
}
