package dev.refundfence.engine.intake;

import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.types.Debt;
import dev.refundfence.engine.types.Requester;
import org.jspecify.annotations.Nullable;

/** Where a refund request comes from. This decides who approves the refund, and what starts its workflow. */
public sealed interface RequestSource
        permits RequestSource.Http, RequestSource.OwnWorkflow, RequestSource.Operator, LineSource {

    RequestSource HTTP = new Http(null);
    RequestSource OWN_WORKFLOW = new OwnWorkflow();

    /** The requester that is stored with the refund. */
    Requester requester();

    /** An operator's request that replaces no inbox item, and needs an approval only above the {@link SingleOperatorLimits}. */
    static Operator operator(String name) {
        return new Operator(name, null, false);
    }

    /**
     * The caller, through the HTTP API.
     *
     * @param step null if the API has nothing to write
     */
    record Http(@Nullable SharedStep step) implements RequestSource {
        @Override
        public Requester requester() {
            return Requester.SHOP;
        }
    }

    /** The caller, through the refund's own workflow. That workflow is running, so none is started. */
    record OwnWorkflow() implements RequestSource {
        @Override
        public Requester requester() {
            return Requester.SHOP;
        }
    }

    /**
     * An operator, at the desk or through the operator API.
     *
     * @param madeFrom what the refund takes over from the inbox ({@link UnpaidItems}); null if there is none. A new refund is rejected if
     *     the item has left the inbox
     * @param alwaysNeedsApproval whether the refund waits for a second operator even within the {@link SingleOperatorLimits}, because the
     *     first was told that it would
     */
    record Operator(String name, @Nullable Debt madeFrom, boolean alwaysNeedsApproval) implements RequestSource {
        @Override
        public Requester requester() {
            return new Requester.Operator(name);
        }
    }

    /**
     * A write that must be committed before a request has any effect, such as recording a signature's nonce. An ordinary refund saves a
     * commit by sharing its transaction with this write.
     */
    interface SharedStep {

        /** Writes in the refund's transaction, which may be retried or rolled back. Violating a unique key leads to {@link #runAlone}. */
        void runIn(Tx tx);

        /** Called once the write of {@link #runIn} has been committed. */
        void markCommitted();

        /** Writes in a transaction of its own, because none could be shared. An exception ends the request, with nothing stored. */
        void runAlone();
    }
}
