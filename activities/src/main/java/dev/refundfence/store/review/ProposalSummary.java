package dev.refundfence.store.review;

import org.jspecify.annotations.Nullable;

/** A proposal as its approver sees it. None of it ever changes. {@code effect}: what it does to the money, as {@code send 15.00 EUR}. */
public record ProposalSummary(
        long id,
        String scope,
        String operationKey,
        String provider,
        String resolution,
        String effect,
        @Nullable String providerRefundId,
        String evidence,
        String reason,
        String proposedBy) {}
