package com.example.paper;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.refundfence.core.Bounded;
import dev.refundfence.core.Money;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.ShownRefund;
import java.io.IOException;

/** Reads Paper's JSON without guessing. */
final class PaperJson {

    private static final JsonMapper JSON = new JsonMapper();

    private PaperJson() {}

    static JsonNode parse(String body) {
        try {
            return JSON.readTree(body);
        } catch (IOException unreadable) {
            return MissingNode.getInstance();
        }
    }

    /** Describes the refund; null if a field is missing or of another type. */
    static ShownRefund refund(JsonNode json) {
        String currency = json.path("currency").asText();
        JsonNode cents = json.path("cents");
        if (!json.path("id").asText().matches("\\w{1,64}")
                || !(cents.isIntegralNumber() && cents.canConvertToLong())
                || !Money.isCurrency(currency)) {
            return null;
        }
        String state = json.path("state").asText();
        Status status = switch (state) {
            case "paid" -> Status.SUCCEEDED;
            case "in_the_tray" -> Status.PENDING;
            case "torn" -> Status.FAILED;
            default -> Status.UNKNOWN;
        };
        return new ShownRefund(
                json.path("id").asText(),
                json.path("reference").textValue(),
                json.path("payment").asText(),
                new Money(cents.asLong(), currency),
                status,
                state);
    }

    /** What may be stored. The customer's name is left out. */
    static String evidence(JsonNode json) {
        return json instanceof ObjectNode object
                ? Bounded.excerpt(object.deepCopy()
                        .retain("id", "payment", "cents", "currency", "state", "error")
                        .toString())
                : "";
    }
}
