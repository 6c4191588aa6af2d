package dev.refundfence.engine.fence.evidence;

import dev.refundfence.core.Truncate;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Ambiguous;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ReviewReason;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts an outcome to and from the columns {@code outcome}, {@code provider_refund_id}, {@code detail} and {@code review_reason}. The
 * reason and the Retry-After of a {@code NotSent} say nothing about the money, and are stored in {@code refund_attempts} instead.
 */
public final class OutcomeColumns {

    public static final int MAX_DETAIL_LENGTH = 500;

    private OutcomeColumns() {}

    /** The outcome's detail text, truncated to the column; null if it has none. */
    public static @Nullable String detail(ProviderOutcome outcome) {
        return switch (outcome) {
            case Succeeded s -> null;
            case Pending p -> truncate(p.reason());
            case Failed f -> truncate(f.code());
            case Declined d -> truncate(d.code());
            case NotSent n -> truncate(n.why());
            case NotFound n -> truncate(n.how());
            case Ambiguous a -> joinIdsThatFit(a.candidates());
            case Mismatch m -> truncate(m.what());
            case Unknown u -> truncate(u.why());
        };
    }

    /** The value of {@code review_reason}; null unless the refund needs an operator, or a top-up of our balance at the provider. */
    public static @Nullable String reviewReason(ProviderOutcome outcome) {
        ReviewReason reason = switch (outcome) {
            case Declined declined -> declined.reviewReason();
            case Failed failed -> failed.reviewReason();
            case Pending pending when pending.awaitsFunds() -> ReviewReason.INSUFFICIENT_BALANCE;
            default -> null;
        };
        return reason == null ? null : reason.word();
    }

    /** {@code word} is the column {@code outcome}. Throws {@link IllegalStateException} if the columns hold no valid outcome. */
    public static ProviderOutcome toOutcome(
            String word,
            @Nullable String providerRefundId,
            @Nullable String detail,
            @Nullable String reviewReason,
            boolean replayed) {
        String text = detail == null ? "" : detail;
        ReviewReason review = reviewReason == null ? null : ReviewReason.of(reviewReason);
        return switch (word) {
            case "succeeded" -> new Succeeded(requireRefundId(word, providerRefundId));
            case "pending" -> new Pending(providerRefundId, text, review == ReviewReason.INSUFFICIENT_BALANCE);
            case "failed" -> new Failed(requireRefundId(word, providerRefundId), text, review);
            case "declined" -> new Declined(text, review, replayed);
            case "not_sent" -> new NotSent(text);
            case "not_found" -> new NotFound(text);
            case "ambiguous" -> new Ambiguous(text.isEmpty() ? List.of() : List.of(text.split("\n", -1)));
            case "mismatch" -> new Mismatch(text);
            case "unknown" -> new Unknown(text);
            default -> throw new IllegalStateException("provider_observations.outcome holds an unknown word: " + word);
        };
    }

    private static String requireRefundId(String word, @Nullable String providerRefundId) {
        if (providerRefundId == null) {
            throw new IllegalStateException("an observation of outcome " + word + " names no provider_refund_id");
        }
        return providerRefundId;
    }

    private static String truncate(String text) {
        return Truncate.text(text, MAX_DETAIL_LENGTH);
    }

    // Whole ids only: a truncated id could be that of another refund.
    private static String joinIdsThatFit(List<String> candidates) {
        List<String> fitting = new ArrayList<>();
        int length = 0;
        for (String candidate : candidates) {
            length += candidate.length() + 1;
            if (length > MAX_DETAIL_LENGTH) {
                break;
            }
            fitting.add(candidate);
        }
        return String.join("\n", fitting);
    }
}
