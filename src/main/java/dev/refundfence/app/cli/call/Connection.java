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

/** An authenticated HTTP client for the application. Thread-safe. */
public final class Connection {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    // Longer than the server waits for a lock or a database connection.
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    private final String url;
    private final RestClient http;

    /**
     * Creates the client without connecting.
     *
     * @param url the application's address, without a trailing slash
     * @param credentials authenticates each request
     */
    public Connection(String url, ClientHttpRequestInterceptor credentials) {
        this.url = url;
        JdkClientHttpRequestFactory factory = new JdkClientHttpRequestFactory(HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT)
                .build());
        factory.setReadTimeout(READ_TIMEOUT);
        http = RestClient.builder()
                .requestFactory(factory)
                .requestInterceptor(credentials)
                .build();
    }

    /** The application's address. */
    public String url() {
        return url;
    }

    /**
     * Sends the request once and returns the response, whatever its status.
     *
     * @throws NoResponseException if there is no response; unless the connection was refused, the request may have
     *     been carried out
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
            return Objects.requireNonNull(request.exchange((sent, response) -> read(response)));
        } catch (ResourceAccessException failure) {
            throw new NoResponseException(explain(call, failure), failure);
        }
    }

    /** Like {@link #send}, but throws {@link RefusedException} unless the response is 2xx with a JSON body. */
    public Reply sendExpectingSuccess(Call call) {
        Reply reply = send(call);
        if (reply.json().isMissingNode()) {
            throw new RefusedException(
                    url + " answered " + reply.status() + " and no JSON: is REFUNDS_URL the application's address?");
        }
        if (!reply.isSuccess()) {
            String code = reply.code().isEmpty() ? "status " + reply.status() : reply.code();
            throw new RefusedException(code + ": " + reply.detail());
        }
        return reply;
    }

    private static Reply read(ClientHttpResponse response) throws IOException {
        String body = new String(response.getBody().readAllBytes(), StandardCharsets.UTF_8);
        return new Reply(response.getStatusCode().value(), response.getHeaders(), body);
    }

    private String explain(Call call, ResourceAccessException failure) {
        return failure.getCause() instanceof ConnectException
                ? "nobody answers at " + url
                        + "; set REFUNDS_URL to where the application is, or start it with ./refunds up"
                : "no answer from " + url + " to " + call + " (" + failure.getMostSpecificCause()
                        + "); it may have been carried out, and repeating it with the same key is safe";
    }
}
