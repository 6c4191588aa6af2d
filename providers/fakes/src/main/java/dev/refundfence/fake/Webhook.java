package dev.refundfence.fake;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;

/** A signed webhook. The names of its headers are in lower case. */
public record Webhook(Map<String, String> headers, String body) {

    /** Posts the webhook once, and returns the HTTP status; zero if no response came. */
    public int postTo(HttpClient client, URI address) throws InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(address)
                .timeout(Duration.ofSeconds(10))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body));
        headers.forEach(request::setHeader);
        try {
            return client.send(request.build(), HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        } catch (IOException unreachable) {
            return 0;
        }
    }

    public static String hexHmac(String secret, String text) {
        return HexFormat.of().formatHex(Crypto.hmacSha256(secret.getBytes(StandardCharsets.UTF_8), text));
    }
}
