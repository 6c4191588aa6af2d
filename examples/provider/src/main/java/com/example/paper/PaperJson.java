package com.example.paper;

import dev.refundfence.core.Money;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.ParsedRefund;

/** Parses the refunds in Paper's responses and webhooks. */
final class PaperJson {

    private PaperJson() {}

    /** Returns null if the id, the amount or the currency is missing or invalid. */
    static ParsedRefund parseRefund(Json json) {
        String currency = json.string("currency");
        Long cents = json.number("cents");
        if (!json.string("id").matches("\\w{1,64}") || cents == null || !Money.isCurrency(currency)) {
            return null;
        }
        String state = json.string("state");
        Status status = switch (state) {
            case "paid" -> Status.SUCCEEDED;
            case "in_the_tray" -> Status.PENDING;
            case "torn" -> Status.FAILED;
            default -> Status.UNKNOWN;
        };
        return new ParsedRefund(
                json.string("id"),
                null, // Paper has no idempotency key to show.
                json.string("payment"),
                new Money(cents, currency),
                status,
                state);
    }

    /** The fields that are stored as evidence. The customer's name is left out. */
    static String evidence(Json json) {
        return json.extract("id", "payment", "cents", "currency", "state", "error");
    }
}
