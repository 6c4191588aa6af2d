package dev.refundfence.app.support;

import dev.refundfence.fake.Webhook;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends the tests' HTTP requests. It keeps no cookies and follows no redirects. */
public final class Http {

    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Http() {}

    /** A response with a JSON body. An empty body is read as an empty object. */
    public record Response(int status, JsonNode body, HttpResponse<String> raw) {

        /** The HTTP status with the body's code, status or state: {@code 409 in_progress}, {@code 201 applied} or {@code 201 ready}. */
        public String brief() {
            if (body.has("code")) {
                return status + " " + text("code");
            }
            return status + " " + text(body.has("status") ? "status" : "state");
        }

        public String location() {
            return raw.headers().firstValue("Location").orElseThrow();
        }

        public long id() {
            return body.path("id").asLong();
        }

        public String text(String field) {
            return body.path(field).asString("");
        }
    }

    /** Sends a request whose response must be JSON or empty. */
    public static Response send(HttpRequest.Builder request) {
        HttpResponse<String> response = exchange(request);
        String json = response.body().isEmpty() ? "{}" : response.body();
        return new Response(response.statusCode(), JsonMapper.shared().readTree(json), response);
    }

    /** Sends a request whose response may be any text. Throws {@link UncheckedIOException} if no whole response arrives. */
    public static HttpResponse<String> exchange(HttpRequest.Builder request) {
        try {
            return CLIENT.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Sends a provider's webhook. Returns the HTTP status, or 0 if there was no response. */
    public static int post(Webhook webhook, URI address) {
        try {
            return webhook.postTo(CLIENT, address);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static IllegalStateException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new IllegalStateException(cause);
    }
}
