package dev.refundfence.workflow.contract;

import io.temporal.common.SearchAttributeKey;
import java.util.List;

/** The search attributes of a refund in the Temporal UI. They must be registered in the namespace. */
public final class RefundSearchAttributes {

    /** The refund's state, such as {@code manual_review}. */
    public static final SearchAttributeKey<String> STATE = SearchAttributeKey.forKeyword("RefundState");

    /** The refund's next provider call: {@code send}, or {@code reconcile} to look up the outcome of an earlier send. */
    public static final SearchAttributeKey<String> NEXT_ACTION = SearchAttributeKey.forKeyword("RefundNextAction");

    /** The provider's name. */
    public static final SearchAttributeKey<String> PROVIDER = SearchAttributeKey.forKeyword("RefundProvider");

    /** The name of the caller that requested the refund. */
    public static final SearchAttributeKey<String> CALLER = SearchAttributeKey.forKeyword("RefundCaller");

    /** The caller's own payment ID. */
    public static final SearchAttributeKey<String> PAYMENT_ID = SearchAttributeKey.forKeyword("RefundPaymentId");

    /** What an open refund waits for, such as {@code held_disputed} or {@code paused} (docs/how-to/temporal-ui.md). */
    public static final SearchAttributeKey<String> WAITS_FOR = SearchAttributeKey.forKeyword("RefundWaitsFor");

    /** The number of times that the refund has been claimed for a provider call, as last read by the workflow. */
    public static final SearchAttributeKey<Long> ATTEMPT = SearchAttributeKey.forLong("RefundAttempt");

    /** The amount in minor units. */
    public static final SearchAttributeKey<Long> AMOUNT_MINOR = SearchAttributeKey.forLong("RefundAmountMinor");

    /** The ID of the refund's batch; unset if the refund is not part of a batch. */
    public static final SearchAttributeKey<Long> BATCH = SearchAttributeKey.forLong("RefundBatch");

    /** All search attributes, for registering them in a namespace. */
    public static final List<SearchAttributeKey<?>> ALL =
            List.of(STATE, NEXT_ACTION, PROVIDER, CALLER, PAYMENT_ID, WAITS_FOR, ATTEMPT, AMOUNT_MINOR, BATCH);

    private RefundSearchAttributes() {}
}
