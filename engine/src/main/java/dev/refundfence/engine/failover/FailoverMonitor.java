package dev.refundfence.engine.failover;

import static dev.refundfence.engine.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.engine.schema.Tables.DATABASE_SEAL;
import static dev.refundfence.engine.schema.Tables.PROVIDER_CONTROLS;

import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.OperatorActions.Action;
import dev.refundfence.engine.db.OperatorActions.Kind;
import dev.refundfence.engine.db.Seal;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Witnesses;
import dev.refundfence.engine.db.Witnesses.Heartbeat;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.Change;
import dev.refundfence.engine.dispatch.StandstillCause;
import dev.refundfence.engine.failover.DatabaseIdentityRow.PossibleLoss;
import dev.refundfence.engine.fence.Transitions;
import dev.refundfence.engine.schema.tables.records.DatabaseIdentityRecord;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Set;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the database may have lost commits, or that another has replaced it, and lets an operator decide how to go on
 * (docs/explanation/failover.md). To <em>adopt</em> a database is to accept it although it may have lost commits; the <em>epoch</em> counts
 * the adoptions.
 *
 * <p>The <em>binding</em> ({@link NamespaceBinding}) is Temporal's record of which database, the <em>owner</em>, holds the refunds of its
 * namespace. The <em>lease</em> is the time for which this process may send after a check. A <em>challenge</em> is a flag in the binding by
 * which an unadopted database asks whether the owner is still in use. If the owner's instances answer, the asking database is a copy, and
 * no failover took place. So an unadopted database takes commits only while the binding names its server.
 *
 * <p>Methods throw the store's exceptions, and {@link NamespaceBinding.UnavailableException}. Thread-safe.
 */
public final class FailoverMonitor {

    private static final String PAUSE_REASON = "database_changed";

    private static final Logger LOG = LoggerFactory.getLogger(FailoverMonitor.class);

    // This many answers from instances on the original database prove that it is still in use. One is not enough,
    // because it may come from an instance that is just moving to this server.
    private static final int ANSWERS_PROVING_ORIGINAL_IN_USE = 2;
    private static final int BINDING_WRITE_TRIES = 5;
    private static final String TRANSFER_NOT_COUNTED_MESSAGE =
            "the transfer is stored, but Temporal has not counted it, so a failover could lose it unnoticed: repeat the request";

    final Transactions transactions;
    final NamespaceBinding.BindingStore bindingStore;
    final Settings settings;

    private final Witnesses witnesses;

    private @Nullable InstanceHeartbeats lastHeartbeats;
    private @Nullable NamespaceBinding lastBinding;
    // When the newest seal that a check has seen was set; null once a check has found a database unsealed since.
    private @Nullable Instant sealedAt;
    private boolean lastBindingWriteFailed;
    private @Nullable NamespaceBinding unansweredChallenge;
    private long unansweredSinceNanos;
    private int stillInUseAnswerCount;
    private long bankTransfersSeen;
    private volatile boolean isDatabaseReachable = true;
    private volatile @Nullable StandstillCause whyDatabaseBlocksSends;

    /**
     * What the operator has configured.
     *
     * @param lease how long after the start of a successful check this process may send and cancel; the same on all instances
     * @param postFailoverWindow for how long after an adoption a new refund is treated as possibly sent, because its caller may be
     *     repeating a request whose record was lost
     * @param maxHeartbeatGap the longest time without a heartbeat that raises no {@link RestoreQuestion}; zero turns that question off
     * @param diskMayLag whether the server may come back under its name on a copy of its disk that is a few seconds old
     */
    public record Settings(Duration lease, Duration postFailoverWindow, Duration maxHeartbeatGap, boolean diskMayLag) {}

    /**
     * The question to an operator whether the database was restored from a backup. No commit is known to be missing,
     * but no instance left a heartbeat between these times, which are whole seconds.
     */
    public record RestoreQuestion(Instant since, Instant until) {}

    /**
     * The database lacks, or may lack, records of bank transfers to customers. No provider knows them, so operators must enter them again.
     */
    public static final class TransfersLostException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** {@code count}: how many transfers are missing; null if that is unknown. */
        TransfersLostException(@Nullable Long count, @Nullable Instant since) {
            super((count == null ? "the database may lack some" : "the database has lost " + count)
                    + " of the bank transfers that operators recorded"
                    + (since == null ? "" : " after " + since.truncatedTo(ChronoUnit.SECONDS))
                    + ", and a refund could pay those customers again: find them by comparing the audit log with the bank's statement, see that each is entered anew, with"
                    + " record_transfer or paid_another_way, have the callers load the earlier refunds of that time again,"
                    + " then repeat this with transfers_checked (--transfers-checked)");
        }
    }

    public enum State {
        INTACT,
        /** Nothing is written until an operator unseals the database ({@link PlannedMove}). */
        SEALED,
        /** The database is sealed, but Temporal does not hold its token: this is the old server after a move, or a backup. */
        SEAL_USED,
        /** This is a copy from before a seal, which this process has seen, or finds in Temporal. It must stop. */
        SEAL_MISSING,
        /**
         * The server has changed without a seal, and no instance misses a commit so far. Nothing is sent until an operator adopts the
         * database, which leaves no refund in doubt once all instances have checked it.
         */
        ON_ANOTHER_SERVER,
        /** Nothing is sent until an operator says that no backup was restored, or accepts the database as restored. */
        RESTORE_SUSPECTED,
        /** Commits may be lost, and nothing is sent until an operator accepts the database as it is. */
        UNADOPTED,
        /** The Temporal namespace runs the refunds of another database schema. This process must stop. */
        OTHER_TABLES,
        /** This is an old primary, and an operator has accepted another server in its place. This process must stop. */
        REPLACED,
        /** This database is a copy, and instances are still running on the original. This process must stop. */
        ORIGINAL_IN_USE;

        private boolean awaitsAdoption() {
            return this == UNADOPTED || this == ON_ANOTHER_SERVER;
        }
    }

    /** {@code ours} describes this database, and {@code owner} the one that Temporal has on record, if any. */
    public record CheckResult(
            State state, NamespaceBinding ours, @Nullable NamespaceBinding owner) {

        /** Whether this process may go on using the database. */
        public boolean isUsable() {
            return state != State.OTHER_TABLES
                    && state != State.REPLACED
                    && state != State.ORIGINAL_IN_USE
                    && state != State.SEAL_MISSING;
        }

        boolean isSealed() {
            return state == State.SEALED || state == State.SEAL_USED;
        }
    }

    public FailoverMonitor(Transactions transactions, NamespaceBinding.BindingStore bindingStore, Settings settings) {
        this.transactions = transactions;
        this.witnesses = transactions.witnesses();
        this.bindingStore = bindingStore;
        this.settings = settings;
    }

    /**
     * Looks for lost commits, writes a heartbeat to the database and to Temporal, and renews the time for which this process may send. If
     * Temporal is unavailable, this still checks the database unless its server has changed, and then throws without renewing that time.
     */
    public synchronized CheckResult check() {
        long started = System.nanoTime();
        witnesses.startRequiringLease(this::publishBankTransferCount);
        if (transactions.hasMetSeal()) {
            transactions.replaceConnections();
        }
        NamespaceBinding before = lastBinding;
        NamespaceBinding.VersionedBinding entry;
        try {
            entry = bindingStore.read();
        } catch (NamespaceBinding.UnavailableException unavailable) {
            // The original's instances cannot answer meanwhile, so their silence says nothing.
            unansweredChallenge = null;
            checkDatabase(null);
            throw unavailable;
        }
        Comparison compared = checkDatabase(entry);
        CheckResult found = compared.finding();
        NamespaceBinding owner = entry.owner();
        boolean temporalLostBinding = owner == null && before != null;
        if (!found.isUsable() || found.isSealed()) {
            witnesses.renewLease(started, Duration.ZERO);
            return found;
        }
        NamespaceBinding ours = found.ours();
        if (found.state().awaitsAdoption() && owner != null) {
            if (before != null
                    && before.server().equals(ours.server())
                    && !owner.server().equals(ours.server())) {
                LOG.error("two database servers are in use, {} and {}: adopt one", ours.server(), owner.server());
            }
            if (owner.challenged() && (compared.isOnRecord() || hasBeenSilentForALease(owner, started))) {
                recordUnadoptedDatabase(entry, owner, ours);
            } else {
                askIfOriginalDatabaseIsInUse(entry, owner);
            }
            if (!Objects.equals(lastBinding, unansweredChallenge)) {
                unansweredChallenge = lastBinding;
                unansweredSinceNanos = System.nanoTime();
            }
            witnesses.renewLease(started, settings.lease());
        } else if (owner == null
                || owner.challenged()
                || owner.epoch() != ours.epoch()
                || !Objects.equals(owner.seal(), ours.seal())) {
            // If Temporal has lost its record of the database, we may be connected to an old primary. So sends wait for
            // the next check, which gives the instances on the new primary time to write that record again.
            // After a move, no lease is renewed until the seal's token has left that record: a backup shows the token
            // for ever.
            if (replaceBinding(entry, ours) && !temporalLostBinding) {
                witnesses.renewLease(started, settings.lease());
            }
        } else {
            // Each check copies its heartbeat to Temporal, even on an idle instance, before it renews the lease.
            // Otherwise a restore to any moment after the last copy would lose, unnoticed, cancels that callers were
            // told of. Losing the race to another instance is fine, because that instance's heartbeat is as recent.
            replaceBinding(entry, ours);
            witnesses.renewLease(started, settings.lease());
        }
        return found;
    }

    /** Overwrites Temporal's record unless another instance has changed it since {@code entry} was read; then returns false. */
    private boolean replaceBinding(NamespaceBinding.VersionedBinding entry, NamespaceBinding next) {
        lastBindingWriteFailed = true;
        // If this write fails, the original's answer may have failed too, so the wait for it begins again.
        unansweredChallenge = null;
        boolean written = bindingStore.replace(entry, next);
        lastBindingWriteFailed = false;
        if (written) {
            lastBinding = next;
            transactions.allowCommitsOn(next.server());
        }
        return written;
    }

    // Asks, by a flag in Temporal's record, whether the database named there is still in use. While the flag stands,
    // none of that database's instances renews its lease. So they can cancel refunds for at most one more lease, and
    // the end of that time is stored.
    private void askIfOriginalDatabaseIsInUse(NamespaceBinding.VersionedBinding entry, NamespaceBinding owner) {
        NamespaceBinding challenge = owner.withChallenge(bankTransfersSeen);
        if (!challenge.equals(owner) && replaceBinding(entry, challenge) && !owner.challenged()) {
            transactions.writeHousekeeping(sql -> {
                Seal.allowOnPossibleCopy(sql);
                DatabaseIdentityRow identity = DatabaseIdentityRow.lock(sql);
                identity.recordCancelsLostUntil(settings.lease());
                return identity.save();
            });
        }
    }

    private boolean hasBeenSilentForALease(NamespaceBinding owner, long readAtNanos) {
        return owner.equals(unansweredChallenge)
                && readAtNanos - unansweredSinceNanos >= settings.lease().toNanos();
    }

    // Lets this server take commits. Silence does not prove that the original is gone, so Temporal first gets a
    // heartbeat that only this database has. Example: this copy acknowledges the webhook of a chargeback, and the
    // address is then led back. The original lacks the heartbeat, so it needs an adoption, which opens a webhook gap.
    //
    // Each later check records a new heartbeat, so that no other server takes this one for silent. Otherwise two live
    // servers would take turns, and each would acknowledge what the other lacks. The challenge stays, because an
    // answer would stop the other server's instances before an operator has chosen between the two.
    private void recordUnadoptedDatabase(
            NamespaceBinding.VersionedBinding entry, NamespaceBinding owner, NamespaceBinding ours) {
        replaceBinding(entry, owner.withChallenge(bankTransfersSeen).withHeartbeatOf(ours));
    }

    /** Compares the database with Temporal's record of it, and remembers the result. {@code entry} is null if Temporal is unavailable. */
    private Comparison checkDatabase(NamespaceBinding.@Nullable VersionedBinding entry) {
        Heartbeat heartbeat = witnesses.nextHeartbeat();
        Comparison compared;
        try {
            // Believe the result only after the COMMIT, which fails on a primary that has lost its replication group.
            compared = transactions.run(sql -> checkAndWriteHeartbeat(sql, entry, heartbeat));
            isDatabaseReachable = true;
        } catch (DatabaseFailedException | CommitUnknownException e) {
            isDatabaseReachable = false;
            throw e;
        }
        CheckResult found = compared.finding();
        InstanceHeartbeats others = compared.others();
        whyDatabaseBlocksSends = switch (found.state()) {
            case INTACT -> others.isRestartWaitOver() ? null : StandstillCause.DATABASE_RESTARTED;
            case SEALED, SEAL_USED -> StandstillCause.DATABASE_SEALED;
            case RESTORE_SUSPECTED -> StandstillCause.RESTORE_QUESTION_OPEN;
            case ON_ANOTHER_SERVER, UNADOPTED, OTHER_TABLES, REPLACED, ORIGINAL_IN_USE, SEAL_MISSING ->
                StandstillCause.DATABASE_NOT_ADOPTED;
        };
        if (!found.isUsable()) {
            return compared;
        }
        lastBinding = entry == null ? lastBinding : entry.owner();
        transactions.setSealInForce(found.isSealed());
        if (!found.isSealed()) {
            sealedAt = null;
            lastHeartbeats = others;
            witnesses.rememberCommitted(heartbeat, found.ours().epoch());
            if (entry != null && others.isRestartWaitOver()) {
                witnesses.markRestartChecked(others.serverStart());
            }
            bankTransfersSeen = found.ours().transfers();
        }
        boolean mayBeCopy = found.state() == State.UNADOPTED || found.state() == State.SEAL_USED;
        stillInUseAnswerCount = mayBeCopy ? stillInUseAnswerCount + (compared.answeredElsewhere() ? 1 : 0) : 0;
        return stillInUseAnswerCount < ANSWERS_PROVING_ORIGINAL_IN_USE
                ? compared
                : new Comparison(new CheckResult(State.ORIGINAL_IN_USE, found.ours(), found.owner()), others);
    }

    /**
     * What a check has found in the database.
     *
     * @param answeredElsewhere whether an instance has just written Temporal's record, with a heartbeat that this database lacks
     * @param isOnRecord whether this database awaits its adoption, and Temporal's record has its server and one of its heartbeats. The
     *     server alone could be a clone with the original's name
     */
    private record Comparison(
            CheckResult finding, InstanceHeartbeats others, boolean answeredElsewhere, boolean isOnRecord) {
        Comparison(CheckResult finding, InstanceHeartbeats others) {
            this(finding, others, false, false);
        }
    }

    private TransactionResult<Comparison> checkAndWriteHeartbeat(
            DSLContext sql, NamespaceBinding.@Nullable VersionedBinding entry, Heartbeat heartbeat) {
        Transactions.skipLostCommitCounter(sql);
        Seal.allowCheckOfDatabase(sql);
        NamespaceBinding owner = entry == null ? null : entry.owner();
        // The seal is read first, so that nothing below is from before an unsealing.
        Seal seal = Seal.read(sql);
        InstanceHeartbeats others = InstanceHeartbeats.read(sql, heartbeat.instance(), settings, lastHeartbeats);
        Instant sealTime = seal.sealedAt();
        if (sealTime != null) {
            sealedAt = sealedAt == null || sealTime.isAfter(sealedAt) ? sealTime : sealedAt;
            return TransactionResult.rollBack(compareSealed(sql, seal, entry, heartbeat, others));
        }
        PossibleLoss lossAtRestart = others.possibleLossAtRestart(
                entry != null && owner == null && witnesses.hasUncheckedRestart(others.serverStart()));
        Instant gapStart = others.heartbeatGapStart(lastHeartbeats != null, entry != null && owner == null);
        // On another server Temporal is read anew, because a seal may be younger than the check's first reading. If
        // that fails, so does the check, and the server takes no commit yet. No row is locked so far.
        NamespaceBinding ownerAfterSwitch = transactions.hasCheckedAnotherServer(sql, DatabaseIdentityRow.server(sql))
                ? bindingStore.read().owner()
                : null;
        // The usual check does not lock the identity row. If an instance froze while holding that lock, no other
        // instance could renew its lease.
        DatabaseIdentityRow identity =
                lossAtRestart == null && gapStart == null ? DatabaseIdentityRow.readIfUnchanged(sql) : null;
        boolean nothingHasChanged = identity != null && identity.findLoss(witnesses, heartbeat, owner) == null;
        if (identity == null || !nothingHasChanged) {
            identity = DatabaseIdentityRow.lock(sql);
        }
        NamespaceBinding ours = identity.toBinding(heartbeat, bankTransfersSeen, seal);
        if (owner != null && !owner.tables().equals(ours.tables())) {
            return TransactionResult.rollBack(new Comparison(new CheckResult(State.OTHER_TABLES, ours, owner), others));
        }
        if (owner != null && identity.isReplacedBy(owner)) {
            identity.requireWritable();
            return TransactionResult.commit(new Comparison(new CheckResult(State.REPLACED, ours, owner), others));
        }
        // No process has acknowledged anything on a copy without the seal. So it stops, and the move can be called off.
        // A process starts there only once operators have chosen to restore, which costs an adoption.
        boolean startsOnCopy = lastBinding == null
                && owner != null
                && identity.isCopyFromBeforeSealOf(owner)
                && !identity.isMarkedAsRestored()
                && !owner.isSealVoid();
        if (startsOnCopy
                || (ownerAfterSwitch != null && identity.isCopyFromBeforeSealOf(ownerAfterSwitch))
                || (sealedAt != null && !sql.fetchExists(DATABASE_SEAL, DATABASE_SEAL.UNSEALED_AT.ge(sealedAt)))) {
            return TransactionResult.rollBack(new Comparison(new CheckResult(State.SEAL_MISSING, ours, owner), others));
        }
        if (!nothingHasChanged) {
            boolean areAllWitnessesKnown =
                    lossAtRestart == null && gapStart == null && (entry == null || owner != null);
            if (areAllWitnessesKnown
                    && identity.hasMovedUnder(heartbeat.instance())
                    && identity.findMissingCommit(witnesses, heartbeat, owner) == null) {
                identity.recordServerChangeAndStopSends(heartbeat.instance());
            }
            PossibleLoss loss = lossAtRestart == null ? identity.findLoss(witnesses, heartbeat, owner) : lossAtRestart;
            if (loss == null
                    && identity.state() == State.ON_ANOTHER_SERVER
                    && (!areAllWitnessesKnown
                            || identity.hasInstanceStayedAway(heartbeat.instance(), settings.lease()))) {
                loss = new PossibleLoss("it is on another server, and a witness of its commits is gone", Set.of());
            }
            recordLossGapOrNewServer(sql, identity, loss, gapStart);
            if (identity.state() == State.UNADOPTED && owner != null && !owner.challenged()) {
                identity.recordCancelsLostUntil(settings.lease());
            }
            identity.save();
        }
        boolean answeredElsewhere = lastBinding != null
                && lastBinding.challenged()
                && owner != null
                && !owner.challenged()
                && !identity.containsHeartbeatOf(owner);
        boolean isOnRecord = identity.state().awaitsAdoption()
                && owner != null
                && owner.server().equals(identity.server)
                && identity.containsHeartbeatOf(owner);
        identity.writeHeartbeat(heartbeat, entry != null && !lastBindingWriteFailed);
        NamespaceBinding lastRead = entry == null ? lastBinding : owner;
        NamespaceBinding newest = ownerAfterSwitch == null ? lastRead : ownerAfterSwitch;
        boolean mayBeCopy = identity.state().awaitsAdoption()
                && newest != null
                && !newest.server().equals(identity.server);
        var checked = new Transactions.CheckedServer(identity.server, identity.group, mayBeCopy);
        Transactions.afterCommit(sql, () -> transactions.setCheckedServer(checked));
        if (identity.state() != State.ON_ANOTHER_SERVER) {
            others.markSilentInstancesGone(sql);
        }
        var found = new CheckResult(
                identity.state(),
                nothingHasChanged ? ours : identity.toBinding(heartbeat, bankTransfersSeen, seal),
                owner);
        return TransactionResult.commit(new Comparison(found, others, answeredElsewhere, isOnRecord));
    }

    // Looks for no loss, because another server and a long time without heartbeats are what a seal is for.
    private Comparison compareSealed(
            DSLContext sql,
            Seal seal,
            NamespaceBinding.@Nullable VersionedBinding entry,
            Heartbeat heartbeat,
            InstanceHeartbeats others) {
        DatabaseIdentityRow identity = Objects.requireNonNull(DatabaseIdentityRow.read(sql));
        NamespaceBinding ours = identity.toBinding(heartbeat, bankTransfersSeen, seal);
        NamespaceBinding owner = entry == null ? null : entry.owner();
        State state;
        if (owner == null) {
            state = entry == null ? State.SEALED : State.SEAL_USED;
        } else if (!owner.tables().equals(ours.tables())) {
            state = State.OTHER_TABLES;
        } else {
            state = Objects.equals(owner.seal(), seal.token()) ? State.SEALED : State.SEAL_USED;
        }
        boolean answeredElsewhere = owner != null
                && lastBinding != null
                && !owner.equals(lastBinding)
                && !identity.containsHeartbeatOf(owner);
        return new Comparison(new CheckResult(state, ours, owner), others, answeredElsewhere, false);
    }

    private void recordLossGapOrNewServer(
            DSLContext sql, DatabaseIdentityRow identity, @Nullable PossibleLoss loss, @Nullable Instant gapStart) {
        if (gapStart != null) {
            identity.moveFutureHeartbeatsToNow();
        }
        if (identity.state() == State.UNADOPTED) {
            return;
        }
        if (loss != null) {
            identity.recordLossAndStopSends(loss, settings.lease());
            Transactions.afterCommit(sql, () -> LOG.warn("the database may have lost commits: {}", loss.sign()));
            return;
        }
        if (gapStart != null) {
            identity.recordHeartbeatGapAndStopSends(gapStart);
        }
        if (identity.recordPresentServer()) {
            Transactions.afterCommit(
                    sql, () -> LOG.warn("the database's group has elected server {}", identity.server));
        }
    }

    private void publishBankTransferCount() {
        try {
            for (int tries = 0; tries < BINDING_WRITE_TRIES; tries++) {
                CheckResult found = check();
                NamespaceBinding now = bindingStore.read().owner();
                if (!found.isUsable() || now == null) {
                    break;
                }
                if (now.transfers() >= found.ours().transfers()) {
                    return;
                }
            }
        } catch (NamespaceBinding.UnavailableException e) {
            throw new CommitUnknownException(TRANSFER_NOT_COUNTED_MESSAGE, e);
        }
        throw new CommitUnknownException(TRANSFER_NOT_COUNTED_MESSAGE, null);
    }

    /**
     * Copies a last heartbeat to Temporal, so that a loss of this process's last commits would be noticed. Then marks this instance as
     * gone, even if that copy failed, so that no instance waits for it after a restart of the database server.
     */
    public synchronized void onShutdown() {
        try {
            for (int tries = 0; tries < BINDING_WRITE_TRIES; tries++) {
                // Repeat until our own heartbeat reaches Temporal: another instance's may be older than this process's
                // last commit.
                CheckResult found = check();
                if (found.isSealed() || found.ours().equals(lastBinding)) {
                    break;
                }
            }
        } finally {
            endLeaseAndMarkGone();
        }
    }

    private void endLeaseAndMarkGone() {
        witnesses.renewLease(System.nanoTime(), Duration.ZERO);
        if (isSealed()) {
            return;
        }
        Heartbeat last = witnesses.nextHeartbeat();
        transactions.writeHousekeeping(sql -> {
            // Other instances take "gone" to mean that the database has all of this instance's commits, so check that
            // first.
            DatabaseIdentityRow identity = DatabaseIdentityRow.readIfUnchanged(sql);
            if (identity != null && identity.findLoss(witnesses, last, null) == null) {
                identity.markInstanceGone(last.instance());
            }
            return true;
        });
    }

    /**
     * Why this instance may not send now; null if it may. Reads only memory, never waits for a check, and is as old as
     * the last check. It is only for reports: each send checks the database again in its own transaction.
     */
    public @Nullable StandstillCause whyCannotSend() {
        boolean holdsLease = witnesses.maySendAndCancel();
        if (!holdsLease && !isDatabaseReachable) {
            return StandstillCause.DATABASE_UNREACHABLE;
        }
        StandstillCause found = whyDatabaseBlocksSends;
        return found != null || holdsLease ? found : StandstillCause.TEMPORAL_UNREACHABLE;
    }

    /** Whether a recent check lets this process send and cancel. */
    public boolean holdsLease() {
        return witnesses.maySendAndCancel();
    }

    /** Whether the last check found the database sealed for a planned move. Reads only memory. */
    public boolean isSealed() {
        return whyDatabaseBlocksSends == StandstillCause.DATABASE_SEALED;
    }

    /** Whether the database is in the state {@link State#ON_ANOTHER_SERVER}. */
    public boolean isOnAnotherServer() {
        return transactions.read(
                sql -> sql.fetchExists(DATABASE_IDENTITY, DATABASE_IDENTITY.SERVER_CHANGED_AT.isNotNull()));
    }

    /** Whether sends wait for an operator, who must accept a possible loss of commits or answer the {@link #restoreQuestion}. */
    public boolean isDatabaseAwaitingOperator() {
        return transactions.read(sql -> sql.fetchExists(DATABASE_IDENTITY, DATABASE_IDENTITY.UNADOPTED.isTrue()));
    }

    /** The open question whether the database was restored, which stops all sends; null if there is none. */
    public @Nullable RestoreQuestion restoreQuestion() {
        return transactions
                .read(sql -> sql.fetchOptional(DATABASE_IDENTITY, DATABASE_IDENTITY.HEARTBEAT_GAP_FROM.isNotNull()))
                .map(row -> new RestoreQuestion(row.getHeartbeatGapFrom(), row.getHeartbeatGapUntil()))
                .orElse(null);
    }

    /**
     * While an operator must judge a possible loss of commits, sends are refused even without a pause. The pause makes that visible to
     * operators, and keeps the wait from counting against a refund's time limits. Returns whether this call paused the provider's sends.
     */
    public boolean pauseSendsIfDatabaseAwaitsOperator(String provider) {
        // Read under the row's lock, or an outdated reading could pause the sends that an operator has just resumed.
        return transactions.run(sql -> {
            Seal.allowOnPossibleCopy(sql);
            return DatabaseIdentityRow.lock(sql).row.getUnadopted()
                    ? ProviderControls.pauseAutomatically(sql, PAUSE_REASON, provider)
                    : TransactionResult.rollBack(false);
        });
    }

    /**
     * Answers the {@link RestoreQuestion} with "no", and lifts the pauses that {@link #pauseSendsIfDatabaseAwaitsOperator} has set. Unlike after
     * {@link #adopt}, no refund is then treated as possibly sent.
     *
     * @param since the time that the question names, so that an answer cannot be given in advance
     * @return false, and nothing is changed, unless a new check finds no commit missing, and the same question still open
     */
    public synchronized boolean confirmNotRestored(Instant since, AuditInfo by) {
        boolean confirmed = check().state() == State.RESTORE_SUSPECTED
                && transactions.run(sql -> {
                    DatabaseIdentityRow identity = DatabaseIdentityRow.lock(sql);
                    if (!since.equals(identity.row.getHeartbeatGapFrom())) {
                        return TransactionResult.rollBack(false);
                    }
                    String gap = "no heartbeat from " + since + " until " + identity.row.getHeartbeatGapUntil();
                    return auditAndResumeSends(
                            sql,
                            identity,
                            new Action(by.operator(), Kind.CONFIRM_NOT_RESTORED, null, gap, by.reason()),
                            by);
                });
        whyDatabaseBlocksSends = confirmed ? null : whyDatabaseBlocksSends;
        return confirmed;
    }

    /**
     * Accepts a database that may have lost commits: records it in Temporal as the one in use, treats its open refunds as possibly sent,
     * and lifts the pauses that {@link #pauseSendsIfDatabaseAwaitsOperator} has set. In the state {@link State#ON_ANOTHER_SERVER} nothing
     * is lost, so no refund is treated as possibly sent. The operator vouches that the old server takes no more writes.
     *
     * @param transfersChecked whether the operator says that every bank transfer on the bank's statement is recorded
     * @return the state before; nothing is adopted unless that is {@link State#UNADOPTED}, {@link State#RESTORE_SUSPECTED} or
     *     {@link State#ON_ANOTHER_SERVER}
     * @throws MoveRefusedException while instances may still come to check the other server
     * @throws TransfersLostException if the database has fewer bank transfers than were counted before, or {@code transfersChecked} is
     *     false
     */
    public synchronized State adopt(AuditInfo by, boolean transfersChecked) {
        for (int tries = 0; tries < BINDING_WRITE_TRIES; tries++) {
            NamespaceBinding.VersionedBinding entry = bindingStore.read();
            CheckResult found = checkDatabase(entry).finding();
            if (found.state() == State.ON_ANOTHER_SERVER) {
                if (adoptCompleteCopy(entry, found.ours(), by)) {
                    whyDatabaseBlocksSends = null;
                    return found.state();
                }
                continue;
            }
            if (found.state() != State.UNADOPTED && found.state() != State.RESTORE_SUSPECTED) {
                return found.state();
            }
            NamespaceBinding owner = Objects.requireNonNullElse(entry.owner(), found.ours());
            long transfers = Math.max(bankTransfersSeen, owner.transfers());
            requireNoTransferLost(transfers, transfersChecked);
            if (found.state() == State.UNADOPTED && entry.owner() != null && !owner.challenged()) {
                askIfOriginalDatabaseIsInUse(entry, owner);
                continue;
            }
            NamespaceBinding ours = found.ours();
            long epoch = Math.max(witnesses.epoch(), owner.epoch()) + 1;
            NamespaceBinding next = new NamespaceBinding(
                    ours.tables(),
                    ours.server(),
                    epoch,
                    ours.instance(),
                    ours.beat(),
                    transfers,
                    false,
                    null,
                    ours.moves());
            // Write Temporal's record first. Then instances on another server stop sending before the time that this
            // database records as the end of the lost period.
            if (replaceBinding(entry, next) && transactions.run(sql -> storeAdoptionAndResumeSends(sql, next, by))) {
                whyDatabaseBlocksSends = null;
                return found.state();
            }
        }
        throw new NamespaceBinding.UnavailableException("the record of the namespace's database keeps changing", null);
    }

    /** Returns false if Temporal's record or the database has changed since the check that gave {@code ours}. */
    private boolean adoptCompleteCopy(NamespaceBinding.VersionedBinding entry, NamespaceBinding ours, AuditInfo by) {
        if (!transactions.read(sql -> Objects.requireNonNull(DatabaseIdentityRow.read(sql))
                .haveAllInstancesCheckedThisServer(ours.instance(), settings.lease()))) {
            throw new MoveRefusedException(
                    "the database is on another server, and instances are still looking for their"
                            + " commits there: repeat this in "
                            + settings.lease().toSeconds() + " seconds");
        }
        // Counted from the database, so that a repeated or concurrent adoption leaves Temporal no move ahead of it.
        long moves = ours.moves() + 1;
        return replaceBinding(entry, ours.withMoves(moves))
                && transactions.run(sql -> {
                    DatabaseIdentityRow identity = DatabaseIdentityRow.lock(sql);
                    identity.row.setMoves(moves);
                    var decision =
                            new Action(by.operator(), Kind.ADOPT_DATABASE, null, "no commit is lost", by.reason());
                    return identity.state() == State.ON_ANOTHER_SERVER && identity.server.equals(ours.server())
                            ? auditAndResumeSends(sql, identity, decision, by)
                            : TransactionResult.rollBack(false);
                });
    }

    private void requireNoTransferLost(long known, boolean checked) {
        DatabaseIdentityRecord row = transactions.read(sql -> sql.fetchSingle(DATABASE_IDENTITY));
        Instant lostFrom = row.getHeartbeatGapFrom() == null ? row.getLostFrom() : row.getCheckedUntil();
        long missing = known - transactions.read(DatabaseIdentityRow::countBankTransfers);
        if (missing > 0) {
            throw new TransfersLostException(missing, lostFrom);
        }
        // Even if the database has as many transfers as Temporal has counted, the operator must check the bank's
        // statement: Temporal may have been restored too, or a new transfer may hide a lost one.
        if (!checked) {
            throw new TransfersLostException(null, lostFrom);
        }
    }

    private TransactionResult<Boolean> storeAdoptionAndResumeSends(
            DSLContext sql, NamespaceBinding next, AuditInfo by) {
        DatabaseIdentityRow identity = DatabaseIdentityRow.lock(sql);
        if (!identity.server.equals(next.server()) || identity.row.getEpoch() >= next.epoch()) {
            return TransactionResult.rollBack(false);
        }
        identity.adopt(next.epoch(), settings);
        return auditAndResumeSends(
                sql, identity, new Action(by.operator(), Kind.ADOPT_DATABASE, null, null, by.reason()), by);
    }

    private static TransactionResult<Boolean> auditAndResumeSends(
            DSLContext sql, DatabaseIdentityRow identity, Action decision, AuditInfo by) {
        identity.allowSends();
        OperatorActions.record(sql, decision);
        sql.select(PROVIDER_CONTROLS.PROVIDER, PROVIDER_CONTROLS.CHANGED_AT)
                .from(PROVIDER_CONTROLS)
                .where(PROVIDER_CONTROLS.SENDS_PAUSED.isTrue())
                // Lift only the application's own pauses, even if an operator has typed the same reason.
                .and(PROVIDER_CONTROLS.CHANGED_BY.eq(Transitions.SYSTEM_ACTOR))
                .and(PROVIDER_CONTROLS.PAUSE_REASON.eq(PAUSE_REASON))
                .fetch()
                .forEach(pause -> ProviderControls.change(sql, pause.value1(), Change.resume(pause.value2()), by));
        return TransactionResult.commit(true);
    }
}
