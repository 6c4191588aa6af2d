package dev.refundfence.provider;

import dev.refundfence.core.Money;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Validates the fields of a {@link ProviderContract}. Each message names the field by its configuration key. */
final class ContractValidation {

    // Longer than any real setting (a larger one probably has the wrong unit), and too short for sums to overflow.
    static final Duration MAX_DURATION = Duration.ofDays(36_500);

    // ISO 4217 has at most four decimals, and no known provider uses more.
    private static final int MAX_DECIMALS = 4;

    private ContractValidation() {}

    static void requireNotNegative(String field, Duration value) {
        if (value.isNegative() || value.compareTo(MAX_DURATION) > 0) {
            throw invalid(field, "must be from 0s to " + MAX_DURATION.toDays() + "d", value);
        }
    }

    static void requirePositive(String field, Duration value) {
        requireNotNegative(field, value);
        if (value.isZero()) {
            throw invalid(field, "must be longer than zero", value);
        }
    }

    static void requireZeroWithoutKey(String field, Duration value) {
        if (!value.isZero()) {
            throw invalid(field, "must be zero if the provider accepts no idempotency key", value);
        }
    }

    static void requireNoDuplicates(String field, List<?> value) {
        if (Set.copyOf(value).size() < value.size()) {
            throw invalid(field, "must not list a lookup method twice", value);
        }
    }

    static void requireNotEmpty(String field, List<Duration> value) {
        if (value.isEmpty()) {
            throw invalid(field, "must have at least one delay", value);
        }
    }

    static void requireAtLeast(String field, int value, int least) {
        if (value < least) {
            throw invalid(field, "must be at least " + least, value);
        }
    }

    static void requireValidRate(String field, double value) {
        // Written so that NaN is rejected too.
        if (!(value > 0 && value < Double.POSITIVE_INFINITY)) {
            throw invalid(field, "must be a number above zero", value);
        }
    }

    static void requireValidExponent(String currency, int decimals) {
        if (!Money.isCurrency(currency)) {
            throw invalid("exponents", "must use uppercase ISO 4217 codes as keys", currency);
        }
        if (decimals < 0 || decimals > MAX_DECIMALS) {
            throw invalid("exponents." + currency, "must be from 0 to " + MAX_DECIMALS, decimals);
        }
    }

    private static IllegalArgumentException invalid(String field, String rule, Object value) {
        // These three settings stand directly under the provider. All others are under its "contract" key.
        String group = field.matches("(connect|read)-timeout|requests-per-second") ? "" : "contract.";
        return new IllegalArgumentException(group + field + " " + rule + ", not " + value);
    }
}
