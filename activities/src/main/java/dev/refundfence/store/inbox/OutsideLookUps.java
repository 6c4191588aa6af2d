package dev.refundfence.store.inbox;

import static dev.refundfence.schema.Tables.REPORTED_REFUNDS;

import dev.refundfence.refund.Backoff;
import dev.refundfence.refund.ProviderContract.TimeLimits;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ReportedRefund;
import dev.refundfence.schema.tables.records.ReportedRefundsRecord;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.evidence.NewObservation;
import dev.refundfence.store.inbox.EvidenceInbox.EvidenceSource;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.job.LockedRefund;
import dev.refundfence.store.payment.OutsideMoney.State;
import dev.refundfence.store.payment.ReportedRefunds;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims and concludes the look-ups of refunds that matched none of ours (docs/outside-refunds.md). A claim is fenced like a
 * refund's. If its holder dies or gets a {@link CommitUnknownException}, the look-up is due again when the lease ends.
 * Thread-safe, also across processes.
 */
public final class OutsideLookUps {
    private static final Logger LOG = LoggerFactory.getLogger(OutsideLookUps.class);

    private final Transactions transactions;
    private final Duration lease;

    /** {@code lease}: how long no other claim is given, by the database's clock. */
    public OutsideLookUps(Transactions transactions, Duration lease) {
        this.transactions = transactions;
        this.lease = lease;
    }

    /** The right to look one refund up and to write the result; {@code attempt} is the fencing token. */
    public record Claim(String provider, String account, String providerRefundId, long attempt) {}

    /** The provider's ids of at most {@code limit} refunds whose look-up is due. The newest come first, so that a large file delays no webhook. */
    public List<String> due(String provider, String account, int limit) {
        return transactions.read(sql -> sql.select(REPORTED_REFUNDS.PROVIDER_REFUND_ID)
                .from(REPORTED_REFUNDS)
                .where(REPORTED_REFUNDS.PROVIDER.eq(provider))
                .and(REPORTED_REFUNDS.PROVIDER_ACCOUNT.eq(account))
                .and(REPORTED_REFUNDS.NEXT_LOOK_UP_AT.le(DatabaseClock.NOW))
                .orderBy(REPORTED_REFUNDS.NEXT_LOOK_UP_AT.desc())
                .limit(limit)
                .fetch(REPORTED_REFUNDS.PROVIDER_REFUND_ID));
    }

    /** Claims the look-up of a refund that {@link #due} has listed. Empty if it is no longer due, or is known as ours by now. */
    public Optional<Claim> claim(String provider, String account, String providerRefundId) {
        return transactions.run(sql -> {
            ReportedRefunds reported = new ReportedRefunds(sql, provider, account);
            ReportedRefundsRecord row = reported.lock(providerRefundId);
            Instant now = DatabaseClock.read(sql);
            if (row.getNextLookUpAt() == null || row.getNextLookUpAt().isAfter(now)) {
                return TransactionResult.rollBack(Optional.empty());
            }
            boolean ours = reported.isOurs(providerRefundId);
            if (ours) {
                reported.count(row);
            }
            row.setAttempt(row.getAttempt() + 1);
            row.setNextLookUpAt(ours ? null : now.plus(lease));
            row.setFirstLookUpAt(Objects.requireNonNullElse(row.getFirstLookUpAt(), now));
            row.update();
            return TransactionResult.commit(
                    ours
                            ? Optional.empty()
                            : Optional.of(new Claim(provider, account, providerRefundId, row.getAttempt())));
        });
    }

    /**
     * Stores what the look-up has shown and, if the claim is still the newest, books it.
     *
     * @param shown the provider's refund; null if there was no reply or it was not found
     * @param outcome how the call ended
     * @return our refund if it turned out to be one, whose workflow should be woken
     */
    public Optional<RefundKey> write(
            Claim claim, @Nullable ProviderEvent shown, ProviderOutcome outcome, TimeLimits limits) {
        return transactions.write(sql -> {
            var origin = new NewObservation.Source(
                    claim.provider(), claim.account(), "lookup", "outside/" + UUID.randomUUID(), false);
            LockedRefund ours = shown == null ? null : match(sql, claim, origin, shown);
            ReportedRefunds reported = new ReportedRefunds(sql, claim.provider(), claim.account());
            ReportedRefundsRecord row = reported.lock(claim.providerRefundId());
            if (row.getAttempt() == claim.attempt()) {
                ReportedRefund refund = shown == null ? null : shown.refund();
                if (refund != null) {
                    reported.correct(row, refund);
                }
                if (ours != null && willBook(ours, claim.providerRefundId())) {
                    row.setState(State.OURS.word());
                } else if (ours != null) {
                    // A failure that is reported with our key goes to our refund, not to this row.
                    row.setFailureReported(true);
                }
                conclude(reported, row, outcome, limits);
            }
            // Nothing is kept about other payments' refunds beyond their first report.
            if (shown != null && ours == null && reported.hasEntry(claim.providerRefundId())) {
                EvidenceInbox.appendUnmatched(sql, origin, shown);
            }
            return Optional.ofNullable(ours).map(refund -> Jobs.key(refund.row));
        });
    }

    // The reply is only a hint to our refund, which is then looked up under its own fence.
    private static @Nullable LockedRefund match(
            DSLContext sql, Claim claim, NewObservation.Source origin, ProviderEvent shown) {
        Long jobId =
                EvidenceInbox.find(sql, new EvidenceSource(claim.provider(), claim.account(), false), shown.about());
        if (jobId == null) {
            return null;
        }
        LockedRefund refund = LockedRefund.lock(sql, jobId);
        OrphanMatcher.matchAll(refund, claim.providerRefundId());
        EvidenceInbox.apply(refund, origin, shown);
        return refund;
    }

    // Money that moved under our key stays counted here if our refund is closed or has another id.
    private static boolean willBook(LockedRefund refund, String providerRefundId) {
        String id = refund.row.getProviderRefundId();
        return id == null ? !RefundState.of(refund.row.getState()).isClosed() : id.equals(providerRefundId);
    }

    private static void conclude(
            ReportedRefunds reported, ReportedRefundsRecord row, ProviderOutcome outcome, TimeLimits limits) {
        Instant now = DatabaseClock.read(reported.sql());
        Duration asked = Duration.between(row.getFirstLookUpAt(), now);
        State before = ReportedRefunds.state(row);
        boolean again = before != State.OURS && decide(row, outcome, asked, limits);
        boolean known = reported.count(row);
        boolean unconfirmed = ReportedRefunds.state(row) == State.UNCONFIRMED;
        boolean matters = known || (!unconfirmed && isPaymentInDoubt(row, outcome));
        row.setNextLookUpAt(again && matters ? now.plus(pause(asked, outcome, limits)) : null);
        row.update();
        if (unconfirmed
                && before != State.UNCONFIRMED
                && (known || ReportedRefunds.paymentIds(row).isEmpty())) {
            Transactions.reportAfterCommit(reported.sql(), new MetricEvent.OutsideUnconfirmed());
            Transactions.afterCommit(
                    reported.sql(),
                    () -> LOG.error(
                            "outside_refund_unconfirmed: {} did not confirm the refund of observation {}; it stays counted",
                            row.getProvider(),
                            row.getObservationId()));
        }
    }

    private static boolean isPaymentInDoubt(ReportedRefundsRecord row, ProviderOutcome outcome) {
        List<String> ids = ReportedRefunds.paymentIds(row);
        boolean unanswered =
                ReportedRefunds.state(row) == State.REPORTED && !(outcome instanceof ProviderOutcome.NotFound);
        return ids.isEmpty() || (unanswered && ReportedRefunds.mayLackAnId(row.getSource(), ids));
    }

    /**
     * Sets the row's state. Returns whether to ask again. The first line that applies decides:
     *
     * <pre>
     * reply                                        state        ask again
     * failed                                       reversed     no
     * succeeded or pending                         booked       while pending, or after a reported failure
     * any other, within the time limit             unchanged    yes
     * not found, only a file told, not booked      reversed     no
     * any other, reported or unconfirmed           unconfirmed  yes
     * any other                                    unchanged    no
     * </pre>
     */
    private static boolean decide(
            ReportedRefundsRecord row, ProviderOutcome outcome, Duration asked, TimeLimits limits) {
        boolean inTime = asked.compareTo(limits.unknownFor()) < 0;
        boolean mayBePending = asked.compareTo(limits.pendingFor()) < 0;
        State state = ReportedRefunds.state(row);
        if (outcome instanceof ProviderOutcome.Failed) {
            row.setState(State.REVERSED.word());
            row.setFailureReported(true);
            return false;
        }
        if (outcome instanceof ProviderOutcome.Succeeded || outcome instanceof ProviderOutcome.Pending) {
            row.setState(State.BOOKED.word());
            // The reply may lag behind a reported failure, so that report is followed up until its time limit.
            row.setFailureReported(row.getFailureReported() && inTime);
            return row.getFailureReported() || (outcome instanceof ProviderOutcome.Pending && mayBePending);
        }
        if (inTime || (state == State.BOOKED && mayBePending)) {
            return true;
        }
        // A not-found does not outweigh the provider's own report: a key of the wrong account gets the same reply.
        if (outcome instanceof ProviderOutcome.NotFound
                && row.getSource().equals(ReportedRefunds.SETTLEMENT)
                && state != State.BOOKED) {
            row.setState(State.REVERSED.word());
        } else if (state == State.REPORTED) {
            row.setState(State.UNCONFIRMED.word());
        }
        return ReportedRefunds.state(row) == State.UNCONFIRMED;
    }

    /** As long as it has been asked for, within the contract's polling intervals, and at least the provider's Retry-After. */
    private static Duration pause(Duration asked, ProviderOutcome outcome, TimeLimits limits) {
        Duration own = Collections.min(List.of(asked, limits.polling().getLast()));
        Duration requested = outcome instanceof ProviderOutcome.NotSent notSent && notSent.retryAfter() != null
                ? Collections.min(List.of(notSent.retryAfter(), Backoff.LONGEST_ASKED_FOR))
                : Duration.ZERO;
        return Collections.max(List.of(own, limits.polling().getFirst(), requested));
    }
}
