package dev.refundfence.app.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.RawRequest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackOperators.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is rejected before it costs anything: long headers, uploads without the role, and too many requests at once. */
@EndToEndTest
@Tag("slow")
class RequestLimitsIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final String URL = STACK.applicationUrl();
    private static final Operator ANN = STACK.operators().first();
    private static final String JSON = "Content-Type: application/json";
    private static final String UNFINISHED = "Content-Length: 50";
    private static final String REDRIVE = "POST /operator/v1/events/redrive";

    @AutoClose
    private static final Shop SHOP = Shop.at(STACK, "web-shop");

    private final List<RawRequest> open = new ArrayList<>();

    @AfterEach
    void breakOff() {
        open.forEach(RawRequest::close);
    }

    @ParameterizedTest
    @CsvSource({
        "POST /webhooks/stripe,     Stripe-Signature",
        "POST /webhooks/ledger,     Webhook-Signature",
        "GET /v1/refunds,           Signature-Input",
        "GET /desk/login,           Accept-Language"
    })
    void oversized_header_error_identifies_header(String call, String name) {
        assertThat(RawRequest.call(URL, call, name + ": t=1" + ",a=0".repeat(1_950)))
                .startsWith("HTTP/1.1 400")
                .containsIgnoringCase("the header " + name + " must have at most 2048 characters");
    }

    @Test
    void long_accept_language_header_is_accepted() {
        assertThat(RawRequest.call(URL, "GET /desk/login", "Accept-Language: de,fr,it,es,pt,nl,da,sv,fi,pl,cs,en"))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void header_size_limit_cannot_be_evaded_by_repeating_the_header() {
        String half = "Signature: " + "a".repeat(1_024);

        assertThat(RawRequest.call(STACK.ledger().url(), "GET /ledger/v1/debits/x/refunds", half, half))
                .contains("request_invalid", "at most 2048 characters");
    }

    @ParameterizedTest
    @CsvSource({
        "Cookie: other=,                          30000, 66000",
        "X-Amzn-Oidc-Data: eyJ,                   30000, 66000",
        "Authorization: Negotiate Y,              30000, 66000",
        "Referer: http://127.0.0.1/desk/find?q=,  4000,  8192"
    })
    void large_cookie_and_authentication_headers_are_accepted_up_to_limit(String header, int allowed, int tooLong) {
        assertThat(RawRequest.call(URL, "GET /desk/login", header + "a".repeat(allowed)))
                .startsWith("HTTP/1.1 200");
        assertThat(RawRequest.call(URL, "GET /desk/login", header + "a".repeat(tooLong)))
                .startsWith("HTTP/1.1 400");
    }

    @Test
    void a_long_query_is_rejected() {
        assertThat(RawRequest.call(URL, "GET /desk/find?q=" + "a".repeat(8_192), "Accept: text/html"))
                .contains("request_invalid", "at most 8192 characters");
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST /desk/reconciliation/file", "POST /desk/batches/upload"})
    void desk_upload_by_viewer_is_rejected_before_reading_body(String call) {
        String session = RawRequest.session(URL, SharedStack.VIEWER);

        assertThat(begin(call, session, "Content-Type: multipart/form-data; boundary=b", UNFINISHED)
                        .response())
                .startsWith("HTTP/1.1 403")
                .contains("Your role does not allow this");
    }

    @Test
    void oversized_file_is_rejected_before_reading_body() {
        String session = RawRequest.session(URL, ANN);
        String form = "Content-Type: multipart/form-data; boundary=b";

        assertThat(begin("POST /desk/batches/upload", session, form, "Content-Length: 201000000")
                        .response())
                .startsWith("HTTP/1.1 413");
    }

    @Test
    void api_upload_by_viewer_is_rejected_before_reading_body() {
        String viewer = RawRequest.password(SharedStack.VIEWER);

        assertThat(begin("POST /operator/v1/settlements/ledger", viewer, "Content-Type: text/csv", UNFINISHED)
                        .response())
                .contains("role_missing");
    }

    @Test
    void operator_is_limited_to_ten_concurrent_write_requests() {
        String session = RawRequest.session(URL, ANN);
        String password = RawRequest.password(ANN);
        List<RawRequest> api = eleven(() -> begin(REDRIVE, password, JSON, UNFINISHED));
        List<RawRequest> desk = eleven(() -> begin("POST /desk/zone", session, RawRequest.FORM, UNFINISHED));

        SHOP.awaitZero(
                "rejections to come",
                () -> 12 - open.stream().filter(RawRequest::isAnswered).count());
        assertThat(firstAnswer(api))
                .startsWith("HTTP/1.1 429")
                .contains(
                        "Retry-After: 1", "too_many_concurrent_requests", "already has 10 write requests in progress");
        assertThat(firstAnswer(desk)).startsWith("HTTP/1.1 429").contains("<h1", "Nothing was changed");
        assertThat(RawRequest.call(URL, "GET /desk", session)).startsWith("HTTP/1.1 200");
        assertThat(chooseZone(RawRequest.session(URL, SharedStack.VIEWER))).startsWith("HTTP/1.1 30");

        breakOff();
        assertThat(chooseZone(session)).startsWith("HTTP/1.1 30");
    }

    @Test
    void flood_of_requests_with_a_logged_out_cookie_cannot_lock_out_the_operator() {
        String ended = RawRequest.session(URL, ANN);
        RawRequest.submit(URL, "/desk/logout", ended, "");
        String current = RawRequest.session(URL, ANN);
        Stream.generate(() -> begin("POST /desk/login", ended, RawRequest.FORM, UNFINISHED))
                .limit(30)
                .forEach(request -> request.send("name="));

        assertThat(chooseZone(current)).startsWith("HTTP/1.1 30");
    }

    private static List<RawRequest> eleven(Supplier<RawRequest> request) {
        return Stream.generate(request).limit(11).toList();
    }

    private static String firstAnswer(List<RawRequest> all) {
        return all.stream()
                .filter(RawRequest::isAnswered)
                .findFirst()
                .orElseThrow()
                .response();
    }

    private static String chooseZone(String session) {
        return RawRequest.submit(URL, "/desk/zone", session, "zone=UTC");
    }

    private RawRequest begin(String call, String... headers) {
        RawRequest request = new RawRequest(URL, call, headers);
        open.add(request);
        return request;
    }
}
