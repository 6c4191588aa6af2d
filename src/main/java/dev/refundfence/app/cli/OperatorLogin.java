package dev.refundfence.app.cli;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.http.HttpHeaders;

/**
 * An operator's credentials and the application's address. They come from environment variables or from the local services that {@code
 * ./refunds up} started, never from arguments, which other processes can read.
 */
record OperatorLogin(String url, String name, String authorization) {

    private static final Pattern LOOPBACK_URL =
            Pattern.compile("http://(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?(/.*)?");

    /** Prefers the environment to the local services. If neither has a login, an {@link IllegalArgumentException} says what to set. */
    static OperatorLogin find(Map<String, String> environment, Path stackFolder) {
        String url = LocalStack.applicationUrl(environment, stackFolder);
        if (!url.startsWith("https://") && !LOOPBACK_URL.matcher(url).matches()) {
            throw new IllegalArgumentException(
                    "REFUNDS_URL must start with https:// unless the host is 127.0.0.1, [::1] or localhost;"
                            + " otherwise your password would be sent unencrypted");
        }
        String token = environment.getOrDefault("REFUNDS_OPERATOR_TOKEN", "").strip();
        if (!token.isEmpty()) {
            if (!token.matches("\\p{Graph}+")) {
                throw new IllegalArgumentException(
                        "REFUNDS_OPERATOR_TOKEN must contain only the access token, without the Bearer prefix");
            }
            return new OperatorLogin(url, "the owner of a token", "Bearer " + token);
        }
        String name = environment.get("REFUNDS_OPERATOR");
        String password = environment.get("REFUNDS_OPERATOR_PASSWORD");
        if (name != null && password != null) {
            return withPassword(url, name, password);
        }
        return LocalStack.findRunning(stackFolder).stream()
                .flatMap(stack -> stack.operatorLogins().stream())
                .filter(operator -> name == null || operator.name().equals(name))
                .findFirst()
                .map(operator -> withPassword(url, operator.name(), operator.secret()))
                .orElseThrow(() -> new IllegalArgumentException("no operator credentials found. Set "
                        + (name == null ? "REFUNDS_OPERATOR and " : "")
                        + "REFUNDS_OPERATOR_PASSWORD or REFUNDS_OPERATOR_TOKEN" + LocalStack.orStartOne()));
    }

    private static OperatorLogin withPassword(String url, String name, String password) {
        return new OperatorLogin(
                url, name, "Basic " + HttpHeaders.encodeBasicAuth(name, password, StandardCharsets.UTF_8));
    }

    ApiClient apiClient() {
        return new ApiClient(
                url,
                "/operator/v1",
                (headers, method, address, bodySha256) -> headers.set(HttpHeaders.AUTHORIZATION, authorization));
    }

    @Override
    public String toString() {
        return name + " at " + url;
    }
}
