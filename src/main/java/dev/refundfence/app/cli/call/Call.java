package dev.refundfence.app.cli.call;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP request.
 *
 * @param method in upper case
 * @param path starts with a slash; percent-encoded, including any query
 * @param body JSON; empty for none
 */
public record Call(String method, String path, String body) {

    /** Creates a GET request. */
    public static Call get(String path) {
        return new Call("GET", path, "");
    }

    /** Percent-encodes a path segment or parameter value. */
    public static String part(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Returns {@code &name=value} to append to a query; empty if the value is null. */
    public static String parameter(String name, @Nullable String value) {
        return value == null ? "" : "&" + name + "=" + part(value);
    }

    @Override
    public String toString() {
        return method + " " + path;
    }
}
