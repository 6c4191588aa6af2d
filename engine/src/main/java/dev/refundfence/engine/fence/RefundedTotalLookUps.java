package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.rules.DifferenceRules;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.books.rules.SameDebt.Verdict;
import dev.refundfence.engine.fence.evidence.Observation;
import dev.refundfence.engine.fence.rules.CallResult;
import dev.refundfence.engine.fence.rules.RefundFacts;
import dev.refundfence.engine.schema.tables.records.RefundAttemptsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.AccountTerms;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.Reply;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Finds out whether a send has paid, at a provider without idempotency keys. Such a provider shows only how much of a payment is refunded,
 * so {@link DifferenceRules} compares that total with the one from before the send.
 */
final class RefundedTotalLookUps {

    private RefundedTotalLookUps() {}

    private static Stream<ProviderOutcome.Pending> pendingReplies(RefundHistory history, ReportSource kind) {
        return history.observations().stream()
                .filter(observation -> observation.kind() == kind && observation.attempt() != null)
                .map(Observation::outcome)
                .filter(ProviderOutcome.Pending.class::isInstance)
                .map(ProviderOutcome.Pending.class::cast);
    }

    /** Derives the send's outcome from {@code total}, just fetched from the provider. */
    static CallResult inferOutcome(
            LockedRefund refund, long capturedMinor, RefundedTotal total, ProviderContract contract) {
        RefundJobsRecord row = refund.row;
        PaymentBooks books = refund.payment.allBooks();
        RefundFacts.Call send = refund.facts().undeclinedSendsThatMayHaveArrived().stream()
                .findFirst()
                .orElse(null);
        RefundAttemptsRecord stored = send == null
                ? null
                : refund.sql.fetchSingle(
                        REFUND_ATTEMPTS,
                        REFUND_ATTEMPTS.JOB_ID.eq(row.getId()),
                        REFUND_ATTEMPTS.ATTEMPT.eq(send.attempt().number()));

        var read = new DifferenceRules.PaymentAfterSend(
                total,
                capturedMinor,
                DifferenceRules.unknownRefunds(total, books),
                stored != null && mayTrustOnlyRefunderSetting(refund, stored, contract.account(), books));
        String localId = ParsedRefund.localId(refund.sendRequest().providerKey());
        ProviderOutcome outcome = stored == null
                ? outcomeWithoutRecordedSend(refund, total, books)
                : DifferenceRules.inferOutcome(describeSend(refund, stored, contract, localId), read);

        // If the outcome is unclear, name the provider refund id under which operators would record the refund as paid.
        String likelyRefundId = send != null && outcome.equals(DifferenceRules.UNCLEAR)
                ? Objects.requireNonNullElse(read.bookingId(row.getAmountMinor(), localId), localId)
                : null;
        return new CallResult(
                Jobs.key(row),
                Objects.requireNonNull(refund.currentFence()),
                NextAction.RECONCILE,
                outcome,
                new Reply("total", null, total.evidence(), likelyRefundId, null));
    }

    /**
     * Whether to believe the setting {@code only-refunder}, the merchant's declaration that nobody else refunds on this account. It must
     * have been in force at the send, and our own records must not contradict it. For example, a dashboard refund of 5.00 on any payment
     * shows that somebody else does refund on this account.
     */
    private static boolean mayTrustOnlyRefunderSetting(
            LockedRefund refund, RefundAttemptsRecord send, AccountTerms terms, PaymentBooks books) {
        RefundJobsRecord row = refund.row;
        return terms.onlyRefunder()
                && send.getOnlyRefunder()
                && send.getCalledAt().isAfter(terms.onlyRefunderSince())
                && refund.facts().failoverDoubt() == null
                && DifferenceRules.hasOnlyOurRefunds(books)
                && Outflows.newestRefundNotSentByUs(
                                refund.sql, row.getProvider(), row.getProviderAccount(), terms.onlyRefunderSince())
                        == null;
    }

    private static DifferenceRules.Send describeSend(
            LockedRefund refund, RefundAttemptsRecord call, ProviderContract contract, String localId) {
        Instant visibleBy = Objects.requireNonNull(call.getCalledAt()).plus(contract.sendVisibleWithin());
        return new DifferenceRules.Send(
                Objects.requireNonNull(call.getRefundedMinor(), "a send begins only with its baseline"),
                refund.row.getAmountMinor(),
                pendingReplies(refund.history(), ReportSource.SEND).findFirst().orElse(null),
                pendingReplies(refund.history(), ReportSource.LOOKUP).findAny().isPresent(),
                refund.history().claims().getLast().call().claimedAt().isAfter(visibleBy),
                localId);
    }

    /**
     * No send is on record, apart from declined ones, so the outcome is NotFound, unless a failover may have lost the send. A lost send has
     * left no earlier total to compare with, so any part of the provider's total that our records do not explain may be that send.
     */
    private static ProviderOutcome outcomeWithoutRecordedSend(
            LockedRefund refund, RefundedTotal total, PaymentBooks books) {
        if (refund.facts().trust().mayHaveLostSend()) {
            if (total.pending() || total.minor() != DifferenceRules.expectedTotal(books)) {
                return new ProviderOutcome.Unknown("the payment's total is not that of our records");
            }
            if (!books.sameDebt(books.refund(refund.row.getId()))
                    .outflows(Verdict.LIKELY)
                    .isEmpty()) {
                return DifferenceRules.UNCLEAR;
            }
        }
        return new ProviderOutcome.NotFound("the payment's total");
    }
}
