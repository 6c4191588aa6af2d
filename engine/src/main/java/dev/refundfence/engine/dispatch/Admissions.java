package dev.refundfence.engine.dispatch;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.RefundDraft;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which due refunds and lookups (status queries) may call their provider now (docs/explanation/dispatcher.md). Such an
 * <em>admission</em> reserves permits, one for each HTTP request, from the provider's rate limit, and expires unless a worker claims the
 * refund in time. The worker still checks whether the refund may be sent, so a bug here can delay a refund, but cannot pay it wrongly.
 *
 * <p>One thread calls {@link #admitDueWork}, and each call is a <em>round</em>; the other methods are thread-safe. Any number of instances
 * may run at once.
 */
public final class Admissions implements RateLimiter {

    /**
     * How long a due refund waits for an instance that is configured for its merchant account. After that, an instance with another account
     * at the same provider claims it, so that the refund eventually reaches manual review.
     */
    public static final Duration MAX_WAIT_FOR_ACCOUNT = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(Admissions.class);

    private final Transactions transactions;
    private final AdmissionRound.Services services;
    private final PermitBalances balances;
    private final Duration admissionTimeout;

    private final Map<String, ProviderState> providers;
    private volatile boolean closed;
    private volatile boolean hadDueWork;

    public sealed interface Work {
        /** The share of the provider's rate limit that is reserved for this work's call. */
        Permits permits();
    }

    /**
     * A refund whose workflow must be started or woken.
     *
     * @param attempt how often workers have claimed the refund; after the first claim, its workflow is probably running
     * @param previousAdmissionExpired whether its previous admission ran out unclaimed, so that its workflow may be stuck
     */
    public record AdmittedRefund(
            long jobId, ValidRefundRequest request, Permits permits, long attempt, boolean previousAdmissionExpired)
            implements Work {}

    /**
     * A query to the provider about one outflow (a refund or dispute) or about a whole payment. Call {@link #lookupFinished} when it ends.
     *
     * @param outflowId null if the query is about the whole payment
     * @param caller null, like {@code paymentId}, for an outflow whose payment is not known
     */
    public record Lookup(
            @Nullable Long outflowId,
            @Nullable String caller,
            @Nullable String paymentId,
            Permits permits) implements Work {
        /**
         * The id of the payment, or of the outflow if its payment is unknown. An instance runs lookups with the same subject one at a
         * time, so a payment with 300 due outflows has only one in flight there.
         */
        String subject() {
            return caller == null ? String.valueOf(outflowId) : caller + "/" + paymentId;
        }
    }

    /** {@code admissionTimeout}: how long an admission waits for a worker's claim. {@code databaseAllowsSends} must not block. */
    public Admissions(
            Transactions transactions,
            ProviderDirectory directory,
            ProviderControls controls,
            PermitBalances balances,
            Duration admissionTimeout,
            BooleanSupplier databaseAllowsSends) {
        this.transactions = transactions;
        this.services =
                new AdmissionRound.Services(transactions, controls, balances, admissionTimeout, databaseAllowsSends);
        this.balances = balances;
        this.admissionTimeout = admissionTimeout;

        this.providers = directory.names().stream()
                .collect(Collectors.toMap(name -> name, name -> new ProviderState(name, directory)));
    }

    /**
     * Admits as much due work as each provider's rate limit allows. Throws only if the queues cannot be read, and has then admitted
     * nothing.
     */
    public List<Work> admitDueWork() {
        List<AdmissionRound> rounds = transactions.read(tx -> {
            List<WorkQueue> queues = WorkQueue.readAll(tx);
            return SharedRateLimit.readAll(tx, providers.keySet()).stream()
                    .map(limit -> new AdmissionRound(
                            tx, services, Objects.requireNonNull(providers.get(limit.provider())), limit, queues))
                    .toList();
        });
        if (rounds.size() < providers.size()) {
            SharedRateLimit.createMissing(transactions, providers.keySet());
            return admitDueWork();
        }
        hadDueWork = rounds.stream().anyMatch(AdmissionRound::hasDueWork);
        List<Work> admitted = new ArrayList<>();
        for (AdmissionRound round : rounds) {
            try {
                admitted.addAll(round.run());
            } catch (DatabaseFailedException | CommitUnknownException e) {
                // Do not throw: the work that was admitted for other providers is committed, and must still be
                // returned.
                LOG.warn("could not dispatch work for {}; retrying in the next round: {}", round.name, e.getMessage());
            }
        }
        return admitted;
    }

    /** A worker has picked up a send this long after its claim. The provider must be configured. See {@link StartWindow}. */
    public void noteSendPickedUp(String provider, Duration sinceClaim) {
        Objects.requireNonNull(providers.get(provider)).startWindow.noteDelay(sinceClaim);
    }

    /** Whether the last round found due work, which may still be waiting for the rate limit. */
    public boolean hadDueWork() {
        return hadDueWork;
    }

    /** Whether the refund is still admitted, and no worker has claimed it since that admission. Reads the database. */
    public boolean isUnclaimed(AdmittedRefund refund) {
        return transactions.read(tx -> tx.fetchExists(
                REFUND_JOBS,
                REFUND_JOBS.ID.eq(refund.jobId()),
                REFUND_JOBS.LANE.eq(Lane.ADMITTED),
                REFUND_JOBS.ATTEMPT.eq(refund.attempt())));
    }

    /**
     * Lets the next lookup of the same subject start. If {@code pause} is positive, this instance admits no {@link Lookup} at this
     * provider for that long.
     */
    public void lookupFinished(Lookup lookUp, Duration pause) {
        ProviderState provider =
                Objects.requireNonNull(providers.get(lookUp.permits().provider()));
        if (pause.isPositive()) {
            provider.lookupsPausedUntilNanos = System.nanoTime() + pause.toNanos();
        }
        provider.subjectsInFlight.remove(lookUp.subject());
    }

    /**
     * Lets a new refund skip the queue, if nothing waited in the last round and this instance holds enough permits. One single refund a
     * round may also pass waiting bulk refunds. Runs no SQL.
     *
     * @return the permits, which must be given back if the transaction does not commit; null if the refund must queue
     */
    public @Nullable Permits tryAdmitNewRefund(RefundDraft draft, boolean hasEarlierRefunds) {
        Permits permits = tryToTakePermits(draft.row(), hasEarlierRefunds);
        if (permits != null) {
            draft.admit(permits, admissionTimeout);
        }
        return permits;
    }

    @Override
    public @Nullable Permits tryToSkipQueue(Refund refund, PaymentsRecord payment) {
        if (payment.getReservedMinor() > refund.amountMinor()) {
            // The payment has another open refund. Only a round can limit how many of a payment's refunds run
            // concurrently.
            return null;
        }
        return tryToTakePermits(refund, payment.getRefundedMinor() + payment.getExternalMinor() > 0);
    }

    private @Nullable Permits tryToTakePermits(Refund refund, boolean paymentHasRefunds) {
        ProviderState provider = providers.get(refund.provider());
        if (closed || provider == null || !provider.account.equals(refund.providerAccount())) {
            return null;
        }
        return provider.skipping.tryToTakePermits(refund.lane(), paymentHasRefunds, balances);
    }

    @Override
    public void returnPermits(Permits permits) {
        balances.returnPermits(permits);
    }

    /** From now on this instance's workers may claim no refund, which leaves the work to the other instances. */
    public void close() {
        closed = true;
    }

    @Override
    public boolean isClosed() {
        return closed;
    }
}
