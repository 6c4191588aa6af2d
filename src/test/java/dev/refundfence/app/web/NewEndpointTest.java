package dev.refundfence.app.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskFixture;
import dev.refundfence.app.support.RawRequest;
import dev.refundfence.services.StackOperators.Operator;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Positive;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** An endpoint that is written with Spring's ordinary annotations, and nothing else, is closed, strict and clear in its rejections. */
@Tag("service")
@Tag("slow")
class NewEndpointTest {

    private static final String PATH = "/operator/v1/new";
    private static final String JSON = "Content-Type: application/json";
    private static final Operator ANN = new Operator("ann", DeskFixture.SECRET);
    private static final Operator VIEWER = new Operator("vera", DeskFixture.SECRET);

    private final DeskFixture desk = DeskFixture.shared();
    private final String url = "http://127.0.0.1:"
            + ((WebServerApplicationContext) desk.context).getWebServer().getPort();
    private final RequestMappingHandlerMapping mappings =
            desk.context.getBean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class);
    private final List<RequestMappingInfo> added = new ArrayList<>();

    record Payout(@Positive long amountMinor) {}

    record Filter(@Max(9) @Nullable Integer limit, @Nullable String provider) {}

    // Not a @Controller, or the application's component scan would pick it up.
    @ResponseBody
    static class Endpoints {

        String withoutRule() {
            return "ran";
        }

        @PreAuthorize("hasRole('REVIEWER')")
        String pay(@Valid @RequestBody Payout body, @RequestHeader(name = "X-Note", required = false) String note) {
            return "paid " + body.amountMinor();
        }

        @PreAuthorize("hasRole('APPROVER') or #body.amountMinor() < 10")
        String payLittle(@RequestBody Payout body) {
            return "paid " + body.amountMinor();
        }

        @PreAuthorize("hasRole('VIEWER')")
        String list(@Valid @ParameterObject Filter filter, @RequestParam(defaultValue = "1") @Positive int days) {
            return "listed " + filter.provider();
        }

        @PreAuthorize("hasRole('VIEWER')")
        String missing() {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND, "no such payout");
        }
    }

    @AfterEach
    void removeEndpoints() {
        added.forEach(mappings::unregisterMapping);
    }

    @ParameterizedTest
    @CsvSource({
        "/operator/v1/new, role_missing",
        "/desk/new,        Your role does not allow this",
        "/desk/login/new,  /desk/login?why=",
        "/anywhere/else,   access_denied"
    })
    void endpoint_without_access_rule_denies_every_role(String path, String rejection) {
        add(path, "withoutRule");

        assertThat(RawRequest.call(url, "GET " + path, RawRequest.password(ANN), RawRequest.session(url, ANN)))
                .doesNotStartWith("HTTP/1.1 200")
                .contains(rejection);
    }

    @Test
    void the_role_is_checked_before_the_body_is_read() {
        add(PATH, "pay");

        assertThat(RawRequest.call(url, "POST " + PATH, RawRequest.password(VIEWER), JSON, "Content-Length: 50"))
                .contains("role_missing");
    }

    @Test
    void authorization_rule_can_depend_on_amount_in_request_body() {
        add(PATH, "payLittle");

        assertThat(post(VIEWER, "{\"amount_minor\":9}")).endsWith("paid 9");
        assertThat(post(VIEWER, "{\"amount_minor\":10}")).contains("role_missing");
        assertThat(post(ANN, "{\"amount_minor\":10}")).endsWith("paid 10");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"amount_minor":5}         | paid 5
            {"amount_minor":5.9}       | amount_minor is missing or must be a whole number
            {"amount_minor":5,"all":1} | the field all is not known
            {"amount_minor":0}         | "amount_minor must be greater than 0","code":"body_invalid"
            ''                         | the body must be a JSON object
            """)
    void request_body_with_unknown_field_or_invalid_value_is_rejected(String body, String answer) {
        add(PATH, "pay");

        assertThat(post(ANN, body)).contains(answer);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            limit=10 | limit must be less than or equal to 9
            limit=x  | limit must be a whole number
            limit=   | 'limit' is empty
            limt=1   | 'limt' is not known; the valid parameters are days, limit, provider
            days=0   | days must be greater than 0
            days=x   | days must be a whole number
            """, quoteCharacter = '`')
    void invalid_parameter_error_identifies_parameter(String query, String detail) {
        add(PATH, "list");

        assertThat(RawRequest.call(url, "GET " + PATH + "?" + query, RawRequest.password(ANN)))
                .startsWith("HTTP/1.1 400")
                .contains("parameter_invalid", detail);
    }

    @Test
    void header_with_same_name_as_query_parameter_is_ignored() {
        add(PATH, "list");

        assertThat(RawRequest.call(url, "GET " + PATH, RawRequest.password(ANN), "Provider: stripe"))
                .endsWith("listed null");
    }

    @Test
    void spring_errors_use_standard_error_format() {
        add(PATH, "missing");

        assertThat(RawRequest.call(url, "GET " + PATH, RawRequest.password(ANN)))
                .contains("Content-Type: application/problem+json")
                .endsWith("""
                        {"type":"about:blank","title":"Not found","status":404,"detail":"no such payout","code":"not_found"}""");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/operator/v1/reviews?a%00=1",
                "/desk/find?a%0A=1",
                "/desk/reconciliation/statement?id=1&a%00=1",
                "/desk/reconciliation/statement?id=1&since%5Bx%5D=1"
            })
    void illegal_character_in_parameter_name_is_client_error(String address) {
        assertThat(RawRequest.call(url, "GET " + address, RawRequest.password(ANN), RawRequest.session(url, ANN)))
                .startsWith("HTTP/1.1 400");
    }

    private String post(Operator operator, String body) {
        // A proxy may add a header in UTF-8, some of whose bytes the firewall would reject if the header were read.
        String city = "X-City: \u00e5\u008f\u00b0";
        try (var request = new RawRequest(
                url, "POST " + PATH, RawRequest.password(operator), JSON, city, "Content-Length: " + body.length())) {
            return request.send(body).response();
        }
    }

    private void add(String path, String name) {
        Method method = Stream.of(Endpoints.class.getDeclaredMethods())
                .filter(declared -> declared.getName().equals(name))
                .findAny()
                .orElseThrow();
        RequestMappingInfo mapping = RequestMappingInfo.paths(path)
                .options(mappings.getBuilderConfiguration())
                .build();
        mappings.registerMapping(
                mapping, desk.context.getAutowireCapableBeanFactory().createBean(Endpoints.class), method);
        added.add(mapping);
    }
}
