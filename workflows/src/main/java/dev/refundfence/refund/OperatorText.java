package dev.refundfence.refund;

import java.time.Duration;
import java.util.regex.Pattern;

/** Text for operators. No logic depends on it, so the wording may change. */
public final class OperatorText {

    // Temporal takes at most 400 bytes for a summary.
    private static final int LONGEST_LINE = 300;
    private static final Pattern NOT_PLAIN = Pattern.compile("[^\\x20-\\x7e]");

    private OperatorText() {}

    /** One line of printable ASCII, truncated to fit a Temporal summary. Safe for any text from a provider. */
    public static String line(String text) {
        String plain = NOT_PLAIN.matcher(text).replaceAll("?");
        return plain.length() <= LONGEST_LINE ? plain : plain.substring(0, LONGEST_LINE) + "...";
    }

    /** {@code 350 ms}, {@code 5 s}, {@code 2 min}, {@code 1 h 5 min}. */
    public static String time(Duration time) {
        if (time.compareTo(Duration.ofSeconds(1)) < 0) {
            return time.toMillis() + " ms";
        }
        if (time.compareTo(Duration.ofMinutes(2)) < 0) {
            return time.toSeconds() + " s";
        }
        String minutes = time.toMinutesPart() + " min";
        return time.toHours() == 0 ? minutes : time.toHours() + " h " + minutes;
    }

    /** Describes a call's outcome. */
    public static String outcome(ProviderOutcome outcome) {
        return line(
                switch (outcome) {
                    case ProviderOutcome.Succeeded s -> "succeeded as " + s.providerRefundId();
                    case ProviderOutcome.Pending p -> "pending: " + p.reason();
                    case ProviderOutcome.Failed f -> "failed: " + f.code();
                    case ProviderOutcome.Declined d -> "declined: " + d.code();
                    case ProviderOutcome.NotSent n -> "not sent: " + n.why();
                    case ProviderOutcome.NotFound n -> "nothing found by " + n.how();
                    case ProviderOutcome.Ambiguous a -> "ambiguous: " + String.join(", ", a.candidates());
                    case ProviderOutcome.Mismatch m -> "not our refund: " + m.what();
                    case ProviderOutcome.Unknown u -> "unknown: " + u.why();
                });
    }

    /** Describes a decision about an open refund. */
    public static String decision(Decision decision) {
        return line(
                switch (decision) {
                    case Decision.Complete c -> "complete: book refund " + c.providerRefundId();
                    case Decision.Reschedule r ->
                        "reschedule: " + r.next().word() + " in " + time(r.after()) + ", because "
                                + r.why().text();
                    case Decision.Fail f -> "fail: " + f.code();
                    case Decision.Review r ->
                        "review: " + r.reason().word() + ", because " + r.why().text();
                });
    }
}
