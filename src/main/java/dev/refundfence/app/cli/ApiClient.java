package dev.refundfence.app.cli;

import dev.refundfence.core.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/**
 * The commands' HTTP client for the API of callers (services that request refunds) or of operators (people). Paths are relative to that
 * API, start with a slash or a question mark, and are percent-encoded. Thread-safe.
 *
 * <p>Every request is sent once. If no response arrives, {@link NoResponseException} is thrown, and the application may
 * still have processed the request. The methods that return JSON also check it with {@link #requireSuccess}.
 */
final class ApiClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    // Longer than the server waits for a lock or a database connection.
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(15);

    private static final JsonMapper SNAKE_CASE = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .build();

    /** Authenticates a request with a caller's signature, or with an operator's password or token. */
    interface Credentials {
        /** Sets the request's headers. {@code bodySha256} is null if the request has no body. */
        void addTo(HttpHeaders headers, HttpMethod method, URI address, byte @Nullable [] bodySha256);
    }

    private final String url;
    private final String basePath;
    private final Credentials credentials;
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT)
            .build();

    /** {@code url} is the application's address, without a trailing slash. */
    ApiClient(String url, String basePath, Credentials credentials) {
        this.url = url;
        this.basePath = basePath;
        this.credentials = credentials;
    }

    /** A client for the operator API, with the login from environment variables or from the services that {@code ./refunds up} started. */
    static ApiClient forOperator() {
        return OperatorLogin.find(System.getenv(), LocalStack.folder()).apiClient();
    }

    /** A client for the callers' API, with the login from environment variables or from the services that {@code ./refunds up} started. */
    static ApiClient forCaller() {
        return CallerLogin.find(System.getenv(), LocalStack.folder()).apiClient();
    }

    static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Converts a response's JSON to the record that the API has made it from. */
    static <T> T read(JsonNode json, Class<T> type) {
        return SNAKE_CASE.treeToValue(json, type);
    }

    JsonNode get(String path) {
        return requireSuccess(send(HttpMethod.GET, path, null));
    }

    JsonNode post(String path, @Nullable Map<String, Object> body) {
        return requireSuccess(send(HttpMethod.POST, path, body));
    }

    /** Like {@link #post}, for a request that may take minutes. */
    JsonNode postAndWait(String path, Map<String, Object> body) {
        return requireSuccess(send(HttpMethod.POST, path, body, LONG_TIMEOUT));
    }

    JsonNode put(String path, Map<String, Object> body) {
        return requireSuccess(send(HttpMethod.PUT, path, body));
    }

    /** Sends {@code body} as JSON, or no body if it is null. Returns the response whatever its status. */
    Response send(HttpMethod method, String path, @Nullable Map<String, Object> body) {
        return send(method, path, body, READ_TIMEOUT);
    }

    private Response send(HttpMethod method, String path, @Nullable Map<String, Object> body, Duration timeout) {
        byte[] json = body == null ? null : JsonMapper.shared().writeValueAsBytes(body);
        var request = newRequest(method, path, json == null ? null : Sha256.digest(json), timeout);
        if (json != null) {
            request.contentType(MediaType.APPLICATION_JSON).body(json);
        }
        return exchange(method, path, request, null);
    }

    /** Posts a CSV file of any size. {@code progress} receives the number of bytes that were sent so far. */
    Response upload(String path, InputFile csv, LongConsumer progress) throws IOException {
        // The Content-Length lets the application tell a broken connection from the end of the file.
        var request = newRequest(HttpMethod.POST, path, csv.sha256(), LONG_TIMEOUT)
                .contentType(new MediaType("text", "csv"))
                .contentLength(csv.size())
                .body(into -> copyWithProgress(csv.path(), into, progress));
        return exchange(HttpMethod.POST, path, request, null);
    }

    /** A GET that may take minutes. If {@code file} is not null, a 2xx response's body is written there instead of being returned. */
    Response download(String path, @Nullable Path file) {
        return exchange(HttpMethod.GET, path, newRequest(HttpMethod.GET, path, null, LONG_TIMEOUT), file);
    }

    /** Returns the response's JSON. Throws {@link RejectedException} unless the status is 2xx and the body is JSON. */
    JsonNode requireSuccess(Response response) {
        JsonNode json = response.json();
        if (json.isMissingNode()) {
            throw new RejectedException(url + " returned status " + response.status()
                    + " without JSON; check that REFUNDS_URL is the application's address");
        }
        if (!response.isSuccess()) {
            String code = response.code().isEmpty() ? "status " + response.status() : response.code();
            throw new RejectedException(code + ": " + response.detail());
        }
        return json;
    }

    private RestClient.RequestBodySpec newRequest(
            HttpMethod method, String path, byte @Nullable [] bodySha256, Duration timeout) {
        URI address = URI.create(url + basePath + path);
        JdkClientHttpRequestFactory factory = new JdkClientHttpRequestFactory(http);
        factory.setReadTimeout(timeout);
        return RestClient.builder()
                .requestFactory(factory)
                .build()
                .method(method)
                .uri(address)
                .headers(headers -> credentials.addTo(headers, method, address, bodySha256));
    }

    private static void copyWithProgress(Path file, OutputStream into, LongConsumer progress) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            byte[] chunk = new byte[64 * 1024];
            long total = 0;
            for (int length = bytes.read(chunk); length >= 0; length = bytes.read(chunk)) {
                into.write(chunk, 0, length);
                total += length;
                progress.accept(total);
            }
        }
    }

    private Response exchange(HttpMethod method, String path, RestClient.RequestBodySpec request, @Nullable Path file) {
        try {
            return Objects.requireNonNull(request.exchange((sent, received) -> readResponse(received, file)));
        } catch (ResourceAccessException failure) {
            String message = failure.getCause() instanceof ConnectException
                    ? "cannot connect to " + url + "; set REFUNDS_URL to the application's address"
                            + LocalStack.orStartOne()
                    : "no response from " + url + " to " + method + " " + basePath + path + " ("
                            + failure.getMostSpecificCause()
                            + "); the request may have been processed, and it is safe to repeat";
            throw new NoResponseException(message, failure);
        }
    }

    private static Response readResponse(ClientHttpResponse response, @Nullable Path file) throws IOException {
        int status = response.getStatusCode().value();
        if (file != null && response.getStatusCode().is2xxSuccessful()) {
            Files.copy(response.getBody(), file, StandardCopyOption.REPLACE_EXISTING);
            return new Response(status, "");
        }
        return new Response(status, new String(response.getBody().readAllBytes(), StandardCharsets.UTF_8));
    }
}
