package dev.refundfence.engine.evidence;

import dev.refundfence.engine.books.LockedOutflow;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims the lookups that verify outflows at the provider, and stores their results (docs/explanation/outflows.md).
 *
 * <p>A claim gives one worker the right to do a lookup, and is guarded by a fencing token. If that worker crashes or gets a
 * {@link CommitUnknownException}, the lookup becomes due again when the lease expires.
 */
public final class OutflowLookups {

    private static final Logger LOG = LoggerFactory.getLogger(OutflowLookups.class);

    private final Transactions transactions;
    private final Duration lease;

    /** {@code lease} is the minimum time, by the database's clock, for which a claim keeps other workers from doing the same lookup. */
    public OutflowLookups(Transactions transactions, Duration lease) {
        this.transactions = transactions;
        this.lease = lease;
    }

    /**
     * The right to look one outflow up and to write the result.
     *
     * @param attempt the fencing token
     * @param origin marks the result as the latest proof, which overrides older reports; use it only while no newer claim exists
     * @param payment the payment that the money left; null while it is not known or not registered
     * @param send our request to the provider that this outflow paid; null if there is none, or if {@code payment} is null
     */
    public record Claim(
            Outflow outflow,
            long attempt,
            Origin origin,
            ProviderContract contract,
            @Nullable Payment payment,
            @Nullable SendRequest send) {}

    /** Claims the outflow's lookup. Empty if it is no longer due, or if it belongs to an open refund, whose workflow polls it anyway. */
    public Optional<Claim> claim(long id, ProviderContract contract) {
        return transactions.run(tx -> {
            LockedOutflow locked = LockedOutflow.lock(tx, id);
            OutflowsRecord row = locked.row();
            if (row.getNextLookupAt() == null || row.getNextLookupAt().isAfter(locked.now())) {
                return TransactionResult.rollBack(Optional.empty());
            }
            Refund job = row.getJobId() == null ? null : Jobs.get(tx, row.getJobId());
            boolean polled = job != null
                    && job.claimableAt() != null
                    && !locked.outflow().status().hasContradictingHint();
            locked.claimLookup(
                    polled
                            ? contract.timeLimits().polling().getLast()
                            : Collections.max(List.of(lease, contract.longestCallTimeout())));
            locked.save();
            if (polled) {
                return TransactionResult.commit(Optional.empty());
            }
            LockedPayment owner = locked.payment();
            Payment payment = owner == null ? null : PaymentTables.toPayment(owner.row());
            SendRequest send = job == null || owner == null ? null : job.sendRequest(owner.row());
            var origin =
                    Origin.ofLookup(row.getProvider(), row.getProviderAccount(), contract, Origin.Grade.LATEST_PROOF);
            return TransactionResult.commit(
                    Optional.of(new Claim(locked.outflow(), row.getAttempt(), origin, contract, payment, send)));
        });
    }

    /** Stores the refund that a lookup has found. {@code shown} must have a {@link ProviderEvent#refund}. */
    public void storeFoundRefund(Claim claim, ProviderEvent shown) {
        transactions.write(tx -> Evidence.record(tx, new Report.LookupResult(claim, shown)));
    }

    /**
     * Finishes the lookup of an outflow that cannot be fetched individually, using the refunds and disputes fetched for its whole payment.
     */
    public void endWithPaymentRead(
            Claim claim, PaymentRead.Described shown, List<ProviderEvent> refunds, List<Dispute> disputes) {
        ProviderContract contract = claim.contract();
        Outflow outflow = claim.outflow();
        storeIfNewestClaim(claim, null, locked -> {
            LockedPayment payment = Objects.requireNonNull(locked.payment());
            // An unexplained outflow is an amount that the provider reported without a refund or dispute. Once the read
            // lists that refund or dispute, which gets its own outflow, reverse the unexplained one, or the money would
            // count twice.
            Optional<Status> found = outflow.kind() == OutflowKind.UNEXPLAINED
                    ? Optional.of(Status.FAILED)
                            .filter(reversed -> shown.coverage() == PaymentRead.RefundCoverage.EXPLAINED
                                    && listsCauseOfUnexplainedOutflow(
                                            refunds,
                                            disputes,
                                            outflow,
                                            payment.row().getProviderPaymentId()))
                    : disputes.stream()
                            .filter(dispute -> dispute.id().equals(outflow.reference()))
                            .map(dispute -> dispute.status().toOutflowStatus())
                            .findFirst();
            OutflowStatus status = locked.outflow().status();
            return found.map(now -> status.afterFound(now, false, contract, locked.now()))
                    .orElseGet(() -> status.afterNotFound(
                            outflow.source().isSettlementFileOrOperator(), contract, locked.now()));
        });
    }

    /**
     * Whether the read lists the refund or dispute behind this unexplained outflow. For example, if a send is declined as "already
     * refunded", a read that lists no refund and no dispute does not explain the decline.
     */
    private static boolean listsCauseOfUnexplainedOutflow(
            List<ProviderEvent> refunds, List<Dispute> disputes, Outflow unexplained, String providerPaymentId) {
        if (unexplained.source() != ReportSource.BANK) {
            return unexplained.amount() != null
                    || refunds.stream()
                            .anyMatch(listed ->
                                    listed.refund() == null || listed.refund().status() != Status.FAILED)
                    || !disputes.isEmpty();
        }
        Predicate<String> awaits =
                id -> unexplained.reference().equals(Outflow.unexplainedReference(providerPaymentId, id));
        return disputes.stream()
                .anyMatch(dispute -> awaits.test(dispute.id())
                        || (awaits.test(PaymentHint.ANY_DISPUTE) && dispute.status() != Dispute.Status.WON));
    }

    /**
     * Finishes a lookup that found something other than a refund. For example, Stripe lists the uncaptured remainder of a payment as a
     * refund.
     */
    public void storeNotARefund(Claim claim, boolean ofAnotherPayment) {
        storeIfNewestClaim(
                claim, null, locked -> locked.outflow().status().afterNotARefund(ofAnotherPayment, locked.now()));
    }

    /** Finishes a lookup that did not return the outflow. Only {@code NotFound} is evidence that the outflow does not exist. */
    public void storeUnsuccessfulLookup(Claim claim, ProviderOutcome outcome) {
        ProviderContract contract = claim.contract();
        storeIfNewestClaim(claim, outcome, locked -> {
            Outflow outflow = locked.outflow();
            // Compare the IDs, because a lookup by our idempotency key may have found a different refund than this
            // outflow.
            if (outcome instanceof ProviderOutcome.Failed failed
                    && outflow.reference().equals(failed.providerRefundId())) {
                return outflow.status().afterFound(Status.FAILED, true, contract, locked.now());
            }
            return outcome instanceof ProviderOutcome.NotFound
                    ? outflow.status()
                            .afterNotFound(outflow.source().isSettlementFileOrOperator(), contract, locked.now())
                    : outflow.status().afterInconclusiveLookup(contract, locked.now());
        });
    }

    private void storeIfNewestClaim(
            Claim claim, @Nullable ProviderOutcome outcomeIfNotShown, Function<LockedOutflow, OutflowStatus> result) {
        transactions.write(tx -> {
            LockedOutflow outflow = LockedOutflow.lock(tx, claim.outflow().id());
            if (outflow.row().getAttempt() != claim.attempt()) {
                return false;
            }
            boolean wasOverdue = outflow.row().getOverdue();
            setStatusAndNextLookup(outflow, result.apply(outflow), outcomeIfNotShown, claim.contract());
            if (outflow.row().getCaller() == null
                    && outflow.outflow().kind() != OutflowKind.UNEXPLAINED
                    && outflow.row().getOverdue()
                    && !wasOverdue) {
                tx.afterCommit(() -> LOG.warn(
                        "report_unconfirmed: {} did not report which payment a refund or chargeback belongs to (outflow {}). It stays listed as an unmatched provider event",
                        outflow.row().getProvider(),
                        outflow.row().getId()));
            }
            boolean changed = OutflowRecorder.saveOutflow(tx, null, outflow, "failed");
            Long refundId = outflow.outflow().paysRefundId();
            if (outcomeIfNotShown instanceof ProviderOutcome.NotFound
                    && outflow.outflow().isPending()
                    && refundId != null) {
                ReconcileTriggers.onPendingRefundNotFound(
                        LockedRefund.lock(tx, refundId), outflow.outflow().reference());
            }
            return changed;
        });
    }

    /**
     * Sets the status and schedules the next lookup, unless the provider does not support lookups or we have stopped polling.
     * {@code outcomeIfNotShown} is the result of a lookup that did not find the outflow; null after any other.
     */
    static void setStatusAndNextLookup(
            LockedOutflow outflow,
            OutflowStatus status,
            @Nullable ProviderOutcome outcomeIfNotShown,
            ProviderContract contract) {

        boolean unanswered = outcomeIfNotShown instanceof ProviderOutcome.NotSent
                || (outcomeIfNotShown instanceof ProviderOutcome.Unknown
                        && !outcomeIfNotShown.equals(ProviderOutcome.Unknown.LOOKUP_UNSUPPORTED));
        outflow.setStatus(status);
        Instant countedAt = Objects.requireNonNullElse(outflow.outflow().countedAt(), outflow.now());
        boolean pointless =
                contract.lookup().ways().isEmpty() && (status.isOverdue() || !status.hasContradictingHint());
        // An overdue outflow that has no payment never goes to operators, so its lookups stop only after the provider
        // has responded.
        boolean staysOrphan = outflow.row().getCaller() == null && status.isOverdue() && !unanswered;
        boolean givenUp = !status.needsLookup()
                && !unanswered
                && (outflow.outflow().kind() != OutflowKind.UNEXPLAINED
                        || !outflow.outflow().lowersBalance())
                && outflow.now().isAfter(countedAt.plus(contract.timeLimits().pendingFor()));
        outflow.lookUpAgainAfter(
                pointless || staysOrphan || givenUp
                        ? null
                        : Backoff.atLeastRetryAfter(
                                status.nextLookupDelay(countedAt, contract, outflow.now()), outcomeIfNotShown));
    }
}
