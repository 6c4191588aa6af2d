package dev.refundfence.engine.evidence;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.LockedOutflow;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.books.PaymentReads;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.RefundHistory;
import dev.refundfence.engine.refund.Transitions;
import dev.refundfence.engine.refund.UnclaimedRefund;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.Response;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the money of refunds, as rows of {@code outflows}.
 *
 * <ol>
 *   <li>From its acceptance, an open refund only reserves its amount in the payment's balance.
 *   <li>{@link #record} updates the refund's outflow in the transaction that stores a provider's report.
 *   <li>When a worker completes the refund, {@link #recordPayout} marks the outflow that paid it. The same transaction stores the amount
 *       with the refund ({@code moved_minor}), and moves it from reserved to refunded in the balance ({@code LockedPayment}).
 * </ol>
 *
 * <p>Only people add outflows of refunds elsewhere: operators through {@code ResolutionEffects}, and callers that declare their earlier
 * refunds through {@code EarlierRefundImporter}.
 */
public final class OutflowRecorder {

    private static final Logger LOG = LoggerFactory.getLogger(OutflowRecorder.class);

    private OutflowRecorder() {}

    /**
     * What a report did to the money.
     *
     * @param outflow null unless the report was applied to an outflow of its own
     * @param news what to append to the log, if a report that we asked for has changed something; otherwise null
     */
    record Applied(@Nullable LockedOutflow outflow, Report.@Nullable Event news) {
        static final Applied NOTHING = new Applied(null, null);

        static Applied withNews(LockedOutflow outflow, Origin origin, ProviderEvent event) {
            return new Applied(outflow, new Report.Event(origin, "outflow/" + UUID.randomUUID(), event));
        }
    }

    static Applied record(Tx tx, Report report, Match match) {
        LockedRefund refund = match instanceof Match.Ours ours ? ours.refund() : null;
        return switch (report) {
            case Report.CallResponse response -> recordResponse(response);
            case Report.ResponseOfLostRefund lost -> recordLostSend(tx, lost);
            case Report.Event event -> refund == null ? recordOrphan(tx, event) : recordEvent(refund, event);
            case Report.Repeat(Origin origin, var _, ReportedRefund reported) ->
                new Applied(apply(tx, refund, reported, origin, reported.outcome()), null);
            case Report.LookupResult found -> recordLookup(tx, refund, found);
            case Report.ListedExternalRefund listed -> confirmListedRefund(tx, listed);
        };
    }

    /**
     * Whether a response that arrives during its claim needs no outflow yet. Its worker's {@link #recordPayout} follows, and the amount
     * stays reserved until then, so an ordinary refund writes its outflow only once. A response that says more about the payment is
     * recorded at once, because it can make us read the payment first.
     */
    static boolean leavesToItsWorker(CallResult call) {
        Response response = call.response();
        return call.outcome() instanceof Succeeded && response != null && response.hint() == null;
    }

    private static Applied recordResponse(Report.CallResponse report) {
        CallResult call = report.call();
        if (report.isLate() || !leavesToItsWorker(call)) {
            applyOutcome(report.refund(), call.outcome(), Objects.requireNonNull(call.response()), report.origin());
        }
        return Applied.NOTHING;
    }

    private static Applied recordLostSend(Tx tx, Report.ResponseOfLostRefund report) {
        ProviderOutcome outcome = report.call().outcome();
        ReportedRefund reported = ReportedRefund.of(outcome, report.send().amount());
        if (reported == null) {
            return Applied.NOTHING;
        }
        var withPayment = new ReportedRefund(
                reported.providerRefundId(),
                List.of(report.send().providerPaymentId()),
                reported.amount(),
                reported.status());
        return new Applied(apply(tx, null, withPayment, report.origin(), outcome), null);
    }

    private static Applied recordEvent(LockedRefund refund, Report.Event report) {
        ProviderEvent event = report.event();
        ProviderOutcome outcome = event.outcomeFor().apply(refund.sendRequest());
        ReportedRefund reported = event.refund();
        if (reported == null) {
            applyOutcome(refund, outcome, event.response(), report.origin());
            return Applied.NOTHING;
        }
        return repeatsResponseOfCurrentClaim(refund, outcome)
                ? Applied.NOTHING
                : new Applied(apply(refund.tx, refund, reported, report.origin(), outcome), null);
    }

    private static Applied recordOrphan(Tx tx, Report.Event report) {
        ProviderEvent event = report.event();
        ReportedRefund reported = event.refund() == null
                ? lookupTriggerIfPaidOut(tx, report.origin(), event.refundRef())
                : event.refund();
        return reported == null
                ? Applied.NOTHING
                : new Applied(apply(tx, null, reported, report.origin(), reported.outcome()), null);
    }

    /**
     * Turns a webhook that gives only a refund's ID into a report of unknown status, so that the refund is looked up. Returns null unless
     * that refund lowers a payment's balance in our records. For example, Adyen reports the reversal of a refund whose idempotency key our
     * database has lost.
     */
    private static @Nullable ReportedRefund lookupTriggerIfPaidOut(
            Tx tx, Origin origin, ProviderEvent.RefundRef about) {
        String id = about.providerRefundId();
        OutflowsRecord row = id == null ? null : Outflows.findRefund(tx, origin.provider(), origin.account(), id);
        return row != null && Outflows.toOutflow(row).lowersBalance()
                ? new ReportedRefund(row.getReference(), List.of(), null, ReportedRefund.Status.UNKNOWN)
                : null;
    }

    /** If the outflow has a newer claim, the lookup's result still counts as a proof, but not as the latest one. */
    private static Applied recordLookup(Tx tx, @Nullable LockedRefund refund, Report.LookupResult report) {
        OutflowLookups.Claim claim = report.claim();
        ProviderContract contract = claim.contract();
        ReportedRefund reported = Objects.requireNonNull(report.shown().refund());
        LockedOutflow outflow = LockedOutflow.lock(tx, claim.outflow().id());
        boolean newest = outflow.row().getAttempt() == claim.attempt();
        // A stale lookup that only repeats the failure known at its claim must not reverse money that the provider has
        // paid since.
        if (!newest
                && reported.status() == Status.FAILED
                && claim.outflow().status().proven() == Status.FAILED) {
            return Applied.NOTHING;
        }
        if (reported.status() == Status.FAILED && refund != null && lateSendMayStillPay(refund, contract)) {
            if (newest) {
                OutflowLookups.setStatusAndNextLookup(outflow, outflow.outflow().status(), null, contract);
                outflow.save();
            }
            return Applied.NOTHING;
        }
        Origin origin = newest ? claim.origin() : claim.origin().with(Origin.Grade.PROOF);
        Outflow before = outflow.outflow();
        outflow.applyReport(reported, origin, refund == null ? null : refund.row());
        if (newest) {
            OutflowStatus status =
                    before.status().afterFound(reported.status(), contract.isFailureFinal(), contract, outflow.now());
            OutflowLookups.setStatusAndNextLookup(outflow, status, null, contract);
        }
        ProviderOutcome outcome = refund == null
                ? reported.outcome()
                : report.shown().outcomeFor().apply(refund.sendRequest());
        saveOutflow(tx, refund, outflow, outcome instanceof Failed failed ? failed.code() : "failed");

        boolean changed = !before.moneyFingerprint().equals(outflow.outflow().moneyFingerprint());
        // The refunds of a payment that is not registered keep just their first report.
        return changed && (refund != null || outflow.payment() != null)
                ? Applied.withNews(outflow, origin, report.shown())
                : new Applied(outflow, null);
    }

    /**
     * Whether a send of this succeeded refund got no response and may still arrive, at a provider that can pay a refund after it has
     * failed.
     */
    private static boolean lateSendMayStillPay(LockedRefund refund, ProviderContract contract) {
        return !contract.isFailureFinal()
                && refund.state() == RefundState.SUCCEEDED
                && refund.facts()
                        .lastUnansweredSendAt()
                        .filter(sent -> refund.now().isBefore(sent.plus(contract.resendMargin())))
                        .isPresent();
    }

    /**
     * Records the listed refund as confirmed by the provider. Does nothing if it has a confirmed status or a reported failure already, if
     * it is polled (as after an operator's decision), or if it pays one of our refunds.
     */
    private static Applied confirmListedRefund(Tx tx, Report.ListedExternalRefund report) {
        ReportedRefund reported = Objects.requireNonNull(report.event().refund());
        LockedOutflow outflow =
                LockedOutflow.lockOrAdd(tx, report.origin(), OutflowKind.REFUND, reported.providerRefundId());
        Outflow known = outflow.outflow();
        OutflowStatus.OpenHint hint = known.status().openHint();
        boolean mayHaveFailed = hint != null && hint.reportedStatus() == Status.FAILED;
        if (known.status().proven() != null || known.watched() || known.paysRefundId() != null || mayHaveFailed) {
            return Applied.NOTHING;
        }
        outflow.applyReport(reported, report.origin(), null);
        outflow.save();
        return Applied.withNews(outflow, report.origin(), report.event());
    }

    /** Thrown to roll the transaction back when the provider's refund that would complete this refund already belongs to another one. */
    public static final class OutflowOfAnotherRefundException extends RuntimeException {
        static final long serialVersionUID = 1L;
    }

    /**
     * Records the provider's refund that completes this refund. Returns whether that outflow is confirmed. It is not if, for example, the
     * provider proved its failure before its success reached us.
     *
     * @throws OutflowOfAnotherRefundException if the outflow already belongs to another refund
     */
    public static boolean recordPayout(LockedRefund refund, String providerRefundId, ProviderContract contract) {
        Refund row = refund.row();
        Origin origin = origin(refund, Origin.Grade.LATEST_PROOF, contract.isFailureFinal());
        boolean mayBeReplayed = refund.facts().maySuccessBeReplayed();
        if (!mayBeReplayed
                && !refund.hasOutflows()
                && LockedOutflow.tryInsertSucceededRefund(
                        refund.payment, row, providerRefundId, origin.source(), lastSendOrNow(refund), refund.now())) {
            return true;
        }
        LockedOutflow outflow = LockedOutflow.lockOrAdd(refund.tx, origin, OutflowKind.REFUND, providerRefundId);
        var paid = new ReportedRefund(providerRefundId, List.of(), row.amount(), ReportedRefund.Status.SUCCEEDED);
        // The provider has also reported this refund as pending, and that report may be newer than the success, so a
        // lookup follows.
        boolean successMayBeOutdated = outflow.outflow().status().proven() == ReportedRefund.Status.PENDING;
        // If only the operators' confirmation completed the refund, the success must not be stored as proof from the
        // provider.
        boolean isUnproven = outflow.outflow().status().overruled()
                && OutcomeReader.combinedOutcome(refund, contract) instanceof Unknown;
        if (!isUnproven
                && !outflow.applyReport(
                        paid,
                        successMayBeOutdated ? origin(refund, Origin.Grade.PROOF, contract.isFailureFinal()) : origin,
                        row)) {
            throw new OutflowOfAnotherRefundException();
        }
        if (mayBeReplayed) {
            outflow.requestLookup(origin);
        }
        outflow.recordAsPayoutOf(row, refund.now());
        outflow.save();
        return outflow.outflow().isConfirmed();
    }

    private static Instant lastSendOrNow(LockedRefund refund) {
        return refund.history().claims().reversed().stream()
                .map(RefundHistory.Claim::call)
                .filter(call -> call.kind() == NextAction.SEND)
                .flatMap(call -> Stream.ofNullable(call.calledAt()))
                .findFirst()
                .orElse(refund.now());
    }

    /**
     * Records the outflows that {@link #recordPayout} does not record: any other success among the provider's responses, and a failure that
     * finishes the refund. This is needed because of {@link #leavesToItsWorker}.
     */
    public static void recordExtraSuccessesAndFailure(
            LockedRefund refund, Decision decision, ProviderContract contract) {
        for (Observation response : refund.history().observations()) {
            if (response.attempt() != null
                    && response.outcome() instanceof ProviderOutcome.Succeeded(String id)
                    && !decision.equals(new Decision.Complete(id))) {
                // A success from an earlier claim has already been applied, and the provider may since have proven that
                // the refund failed. Treat failures as final here, so that applying the old success again does not
                // overturn that failure.
                boolean earlier = response.attempt() < refund.row().attempt();
                applyToOutflow(
                        refund,
                        response.outcome(),
                        origin(refund, Origin.Grade.PROOF, earlier || contract.isFailureFinal()));
            }
        }
        // If the provider may retry failed refunds, an earlier report of a failure becomes final only now that no send
        // can still arrive. Any other failure took full effect when it was stored. Applying such a failure again would
        // let a stalled worker overwrite newer proof that the refund was paid after all.
        if (decision instanceof Decision.Fail
                && !contract.isFailureFinal()
                && !(refund.history().outcomeOfNewestClaim() instanceof ProviderOutcome.Failed)
                && OutcomeReader.combinedOutcome(refund, contract) instanceof ProviderOutcome.Failed failed) {
            applyToOutflow(refund, failed, origin(refund, Origin.Grade.LATEST_PROOF, contract.isFailureFinal()));
        }
    }

    private static void applyToOutflow(LockedRefund refund, ProviderOutcome outcome, Origin origin) {
        ReportedRefund reported =
                Objects.requireNonNull(ReportedRefund.of(outcome, refund.row().amount()));
        apply(refund.tx, refund, reported, origin, outcome);
    }

    private static Origin origin(LockedRefund refund, Origin.Grade grade, boolean failureIsFinal) {
        boolean send = refund.history().claims().getLast().call().kind() == NextAction.SEND;
        return refund.payment.origin(send ? ReportSource.SEND : ReportSource.LOOKUP, grade, failureIsFinal);
    }

    /**
     * Applies a report to the outflow that has the report's provider refund ID. Adds the outflow if it is new.
     *
     * @param refund our refund that the report is about; null if none is known
     * @param outcome what the report means for that refund
     */
    static LockedOutflow apply(
            Tx tx, @Nullable LockedRefund refund, ReportedRefund reported, Origin origin, ProviderOutcome outcome) {
        if (refund == null) {
            PaymentLocks.lock(tx, origin.provider(), origin.account(), reported.providerPaymentIds());
        }
        LockedOutflow outflow = LockedOutflow.lockOrAdd(tx, origin, OutflowKind.REFUND, reported.providerRefundId());
        boolean declinedAndPaid = refund != null && isReportedAsDeclinedAndPaid(refund, outflow, reported, outcome);
        outflow.applyReport(reported, origin, refund == null ? null : refund.row());
        if (refund != null && hasArrivedBeforeResponse(outflow.outflow(), refund)) {
            outflow.lookUpNoEarlierThan(Objects.requireNonNull(refund.row().leaseUntil()));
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
                                PaymentLocks.lock(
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
     * Applies a response or webhook to this refund's outflows, if the adapter has supplied only an outcome and no {@link ReportedRefund}.
     */
    private static void applyOutcome(LockedRefund refund, ProviderOutcome outcome, Response response, Origin origin) {
        Money requested = refund.row().amount();
        ReportedRefund reported = ReportedRefund.of(outcome, requested);
        String id = response.providerRefundId();
        if (reported != null) {
            apply(refund.tx, refund, reported, origin, outcome);
        } else if (outcome instanceof ProviderOutcome.Ambiguous(List<String> candidates)) {
            List<String> payment = List.of(refund.payment.row().getProviderPaymentId());
            for (String candidate : candidates) {
                // Reporting this proven refund as a hint would trigger another confirmation. That would wake our
                // refund, only to repeat the same ambiguous lookup.
                if (isProvenToHaveLeft(refund.tx, origin, candidate)) {
                    continue;
                }
                var possibleRefund = new ReportedRefund(candidate, payment, null, ReportedRefund.Status.PENDING);
                apply(refund.tx, null, possibleRefund, origin.with(Origin.Grade.HINT), outcome);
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
            apply(refund.tx, refund, unclear, hint, outcome);
        }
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
    private static boolean repeatsResponseOfCurrentClaim(LockedRefund refund, ProviderOutcome outcome) {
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
            apply(refund.tx, null, returned, origin, returned.outcome());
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
     * Whether both the caller's previous system and we have paid the same operation key. A settlement line about one of the two payouts
     * then says nothing about the other.
     */
    private static boolean isOneOfTwoSystemsPayouts(LockedRefund refund, Outflow named) {
        return named.confirmedAt() != null && refund.outflows().stream().anyMatch(Outflow::assigned);
    }
}
