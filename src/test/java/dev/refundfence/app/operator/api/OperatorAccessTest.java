package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.core.annotation.AnnotatedElementUtils.findMergedAnnotation;

import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.Http.Response;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.stereotype.Controller;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.RequestMapping;

/** Requests that every operator route rejects, over real HTTP. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class OperatorAccessTest {

    private static ReviewApiFixture fixture;

    @BeforeAll
    static void open() {
        fixture = ReviewApiFixture.shared();
    }

    /** Method and path of every mapping in this package, and of those under /operator anywhere else. */
    static Stream<Arguments> routes() {
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AnnotationTypeFilter(Controller.class));
        Stream.Builder<Arguments> routes = Stream.builder();
        for (var bean : scanner.findCandidateComponents("dev.refundfence.app")) {
            Class<?> type = ClassUtils.resolveClassName(bean.getBeanClassName(), null);
            for (var method : type.getDeclaredMethods()) {
                RequestMapping mapping = findMergedAnnotation(method, RequestMapping.class);
                String path = path(findMergedAnnotation(type, RequestMapping.class)) + path(mapping);
                if (mapping != null
                        && (type.getPackage() == ReviewService.class.getPackage() || path.startsWith("/operator"))) {
                    routes.add(Arguments.of(mapping.method()[0].name(), path.replaceAll("\\{\\w+}", "1")));
                }
            }
        }
        return routes.build();
    }

    private static String path(RequestMapping mapping) {
        return mapping == null ? "" : String.join("", mapping.path());
    }

    @ParameterizedTest
    @MethodSource("routes")
    void rejects_cross_site_requests_and_logins_without_https(String method, String path) {
        String own = "http://127.0.0.1:" + fixture.port();
        for (String origin : List.of("https://evil.example", "null", "http://127.0.0.1:1", own + ".evil.example")) {
            assertThat(send(method, path, "Origin", origin)).isEqualTo("403 cross_origin_request");
        }
        for (String site : List.of("cross-site", "same-site")) {
            assertThat(send(method, path, "Sec-Fetch-Site", site)).isEqualTo("403 cross_origin_request");
        }
        for (String address : List.of("203.0.113.7", "localhost")) {
            assertThat(send(method, path, "X-Forwarded-For", address)).isEqualTo("403 https_required");
        }
        assertThat(send(method, path, "Forwarded", "for=203.0.113.7")).isEqualTo("403 https_required");
        String past = method.equals("GET") ? "(200|404) .*|400 parameter_invalid" : "415 media_type_unsupported";
        assertThat(send(method, path, "X-Forwarded-For", "203.0.113.7", "X-Forwarded-Proto", "https"))
                .matches(past);
        assertThat(send(method, path, "Origin", own, "Sec-Fetch-Site", "same-origin"))
                .matches(past);
        for (String form :
                List.of("text/plain; application/json", "application/x-www-form-urlencoded", "multipart/form-data")) {
            assertThat(send(method, path, "Content-Type", form)).matches(past);
        }
    }

    @ParameterizedTest
    @MethodSource("routes")
    void routes_reject_unknown_or_repeated_query_parameters(String method, String path) {
        for (String query : List.of("?dry_run=true", "?provider=a&provider=b")) {
            assertThat(send(method, path + query, "Content-Type", "application/json"))
                    .isEqualTo("400 parameter_invalid");
        }
    }

    private static String send(String method, String path, String... headers) {
        DeskShopOperator bob = fixture.as("bob");
        return Http.send(bob.request(path).headers(headers).method(method, BodyPublishers.noBody()))
                .brief();
    }

    @Test
    void password_guessing_gets_429_with_retry_delay() {
        DeskShopOperator thief = new DeskShopOperator(fixture.port(), "thief", "guess");
        var guess = thief.request("/operator/v1/reviews")
                .headers("X-Forwarded-For", "203.0.113.9", "X-Forwarded-Proto", "https");

        Response stopped = Stream.generate(() -> Http.send(guess))
                .limit(100)
                .filter(response -> response.status() != 401)
                .findFirst()
                .orElseThrow();

        assertThat(stopped.brief()).isEqualTo("429 too_many_logins");
        assertThat(stopped.raw().headers().firstValue("Retry-After")).hasValue("6");
        assertThat(fixture.as("rita").get("/operator/v1/reviews").status()).isEqualTo(200);
    }

    @Test
    void numeric_parameters_must_be_plain_digits() {
        assertThat(fixture.as("rita").get("/operator/v1/reviews?limit=0x10").status())
                .isEqualTo(400);
        assertThat(fixture.as("rita").get("/operator/v1/reviews?limit=1%202").status())
                .isEqualTo(400);
        assertThat(fixture.as("rita").get("/operator/v1/reviews?limit=12").status())
                .isEqualTo(200);
    }

    @Test
    void write_request_without_json_is_rejected() {
        DeskShopOperator bob = fixture.as("bob");

        Response response = Http.send(bob.request("/operator/v1/events/redrive")
                .header("Content-Type", "text/plain")
                .POST(BodyPublishers.noBody()));

        assertThat(response.brief()).isEqualTo("415 media_type_unsupported");
        // Only the security filter's message mentions files. The controller would reject this request too.
        assertThat(response.raw().body()).contains("text/csv for a file");
    }
}
