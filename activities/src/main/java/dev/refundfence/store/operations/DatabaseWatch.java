package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.schema.Tables.PROVIDER_CONTROLS;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.StopReason;
import dev.refundfence.schema.tables.records.DatabaseIdentityRecord;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.OperatorActions;
import dev.refundfence.store.database.OperatorActions.Action;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.database.Witnesses;
import dev.refundfence.store.job.Transitions;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.By;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.Change;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the database may have lost commits, or that another has replaced it, and lets an operator adopt it (docs/explanation/failover.md).
 * Methods throw the store's exceptions, and {@link Owner.UnavailableException}. Thread-safe.
 */
public final class DatabaseWatch {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseWatch.class);

    // One change may have been on its way when the old server died.
    private static final int CHANGES_OF_A_LIVE_OWNER = 2;
    private static final int REGISTRY_TRIES = 5;
    private static final String NOT_PUBLISHED =
            "the transfer is stored, but Temporal has not counted it, so a failover could lose it unnoticed: repeat the request";

    private final Transactions transactions;
    private final Witnesses witnesses;
    private final Owner.Registry registry;
    private final Settings settings;

    private int ownerChanges;
    private long transfersSeen;
    private @Nullable RollCall lastRollCall;
    private volatile State lastState = State.INTACT;
    private volatile Obstacle whyUnchecked = Obstacle.TEMPORAL_UNREACHABLE;

    /** Why an instance may not send. Each holds for all providers. */
    public enum Obstacle {
        /** The database has taken no heartbeat lately. Ends by itself when the database is back. */
        DATABASE_UNREACHABLE,
        /** Temporal has not confirmed lately that this database is the one in use. Ends by itself when Temporal is back. */
        TEMPORAL_UNREACHABLE,
        /** The database has restarted, and other instances have yet to look for their commits. Ends by itself within a lease. */
        DATABASE_RESTARTED,
        /** Everything was off for long, and operators must say whether the database was restored meanwhile. */
        RESTORE_QUESTION_OPEN,
        /** The database may have lost commits, and an operator must adopt it. */
        DATABASE_NOT_ADOPTED
    }

    /**
     * What the operator has configured.
     *
     * @param lease how long after the start of a successful check this process may send and cancel; the same on all instances
     * @param doubtFor how long after an adoption a new refund may be the repeated request for a lost one
     * @param longestSilence for how long no instance may have left a heartbeat before the database counts as restored; zero if it never does
     * @param diskMayLag whether the server may come back under its name on a copy of its disk that is a few seconds old
     */
    public record Settings(Duration lease, Duration doubtFor, Duration longestSilence, boolean diskMayLag) {}

    /** The database lacks, or may lack, records of bank transfers, which only operators can enter again. */
    public static final class TransfersLostException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** {@code count} is null if nobody knows it. */
        TransfersLostException(@Nullable Long count, @Nullable Instant since) {
            super(
                    (count == null ? "the database may lack some" : "the database has lost " + count)
                            + " of the bank transfers that operators recorded"
                            + (since == null ? "" : " after " + since.truncatedTo(ChronoUnit.SECONDS))
                            + ", and a refund could pay those customers again: find them by comparing the audit log with the bank's statement, see that each is entered anew, with"
                            + " record_transfer or paid_another_way, then repeat this with transfers_checked (--transfers-checked)");
        }
    }

    /** What a check has found. */
    public enum State {
        INTACT,
        /** Commits may be lost, and nothing is sent until an operator adopts the database. */
        UNADOPTED,
        /** The namespace belongs to other tables. This process must stop, as with the next two. */
        OTHER_TABLES,
        /** Another server with these tables has been adopted: this is an old primary. */
        REPLACED,
        /** This is a copy, and instances are running on the original. */
        ORIGINAL_IN_USE
    }

    /** {@code ours} describes this database. {@code owner} is what the registry had; null if nothing. */
    public record Finding(State state, Owner ours, @Nullable Owner owner) {

        /** Whether this process may go on using the database. */
        public boolean isOurs() {
            return state == State.INTACT || state == State.UNADOPTED;
        }
    }

    public DatabaseWatch(Transactions transactions, Owner.Registry registry, Settings settings) {
        this.transactions = transactions;
        this.witnesses = transactions.witnesses();
        this.registry = registry;
        this.settings = settings;
    }

    /** Compares the database with the registry and with what this process remembers, and leaves a new heartbeat in all three. */
    public synchronized Finding check() {
        long started = System.nanoTime();
        witnesses.watchedBy(this::publishTransfers);
        whyUnchecked = Obstacle.TEMPORAL_UNREACHABLE;
        Owner.Entry entry = registry.read();
        whyUnchecked = Obstacle.DATABASE_UNREACHABLE;
        Finding found = compare(entry.owner());
        whyUnchecked = Obstacle.TEMPORAL_UNREACHABLE;
        lastState = found.state();
        Owner owner = entry.owner();
        if (found.state() == State.INTACT || owner == null) {
            registry.replace(entry, found.ours().withTransfers(transfersSeen));
        } else if (found.isOurs() && owner.transfers() < transfersSeen) {
            // A transfer was recorded during the pause, or Temporal has lost its count together with the database.
            registry.replace(entry, owner.withTransfers(transfersSeen));
        }
        if (!found.isOurs()) {
            witnesses.renewLease(started, Duration.ZERO);
        } else if (found.state() == State.UNADOPTED || showsUs(entry, found.ours())) {
            witnesses.renewLease(started, settings.lease());
        }
        return found;
    }

    private void publishTransfers() {
        try {
            for (int tries = 0; tries < REGISTRY_TRIES; tries++) {
                Finding found = check();
                Owner now = registry.read().owner();
                if (!found.isOurs() || now == null) {
                    break;
                }
                if (now.transfers() >= found.ours().transfers()) {
                    return;
                }
            }
        } catch (Owner.UnavailableException e) {
            throw new CommitUnknownException(NOT_PUBLISHED, e);
        }
        throw new CommitUnknownException(NOT_PUBLISHED, null);
    }

    /** Says that this process makes no more commits, so that nobody waits for it after a restart of the server. */
    public synchronized void leave() {
        witnesses.renewLease(System.nanoTime(), Duration.ZERO);
        transactions.write(sql -> {
            // A process that has missed a witness must not vouch for the database.
            Identity identity = Identity.readIfSettled(sql);
            if (identity != null && identity.signOfLoss(witnesses, null) == null) {
                identity.leave(witnesses.instance());
            }
            return true;
        });
    }

    // Instances on a new server learn from the registry for how long ours may still cancel. Another instance's
    // heartbeat tells them too.
    private boolean showsUs(Owner.Entry before, Owner ours) {
        Owner now = registry.read().owner();
        return now != null
                && !now.equals(before.owner())
                && now.tables().equals(ours.tables())
                && now.epoch() == ours.epoch();
    }

    /** {@code ownerChanged}: whether somebody has written the registry since this unadopted database was last checked. */
    private record Compared(
            Finding finding, boolean ownerChanged, @Nullable String news) {}

    // Nothing is concluded before the COMMIT, which fails on a primary that has lost its group.
    private Finding compare(@Nullable Owner owner) {
        long beat = witnesses.nextBeat();
        Compared compared = transactions.run(sql -> {
            RollCall others = RollCall.take(sql, witnesses.instance(), settings.lease(), lastRollCall);
            lastRollCall = others;
            RollCall.Gap gap = others.gap(settings, owner != null);
            Compared intact = gap == null ? beatIfIntact(Identity.readIfSettled(sql), owner, beat) : null;
            TransactionResult<Compared> result =
                    intact == null ? compare(Identity.lock(sql), owner, beat, gap) : TransactionResult.commit(intact);
            others.close(sql);
            if (others.isOver()) {
                Transactions.afterCommit(sql, () -> witnesses.allHaveChecked(others.serverStart()));
            }
            return result;
        });
        Finding found = compared.finding();
        if (!found.isOurs()) {
            return found;
        }
        long transfers = found.ours().transfers();
        transfersSeen = found.state() == State.INTACT ? transfers : Math.max(transfersSeen, transfers);
        witnesses.beaten(found.ours().epoch(), beat);
        if (compared.news() != null) {
            LOG.warn(compared.news());
        }
        ownerChanges = found.state() == State.INTACT ? 0 : ownerChanges + (compared.ownerChanged() ? 1 : 0);
        return ownerChanges < CHANGES_OF_A_LIVE_OWNER ? found : new Finding(State.ORIGINAL_IN_USE, found.ours(), owner);
    }

    // The usual check takes no lock that others need: an instance that froze here would end all their leases.
    private @Nullable Compared beatIfIntact(@Nullable Identity identity, @Nullable Owner owner, long beat) {
        if (identity == null || identity.signOfLoss(witnesses, owner) != null) {
            return null;
        }
        Owner ours = identity.asOwner(witnesses.instance(), beat);
        if (owner != null && !owner.tables().equals(ours.tables())) {
            return null;
        }
        identity.beat(ours.instance(), beat);
        return new Compared(new Finding(State.INTACT, ours, owner), false, null);
    }

    private TransactionResult<Compared> compare(
            Identity identity, @Nullable Owner owner, long beat, RollCall.@Nullable Gap gap) {
        var row = identity.row;
        Owner ours = identity.asOwner(witnesses.instance(), beat);
        if (owner != null && !owner.tables().equals(ours.tables())) {
            return TransactionResult.rollBack(new Compared(new Finding(State.OTHER_TABLES, ours, owner), false, null));
        }
        if (owner != null
                && owner.epoch() > ours.epoch()
                && identity.isAtHome()
                && !owner.server().equals(ours.server())) {
            identity.touch();
            return TransactionResult.commit(new Compared(new Finding(State.REPLACED, ours, owner), false, null));
        }
        String sign = gap == null ? identity.signOfLoss(witnesses, owner) : gap.sign();
        String loss = row.getUnadopted() ? null : sign;
        String heartbeat = owner == null ? ours.heartbeat() : owner.heartbeat();
        boolean registryChanged = row.getUnadopted() && owner != null && !heartbeat.equals(row.getOwnerHeartbeat());
        boolean ownerChanged = registryChanged && owner != null && !identity.hasHeartbeat(owner);
        String news = null;
        if (loss != null) {
            news = "the database may have lost commits: " + loss;
            identity.markUnadopted(
                    settings.lease(),
                    Stream.concat(gap == null ? Stream.empty() : gap.instances().stream(), Stream.of(ours.instance()))
                            .toList());
        } else if (registryChanged) {
            identity.otherMayCancelFor(settings.lease());
        } else if (!row.getUnadopted()) {
            news = ours.server().equals(row.getServer())
                    ? null
                    : "the database's group has elected server " + ours.server();
            identity.moveHere();
        }
        row.setOwnerHeartbeat(heartbeat);
        identity.save();
        identity.beat(ours.instance(), beat);
        State state = row.getUnadopted() ? State.UNADOPTED : State.INTACT;
        return TransactionResult.commit(new Compared(new Finding(state, ours, owner), ownerChanged, news));
    }

    /**
     * Why this instance may not send now; null if it may. Reads only memory, never waits for a check, and is as old as the last check. It
     * grants nothing: each send is guarded again in its own transaction.
     */
    public @Nullable Obstacle obstacle() {
        if (lastState != State.INTACT) {
            return Obstacle.DATABASE_NOT_ADOPTED;
        }
        return witnesses.holdsLease() ? null : whyUnchecked;
    }

    /** Whether a recent check lets this process send and cancel. */
    public boolean holdsLease() {
        return witnesses.holdsLease();
    }

    /** Whether a check has found that commits may be lost, and no operator has adopted the database since. */
    public boolean isUnadopted() {
        return transactions.read(sql -> sql.fetchExists(DATABASE_IDENTITY, DATABASE_IDENTITY.UNADOPTED.isTrue()));
    }

    /**
     * Pauses sends to that provider while the database is unadopted. They are refused anyway, but operators see a pause, and paused time
     * does not count against a refund's time limits.
     *
     * @return whether this call paused them
     */
    public boolean pauseIfUnadopted(String provider) {
        // Under the lock: otherwise a check from before the adoption could pause what an operator has just resumed.
        return transactions.run(sql -> Identity.lock(sql).row.getUnadopted()
                ? ProviderControls.pauseBecause(sql, StopReason.DATABASE_CHANGED.word(), provider)
                : TransactionResult.rollBack(false));
    }

    /**
     * Makes an unadopted database the owner in a new epoch, puts its refunds in doubt, and lifts the pauses that waited for that.
     *
     * @param transfersChecked whether the operator says that every bank transfer on the bank's statement is recorded
     * @return the state before; nothing is adopted unless that is {@link State#UNADOPTED}
     * @throws TransfersLostException while fewer transfers are recorded than there were, and without {@code transfersChecked}
     */
    public synchronized State adopt(By by, boolean transfersChecked) {
        for (int tries = 0; tries < REGISTRY_TRIES; tries++) {
            Owner.Entry entry = registry.read();
            Finding found = compare(entry.owner());
            if (found.state() != State.UNADOPTED) {
                return found.state();
            }
            Owner ours = found.ours();
            requireTransfers(entry.owner(), ours, transfersChecked);
            long epoch = Math.max(
                            witnesses.epoch(),
                            entry.owner() == null ? 0 : entry.owner().epoch())
                    + 1;
            Owner next = new Owner(ours.tables(), ours.server(), epoch, ours.instance(), ours.beat(), ours.transfers());
            // The registry comes first, so that every lease on another server ends within the time that the database
            // records.
            registry.replace(entry, next);
            if (next.equals(registry.read().owner()) && transactions.run(sql -> adopt(sql, next, by))) {
                lastState = State.INTACT;
                return State.UNADOPTED;
            }
        }
        throw new Owner.UnavailableException("the record of the namespace's database keeps changing", null);
    }

    private void requireTransfers(@Nullable Owner owner, Owner ours, boolean checked) {
        DatabaseIdentityRecord row = transactions.write(sql -> Identity.lock(sql).row);
        long missing = Math.max(transfersSeen, owner == null ? 0 : owner.transfers()) - ours.transfers();
        if (missing > 0) {
            throw new TransfersLostException(missing, row.getLostFrom());
        }
        // An equal count proves nothing: Temporal may have gone back too, or a new transfer may have made it up.
        if (!checked) {
            throw new TransfersLostException(null, row.getLostFrom());
        }
    }

    private TransactionResult<Boolean> adopt(DSLContext sql, Owner next, By by) {
        Identity identity = Identity.lock(sql);
        if (!identity.server.equals(next.server()) || identity.row.getEpoch() >= next.epoch()) {
            return TransactionResult.rollBack(false);
        }
        Instant lostUntil = DatabaseClock.read(sql).plus(settings.lease()).plus(ProviderContract.SLACK);
        identity.row.setUnadopted(false);
        identity.row.setEpoch(next.epoch());
        identity.row.setLostUntil(lostUntil);
        identity.row.setDoubtUntil(lostUntil.plus(settings.doubtFor()));
        identity.moveHere();
        identity.save();
        OperatorActions.record(sql, new Action(by.who(), OperatorActions.Kind.ADOPT_DATABASE, null, null, by.why()));
        sql.select(PROVIDER_CONTROLS.PROVIDER, PROVIDER_CONTROLS.CHANGED_AT)
                .from(PROVIDER_CONTROLS)
                .where(PROVIDER_CONTROLS.SENDS_PAUSED.isTrue())
                // An operator's pause stays, whatever its words.
                .and(PROVIDER_CONTROLS.CHANGED_BY.eq(Transitions.SYSTEM_ACTOR))
                .and(PROVIDER_CONTROLS.PAUSE_REASON.eq(StopReason.DATABASE_CHANGED.word()))
                .fetch()
                .forEach(pause -> ProviderControls.change(sql, pause.value1(), Change.resume(pause.value2()), by));
        return TransactionResult.commit(true);
    }
}
