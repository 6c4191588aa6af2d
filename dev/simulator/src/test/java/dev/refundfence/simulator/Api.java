package dev.refundfence.simulator;

import dev.refundfence.simulator.Provider.Webhook;
import dev.refundfence.simulator.Truth.Way;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Writes what a {@link Provider} does in one brand's HTTP API, so that the product's real adapter reads every response and webhook. */
interface Api {

    record Response(int status, String body) {

        static Response ok(String body) {
            return new Response(200, body);
        }
    }

    /** A webhook on the wire. The names of its headers are in lower case. */
    record Message(Map<String, String> headers, String body) {}

    /** Stands for a response that never comes. */
    Response SILENCE = new Response(500, "{}");

    /** The adapter's settings, with {@code account} and {@code webhook-secrets}. */
    Map<String, String> settings();

    /** The ids of a payment; the first is the one that the shop registers. */
    List<String> paymentIds(int payment);

    /** The second form in which shops keep a payment's id, if this brand has one. */
    default String otherFormOfId(int payment) {
        return paymentIds(payment).getLast();
    }

    /** The id of a refund or a dispute. */
    String id(Way way, int number);

    Response answer(Provider provider, String method, String path, String query, String body);

    /** Null if this brand sends none for that change. A {@code forged} one is signed with another secret. */
    Message webhook(Webhook webhook, boolean forged);

    /** Says that the first payment's bank debit has ended. */
    default Message debitWebhook(boolean hasArrived) {
        throw new UnsupportedOperationException("this brand has no bank debits here");
    }

    /** The payment whose id is in that part of a request. */
    default int paymentIn(String text) {
        return IntStream.range(0, Truth.PAYMENTS)
                .filter(payment -> paymentIds(payment).stream().anyMatch(text::contains))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the request names no payment: " + text));
    }

    static String lastPart(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    static String decimal(long cents) {
        return BigDecimal.valueOf(cents, 2).toPlainString();
    }

    static long cents(String decimal) {
        return new BigDecimal(decimal).movePointRight(2).longValueExact();
    }
}
