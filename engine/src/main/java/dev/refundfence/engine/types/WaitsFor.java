package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What a refund waits for: {@code refund_jobs.waits_for}, which is null if nothing is left to do. Immutable. */
public sealed interface WaitsFor {
    /** The value in the column, in responses and in messages' keys, such as {@code held_disputed}. */
    String word();

    /** The waits of closed refunds whose customer may still be owed the money. They end when an operator marks the refund as handled. */
    static List<WaitsFor> followUps() {
        return List.of(Simple.RETURNED, Simple.UNPAID);
    }

    /** The waits outside a review that only the payment's seller can end. */
    static List<WaitsFor> forSeller() {
        return List.of(Simple.SELLER_BALANCE_LOW, new Stopped(StopReason.SELLER_DISCONNECTED));
    }

    /** Whether the provider has queued the refund for lack of money, and will pay it unasked. */
    static boolean isQueuedForFunds(@Nullable WaitsFor wait) {
        return wait == Simple.TOP_UP || wait == Simple.SELLER_BALANCE_LOW;
    }

    /** A wait that has no further reason. */
    enum Simple implements WaitsFor {
        /** The normal case of an open refund: it waits only for its provider. */
        PROVIDER,
        /** The provider has queued the refund until the balance is topped up. */
        TOP_UP,
        /** The provider has queued the refund until the balance of the payment's seller covers it. */
        SELLER_BALANCE_LOW,
        /** The money came back, and no operator has dealt with that yet. */
        RETURNED,
        /** An operator's refund has ended unpaid, or {@code already_paid} has left a difference. No operator has dealt with that yet. */
        UNPAID;

        @Override
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The refund's calls do not reach the provider, and are tried again. */
    record Stopped(StopReason reason) implements WaitsFor {
        @Override
        public String word() {
            return reason.word();
        }
    }

    /** The refund's send is on hold, without a time limit. */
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

    /** The reverse of {@link #word}. Throws {@link IllegalArgumentException} for an unknown word. */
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
