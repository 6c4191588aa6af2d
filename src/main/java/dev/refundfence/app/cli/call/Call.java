package dev.refundfence.app.cli.call;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * One request.
 *
 * @param method in capitals
 * @param path from the first slash on, percent-encoded, with the query if there is one
 * @param key the header {@code Idempotency-Key}; null for none
 * @param body JSON; empty for none
 */
public record Call(String method, String path, @Nullable String key, String body) {

    /** A request that only looks. */
    public static Call get(String path) {
        return new Call("GET", path, null, "");
    }

    /** One part of a path or the value of a parameter, whatever it holds. */
    public static String part(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** {@code &name=value} for the end of a query; empty if there is no value. */
    public static String parameter(String name, @Nullable String value) {
        return value == null ? "" : "&" + name + "=" + part(value);
    }

    /** For people. */
    @Override
    public String toString() {
        return method + " " + path;
    }
}
