package dev.refundfence.engine.situation.rules;

import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReviewReason;
import java.util.Locale;
import java.util.stream.Stream;

/** Why a refund or a payment waits for staff. */
public sealed interface InboxCause {

    /** The code that the inbox and the operator API show, such as {@code paid_twice} or {@code held_approval}. */
    String word();

    /** Parses {@link #word}. Throws {@link IllegalArgumentException} for an unknown one. */
    static InboxCause of(String word) {
        return Stream.<Stream<? extends InboxCause>>of(
                        Stream.of(ReviewReason.values()).map(Review::new),
                        Stream.of(CaseReason.values()).map(OpenCase::new),
                        Stream.of(HoldReason.values()).map(Held::new),
                        Stream.of(FollowUp.values()),
                        Stream.of(new Proposed()))
                .<InboxCause>flatMap(causes -> causes)
                .filter(cause -> cause.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown inbox cause: " + word));
    }

    /** A decision awaits a second operator. The inbox lists that in place of the decision's own cause. */
    record Proposed() implements InboxCause {
        @Override
        public String word() {
            return "proposed";
        }
    }

    /** A refund that is in review, or that waits without a review for the same funds or seller. */
    record Review(ReviewReason reason) implements InboxCause {
        @Override
        public String word() {
            return reason.word();
        }
    }

    record OpenCase(CaseReason reason) implements InboxCause {
        @Override
        public String word() {
            return reason.word();
        }
    }

    record Held(HoldReason reason) implements InboxCause {
        @Override
        public String word() {
            return new WaitsFor.Held(reason).word();
        }
    }

    /** A refund that ended unpaid, and stays in the inbox until it is replaced or marked as handled. */
    enum FollowUp implements InboxCause {
        RETURNED,
        UNPAID,
        /** It was closed while other money counted for the customer, and that money no longer does. */
        REOPENED,
        /** Its requester had seen another balance. A double click causes that too. */
        BALANCE_CHANGED;

        @Override
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
