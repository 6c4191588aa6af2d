package dev.refundfence.provider.testkit;

import static dev.refundfence.provider.testkit.RawServer.answering;
import static dev.refundfence.provider.testkit.RawServer.closingWithoutResponse;
import static dev.refundfence.provider.testkit.RawServer.hangingAfter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.RefundFields;
import dev.refundfence.provider.RefundFields.FieldType;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;

/**
 * The tests that every adapter must pass. Extend this class, and supply sample responses and webhooks from the provider. The adapter's
 * {@link ProviderContract} determines which tests run, so features that the provider does not promise are not tested.
 */
public abstract class ProviderSuite extends ProviderFixture {

    private static final URI UNREACHABLE_ADDRESS = URI.create("http://127.0.0.1:9");
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(200);

    private interface GatewayCall extends BiFunction<ProviderGateway, SendRequest, ProviderResult> {}

    private record Exchange(ProviderResult result, List<String> requests) {
        ProviderOutcome outcome() {
            return result.outcome();
        }
    }

    @TestFactory
    public final List<DynamicTest> keeps_its_contract() {
        Map<String, Executable> cases = new LinkedHashMap<>();
        cases.put("valid settings are accepted, and missing credentials are reported", this::checkSettings);
        cases.put(
                "a request is rendered the same each time, without secrets", this::checkRequestIsStableWithoutSecrets);
        cases.put("the adapter can prove that a refund succeeded", this::checkSuccessIsProvable);
        cases.put("the adapter implements what its contract promises", this::checkPromisedMethodsAreOverridden);
        if (!type().contract().fields().types().isEmpty()) {
            cases.put("each declared provider field changes the request", this::checkProviderFields);
        }
        if (type().contract().fields().metadataLimits() != null) {
            cases.put("metadata is sent only if enabled, and can be resent after it is disabled", this::checkMetadata);
        }
        addSendTests(cases);
        addResponseTests(cases, "a send", ProviderGateway::send, this::response);
        type().contract().lookup().ways().forEach(way -> addLookupTests(cases, way));
        if (type().contract().canReadRefundsOfPayment()) {
            cases.put("an unreadable payment is reported as not read", this::checkUnreadablePayment);
        }
        if (implementsFindPayment()) {
            cases.put("findPayment and readPayment return the same amount", this::checkFoundPayment);
            cases.put(
                    "an unreadable response does not count as payment found or not found",
                    this::checkFindPaymentWithUnreadableResponse);
            cases.put("a malformed payment id is rejected without a request", this::checkFindPaymentWithMalformedId);
        }
        if (webhookSecret() != null || type().contract().capabilities().webhookIsProof()) {
            addWebhookTests(cases);
        }
        return cases.entrySet().stream()
                .map(test -> DynamicTest.dynamicTest(test.getKey(), test.getValue()))
                .toList();
    }

    private void checkSettings() {
        assertThat(type().validate(settings(UNREACHABLE_ADDRESS, LONG_TIMEOUT))).isEmpty();
        assertThat(type().validate(new ProviderSettings(
                        UNREACHABLE_ADDRESS, account(), type().contract(), List.of(), Map.of())))
                .isNotEmpty();
    }

    private void checkRequestIsStableWithoutSecrets() {
        assertThat(gateway(UNREACHABLE_ADDRESS, SHORT_TIMEOUT).render(sendRequest()))
                .isEqualTo(gateway(UNREACHABLE_ADDRESS, LONG_TIMEOUT).render(sendRequest()))
                .doesNotContain(credentials().values());
    }

    private void checkProviderFields() {
        ProviderGateway gateway = gateway(UNREACHABLE_ADDRESS, LONG_TIMEOUT);
        Map<String, FieldType> types = type().contract().fields().types();
        Map<String, Object> fields = new HashMap<>();
        types.forEach((name, type) -> fields.put(name, sampleOf(type, 1)));
        SendRequest send = sendRequestWith(Map.of(), fields);
        // A field may apply only to a payment that is shared with a seller.
        var read = new PaymentRead.Described(
                amount(), null, false, PaymentRead.RefundCoverage.EXPLAINED, null, PaymentRead.Split.TRANSFER_AND_FEE);
        String request = gateway.render(send, read);

        assertThat(gateway.isRequestFor(send, request)).isTrue();
        types.forEach((name, type) -> {
            Map<String, Object> changed = new HashMap<>(fields);
            changed.put(name, sampleOf(type, 2));
            SendRequest other = sendRequestWith(Map.of(), changed);
            assertThat(gateway.render(other, read)).as(name).isNotEqualTo(request);
            assertThat(gateway.isRequestFor(other, request))
                    .as("a request with another " + name)
                    .isFalse();
        });
    }

    private static Object sampleOf(FieldType type, long number) {
        return switch (type) {
            case RefundFields.Flag flag -> number == 1;
            case RefundFields.WholeNumber whole -> number;
            case RefundFields.Text text -> Long.toString(number);
            case RefundFields.ListOf list ->
                List.of(list.types().entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, field -> sampleOf(field.getValue(), number))));
        };
    }

    private void checkMetadata() {
        Map<String, String> values = new HashMap<>(credentials());
        values.put("send-metadata", "true");
        ProviderGateway sending =
                type().open(new ProviderSettings(UNREACHABLE_ADDRESS, account(), type().contract(), List.of(), values));
        ProviderGateway silent = gateway(UNREACHABLE_ADDRESS, LONG_TIMEOUT);
        SendRequest send = sendRequestWith(Map.of("guest", "Miller"), Map.of());

        assertThat(sending.render(send)).contains("Miller");
        assertThat(silent.render(send)).doesNotContain("Miller");
        assertThat(silent.isRequestFor(send, sending.render(send))).isTrue();
        assertThat(sending.isRequestFor(send, silent.render(send))).isTrue();
    }

    private SendRequest sendRequestWith(Map<String, String> metadata, Map<String, Object> providerFields) {
        SendRequest send = sendRequest();
        var fields = new SendRequest.CallerFields("", "", metadata, true, providerFields, false);
        return new SendRequest(
                send.key(), send.provider(), send.providerKey(), paymentId(), amount(), null, null, null, fields);
    }

    private void checkSuccessIsProvable() {
        ProviderContract contract = type().contract();
        assertThat(response(RefundCase.DONE) != null
                        || !contract.lookup().ways().isEmpty()
                        || contract.capabilities().webhookIsProof())
                .as("a response, a lookup or a trusted webhook must be able to report success")
                .isTrue();
    }

    // An adapter must override the default methods that its contract relies on. The default readPayment accepts any
    // amount and currency, so it would never notice a payment that was registered with the wrong ones.
    private void checkPromisedMethodsAreOverridden() throws NoSuchMethodException {
        Class<?> adapter = gateway(UNREACHABLE_ADDRESS, LONG_TIMEOUT).getClass();
        ProviderContract contract = type().contract();
        assertThat(contract.capabilities().readsPayment()
                        && adapter.getMethod("readPayment", PaymentQuery.class).isDefault())
                .as("readPayment is missing")
                .isFalse();
        assertThat(contract.lookup().ways().contains(LookupWay.PROVIDER_ID)
                        && adapter.getMethod("find", String.class).isDefault())
                .as("find is missing")
                .isFalse();
    }

    private boolean takesKey() {
        return type().contract().key().resend() != ProviderContract.Resend.NO_KEY;
    }

    private void addSendTests(Map<String, Executable> cases) {
        if (takesKey()) {
            cases.put(
                    "a send includes the idempotency key",
                    () -> assertThat(send(rejectionResponse()).requests().getFirst())
                            .contains(sendRequest().providerKey().value()));
        }
        cases.put(
                "a final decline is reported as Declined",
                () -> assertThat(send(rejectionResponse()).outcome())
                        .isInstanceOfSatisfying(
                                Declined.class,
                                declined -> assertThat(declined.reviewReason() == null)
                                        .isEqualTo(hasFinalRejections())));
        cases.put("a refused connection is reported as NotSent", () -> {
            ProviderGateway gateway = gateway(UNREACHABLE_ADDRESS, LONG_TIMEOUT);
            assertThat(gateway.send(renderedRequest(gateway, null)).outcome())
                    .isEqualTo(new NotSent("connect_refused"));
        });
        cases.put("a request that a proxy rejects may have been executed", () -> {
            String json = "{\"code\":%1$s,\"error\":%1$s}";
            for (String body : List.of(
                    "<html>Forbidden</html>",
                    json.formatted("\"forbidden\""),
                    json.formatted("403"),
                    json.formatted("null"),
                    json.formatted("{\"type\":\"forbidden\"}"))) {
                for (int status : List.of(401, 403, 429)) {
                    assertThat(send(answering(status, body)).outcome())
                            .as("%d %s", status, body)
                            .isInstanceOf(Unknown.class);
                }
            }
        });
        addAuthOrRateLimitTest(
                cases,
                429,
                "the wait from Retry-After is returned",
                new NotSent("rate_limited", Duration.ofSeconds(12)));
        for (int status : List.of(401, 403)) {
            addAuthOrRateLimitTest(
                    cases, status, "the credentials are rejected", new NotSent(StopReason.CREDENTIALS_REJECTED));
        }
    }

    private void addAuthOrRateLimitTest(Map<String, Executable> cases, int status, String meaning, NotSent expected) {
        String body = rejectionBody(status);
        if (body != null) {
            cases.put(
                    "the provider's own " + status + " is reported as NotSent, and " + meaning,
                    () -> assertThat(send(answering(status, body, "Retry-After: 12"))
                                    .outcome())
                            .isEqualTo(expected));
        }
    }

    private void addLookupTests(Map<String, Executable> cases, LookupWay way) {
        String name = "a lookup by " + way;
        GatewayCall lookUp = (gateway, send) -> gateway.lookUp(
                way == LookupWay.PROVIDER_ID ? renderedRequest(gateway, sendAndGetRefundId()) : send, way);
        addResponseTests(cases, name, lookUp, reported -> found(way, reported));
        if (way == LookupWay.PROVIDER_ID) {
            cases.put("find returns only the refund with the given ID", this::checkFindRefundById);
        } else {
            cases.put(
                    name + " that finds nothing is reported as NotFound",
                    () -> assertThat(exchange(lookUp, notFound(way), LONG_TIMEOUT)
                                    .outcome())
                            .isInstanceOf(NotFound.class));
        }
    }

    private void checkFindRefundById() {
        String id = sendAndGetRefundId();
        Reaction done = foundByIdAloneResponse();
        assertThat(exchange((gateway, send) -> gateway.find(id), done, LONG_TIMEOUT)
                        .result()
                        .reports())
                .singleElement()
                .extracting(ProviderEvent::refund)
                .extracting(ReportedRefund::providerRefundId, ReportedRefund::amount)
                .containsExactly(id, amount());
        assertThat(exchange((gateway, send) -> gateway.find(id + "0"), done, LONG_TIMEOUT)
                        .result()
                        .reports())
                .isEmpty();
    }

    private void addResponseTests(
            Map<String, Executable> cases,
            String name,
            GatewayCall call,
            Function<RefundCase, @Nullable Reaction> responses) {
        for (RefundCase reported : RefundCase.values()) {
            Reaction response = responses.apply(reported);
            if (response != null) {
                cases.put(name + " shows " + reported, () -> {
                    Exchange exchange = exchange(call, response, LONG_TIMEOUT);
                    checkOutcomeAndEvidence(
                            reported, exchange.outcome(), exchange.result().response());
                });
            }
        }
        cases.put(name + " with an unreadable response is reported as Unknown, and is not retried", () -> {
            for (Reaction unreadable : unreadableResponses()) {
                Exchange exchange = exchange(call, unreadable, LONG_TIMEOUT);
                assertThat(exchange.outcome()).isInstanceOf(Unknown.class);
                assertThat(exchange.requests()).hasSize(1);
            }
        });
        cases.put(name + " that times out is reported as Unknown", () -> {
            for (String part : List.of("", "HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n{")) {
                assertThat(exchange(call, hangingAfter(part), SHORT_TIMEOUT).outcome())
                        .isEqualTo(new Unknown("read_timeout"));
            }
        });
    }

    private void checkUnreadablePayment() throws IOException {
        for (Reaction unreadable : unreadableResponses()) {
            try (RawServer server = new RawServer(sideResponses(), unreadable)) {
                assertThat(gateway(server.address(), LONG_TIMEOUT)
                                .readPayment(paymentQuery())
                                .read())
                        .isInstanceOf(PaymentRead.NoResponse.class);
            }
        }
    }

    private boolean implementsFindPayment() {
        return Stream.of(gateway(UNREACHABLE_ADDRESS, LONG_TIMEOUT).getClass().getMethods())
                .anyMatch(method -> method.getName().equals("findPayment") && !method.isDefault());
    }

    private void checkFoundPayment() throws IOException, PaymentReadException {
        Reaction[] responses = payment().toArray(Reaction[]::new);
        try (RawServer forFind = new RawServer(sideResponses(), responses);
                RawServer forRead = new RawServer(sideResponses(), responses)) {
            assertThat(gateway(forFind.address(), LONG_TIMEOUT).findPayment(paymentId()))
                    .returns(paymentId(), ProviderGateway.FoundPayment::providerPaymentId)
                    .returns(amount(), ProviderGateway.FoundPayment::captured);
            assertThat(gateway(forRead.address(), LONG_TIMEOUT)
                            .readPayment(paymentQuery())
                            .read())
                    .isInstanceOfSatisfying(
                            PaymentRead.Described.class,
                            shown -> assertThat(shown.captured()).isEqualTo(amount()));
        }
    }

    private void checkFindPaymentWithUnreadableResponse() throws IOException {
        Map<String, Reaction> others = new LinkedHashMap<>(sideResponses());
        others.keySet().removeIf(requestLine -> requestLine.contains(paymentId()));
        for (Reaction unreadable : unreadableResponses()) {
            try (RawServer server = new RawServer(others, unreadable)) {
                assertThatThrownBy(() -> gateway(server.address(), LONG_TIMEOUT).findPayment(paymentId()))
                        .isInstanceOfSatisfying(
                                PaymentReadException.class,
                                unread -> assertThat(unread.notSent().reason())
                                        .isNotEqualTo(StopReason.PAYMENT_NOT_FOUND));
            }
        }
    }

    private void checkFindPaymentWithMalformedId() {
        for (String id : List.of("", paymentId() + "/../x", paymentId() + "?x=1", paymentId() + "\"")) {
            assertThatThrownBy(() -> gateway(UNREACHABLE_ADDRESS, LONG_TIMEOUT).findPayment(id))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    private void addWebhookTests(Map<String, Executable> cases) {
        for (RefundCase reported : RefundCase.values()) {
            cases.put("a webhook shows " + reported, () -> {
                ProviderEvent event = readAuthenticEvent(event(reported));
                // An unreadable webhook is stored whole, with its personal data, so its payload is not checked.
                Response evidence = event.isUnreadable() ? new Response("", null, "") : event.response();
                checkOutcomeAndEvidence(reported, event.outcomeFor().apply(sendRequest()), evidence);
                if (reported == RefundCase.DONE) {
                    checkWebhookNamesOurRefund(event.refundRef());
                }
            });
        }
        cases.put("a modified, unsigned or expired webhook is rejected as forged", () -> {
            String body = event(RefundCase.DONE);
            Map<String, List<String>> now = signed(body, Instant.now());
            assertThat(List.of(readWebhook(now, tampered(body)), readWebhook(Map.of(), body)))
                    .hasOnlyElementsOfType(WebhookMessage.Forged.class);
            // A signature that is too old or from the future must be rejected. The filter skips providers that sign no
            // timestamp.
            Stream.of(expiredSignatureAge().negated(), Duration.ofMinutes(10))
                    .map(offset -> signed(body, Instant.now().plus(offset)))
                    .filter(then -> !then.equals(now))
                    .forEach(then -> assertThat(readWebhook(then, body)).isInstanceOf(WebhookMessage.Forged.class));
        });
        cases.put("an authentic webhook that cannot be read is stored whole, or rejected for its format", () -> {
            String done = event(RefundCase.DONE);
            for (String body :
                    List.of("", "[]", "{}", "id=1", "<a/>", "x".repeat(5_000), done.substring(0, done.length() / 4))) {
                if (!(readWebhook(signed(body, Instant.now()), body) instanceof WebhookMessage.WrongFormat)) {
                    ProviderEvent event = readAuthenticEvent(body);
                    assertThat(event.id()).isNotEmpty();
                    assertThat(event.response().payload()).isEqualTo(body);
                    assertThat(event.outcomeFor().apply(sendRequest())).isInstanceOf(Unknown.class);
                }
            }
        });
    }

    private void checkWebhookNamesOurRefund(ProviderEvent.RefundRef named) {
        if (takesKey()) {
            assertThat(named.providerKey())
                    .isEqualTo(sendRequest().providerKey().value());
        } else {
            assertThat(named.providerRefundId()).isEqualTo(sendAndGetRefundId());
        }
    }

    private void checkOutcomeAndEvidence(RefundCase reported, ProviderOutcome outcome, @Nullable Response evidence) {
        assertThat(outcome)
                .isInstanceOf(
                        switch (reported) {
                            case DONE -> Succeeded.class;
                            case PENDING -> Pending.class;
                            case ENDED -> Failed.class;
                            case IN_A_NEW_STATE, HALF_A_CENT_MORE -> Unknown.class;
                            case OTHER_AMOUNT, OTHER_CURRENCY, OTHER_PAYMENT -> Mismatch.class;
                        });
        assertThat(Objects.requireNonNull(evidence, "the response must be kept as evidence")
                        .payload())
                .doesNotContain(PERSONAL_DATA)
                .doesNotContain(credentials().values());
    }

    private static List<Reaction> unreadableResponses() {
        Stream<Reaction> bodies = Stream.of("", "null", "[]", "{\"id\":", "<html>Bad Gateway</html>")
                .flatMap(body -> Stream.of(answering(200, body), answering(400, body)));
        Stream<Reaction> statuses = Stream.of(200, 302, 400, 404, 409, 422, 500, 503)
                .map(status -> answering(status, "{}", "Location: /elsewhere"));
        return Stream.concat(Stream.concat(bodies, statuses), Stream.of(closingWithoutResponse()))
                .toList();
    }

    /** Sends the test refund, and returns the provider's id of it, as the adapter reads it from the response. */
    private String sendAndGetRefundId() {
        Reaction accepted = Objects.requireNonNullElseGet(
                response(RefundCase.DONE), () -> Objects.requireNonNull(response(RefundCase.PENDING)));
        return Objects.requireNonNull(
                send(accepted).outcome().namedRefundId(), "a lookup by id needs a response that has the id");
    }

    private ProviderEvent readAuthenticEvent(String body) {
        WebhookMessage message = readWebhook(signed(body, Instant.now()), body);
        WebhookMessage first =
                message instanceof WebhookMessage.Batch batch ? batch.messages().getFirst() : message;
        assertThat(first).isInstanceOf(WebhookMessage.Authentic.class);
        return ((WebhookMessage.Authentic) first).event();
    }

    private WebhookMessage readWebhook(Map<String, List<String>> headers, String body) {
        try (RawServer server = new RawServer(sideResponses(), closingWithoutResponse())) {
            return type().webhookReader(settings(server.address(), LONG_TIMEOUT))
                    .read(headers, body.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Exchange send(Reaction reaction) {
        return exchange(ProviderGateway::send, reaction, LONG_TIMEOUT);
    }

    private Exchange exchange(GatewayCall call, Reaction reaction, Duration readTimeout) {
        try {
            RawServer server = new RawServer(sideResponses(), reaction);
            ProviderGateway gateway = gateway(server.address(), readTimeout);
            ProviderResult result;
            try (server) {
                prepare(gateway);
                result = call.apply(gateway, renderedRequest(gateway, null));
            }
            return new Exchange(result, server.requests());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private SendRequest renderedRequest(ProviderGateway gateway, @Nullable String refundId) {
        SendRequest send = sendRequest();
        return new SendRequest(
                send.key(),
                send.provider(),
                send.providerKey(),
                paymentId(),
                amount(),
                refundId,
                gateway.render(send),
                null);
    }

    private ProviderGateway gateway(URI address, Duration readTimeout) {
        return type().open(settings(address, readTimeout));
    }

    private ProviderSettings settings(URI address, Duration readTimeout) {
        ProviderContract contract =
                type().contract().with(new ProviderContract.HttpLimits(LONG_TIMEOUT, readTimeout, 1));
        return new ProviderSettings(
                address, account(), contract, Stream.ofNullable(webhookSecret()).toList(), credentials());
    }
}
