package dev.refundfence.engine.failover;

import static dev.refundfence.engine.schema.Tables.DATABASE_SEAL;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.OperatorActions.Action;
import dev.refundfence.engine.db.OperatorActions.Kind;
import dev.refundfence.engine.db.Seal;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Witnesses;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.StandstillCause;
import dev.refundfence.engine.failover.DatabaseIdentityRow.PossibleLoss;
import dev.refundfence.engine.failover.FailoverMonitor.CheckResult;
import dev.refundfence.engine.failover.FailoverMonitor.State;
import dev.refundfence.refund.RefundState;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Table;
import org.jooq.impl.DSL;

/**
 * Moves the database to another server without putting a refund in doubt (docs/how-to/move-the-database.md). An operator seals the
 * database, has it copied, and unseals the copy. The {@link Seal} is the last commit, so a server that shows its token has every commit.
 * Temporal holds the token too, and lets one server use it. {@code PlannedMoveModelTest} shows what each rule prevents.
 *
 * <p>Methods throw the store's exceptions, {@link NamespaceBinding.UnavailableException} and {@link MoveRefusedException}. Each can be
 * repeated after any of them, on any instance. Thread-safe.
 */
public final class PlannedMove {

    /** Refunds are claimed again after this time, unless {@link #seal} is repeated. So an interrupted command leaves nothing stopped. */
    private static final Duration SEALING_LAPSES_AFTER = Duration.ofSeconds(30);

    private static final String ADOPT_INSTEAD =
            ". Lead REFUNDS_DB_URL to the server that has the newest data. Only if this"
                    + " backup or copy is all that is left, unseal it as restored, and follow docs/how-to/restore.md";

    private static final Set<String> TABLES_WRITTEN_UNDER_A_SEAL =
            Set.of("heartbeats", "sso_accounts", "spring_session", "spring_session_attributes");

    private final FailoverMonitor monitor;
    private final Transactions transactions;

    /** Where the operator expects the sealed database to be. */
    public enum Destination implements LowerCaseEnum {
        NEW_SERVER,
        /** The move is called off, or the server was upgraded in place. */
        SAME_SERVER,
        /** On any server, from a backup that was taken under the seal. It then waits for an adoption. */
        RESTORED
    }

    /** The seal, and the server on which it was read. */
    public record SealStatus(Seal seal, String server) {}

    public PlannedMove(FailoverMonitor monitor) {
        this.monitor = monitor;
        this.transactions = monitor.transactions;
    }

    public SealStatus status() {
        return transactions.read(sql -> new SealStatus(Seal.read(sql), DatabaseIdentityRow.server(sql)));
    }

    /** Stops new calls to providers, and seals the database if none is in flight. Repeat this while the answer is {@link Seal.Phase#SEALING}. */
    public SealStatus seal(AuditInfo by) {
        if (isSealedOrThrowUnlessIntact()) {
            return status();
        }
        String token = transactions.run(PlannedMove::beginOrProlongSealing);
        // This check copies the token to Temporal. If the seal came first, a failure of Temporal would leave a database
        // that nobody can unseal.
        if (!isSealedOrThrowUnlessIntact()) {
            NamespaceBinding owner = monitor.bindingStore.read().owner();
            if (owner != null && token.equals(owner.seal())) {
                transactions.run(sql -> sealIfNoCallIsInFlight(sql, token, by));
                monitor.check();
            }
        }
        return status();
    }

    private boolean isSealedOrThrowUnlessIntact() {
        CheckResult found = monitor.check();
        StandstillCause obstacle = monitor.whyCannotSend();
        if (!found.isSealed() && (found.state() != State.INTACT || obstacle == StandstillCause.DATABASE_RESTARTED)) {
            throw new MoveRefusedException(
                    "only a database that is known to have all its commits can be sealed. After a"
                            + " restart of its server, repeat this in a minute. Otherwise a plain resume says what to do");
        }
        return found.isSealed();
    }

    private static TransactionResult<String> beginOrProlongSealing(DSLContext sql) {
        Seal seal = Seal.lock(sql);
        String token =
                Objects.requireNonNullElse(seal.token(), UUID.randomUUID().toString());
        if (seal.isSealed()) {
            return TransactionResult.rollBack(token);
        }
        sql.update(DATABASE_SEAL)
                .set(DATABASE_SEAL.TOKEN, token)
                .set(DATABASE_SEAL.SEALING_UNTIL, DatabaseClock.nowPlus(SEALING_LAPSES_AFTER))
                .execute();
        return TransactionResult.commit(token);
    }

    private static TransactionResult<Boolean> sealIfNoCallIsInFlight(DSLContext sql, String token, AuditInfo by) {
        Seal seal = Seal.lock(sql);
        DatabaseIdentityRow identity = DatabaseIdentityRow.readIfUnchanged(sql);
        if (seal.isSealed() || !token.equals(seal.token()) || identity == null || isCallInFlight(sql)) {
            return TransactionResult.rollBack(false);
        }
        OperatorActions.record(
                sql, new Action(by.operator(), Kind.SEAL_DATABASE, null, "on server " + identity.server, by.reason()));
        sql.update(DATABASE_SEAL)
                .set(DATABASE_SEAL.SEALED_AT, DatabaseClock.NOW)
                .set(DATABASE_SEAL.SEALED_SERVER, identity.server)
                .set(DATABASE_SEAL.KEYS_DIGEST, digestHighestKeys(sql))
                .execute();
        return TransactionResult.commit(true);
    }

    // A dump is loaded table by table, so the seal can arrive without the refunds. Each key is one look into an index.
    private static String digestHighestKeys(DSLContext sql) {
        List<String> keys = Objects.requireNonNull(DATABASE_SEAL.getSchema()).getTables().stream()
                .filter(table ->
                        !TABLES_WRITTEN_UNDER_A_SEAL.contains(table.getName().toLowerCase(Locale.ROOT)))
                .sorted(Comparator.comparing(Table::getName))
                .map(table -> table.getName() + "=" + highestKey(sql, table))
                .toList();
        return UUID.nameUUIDFromBytes(keys.toString().getBytes(UTF_8)).toString();
    }

    private static List<List<Object>> highestKey(DSLContext sql, Table<?> table) {
        List<? extends Field<?>> key =
                Objects.requireNonNull(table.getPrimaryKey()).getFields();
        return sql.select(key.stream()
                        .map(column -> DSL.function("HEX", String.class, column))
                        .toList())
                .from(table)
                .orderBy(key.stream().map(Field::desc).toList())
                .limit(1)
                .fetch(Record::intoList);
    }

    // A reply that arrives under the seal would wait in its instance's memory, and be lost if that instance is
    // restarted.
    private static boolean isCallInFlight(DSLContext sql) {
        return sql.fetchExists(
                REFUND_JOBS, REFUND_JOBS.STATE.eq(RefundState.RUNNING), REFUND_JOBS.LEASE_UNTIL.gt(DatabaseClock.NOW));
    }

    /** Opens the sealed database on the server that a new connection reaches. Does nothing if that is done already. */
    public SealStatus unseal(Destination destination, AuditInfo by) {
        transactions.replaceConnections();
        CheckResult found = monitor.check();
        if (!found.isSealed()) {
            if (found.state() == (destination == Destination.RESTORED ? State.UNADOPTED : State.INTACT)) {
                return status();
            }
            if (destination == Destination.RESTORED) {
                throw new MoveRefusedException(
                        "this database is not sealed, and nothing was changed. If it is a backup,"
                                + " mark it as restored: see step 3 of docs/how-to/restore.md");
            }
            throw new MoveRefusedException("this server does not show the seal, or another database is in use. Lead"
                    + " REFUNDS_DB_URL to the server that has the newest data, or follow docs/how-to/restore.md");
        }
        NamespaceBinding ours = found.ours();
        if (destination != Destination.RESTORED) {
            transactions.read(sql -> requireCompleteCopy(sql, destination, found));
        }
        // This commit fails on a read-only replica, which must not use up the token. It raises no commit counter,
        // because the database must still match its digest if this command dies.
        String opener = transactions.writeHousekeeping(sql -> markAsOpener(sql, ours));
        // Temporal first: of all databases that show the token, only one may ever be opened without an adoption.
        if (destination == Destination.RESTORED) {
            voidSealInTemporal(ours);
        } else {
            NamespaceBinding first =
                    monitor.bindingStore.useSeal(Objects.requireNonNull(ours.seal()), ours.withSeal(opener));
            if (!first.server().equals(ours.server()) || !opener.equals(first.seal())) {
                throw new MoveRefusedException(
                        "another copy of the database was unsealed on server " + first.server() + ADOPT_INSTEAD);
            }
        }
        transactions.write(sql -> open(sql, destination, ours, by));
        monitor.check();
        return status();
    }

    /** Returns a random value that tells this database from a backup which is later loaded on the same server. */
    private static String markAsOpener(DSLContext sql, NamespaceBinding ours) {
        lockUnchangedSeal(sql, ours);
        sql.update(DATABASE_SEAL)
                .set(
                        DATABASE_SEAL.OPENER,
                        DSL.coalesce(DATABASE_SEAL.OPENER, UUID.randomUUID().toString()))
                .execute();
        return sql.fetchSingle(DATABASE_SEAL).getOpener();
    }

    /** Returns when the database was sealed. */
    private static Instant lockUnchangedSeal(DSLContext sql, NamespaceBinding ours) {
        Seal seal = Seal.lock(sql);
        if (!DatabaseIdentityRow.server(sql).equals(ours.server())
                || !seal.isSealed()
                || !Objects.equals(seal.token(), ours.seal())) {
            throw new MoveRefusedException("the server or its seal has just changed: repeat this");
        }
        return Objects.requireNonNull(seal.sealedAt());
    }

    // This database is about to acknowledge requests and webhooks, which every other copy will lack. Another
    // operator may just have unsealed one of those, so the token goes back into the record if it has left.
    private void voidSealInTemporal(NamespaceBinding ours) {
        NamespaceBinding.VersionedBinding entry = monitor.bindingStore.read();
        NamespaceBinding owner = entry.owner();
        String token = Objects.requireNonNull(ours.seal());
        if (owner != null
                && !monitor.bindingStore.replace(entry, owner.withChallenge(0).withSeal(token))) {
            throw new MoveRefusedException("Temporal's record of the database has just changed: repeat this");
        }
    }

    private boolean requireCompleteCopy(DSLContext sql, Destination destination, CheckResult found) {
        DatabaseIdentityRow identity = Objects.requireNonNull(DatabaseIdentityRow.read(sql));
        String sealedServer = Seal.read(sql).sealedServer();
        if (sealedServer == null) {
            throw new MoveRefusedException("another operator has just unsealed the database");
        }
        if (found.state() == State.SEAL_USED) {
            throw new MoveRefusedException("Temporal does not hold this seal's token, so the database may have been"
                    + " unsealed and used since" + ADOPT_INSTEAD);
        }
        NamespaceBinding owner = Objects.requireNonNull(found.owner());
        if (owner.isSealVoid()) {
            throw new MoveRefusedException(
                    "since the seal, instances have run on a copy that was not sealed, and this server"
                            + " lacks what they acknowledged there. Stop that copy. Then unseal this server as restored, and follow"
                            + " docs/how-to/restore.md");
        }
        Witnesses witnesses = transactions.witnesses();
        if (identity.state() != State.INTACT
                || !identity.row.getServer().equals(sealedServer)
                || owner.transfers() > found.ours().transfers()
                || !digestHighestKeys(sql).equals(sql.fetchSingle(DATABASE_SEAL).getKeysDigest())
                || identity.findMissingCommit(witnesses, witnesses.nextHeartbeat(), owner) != null) {
            throw new MoveRefusedException(
                    "this server shows the seal, but lacks an earlier commit or is marked as restored" + ADOPT_INSTEAD);
        }
        boolean isSameServer = found.ours().server().equals(sealedServer);
        if (isSameServer != (destination == Destination.SAME_SERVER)) {
            throw new MoveRefusedException(
                    isSameServer
                            ? "REFUNDS_DB_URL still leads to the server that was sealed, " + sealedServer
                                    + ". To go on there, unseal with same_server (--same-server)"
                            : "REFUNDS_DB_URL leads to another server than the one that was sealed, " + sealedServer);
        }
        return true;
    }

    private boolean open(DSLContext sql, Destination destination, NamespaceBinding ours, AuditInfo by) {
        DatabaseIdentityRow identity = DatabaseIdentityRow.lock(sql);
        Instant sealedAt = lockUnchangedSeal(sql, ours);
        // Instances recognize the unsealed database by this time, even if its clock is behind the old server's.
        Instant now = DatabaseClock.read(sql);
        Instant unsealedAt = now.isBefore(sealedAt) ? sealedAt : now;
        if (destination != Destination.RESTORED) {
            identity.recordPresentServer();
            // A move that is called off counts too, so that a copy from before its seal can still be told.
            identity.row.setMoves(identity.row.getMoves() + 1);
            identity.renewHeartbeatsAfterSeal();
        } else if (identity.state() != State.UNADOPTED) {
            identity.recordLossAndStopSends(new PossibleLoss("it is restored", Set.of()), monitor.settings.lease());
        }
        identity.save();
        sql.update(DATABASE_SEAL)
                .setNull(DATABASE_SEAL.TOKEN)
                .setNull(DATABASE_SEAL.SEALING_UNTIL)
                .setNull(DATABASE_SEAL.SEALED_AT)
                .setNull(DATABASE_SEAL.SEALED_SERVER)
                .setNull(DATABASE_SEAL.KEYS_DIGEST)
                .setNull(DATABASE_SEAL.OPENER)
                .set(DATABASE_SEAL.UNSEALED_AT, unsealedAt)
                .execute();
        String where = destination.word() + ": " + identity.server;
        OperatorActions.record(sql, new Action(by.operator(), Kind.UNSEAL_DATABASE, null, where, by.reason()));
        return true;
    }
}
