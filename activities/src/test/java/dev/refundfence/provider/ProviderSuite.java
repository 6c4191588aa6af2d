package dev.refundfence.provider;

import static dev.refundfence.provider.RawServer.answering;
import static dev.refundfence.provider.RawServer.hangingAfter;
import static dev.refundfence.provider.RawServer.silence;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderSpeech.Tells;
import dev.refundfence.provider.RawServer.Reaction;
import dev.refundfence.refund.BeginAnswer.CallOrder;
import dev.refundfence.refund.Decision;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.refund.ProviderContract.Resend;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.Declined;
import dev.refundfence.refund.ProviderOutcome.Failed;
import dev.refundfence.refund.ProviderOutcome.Mismatch;
import dev.refundfence.refund.ProviderOutcome.NotFound;
import dev.refundfence.refund.ProviderOutcome.NotSent;
import dev.refundfence.refund.ProviderOutcome.Pending;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import dev.refundfence.refund.ProviderOutcome.Unknown;
import dev.refundfence.refund.RefundPolicy;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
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
 * What every provider's adapter must do, whatever the provider's words are. A new provider passes it by a subclass that says how the
 * provider speaks ({@code docs/adding-a-provider.md}); one with webhooks passes {@link WebhookSuite}.
 */
@Timeout(30)
@ExtendWith(SuiteTable.class)
public abstract class ProviderSuite {

    private static final URI NOBODY = URI.create("http://127.0.0.1:9");
    private static final Duration LONG = Duration.ofSeconds(5);
    private static final Duration SHORT = Duration.ofMillis(200);

    private final ProviderSpeech speech;

    protected ProviderSuite(ProviderSpeech speech) {
        this.speech = speech;
    }

    /** What came of one exchange, and what the provider was asked for it. */
    record Exchange(ProviderResult reply, List<String> requests) {
        ProviderOutcome outcome() {
            return reply.outcome();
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
        ProviderGateway gateway = speech.gateway(server.address(), readTimeout);
        CallOrder order = rendered(gateway);
        ProviderResult reply = switch (kind) {
            case SEND -> gateway.send(order);
            case RECONCILE -> gateway.lookUp(order, speech.way());
        };
        server.close();
        return new Exchange(reply, server.requests());
    }

    private CallOrder rendered(ProviderGateway gateway) {
        CallOrder order = speech.order();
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
        String first = speech.gateway(NOBODY, LONG).render(speech.order());

        assertThat(speech.gateway(NOBODY, SHORT).render(speech.order()))
                .isEqualTo(first)
                .doesNotContain(speech.secret());
    }

    @Test
    void a_send_is_one_request_with_our_key() throws IOException {
        assertThat(send(speech.reply(Tells.DONE)).requests())
                .singleElement()
                .asString()
                .contains(speech.order().providerKey().value());
    }

    @Test
    void a_refund_that_is_done_succeeded_and_has_a_name() throws IOException {
        assertThat(send(speech.reply(Tells.DONE)).outcome()).isInstanceOf(Succeeded.class);
        assertThat(lookUp(speech.found(Tells.DONE)).outcome())
                .isEqualTo(send(speech.reply(Tells.DONE)).outcome());
    }

    @Test
    void a_refund_that_is_under_way_is_pending() throws IOException {
        assertThat(send(speech.reply(Tells.PENDING)).outcome()).isInstanceOf(Pending.class);
        assertThat(lookUp(speech.found(Tells.PENDING)).outcome()).isInstanceOf(Pending.class);
    }

    @Test
    void a_refund_that_ended_without_money_failed() throws IOException {
        assertThat(lookUp(speech.found(Tells.ENDED)).outcome()).isInstanceOf(Failed.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"OTHER_AMOUNT", "OTHER_CURRENCY", "OTHER_PAYMENT"})
    void a_refund_that_is_not_as_ordered_is_a_mismatch(Tells told) throws IOException {
        assertThat(send(speech.reply(told)).outcome()).isInstanceOf(Mismatch.class);
        assertThat(lookUp(speech.found(told)).outcome()).isInstanceOf(Mismatch.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"IN_A_NEW_STATE", "HALF_A_CENT_MORE"})
    void what_makes_no_sense_to_us_is_unknown(Tells told) throws IOException {
        assertThat(send(speech.reply(told)).outcome()).isInstanceOf(Unknown.class);
        assertThat(lookUp(speech.found(told)).outcome()).isInstanceOf(Unknown.class);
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
    void a_request_that_nobody_answered_is_unknown_and_not_repeated(NextAction kind) throws IOException {
        Exchange cut = exchange(silence(), LONG, kind);

        assertThat(cut.reply()).isEqualTo(new ProviderResult(new Unknown("connection_lost"), null));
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
        ProviderGateway gateway = speech.gateway(NOBODY, LONG);

        assertThat(gateway.send(rendered(gateway)).outcome()).isEqualTo(new NotSent("connect_refused"));
    }

    @Test
    void a_request_that_was_one_too_many_was_not_sent_and_waits_as_long_as_asked() throws IOException {
        assertThat(send(answering(429, speech.turnedAway(), "Retry-After: 12")).outcome())
                .isEqualTo(new NotSent("rate_limited", Duration.ofSeconds(12)));
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403})
    void refused_credentials_are_no_refused_refund(int status) throws IOException {
        assertThat(send(answering(status, speech.turnedAway())).outcome())
                .isEqualTo(new NotSent(NotSent.CREDENTIALS_REFUSED));
    }

    /** It may have forwarded the request, and refused the answer. */
    @ParameterizedTest
    @ValueSource(ints = {401, 403, 429})
    void what_something_in_between_refuses_may_have_been_carried_out(int status) throws IOException {
        assertThat(send(answering(status, "<html>Forbidden</html>")).outcome()).isInstanceOf(Unknown.class);
        for (String code : List.of("\"forbidden\"", "403", "null", "{\"type\":\"forbidden\"}")) {
            assertThat(send(answering(status, "{\"code\":" + code + ",\"error\":" + code + "}"))
                            .outcome())
                    .isInstanceOf(Unknown.class);
        }
    }

    @Test
    void a_refusal_ends_the_refund_that_was_sent_once() throws IOException {
        assertThat(send(speech.refusal()).outcome()).isInstanceOf(Declined.class);
        assertThat(afterRefusal(Duration.ZERO)).isInstanceOf(Decision.Fail.class);
    }

    @Test
    void a_refusal_after_a_lost_reply_is_looked_up_unless_refusals_are_stored_under_the_key() throws IOException {
        ProviderContract contract = speech.gateway(NOBODY, LONG).contract();
        boolean speaksForAll = contract.key().resend() == Resend.REPLAYS_EVERY_ANSWER;

        assertThat(afterRefusal(Duration.ofMinutes(10)))
                .isInstanceOf(speaksForAll ? Decision.Fail.class : Decision.Reschedule.class);
    }

    /** What is decided on a refusal; {@code lost}: how long before it a send went off whose reply was lost, zero for none. */
    private Decision afterRefusal(Duration lost) throws IOException {
        Instant now = Instant.EPOCH.plus(Duration.ofDays(1));
        History history = new History();
        if (!lost.isZero()) {
            history.called(NextAction.SEND, now.minus(lost), null);
        }
        ProviderOutcome refused = send(speech.refusal()).outcome();
        history.called(NextAction.SEND, now, refused.word());
        return RefundPolicy.decide(
                history.facts(), refused, speech.gateway(NOBODY, LONG).contract(), now);
    }

    @Test
    void a_look_up_that_finds_nothing_says_so_and_no_more() throws IOException {
        assertThat(lookUp(speech.nothing()).outcome()).isInstanceOf(NotFound.class);
    }

    @ParameterizedTest
    @CsvSource({"DONE", "PENDING", "ENDED", "OTHER_AMOUNT"})
    void what_is_kept_of_an_answer_is_nobodys_secret(Tells told) throws IOException {
        for (Exchange heard : List.of(send(speech.reply(told)), lookUp(speech.found(told)))) {
            assertThat(heard.reply().reply().payload())
                    .isNotEmpty()
                    .doesNotContain(ProviderSpeech.PRIVATE, speech.secret());
        }
    }

    @Test
    void a_whole_look_up_fits_into_the_usual_lease() {
        ProviderContract contract =
                speech.gateway(NOBODY, Duration.ofSeconds(3)).contract();

        assertThat(contract.exchangeTimeout(contract.lookup().maxRequests()).plus(ProviderContract.SLACK))
                .isLessThan(Duration.ofSeconds(30));
        assertThat(contract.lookup().way(false)).contains(speech.way());
    }
}
