package dev.refundfence.provider.testkit;

import static dev.refundfence.provider.testkit.RawServer.answering;
import static dev.refundfence.provider.testkit.RawServer.hangingAfter;
import static dev.refundfence.provider.testkit.RawServer.silence;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.ProviderContract;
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
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.testkit.ProviderFixture.RefundCase;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The tests that every adapter must pass. A new provider subclasses this with its {@link ProviderFixture}, or {@link WebhookSuite}
 * if it has webhooks ({@code docs/adding-a-provider.md}).
 */
@Timeout(30)
@ExtendWith(SuiteTable.class)
public abstract class ProviderSuite {

    private static final URI UNREACHABLE = URI.create("http://127.0.0.1:9");
    private static final Duration LONG = Duration.ofSeconds(5);
    private static final Duration SHORT = Duration.ofMillis(200);

    private final ProviderFixture fixture;

    protected ProviderSuite(ProviderFixture fixture) {
        this.fixture = fixture;
    }

    /** The result of one call, and the requests that the provider received. */
    record Exchange(ProviderResult result, List<String> requests) {
        ProviderOutcome outcome() {
            return result.outcome();
        }
    }

    private Exchange send(Reaction reaction) throws IOException {
        return exchange(reaction, LONG, NextAction.SEND);
    }

    final Exchange lookUp(Reaction reaction) throws IOException {
        return exchange(reaction, LONG, NextAction.RECONCILE);
    }

    private Exchange exchange(Reaction reaction, Duration readTimeout, NextAction kind) throws IOException {
        RawServer server = new RawServer(reaction);
        ProviderGateway gateway = fixture.gateway(server.address(), readTimeout);
        CallOrder order = rendered(gateway);
        ProviderResult result = switch (kind) {
            case SEND -> gateway.send(order);
            case RECONCILE -> gateway.lookUp(order, fixture.way());
        };
        server.close();
        return new Exchange(result, server.requests());
    }

    private CallOrder rendered(ProviderGateway gateway) {
        CallOrder order = fixture.order();
        return new CallOrder(
                order.key(),
                order.provider(),
                order.providerKey(),
                order.providerPaymentId(),
                order.amount(),
                null,
                gateway.render(order),
                null);
    }

    @Test
    void a_request_is_rendered_the_same_each_time_and_holds_no_secret() {
        String first = fixture.gateway(UNREACHABLE, LONG).render(fixture.order());

        assertThat(fixture.gateway(UNREACHABLE, SHORT).render(fixture.order()))
                .isEqualTo(first)
                .doesNotContain(fixture.secret());
    }

    @Test
    void a_send_is_one_request_with_our_key() throws IOException {
        assertThat(send(fixture.reply(RefundCase.DONE)).requests())
                .singleElement()
                .asString()
                .contains(fixture.order().providerKey().value());
    }

    @Test
    void a_refund_that_is_done_succeeded_and_has_a_name() throws IOException {
        assertThat(send(fixture.reply(RefundCase.DONE)).outcome()).isInstanceOf(Succeeded.class);
        assertThat(lookUp(fixture.found(RefundCase.DONE)).outcome())
                .isEqualTo(send(fixture.reply(RefundCase.DONE)).outcome());
    }

    @Test
    void a_refund_that_is_under_way_is_pending() throws IOException {
        assertThat(send(fixture.reply(RefundCase.PENDING)).outcome()).isInstanceOf(Pending.class);
        assertThat(lookUp(fixture.found(RefundCase.PENDING)).outcome()).isInstanceOf(Pending.class);
    }

    @Test
    void a_refund_that_ended_without_money_failed() throws IOException {
        assertThat(lookUp(fixture.found(RefundCase.ENDED)).outcome()).isInstanceOf(Failed.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"OTHER_AMOUNT", "OTHER_CURRENCY", "OTHER_PAYMENT"})
    void a_refund_that_is_not_as_ordered_is_a_mismatch(RefundCase reported) throws IOException {
        assertThat(send(fixture.reply(reported)).outcome()).isInstanceOf(Mismatch.class);
        assertThat(lookUp(fixture.found(reported)).outcome()).isInstanceOf(Mismatch.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"IN_A_NEW_STATE", "HALF_A_CENT_MORE"})
    void an_unknown_status_or_invalid_amount_is_unknown(RefundCase reported) throws IOException {
        assertThat(send(fixture.reply(reported)).outcome()).isInstanceOf(Unknown.class);
        assertThat(lookUp(fixture.found(reported)).outcome()).isInstanceOf(Unknown.class);
    }

    static Stream<Reaction> unreadable() {
        Stream<Reaction> bodies = Stream.of("", "null", "[]", "{\"id\":", "<html>Bad Gateway</html>")
                .flatMap(body -> Stream.of(answering(200, body), answering(400, body)));
        Stream<Reaction> statuses = Stream.of(200, 302, 400, 404, 409, 422, 500, 503)
                .map(status -> answering(status, "{}", "Location: /elsewhere"));
        return Stream.concat(bodies, statuses);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("unreadable")
    void an_answer_that_cannot_be_read_is_unknown_whatever_its_status(Reaction reaction) throws IOException {
        Exchange sent = send(reaction);

        assertThat(sent.outcome()).isInstanceOf(Unknown.class);
        assertThat(sent.requests()).hasSize(1);
        assertThat(lookUp(reaction).outcome()).isInstanceOf(Unknown.class);
    }

    @ParameterizedTest
    @EnumSource
    void a_request_without_a_reply_is_unknown_and_not_repeated(NextAction kind) throws IOException {
        Exchange cut = exchange(silence(), LONG, kind);

        assertThat(cut.result()).isEqualTo(new ProviderResult(new Unknown("connection_lost"), null));
        assertThat(cut.requests()).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void an_answer_that_is_late_is_unknown_and_not_waited_for(NextAction kind) throws IOException {
        assertThat(exchange(hangingAfter(""), SHORT, kind).outcome()).isEqualTo(new Unknown("read_timeout"));
        assertThat(exchange(hangingAfter("HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n{"), SHORT, kind)
                        .outcome())
                .isEqualTo(new Unknown("read_timeout"));
    }

    @Test
    void a_provider_that_is_not_there_got_nothing() {
        ProviderGateway gateway = fixture.gateway(UNREACHABLE, LONG);

        assertThat(gateway.send(rendered(gateway)).outcome()).isEqualTo(new NotSent("connect_refused"));
    }

    @Test
    void a_rate_limited_request_was_not_sent_and_keeps_its_retry_after() throws IOException {
        assertThat(send(answering(429, fixture.rejectionBody(), "Retry-After: 12"))
                        .outcome())
                .isEqualTo(new NotSent("rate_limited", Duration.ofSeconds(12)));
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403})
    void refused_credentials_are_no_refused_refund(int status) throws IOException {
        assertThat(send(answering(status, fixture.rejectionBody())).outcome())
                .isEqualTo(new NotSent(StopReason.CREDENTIALS_REFUSED));
    }

    /** A proxy may have forwarded the request and rejected the reply. */
    @ParameterizedTest
    @ValueSource(ints = {401, 403, 429})
    void a_request_that_a_proxy_rejects_may_have_been_executed(int status) throws IOException {
        assertThat(send(answering(status, "<html>Forbidden</html>")).outcome()).isInstanceOf(Unknown.class);
        for (String code : List.of("\"forbidden\"", "403", "null", "{\"type\":\"forbidden\"}")) {
            assertThat(send(answering(status, "{\"code\":" + code + ",\"error\":" + code + "}"))
                            .outcome())
                    .isInstanceOf(Unknown.class);
        }
    }

    @Test
    void a_final_refusal_is_declined() throws IOException {
        assertThat(send(fixture.refusal()).outcome())
                .isInstanceOfSatisfying(
                        Declined.class,
                        declined -> assertThat(declined.temporaryReason()).isNull());
    }

    @Test
    void a_look_up_that_finds_nothing_says_so_and_no_more() throws IOException {
        assertThat(lookUp(fixture.nothing()).outcome()).isInstanceOf(NotFound.class);
    }

    @ParameterizedTest
    @CsvSource({"DONE", "PENDING", "ENDED", "OTHER_AMOUNT"})
    void evidence_has_no_secret_or_personal_data(RefundCase reported) throws IOException {
        for (Exchange exchange : List.of(send(fixture.reply(reported)), lookUp(fixture.found(reported)))) {
            assertThat(Objects.requireNonNull(exchange.result().reply()).payload())
                    .isNotEmpty()
                    .doesNotContain(ProviderFixture.PRIVATE, fixture.secret());
        }
    }

    @Test
    void a_whole_look_up_fits_into_the_usual_lease() {
        ProviderContract contract =
                fixture.gateway(UNREACHABLE, Duration.ofSeconds(3)).contract();

        assertThat(contract.exchangeTimeout(contract.lookup().maxRequests()).plus(ProviderContract.SLACK))
                .isLessThan(Duration.ofSeconds(30));
        assertThat(contract.lookup().way(false)).contains(fixture.way());
    }
}
