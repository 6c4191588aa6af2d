package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Waits;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An operator's HTTP client. */
record OperatorHttpClient(int port, String operator, String secret) {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    record Response(int status, JsonNode body, HttpResponse<String> raw) {

        /** {@code 409 review_changed}, or {@code 201 applied}. */
        String brief() {
            String word = body.path(body.has("code") ? "code" : "status").asString("");
            return status + " " + word;
        }

        String location() {
            return raw.headers().firstValue("Location").orElseThrow();
        }

        long id() {
            return body.path("id").asLong();
        }
    }

    Response get(String path) {
        return call(request(path).GET());
    }

    Response post(String path, String body) {
        return call(request(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(body)));
    }

    Response upload(String path, String mediaType, String body) {
        return call(request(path).header("Content-Type", mediaType).POST(BodyPublishers.ofString(body)));
    }

    /** Uploads a settlement file, waits until it has a statement, and returns its id. */
    long upload(String provider, String csv) {
        Response file = upload("/operator/v1/settlements/" + provider, "text/csv", csv);
        assertThat(file.status()).as(file.body().toString()).isIn(200, 202);
        Waits.await()
                .atMost(Duration.ofMinutes(30))
                .until(() -> get("/operator/v1/settlements/" + file.id())
                        .body()
                        .path("state")
                        .asString()
                        .equals("done"));
        return file.id();
    }

    Response put(String path, String body) {
        return call(request(path).header("Content-Type", "application/json").PUT(BodyPublishers.ofString(body)));
    }

    Response refund(String key) {
        return get("/operator/v1/refunds/desk-shop/" + key);
    }

    /** The refund's present version; one that is well-formed if there is no such refund. */
    String version(String key) {
        return refund(key).body().path("version").asString("0".repeat(32));
    }

    /** Decides on the refund as it stands now. */
    Response resolve(String key, String resolution, String... more) {
        return resolveSeen(key, version(key), resolution, more);
    }

    Response resolveSeen(String key, String version, String resolution, String... more) {
        return post("/operator/v1/reviews/desk-shop/" + key + "/resolutions", resolution(version, resolution, more));
    }

    static String resolution(String version, String resolution, String... more) {
        String rest = more.length == 0 ? "" : "," + String.join(",", more);
        return "{\"resolution\":\"" + resolution + "\",\"version\":\"" + version
                + "\",\"evidence\":\"ticket 7\",\"reason\":\"seen there\"" + rest + "}";
    }

    Response approve(long id, String effect) {
        return post("/operator/v1/resolutions/" + id + "/approve", "{\"effect\":\"" + effect + "\"}");
    }

    /** Approves the proposal that waits at this path of a refund or payment, with the effect that is shown there. */
    Response approveAsShown(String path) {
        JsonNode shown = get(path).body();
        return approve(
                shown.required("proposal").asLong(), shown.required("effect").asString());
    }

    HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
        String both = operator + ":" + secret;
        return operator.isEmpty()
                ? request
                : request.header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(both.getBytes(StandardCharsets.UTF_8)));
    }

    Response call(HttpRequest.Builder request) {
        try {
            HttpResponse<String> answer = HTTP.send(request.build(), BodyHandlers.ofString());
            String text = answer.body().isEmpty() ? "{}" : answer.body();
            return new Response(answer.statusCode(), JsonMapper.shared().readTree(text), answer);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
