package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What a refund is waiting for. Stored in {@code refund_jobs.waits_for}, which is null if there is nothing more to do. Immutable. */
public sealed interface WaitsFor {
    /** The word that is used in the column, in API responses and in the keys of desk messages, such as {@code held_disputed}. */
    String word();

    /** The values for finished refunds whose customer may still be owed money. An operator clears them by marking the refund as handled. */
    static List<WaitsFor> followUps() {
        return List.of(Simple.RETURNED, Simple.UNPAID, Simple.REOPENED);
    }

    /** The values for refunds that are not in review, and that can continue only after the payment's seller has acted. */
    static List<WaitsFor> forSeller() {
        return List.of(Simple.SELLER_BALANCE_LOW, new Stopped(StopReason.SELLER_DISCONNECTED));
    }

    /** Whether the provider has queued the refund because a balance is too low, and will pay it automatically after a top-up. */
    static boolean isQueuedForFunds(@Nullable WaitsFor wait) {
        return wait == Simple.TOP_UP || wait == Simple.SELLER_BALANCE_LOW;
    }

    /** The values that carry no further reason. */
    enum Simple implements WaitsFor {
        /** The normal case: the refund is open, and only waits for its provider. */
        PROVIDER,
        /** The provider has queued the refund until the balance is topped up. */
        TOP_UP,
        /** The provider has queued the refund until the balance of the payment's seller covers it. */
        SELLER_BALANCE_LOW,
        /** The refund was returned, and no operator has handled that yet. */
        RETURNED,
        /** The refund failed, an operator's refund was cancelled, or {@code already_paid} left a difference. No operator has handled that yet. */
        UNPAID,
        /** An operator closed the unpaid refund, and other money on its payment, which may have been the reason, no longer counts. */
        REOPENED;

        @Override
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The refund's latest call did not reach the provider, and will be retried. */
    record Stopped(StopReason reason) implements WaitsFor {
        @Override
        public String word() {
            return reason.word();
        }
    }

    /** The refund is on hold, with no time limit. */
    record Held(HoldReason reason) implements WaitsFor {
        public static final String PREFIX = "held_";

        @Override
        public String word() {
            return PREFIX + reason.word();
        }
    }

    /** The refund is in manual review. */
    record Review(ReviewReason reason) implements WaitsFor {
        public static final String PREFIX = "review_";

        @Override
        public String word() {
            return PREFIX + reason.word();
        }
    }

    /** Parses the result of {@link #word}. Throws {@link IllegalArgumentException} for an unknown word. */
    static WaitsFor of(String word) {
        if (word.startsWith(Held.PREFIX)) {
            return new Held(LowerCaseEnum.parse(HoldReason.class, word.substring(Held.PREFIX.length())));
        }
        if (word.startsWith(Review.PREFIX)) {
            return new Review(ReviewReason.of(word.substring(Review.PREFIX.length())));
        }
        for (Simple wait : Simple.values()) {
            if (wait.word().equals(word)) {
                return wait;
            }
        }
        return new Stopped(StopReason.of(word));
    }
}
