package dev.refundfence.provider;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A refund is pending because the provider has asked the customer for bank details. An adapter passes it on as the reason of
 * {@link ProviderOutcome.Pending}, and only this type writes and reads that text.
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

    /** Reads what {@link #reason} wrote; null for any other reason. */
    public static @Nullable BankDetailsWait parse(String reason) {
        Matcher written = REASON_PATTERN.matcher(reason);
        if (!written.matches()) {
            return null;
        }
        String until = written.group(1);
        return new BankDetailsWait(until == null ? null : Instant.parse(until));
    }
}
