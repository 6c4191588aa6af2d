package dev.refundfence.app.cli.call;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;

/** The application over HTTP, for somebody who has a name there. Thread-safe. */
public final class Connection {

    private static final Duration CONNECT = Duration.ofSeconds(5);

    // Longer than a request waits there for a lock or for the database's connection.
    private static final Duration ANSWER = Duration.ofSeconds(30);

    private final String url;
    private final RestClient http;

    /**
     * Connects to nothing yet.
     *
     * @param url where the application is, without a slash at the end
     * @param credentials puts into each request who asks
     */
    public Connection(String url, ClientHttpRequestInterceptor credentials) {
        this.url = url;
        JdkClientHttpRequestFactory factory = new JdkClientHttpRequestFactory(HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT)
                .build());
        factory.setReadTimeout(ANSWER);
        http = RestClient.builder()
                .requestFactory(factory)
                .requestInterceptor(credentials)
                .build();
    }

    /** Where the application is. */
    public String url() {
        return url;
    }

    /**
     * Sends the request once and gives whatever came back.
     *
     * @throws NoResponseException if nothing came back; unless nobody answers there at all, the request may have been carried out
     */
    public Reply send(Call call) {
        RestClient.RequestBodySpec request =
                http.method(HttpMethod.valueOf(call.method())).uri(URI.create(url + call.path()));
        if (call.key() != null) {
            request.header("Idempotency-Key", call.key());
        }
        if (!call.body().isEmpty()) {
            request.contentType(MediaType.APPLICATION_JSON).body(call.body().getBytes(StandardCharsets.UTF_8));
        }
        try {
            return Objects.requireNonNull(request.exchange((sent, heard) -> read(heard)));
        } catch (ResourceAccessException away) {
            throw new NoResponseException(explain(call, away), away);
        }
    }

    /** The good answer to a request; throws a {@link RefusedException} for any other, and as {@link #send} does. */
    public Reply ask(Call call) {
        Reply reply = send(call);
        if (reply.json().isMissingNode()) {
            throw new RefusedException(
                    url + " answered " + reply.status() + " and no JSON: is REFUNDS_URL the application's address?");
        }
        if (!reply.isGood()) {
            String code = reply.code().isEmpty() ? "status " + reply.status() : reply.code();
            throw new RefusedException(code + ": " + reply.detail());
        }
        return reply;
    }

    private static Reply read(ClientHttpResponse answer) throws IOException {
        String body = new String(answer.getBody().readAllBytes(), StandardCharsets.UTF_8);
        return new Reply(answer.getStatusCode().value(), answer.getHeaders(), body);
    }

    private String explain(Call call, ResourceAccessException away) {
        return away.getCause() instanceof ConnectException
                ? "nobody answers at " + url
                        + "; set REFUNDS_URL to where the application is, or start it with ./refunds up"
                : "no answer from " + url + " to " + call + " (" + away.getMostSpecificCause()
                        + "); whether it was carried out is not known, and the same again with the same key is safe";
    }
}
