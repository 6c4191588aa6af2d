package dev.refundfence.engine.evidence;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.LockedOutflow;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.PaymentReads;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.Transitions;
import dev.refundfence.engine.refund.UnclaimedRefund;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.RefundState;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a provider's report (an observation) in the transaction that stores it.
 *
 * <p>The outflow, which is our record of the money, is updated immediately. But the outcome of an open refund is not decided here. The
 * refund only becomes due, and the report is marked as <em>unread</em> until the next worker that claims the refund evaluates it.
 */
public final class EvidenceApplier {

    private static final Logger LOG = LoggerFactory.getLogger(EvidenceApplier.class);

    private EvidenceApplier() {}

    /** Marks a newly stored or matched observation as unread and makes its refund due, unless it cannot affect the refund's outcome. */
    public static void onNewObservation(LockedRefund refund, Observation observation) {
        if (!canAffectOutcome(refund, observation)) {
            return;
        }
        refund.markUnread(observation);
        if (refund.currentFence() != null) {
            // A worker has claimed the refund, and will evaluate the observation when it writes its result.
            return;
        }
        UnclaimedRefund.lookUpSoon(refund, "a new provider report may change the outcome");
    }

    /** Reopens a "pending too long" review when the provider can no longer find the refund, because that reason would mislead operators. */
    public static void onPendingRefundNotFound(LockedRefund refund, String providerRefundId) {
        if (refund.row().reviewReason() == ReviewReason.PENDING_TOO_LONG
                && providerRefundId.equals(refund.row().providerRefundId())) {
            UnclaimedRefund.lookUpSoon(refund, "the provider did not find the pending refund");
        }
    }

    /**
     * Call this after saving an outflow that operators have confirmed. If the outflow pays an open refund, the refund gets one more lookup.
     * Its worker then completes the refund, unless the lookup shows it as pending or failed.
     */
    public static void onOutflowConfirmedByOperators(Tx tx, Outflow confirmed) {
        Long refundId = confirmed.paysRefundId();
        if (refundId == null) {
            return;
        }
        LockedRefund refund = LockedRefund.lock(tx, refundId);
        if (!refund.state().isClosed()
                && refund.currentFence() == null
                && refund.payoutConfirmedByOperators() != null) {
            UnclaimedRefund.lookUpSoon(refund, "operators have confirmed that the refund was paid");
        }
    }

    /**
     * Applies a report to the outflow that has the report's provider refund ID. Adds the outflow if it is new.
     *
     * @param refund our refund that the report is about; null if none is known
     * @param outcome what the report means for that refund
     */
    public static LockedOutflow applyReport(
            Tx tx, @Nullable LockedRefund refund, ReportedRefund reported, Origin origin, ProviderOutcome outcome) {
        if (refund == null) {
            LockedPayment.lock(tx, origin.provider(), origin.account(), reported.providerPaymentIds());
        }
        LockedOutflow outflow = LockedOutflow.lockOrAdd(tx, origin, OutflowKind.REFUND, reported.providerRefundId());
        boolean declinedAndPaid = refund != null && isReportedAsDeclinedAndPaid(refund, outflow, reported, outcome);
        outflow.applyReport(reported, origin, refund == null ? null : refund.row());
        if (refund != null && hasArrivedBeforeResponse(outflow.outflow(), refund)) {
            outflow.lookUpNoEarlierThan(refund.row().leaseUntil());
        }
        saveOutflow(tx, refund, outflow, outcome instanceof Failed failed ? failed.code() : "failed");
        if (refund != null
                && origin.source().isSettlementFileOrOperator()
                && reported.status() == ReportedRefund.Status.FAILED
                && !isOneOfTwoSystemsPayouts(refund, outflow.outflow())) {
            reportOriginalOutflowAsFailed(refund, reported.providerRefundId(), origin);
        }
        if (origin.grade() == Origin.Grade.PROOF && origin.source() == ReportSource.EVENT) {
            if (declinedAndPaid) {
                PaymentReads.requestAndStopSends(Objects.requireNonNull(refund).payment);
            } else if (isPaidAfterItsFailure(outflow.row(), reported)) {
                // The outflow's payment and the report's payment differ if the caller has since corrected the payment's
                // ID.
                Stream.concat(
                                LockedPayment.lock(
                                        tx, origin.provider(), origin.account(), reported.providerPaymentIds())
                                        .stream(),
                                Stream.ofNullable(outflow.payment()))
                        .distinct()
                        .forEach(PaymentReads::requestAndStopSends);
            }
        }
        return outflow;
    }

    /**
     * Whether a webhook has reported a success while the refund's worker is still waiting for the provider's response. That response will
     * prove the success, so a lookup is needed only if the worker crashes.
     */
    private static boolean hasArrivedBeforeResponse(Outflow outflow, LockedRefund refund) {
        OutflowStatus status = outflow.status();
        return refund.currentFence() != null
                && Objects.equals(outflow.paysRefundId(), refund.row().id())
                && status.proven() == null
                && status.openHint() != null
                && status.openHint().reportedStatus() == ReportedRefund.Status.SUCCEEDED;
    }

    /** Whether a report only repeats the success that the refund's worker has stored. That worker's write will record the money. */
    public static boolean repeatsResponseOfCurrentClaim(LockedRefund refund, ProviderOutcome outcome) {
        return refund.currentFence() != null
                && outcome instanceof Succeeded
                && refund.history().observations().stream()
                        .anyMatch(response ->
                                Objects.equals(response.attempt(), refund.row().attempt())
                                        && response.outcome().equals(outcome));
    }

    /**
     * Whether one report shows a provider's refund as paid, and another shows it as declined, for example for a low balance. A decline
     * means that the money never left, so it contradicts the success in either order. A refund that was paid and later returned is not a
     * contradiction.
     */
    private static boolean isReportedAsDeclinedAndPaid(
            LockedRefund refund, LockedOutflow before, ReportedRefund reported, ProviderOutcome outcome) {
        ReportedRefund.Status proven = before.outflow().status().proven();
        if (proven == ReportedRefund.Status.SUCCEEDED) {
            return isDeclineNeedingReview(outcome);
        }
        return proven == ReportedRefund.Status.FAILED
                && reported.status() == ReportedRefund.Status.SUCCEEDED
                && refund.history().observations().stream()
                        .filter(earlier -> reported.providerRefundId().equals(earlier.providerRefundId()))
                        .anyMatch(earlier -> isDeclineNeedingReview(earlier.outcome()));
    }

    private static boolean isDeclineNeedingReview(ProviderOutcome outcome) {
        return outcome instanceof Failed failed && failed.reviewReason() != null;
    }

    /** Whether the report says that the refund was paid after the time of its proven failure. */
    private static boolean isPaidAfterItsFailure(OutflowsRecord row, ReportedRefund reported) {
        return reported.status() == ReportedRefund.Status.SUCCEEDED
                && Outflows.toOutflow(row).status().proven() == ReportedRefund.Status.FAILED
                && reported.createdNoLaterThan() != null
                && (row.getReversedAt() == null || reported.createdNoLaterThan().isAfter(row.getReversedAt()));
    }

    /**
     * A settlement file may list returned money under a new refund ID, but with our idempotency key. In that case, this method also reports
     * the refund's original outflow as failed, and a lookup then checks that report.
     */
    private static void reportOriginalOutflowAsFailed(LockedRefund refund, String returnId, Origin origin) {
        String recordedId = refund.row().providerRefundId();
        if (refund.state() == RefundState.SUCCEEDED
                && recordedId != null
                && !recordedId.equals(returnId)
                && !refund.history().refundIdsFailedUnderEarlierKeys().contains(returnId)) {
            var returned = new ReportedRefund(recordedId, List.of(), null, ReportedRefund.Status.FAILED);
            applyReport(refund.tx, null, returned, origin, returned.outcome());
        }
    }

    /** Applies a response or webhook to this refund's outflows, if the adapter has supplied only an outcome and no {@link ReportedRefund}. */
    public static void applyReport(LockedRefund refund, ProviderOutcome outcome, Response response, Origin origin) {
        Money requested = refund.row().amount();
        ReportedRefund reported = ReportedRefund.of(outcome, requested);
        String id = response.providerRefundId();
        if (reported != null) {
            applyReport(refund.tx, refund, reported, origin, outcome);
        } else if (outcome instanceof ProviderOutcome.Ambiguous(List<String> candidates)) {
            List<String> payment = List.of(refund.payment.row().getProviderPaymentId());
            for (String candidate : candidates) {
                // Reporting this proven refund as a hint would trigger another confirmation. That would wake our
                // refund, only to repeat the same ambiguous lookup.
                if (isProvenToHaveLeft(refund.tx, origin, candidate)) {
                    continue;
                }
                var possibleRefund = new ReportedRefund(candidate, payment, null, ReportedRefund.Status.PENDING);
                applyReport(refund.tx, null, possibleRefund, origin.with(Origin.Grade.HINT), outcome);
            }
        } else if (id != null && (outcome instanceof ProviderOutcome.Mismatch || outcome instanceof Unknown)) {
            // Neither Mismatch nor Unknown says whether money was paid. So record an unconfirmed outflow, which
            // triggers a lookup.
            var unclear = new ReportedRefund(
                    id,
                    List.of(),
                    response.amount(),
                    outcome instanceof Unknown ? ReportedRefund.Status.UNKNOWN : ReportedRefund.Status.PENDING);
            // Pass failureIsFinal as true. Otherwise this unclear response could make a refund that is proven to have
            // failed reduce the refundable balance again.
            Origin hint = refund.payment.origin(origin.source(), Origin.Grade.HINT, true);
            applyReport(refund.tx, refund, unclear, hint, outcome);
        }
    }

    private static boolean isProvenToHaveLeft(Tx tx, Origin origin, String providerRefundId) {
        OutflowsRecord row = Outflows.findRefund(tx, origin.provider(), origin.account(), providerRefundId);
        return row != null && Outflows.toOutflow(row).status().proven() == ReportedRefund.Status.SUCCEEDED;
    }

    /**
     * Saves a changed outflow, and returns whether anything changed. If the money was returned, its succeeded refund becomes
     * {@code returned}, unless another outflow is known to have paid that refund.
     *
     * @param locked the refund that this transaction has locked; null if none
     * @param code why the money was returned, as the caller will see it
     */
    public static boolean saveOutflow(Tx tx, @Nullable LockedRefund locked, LockedOutflow outflow, String code) {
        boolean changed = outflow.save();
        Long paidRefundId = outflow.outflow().paysRefundId();
        if (paidRefundId != null && outflow.isNewlyReversed()) {
            markReturnedIfUnpaid(
                    locked != null && paidRefundId.equals(locked.row().id())
                            ? locked
                            : LockedRefund.lock(tx, paidRefundId),
                    code);
        }

        return changed;
    }

    public static void markReturnedIfUnpaid(LockedRefund refund, String code) {
        Refund row = refund.row();
        if (refund.state() == RefundState.SUCCEEDED
                && refund.outflows().stream().noneMatch(Outflow::isConfirmed)) {

            new UnclaimedRefund(refund, Transitions.SYSTEM_ACTOR, code).markReturned();
            // The runbook tells operators to search the log for "refund_returned".
            refund.tx.afterCommit(() -> LOG.warn(
                    "refund_returned: job {} was returned ({}); its amount is refundable again", row.id(), code));
        }
    }

    /**
     * Whether a repeated report from the provider must be applied to its outflow again. Reads without a lock.
     *
     * <ul>
     *   <li>If there is no outflow, the result is false.
     *   <li>If the outflow has a hint that awaits its lookup, the result is true only if nothing is proven, and operators have entered a
     *       different amount than the provider reports.
     *   <li>Otherwise the result is true if the outflow has no proven status, or has a final status that differs from the report.
     * </ul>
     */
    public static boolean mustApplyAgain(Tx tx, Origin origin, ReportedRefund reported) {
        OutflowsRecord row = Outflows.findRefund(tx, origin.provider(), origin.account(), reported.providerRefundId());
        if (row == null) {
            return false;
        }
        if (row.getHint() != null) {
            return row.getProven() == null
                    && row.getOverruled()
                    && reported.amount() != null
                    && !reported.amount().equals(Outflows.toOutflow(row).amount());
        }
        ReportedRefund.Status proven = Outflows.toOutflow(row).status().proven();
        return proven == null || (proven != ReportedRefund.Status.PENDING && reported.status() != proven);
    }

    private static boolean canAffectOutcome(LockedRefund refund, Observation observation) {
        ProviderOutcome outcome = observation.outcome();
        // The refund is already in manual review for a wrong amount, so another mismatch would only lead to the same
        // review.
        if (outcome instanceof ProviderOutcome.Mismatch
                && refund.row().reviewReason() == ReviewReason.AMOUNT_MISMATCH) {
            return false;
        }
        return !refund.state().isClosed()
                && (outcome.equals(ProviderEvent.CHANGED)
                        || !observation.isProof()
                        || !(outcome instanceof Unknown || outcome instanceof NotFound || outcome instanceof NotSent));
    }

    /**
     * Whether both the caller's previous system and we have paid the same operation key. A settlement line about one of the two payouts
     * then says nothing about the other.
     */
    private static boolean isOneOfTwoSystemsPayouts(LockedRefund refund, Outflow named) {
        return named.confirmedAt() != null && refund.outflows().stream().anyMatch(Outflow::assigned);
    }
}
