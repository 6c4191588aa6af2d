package dev.refundfence.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.provider.ProviderOutcome;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class UnansweredSendsTest {

    private static final ProviderOutcome BAD_GATEWAY = new ProviderOutcome.Unknown("http_502");
    private static final ProviderOutcome DECLINED = new ProviderOutcome.Declined("no");

    private final UnansweredSends sends = StoreFixture.engineOn(new HikariDataSource()).unansweredSends;

    @Test
    void timeouts_for_five_payments_in_a_row_count_as_an_outage() {
        assertThat(unanswered("a", "b", "c", "d", "e")).containsExactly(false, false, false, false, true);
    }

    @Test
    void repeated_timeouts_for_one_payment_count_once() {
        assertThat(unanswered("a", "a", "b", "b", "c", "c", "d", "d")).containsOnly(false);
    }

    @Test
    void any_provider_response_resets_timeout_count() {
        unanswered("a", "b", "c", "d");
        send("stripe", "e", DECLINED);

        assertThat(unanswered("f", "g", "h", "i")).containsOnly(false);
    }

    @Test
    void only_a_response_from_the_same_provider_resets_its_timeout_count() {
        unanswered("a", "b", "c", "d");

        assertThat(send("stripe", "e", new ProviderOutcome.NotSent("unavailable")))
                .isFalse();
        send("mollie", "f", DECLINED);
        assertThat(unanswered("g")).containsExactly(true);
    }

    @Test
    void timeouts_do_not_count_as_an_outage_while_the_provider_answers_new_requests() {
        long[] slow = LongStream.generate(sends::begin).limit(5).toArray();
        send("stripe", "quick", DECLINED);

        assertThat(timeOut(slow)).containsOnly(false);
    }

    @Test
    void late_response_to_an_old_request_does_not_reset_the_timeout_count() {
        long slow = sends.begin();
        unanswered("a", "b", "c", "d");
        sends.completesRun("stripe", "slow", slow, DECLINED);

        assertThat(unanswered("e")).containsExactly(true);
    }

    @Test
    void concurrent_calls_that_time_out_report_only_one_outage() {
        assertThat(timeOut(LongStream.generate(sends::begin).limit(20).toArray()))
                .containsOnlyOnce(true);
    }

    private List<Boolean> timeOut(long[] begun) {
        return LongStream.of(begun)
                .mapToObj(send -> sends.completesRun("stripe", "payment-" + send, send, BAD_GATEWAY))
                .toList();
    }

    private List<Boolean> unanswered(String... payments) {
        return List.of(payments).stream()
                .map(payment -> send("stripe", payment, BAD_GATEWAY))
                .toList();
    }

    private boolean send(String provider, String payment, ProviderOutcome outcome) {
        return sends.completesRun(provider, payment, sends.begin(), outcome);
    }
}
