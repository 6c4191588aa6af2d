package dev.refundfence.provider;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Indicates that a refund is pending because the provider is waiting for the customer's bank details. An adapter reports this by using
 * {@link #reason} as the reason of a {@link ProviderOutcome.Pending}.
 *
 * @param until when the provider stops waiting, not after the year 9999; null if it does not say
 */
public record BankDetailsWait(@Nullable Instant until) {

    private static final String REASON_PREFIX = "waits for the customer's bank details";
    private static final String UNTIL = " until ";
    private static final Pattern REASON_PATTERN =
            Pattern.compile(REASON_PREFIX + "(?:" + UNTIL + "(\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ))?");

    /** The reason of the pending outcome, with the time in UTC and whole seconds. */
    public String reason() {
        return until == null ? REASON_PREFIX : REASON_PREFIX + UNTIL + until.truncatedTo(ChronoUnit.SECONDS);
    }

    /** Parses a text created by {@link #reason}. Returns null for any other text. */
    public static @Nullable BankDetailsWait parse(String reason) {
        Matcher written = REASON_PATTERN.matcher(reason);
        if (!written.matches()) {
            return null;
        }
        String until = written.group(1);
        return new BankDetailsWait(until == null ? null : Instant.parse(until));
    }
}
