package dev.refundfence.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.provider.ProviderContract.Alphabet;
import dev.refundfence.provider.ProviderContract.Capabilities;
import dev.refundfence.provider.ProviderContract.HttpLimits;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderContract.TimeLimits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProviderContractTest {

    private static final Duration OK = Duration.ofSeconds(1);
    private static final Duration NEGATIVE = Duration.ofNanos(-1);
    private static final List<Duration> POLLING = List.of(OK);
    private static final List<LookupWay> BY_KEY = List.of(LookupWay.MERCHANT_REFERENCE);

    /** An impossible promise, and the key that its message must name. */
    record Wrong(String field, ThrowingCallable made) {
        @Override
        public String toString() {
            return field;
        }
    }

    static Stream<Wrong> wrong() {
        return Stream.of(
                new Wrong("key-length", () -> key(15, OK, Resend.NO_PROMISE)),
                new Wrong("key-life", () -> key(52, NEGATIVE, Resend.NO_PROMISE)),
                new Wrong("key-life", () -> key(52, Duration.ofDays(36_501), Resend.NO_PROMISE)),
                new Wrong("key-life", () -> key(52, OK, Resend.NO_KEY)),
                new Wrong("key-length", () -> new KeyPromise(Alphabet.UUID, 35, OK, Resend.NO_PROMISE)),
                new Wrong("lookup-ways", () -> LookupPromise.by(LookupWay.PROVIDER_ID, LookupWay.PROVIDER_ID)),
                new Wrong("visibility-delay", () -> new LookupPromise(BY_KEY, NEGATIVE, 1, OK, 1)),
                new Wrong("not-found-times", () -> new LookupPromise(BY_KEY, OK, 0, OK, 1)),
                new Wrong("not-found-span", () -> new LookupPromise(BY_KEY, OK, 1, NEGATIVE, 1)),
                new Wrong("max-requests-per-lookup", () -> new LookupPromise(BY_KEY, OK, 1, OK, 0)),
                new Wrong("max-in-flight", () -> new TimeLimits(NEGATIVE, POLLING, OK, OK)),
                new Wrong("polling", () -> new TimeLimits(OK, List.of(), OK, OK)),
                new Wrong("polling", () -> new TimeLimits(OK, List.of(OK, Duration.ZERO), OK, OK)),
                new Wrong("pending-for", () -> new TimeLimits(OK, POLLING, NEGATIVE, OK)),
                new Wrong("unknown-for", () -> new TimeLimits(OK, POLLING, OK, NEGATIVE)),
                new Wrong("connect-timeout", () -> new HttpLimits(Duration.ZERO, OK, 1)),
                new Wrong("read-timeout", () -> new HttpLimits(OK, Duration.ZERO, 1)),
                new Wrong("exponents", () -> withExponents(Map.of("euro", 2))),
                new Wrong("exponents.EUR", () -> withExponents(Map.of("EUR", 5))),
                new Wrong("exponents.EUR", () -> withExponents(Map.of("EUR", -1))));
    }

    @ParameterizedTest
    @MethodSource("wrong")
    void error_identifies_invalid_provider_setting(Wrong wrong) {
        assertThatThrownBy(wrong.made())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(
                        (wrong.field().endsWith("timeout") ? "" : "contract.") + wrong.field() + " must ");
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, -1, Double.NaN, Double.POSITIVE_INFINITY})
    void rejects_zero_or_infinite_rate_limit(double rate) {
        assertThatThrownBy(() -> new HttpLimits(OK, OK, rate)).hasMessageStartingWith("requests-per-second must ");
    }

    @Test
    void polling_interval_stops_growing_at_one_hour() {
        assertThat(ProviderContract.NO_GUARANTEES.timeLimits().pollDelayIgnoringWebhooks(0))
                .isEqualTo(Duration.ofMinutes(1));
        assertThat(ProviderContract.NO_GUARANTEES.timeLimits().pollDelayIgnoringWebhooks(2))
                .isEqualTo(Duration.ofHours(1));
        assertThat(ProviderContract.NO_GUARANTEES.timeLimits().pollDelayIgnoringWebhooks(99))
                .isEqualTo(Duration.ofHours(1));
    }

    @Test
    void resending_stops_well_before_the_idempotency_key_expires() {
        Duration margin = Duration.ofSeconds(2 + 6 + 3600);

        assertThat(resending(Resend.REPLAYS_ACCEPTED).resendMargin()).isEqualTo(margin);
        assertThat(resending(Resend.REPLAYS_ACCEPTED).resendWindow())
                .isEqualTo(Duration.ofHours(24).minus(margin));
        assertThat(resending(Resend.NO_PROMISE).resendWindow()).isZero();
    }

    @Test
    void lookup_timeout_grows_with_number_of_http_requests() {
        assertThat(resending(Resend.REPLAYS_ACCEPTED).exchangeTimeout(3)).isEqualTo(Duration.ofSeconds(18));
    }

    @Test
    void provider_without_documented_guarantees_gets_safest_defaults() {
        assertThat(ProviderContract.NO_GUARANTEES.resendWindow()).isZero();
        assertThat(ProviderContract.NO_GUARANTEES.lookup().findsWithoutId()).isFalse();
        assertThat(ProviderContract.NO_GUARANTEES.timeLimits().maxInFlight()).isEqualTo(Duration.ofHours(1));
        assertThat(ProviderContract.NO_GUARANTEES.capabilities()).isEqualTo(new Capabilities(false, false, Map.of()));
    }

    @Test
    void picks_the_first_usable_lookup_method() {
        LookupPromise promise = LookupPromise.by(LookupWay.PROVIDER_ID, LookupWay.LIST_BY_PAYMENT);

        assertThat(promise.bestWay(true)).contains(LookupWay.PROVIDER_ID);
        assertThat(promise.bestWay(false)).contains(LookupWay.LIST_BY_PAYMENT);
        assertThat(LookupPromise.by(LookupWay.PROVIDER_ID).bestWay(false)).isEmpty();
        assertThat(LookupPromise.by(LookupWay.LIST_BY_PAYMENT, LookupWay.PROVIDER_ID)
                        .bestWay(true))
                .contains(LookupWay.LIST_BY_PAYMENT);
    }

    private static KeyPromise key(int length, Duration life, Resend resend) {
        return new KeyPromise(Alphabet.LETTERS_AND_DIGITS, length, life, resend);
    }

    private static Capabilities withExponents(Map<String, Integer> exponents) {
        return new Capabilities(false, true, exponents);
    }

    /** A key lives for a day, a request takes six seconds at most, and it may be in flight for an hour. */
    private static ProviderContract resending(Resend resend) {
        return ProviderContract.NO_GUARANTEES
                .with(new KeyPromise(Alphabet.LETTERS_AND_DIGITS, 52, Duration.ofHours(24), resend))
                .with(new HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(3), 10));
    }
}
