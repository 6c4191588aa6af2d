package dev.refundfence.ledger.fault;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of one failure for the ledger to simulate, as {@code docs/reference/ledger.md} describes it. Omitted fields are null.
 *
 * @param kind a {@link FaultKind} in lower case
 * @param on the kind of request to affect: {@code refund}, which is the default, or {@code lookup}
 * @param forKey selects the requests with this idempotency key
 * @param forRefTx selects the requests about the refunds of this debit (a payment at the ledger)
 * @param probability selects each request with this probability
 * @param every selects every n-th request; repeats of an idempotency key are neither counted nor selected
 * @param times how often the fault is injected at most
 * @param ms milliseconds: how long a request is delayed, a refund is hidden or pending, or until it is reversed or its key expires
 * @param end how a pending refund ends: {@code ok}, which is the default, or {@code failed}
 * @param byMinor what is added to a reported amount, in minor units
 */
record FaultSpec(
        @JsonProperty("do") @Nullable String kind,
        @Nullable String on,
        @Nullable String forKey,
        @Nullable String forRefTx,
        @Nullable Double probability,
        @Nullable Long every,
        @Nullable Long times,
        @Nullable Long ms,
        @Nullable String end,
        @Nullable Long byMinor) {}
