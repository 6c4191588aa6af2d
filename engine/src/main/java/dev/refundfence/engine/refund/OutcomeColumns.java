package dev.refundfence.engine.refund;

import dev.refundfence.core.Truncate;
import dev.refundfence.engine.types.OutcomeKind;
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
 * reason and the Retry-After value of a {@code NotSent} outcome are not evidence about money, so they are stored in {@code refund_attempts}
 * instead.
 */
public final class OutcomeColumns {

    public static final int MAX_DETAIL_LENGTH = 500;

    private OutcomeColumns() {}

    /** The outcome's detail text, truncated to fit its column; null if the outcome has none. */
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
    public static @Nullable ReviewReason reviewReason(ProviderOutcome outcome) {
        return switch (outcome) {
            case Declined declined -> declined.reviewReason();
            case Failed failed -> failed.reviewReason();
            case Pending pending when pending.awaitsFunds() -> ReviewReason.INSUFFICIENT_BALANCE;
            default -> null;
        };
    }

    /**
     * Rebuilds an outcome from its columns, where {@code kind} is the column {@code outcome}. Throws {@link IllegalStateException} if they
     * are invalid.
     */
    public static ProviderOutcome toOutcome(
            OutcomeKind kind,
            @Nullable String providerRefundId,
            @Nullable String detail,
            @Nullable ReviewReason review,
            boolean replayed) {
        String text = detail == null ? "" : detail;

        return switch (kind) {
            case SUCCEEDED -> new Succeeded(requireRefundId(kind, providerRefundId));
            case PENDING -> new Pending(providerRefundId, text, review == ReviewReason.INSUFFICIENT_BALANCE);
            case FAILED -> new Failed(requireRefundId(kind, providerRefundId), text, review);
            case DECLINED -> new Declined(text, review, replayed);
            case NOT_SENT -> new NotSent(text);
            case NOT_FOUND -> new NotFound(text);
            case AMBIGUOUS -> new Ambiguous(text.isEmpty() ? List.of() : List.of(text.split("\n", -1)));
            case MISMATCH -> new Mismatch(text);
            case UNKNOWN -> new Unknown(text);
        };
    }

    private static String requireRefundId(OutcomeKind kind, @Nullable String providerRefundId) {
        if (providerRefundId == null) {
            throw new IllegalStateException(
                    "an observation with the outcome " + kind.word() + " has no provider_refund_id");
        }
        return providerRefundId;
    }

    private static String truncate(String text) {
        return Truncate.text(text, MAX_DETAIL_LENGTH);
    }

    // Keeps only whole IDs, because a truncated ID could match another refund.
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
