package dev.refundfence.app.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.RawRequest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.services.Folders;
import dev.refundfence.services.StackOperators.Operator;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * Asks every route as every kind of sender, and compares the answers with {@code access-matrix.txt}. So a change of who may do what shows
 * in a review as a changed line. Ids are unknown and bodies are empty, so a request that gets through changes nothing.
 */
@EndToEndTest
@Tag("slow")
class AccessMatrixIT {
    private static final String URL = SharedStack.STACK.applicationUrl();
    private static final String MANAGEMENT_PORT = "management port";
    private static final String PLAIN_TEXT = "text/plain";

    /** Paths without a controller of ours, and one path of each kind, which is asked with every method. */
    private static final List<String> SAMPLES = List.of(
            "/",
            "/none",
            "/error",
            "/v1/none",
            "/v1/refunds",
            "/v3/api-docs",
            "/webhooks/stripe",
            "/operator/none",
            "/operator/v1/none",
            "/operator/v1/reviews",
            "/operator/v1/api-docs",
            "/desk/none",
            "/desk/batches",
            "/desk/login/none",
            "/desk/static/htmx.min.js",
            "/actuator/health/liveness");

    private final String loginPage = RawRequest.call(URL, "GET /desk/login", "Accept: text/html");
    private final String csrfCookie = find("(desk-csrf=[^;]+)", loginPage);
    private final String csrfToken = find("name=\"_csrf\" value=\"([^\"]+)", loginPage);

    @Autowired
    @Qualifier("requestMappingHandlerMapping")
    private RequestMappingHandlerMapping routes;

    /** {@code variant}: {@link #MANAGEMENT_PORT}, {@link #PLAIN_TEXT} or empty. */
    private record Call(String method, String pattern, String variant) {

        String path() {
            return pattern.replaceAll("\\{\\w+:(\\w+)\\|[^}]*}", "$1").replaceAll("\\{[^}]+}|\\*\\*", "999999999");
        }

        @Override
        public String toString() {
            return method + " " + pattern + (variant.isEmpty() ? "" : " (" + variant + ")");
        }
    }

    @Test
    void every_route_enforces_expected_access_per_role() throws IOException, InterruptedException {
        Map<String, Function<Call, HttpRequest.Builder>> senders = senders();
        StringBuilder matrix = new StringBuilder("Senders: " + String.join(" ", senders.keySet()) + "\n");
        for (Call call : calls()) {
            Map<String, List<String>> sendersByAnswer = new LinkedHashMap<>();
            for (var sender : senders.entrySet()) {
                sendersByAnswer
                        .computeIfAbsent(answer(sender.getValue().apply(call)), any -> new ArrayList<>())
                        .add(sender.getKey());
            }
            matrix.append(row(call, sendersByAnswer));
        }
        Files.writeString(Folders.home().resolve("src/target/access-matrix.txt"), matrix);

        assertThat(Folders.home().resolve("src/test/resources/access-matrix.txt"))
                .as("if each difference is meant: cp src/target/access-matrix.txt src/test/resources")
                .hasContent(matrix.toString());
    }

    /** The answer to the first sender, who has no credentials, and then whoever gets another. */
    private static String row(Call call, Map<String, List<String>> sendersByAnswer) {
        return call + ": " + sendersByAnswer.keySet().iterator().next()
                + sendersByAnswer.entrySet().stream()
                        .skip(1)
                        .map(other -> " | " + String.join(" ", other.getValue()) + ": " + other.getKey())
                        .collect(Collectors.joining())
                + "\n";
    }

    private Set<Call> calls() {
        Set<Call> calls = new TreeSet<>(Comparator.comparing(Call::pattern).thenComparing(Call::toString));
        routes.getHandlerMethods().keySet().forEach(route -> {
            for (String pattern : route.getPatternValues()) {
                Stream.of("GET", "POST").forEach(method -> calls.add(new Call(method, pattern, "")));
                route.getMethodsCondition().getMethods().stream()
                        .map(Enum::name)
                        .filter(method -> !method.equals("GET") && !pattern.startsWith("/desk"))
                        .forEach(method -> calls.addAll(
                                List.of(new Call(method, pattern, ""), new Call(method, pattern, PLAIN_TEXT))));
            }
        });
        for (String method : List.of("GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS")) {
            SAMPLES.forEach(path -> calls.add(new Call(method, path, "")));
            Stream.of("/actuator/health/liveness", "/actuator/info", "/actuator/env")
                    .forEach(path -> calls.add(new Call(method, path, MANAGEMENT_PORT)));
        }
        // It would count as a failed login, of which other tests need some.
        calls.remove(new Call("POST", "/desk/login", ""));
        return calls;
    }

    private Map<String, Function<Call, HttpRequest.Builder>> senders() {
        Map<String, Function<Call, HttpRequest.Builder>> senders = new LinkedHashMap<>();
        senders.put("nobody", call -> request(call, null));
        senders.put("bad-signature", call -> request(call, SharedStack.SECRET + "another"));
        senders.put("bad-bearer", with("Authorization: Bearer " + SharedStack.SECRET));
        senders.put("bad-basic", with("Authorization: Basic unreadable!"));
        senders.put("bad-session", with("Cookie: desk-session=forged"));
        senders.put("caller-signed", call -> request(call, SharedStack.SECRET + "mover"));
        senders.put("caller-bearer", with("Authorization: Bearer " + SharedStack.BEARER_KEY));
        for (Operator operator :
                List.of(SharedStack.VIEWER, SharedStack.REVIEWER, SharedStack.APPROVER, SharedStack.LIMITED)) {
            senders.put(operator.name(), with(RawRequest.password(operator)));
            senders.put(operator.name() + "-session", with(RawRequest.session(URL, operator)));
        }
        return senders;
    }

    private Function<Call, HttpRequest.Builder> with(String header) {
        String[] parts = header.split(": ", 2);
        String value = parts[0].equals("Cookie") ? parts[1] + "; " + csrfCookie : parts[1];
        return call -> request(call, null).setHeader(parts[0], value);
    }

    /** {@code secret}: the one to sign with; null for no signature. */
    private HttpRequest.Builder request(Call call, String secret) {
        String url = call.variant().equals(MANAGEMENT_PORT) ? SharedStack.STACK.applicationManagementUrl() : URL;
        boolean isForm = call.pattern().startsWith("/desk");
        String fields = isForm ? "_csrf=" + csrfToken : "{}";
        String body = call.method().startsWith("P") ? fields : "";
        String type = isForm ? "application/x-www-form-urlencoded" : "application/json";
        HttpRequest.Builder request = secret == null
                ? HttpRequest.newBuilder(URI.create(url + call.path()))
                        .method(call.method(), HttpRequest.BodyPublishers.ofString(body))
                : new IntakeClient(url, "mover", secret).signed(call.method(), call.path(), null, body);
        boolean isFile = call.pattern().matches(".*/v1/(batches|settlements/\\{provider})");
        return request.setHeader("Cookie", csrfCookie)
                .setHeader("Content-Type", call.variant().equals(PLAIN_TEXT) ? PLAIN_TEXT : isFile ? "text/csv" : type);
    }

    /** The status, with a problem's code, an error page's title or a redirect's target. */
    private String answer(HttpRequest.Builder request) {
        HttpResponse<String> response = Http.exchange(request);
        String detail = response.statusCode() < 400
                ? response.headers()
                        .firstValue("Location")
                        .orElse("")
                        .replace(URL, "")
                        .replaceFirst("\\?.*", "")
                : find("(?:\"code\" ?: ?\"|<h1[^>]*>)([^\"<]+)", response.body());
        return (response.statusCode() + " " + detail).strip();
    }

    private static String find(String group, String text) {
        Matcher found = Pattern.compile(group).matcher(text);
        return found.find() ? found.group(1) : "";
    }
}
