package dev.refundfence.app.cli.call;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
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

    private static final Duration SLOW_TIMEOUT = Duration.ofMinutes(15);

    private final String url;
    private final HttpClient client;
    private final RestClient http;

    /**
     * Creates the client without connecting.
     *
     * @param url the application's address, without a trailing slash
     * @param credentials authenticates each request
     */
    public Connection(String url, ClientHttpRequestInterceptor credentials) {
        this.url = url;
        client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT)
                .build();
        JdkClientHttpRequestFactory factory = new JdkClientHttpRequestFactory(client);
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
        if (!call.body().isEmpty()) {
            request.contentType(MediaType.APPLICATION_JSON).body(call.body().getBytes(StandardCharsets.UTF_8));
        }
        return exchange(call, request, null);
    }

    /**
     * Like {@link #send}, with a CSV file of any size as the body.
     *
     * @param credentials sets the headers, because an interceptor would read the body into memory
     * @param sent is told how many bytes have been sent so far
     */
    public Reply upload(Call call, Path csv, Consumer<HttpHeaders> credentials, LongConsumer sent) {
        // With its length, so that the application can tell a connection that broke from the end of the file.
        RestClient.RequestBodySpec request = slowRequest(call, credentials)
                .contentType(new MediaType("text", "csv"))
                .contentLength(csv.toFile().length())
                .body(into -> copy(csv, into, sent));
        return exchange(call, request, null);
    }

    /**
     * Like {@link #send}, for a response that takes minutes.
     *
     * @param file where the body of a success goes, in place of the reply; null to keep it in the reply
     */
    public Reply download(Call call, Consumer<HttpHeaders> credentials, @Nullable Path file) {
        return exchange(call, slowRequest(call, credentials), file);
    }

    private RestClient.RequestBodySpec slowRequest(Call call, Consumer<HttpHeaders> credentials) {
        JdkClientHttpRequestFactory factory = new JdkClientHttpRequestFactory(client);
        factory.setReadTimeout(SLOW_TIMEOUT);
        return RestClient.builder()
                .requestFactory(factory)
                .build()
                .method(HttpMethod.valueOf(call.method()))
                .uri(URI.create(url + call.path()))
                .headers(credentials);
    }

    private static void copy(Path file, OutputStream into, LongConsumer sent) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            byte[] chunk = new byte[64 * 1024];
            long total = 0;
            for (int length = bytes.read(chunk); length >= 0; length = bytes.read(chunk)) {
                into.write(chunk, 0, length);
                total += length;
                sent.accept(total);
            }
        }
    }

    private Reply exchange(Call call, RestClient.RequestBodySpec request, @Nullable Path file) {
        try {
            return Objects.requireNonNull(request.exchange((sent, response) -> read(response, file)));
        } catch (ResourceAccessException failure) {
            throw new NoResponseException(explain(call, failure), failure);
        }
    }

    /** Like {@link #send}, but throws {@link RefusedException} unless the response is 2xx with a JSON body. */
    public Reply sendExpectingSuccess(Call call) {
        return requireSuccess(send(call));
    }

    /** Throws {@link RefusedException} unless the response is 2xx with a JSON body. */
    public Reply requireSuccess(Reply reply) {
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

    private static Reply read(ClientHttpResponse response, @Nullable Path file) throws IOException {
        if (file != null && response.getStatusCode().is2xxSuccessful()) {
            Files.copy(response.getBody(), file, StandardCopyOption.REPLACE_EXISTING);
            return new Reply(response.getStatusCode().value(), response.getHeaders(), "");
        }
        String body = new String(response.getBody().readAllBytes(), StandardCharsets.UTF_8);
        return new Reply(response.getStatusCode().value(), response.getHeaders(), body);
    }

    private String explain(Call call, ResourceAccessException failure) {
        return failure.getCause() instanceof ConnectException
                ? "nobody answers at " + url
                        + "; set REFUNDS_URL to where the application is, or start it with ./refunds up"
                : "no answer from " + url + " to " + call + " (" + failure.getMostSpecificCause()
                        + "); it may have been carried out, and repeating it is safe";
    }
}
