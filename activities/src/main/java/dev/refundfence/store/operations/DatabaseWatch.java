package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.schema.Tables.PROVIDER_CONTROLS;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.StopReason;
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
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the database may have lost commits, or that another has replaced it, and lets an operator adopt it (docs/failover.md).
 * Methods throw the store's exceptions, and {@link Owner.UnavailableException}. Thread-safe.
 */
public final class DatabaseWatch {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseWatch.class);

    // One change may have been on its way when the old server died.
    private static final int CHANGES_OF_A_LIVE_OWNER = 2;
    private static final int ADOPTION_TRIES = 5;

    private final Transactions transactions;
    private final Witnesses witnesses;
    private final Owner.Registry registry;
    private final Times times;

    private int ownerChanges;

    /**
     * How long things take.
     *
     * @param lease how long after the start of a successful check this process may send and cancel; the same on all instances
     * @param doubtFor how long after an adoption a new refund may be the repeated request for a lost one
     */
    public record Times(Duration lease, Duration doubtFor) {}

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

    public DatabaseWatch(Transactions transactions, Owner.Registry registry, Times times) {
        this.transactions = transactions;
        this.witnesses = transactions.witnesses();
        this.registry = registry;
        this.times = times;
    }

    /** Compares the database with the registry and with what this process remembers, and leaves a new heartbeat in all three. */
    public synchronized Finding check() {
        long started = System.nanoTime();
        witnesses.requireLease();
        Owner.Entry entry = registry.read();
        Finding found = compare(entry.owner());
        if (found.state() == State.INTACT || entry.owner() == null) {
            registry.replace(entry, found.ours());
        }
        if (!found.isOurs()) {
            witnesses.renewLease(started, Duration.ZERO);
        } else if (found.state() == State.UNADOPTED || showsUs(entry, found.ours())) {
            witnesses.renewLease(started, times.lease());
        }
        return found;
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
            Compared intact = beatIfIntact(Identity.readIfSettled(sql), owner, beat);
            Long start = Identity.startThatAllHaveChecked(sql, times.lease());
            if (start != null) {
                Transactions.afterCommit(sql, () -> witnesses.allHaveChecked(start));
            }
            return intact == null ? compare(Identity.lock(sql), owner, beat) : TransactionResult.commit(intact);
        });
        Finding found = compared.finding();
        if (!found.isOurs()) {
            return found;
        }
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

    private TransactionResult<Compared> compare(Identity identity, @Nullable Owner owner, long beat) {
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
        String loss = row.getUnadopted() ? null : identity.signOfLoss(witnesses, owner);
        String heartbeat = owner == null ? ours.heartbeat() : owner.heartbeat();
        boolean registryChanged = row.getUnadopted() && owner != null && !heartbeat.equals(row.getOwnerHeartbeat());
        boolean ownerChanged = registryChanged && owner != null && !identity.hasHeartbeat(owner);
        String news = null;
        if (loss != null) {
            news = "the database may have lost commits: " + loss;
            identity.markUnadopted(times.lease());
        } else if (registryChanged) {
            identity.otherMayCancelFor(times.lease());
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
     * @return the state before; nothing is adopted unless that is {@link State#UNADOPTED}
     */
    public synchronized State adopt(By by) {
        for (int tries = 0; tries < ADOPTION_TRIES; tries++) {
            Owner.Entry entry = registry.read();
            Finding found = compare(entry.owner());
            if (found.state() != State.UNADOPTED) {
                return found.state();
            }
            Owner ours = found.ours();
            long epoch = Math.max(
                            witnesses.epoch(),
                            entry.owner() == null ? 0 : entry.owner().epoch())
                    + 1;
            Owner next = new Owner(ours.tables(), ours.server(), epoch, ours.instance(), ours.beat());
            // The registry comes first, so that every lease on another server ends within the time that the database
            // records.
            registry.replace(entry, next);
            if (next.equals(registry.read().owner()) && transactions.run(sql -> adopt(sql, next, by))) {
                return State.UNADOPTED;
            }
        }
        throw new Owner.UnavailableException("the record of the namespace's database keeps changing", null);
    }

    private TransactionResult<Boolean> adopt(DSLContext sql, Owner next, By by) {
        Identity identity = Identity.lock(sql);
        if (!identity.server.equals(next.server()) || identity.row.getEpoch() >= next.epoch()) {
            return TransactionResult.rollBack(false);
        }
        Instant lostUntil = DatabaseClock.read(sql).plus(times.lease()).plus(ProviderContract.SLACK);
        identity.row.setUnadopted(false);
        identity.row.setEpoch(next.epoch());
        identity.row.setLostUntil(lostUntil);
        identity.row.setDoubtUntil(lostUntil.plus(times.doubtFor()));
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
