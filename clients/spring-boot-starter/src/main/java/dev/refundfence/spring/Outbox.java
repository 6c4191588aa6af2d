package dev.refundfence.spring;

import dev.refundfence.client.TraceParent;
import dev.refundfence.core.Truncate;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * All SQL for the rows of the table {@code refund_outbox} in the application's database. Each row is a payment registration or a refund request, which
 * background threads (the relay) send to Refund Fence. A row is delivered once Refund Fence has stored its request.
 *
 * <p>One extra row holds the cursor of Refund Fence's outcome feed, so that only one instance reads the feed at a time. All times come from
 * the database's clock, so an instance with a wrong clock cannot delay rows for other instances. Thread-safe.
 */
final class Outbox {

    static final String KIND_PAYMENT = "payment";
    static final String KIND_REFUND = "refund";
    static final String KIND_FEED = "feed";

    private static final int MAX_PROBLEM_LENGTH = 500;
    private static final int ROWS_PER_PAGE = 1_000;
    private static final Duration LEASE_PER_PAGE = Duration.ofMinutes(1);
    private static final String WHERE_CLAIM_IS_CURRENT = " WHERE kind = ? AND name = ? AND attempt = ?";

    private static final String MAKE_REFUND_DUE = "UPDATE refund_outbox SET attempt = attempt + 1, due_at = ?,"
            + " urgent = (urgent OR last_notified_outcome IS NOT NULL) WHERE kind = 'refund' AND name = ?";

    // A refund is not sent while its payment has an undelivered registration. That registration may raise the captured
    // amount, or declare that an older system has already paid this refund. A rejected registration also blocks the
    // refund, because the payment ID may then refer to a different payment.
    private static final String SELECT_NEXT_DUE_ROW = """
            SELECT kind, name, payment_id, body, traceparent, delivered, last_notified_outcome, attempt, waiting_since, created_at FROM refund_outbox o
            WHERE urgent = ? AND due_at <= ? AND (kind = 'payment' OR delivered OR NOT EXISTS (SELECT 1 FROM refund_outbox p
                WHERE p.kind = 'payment' AND p.payment_id = o.payment_id AND NOT p.delivered))
            ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED""";

    private static final String SELECT_REGISTRATIONS_THAT_HOLD_URGENT_REFUNDS = """
            SELECT DISTINCT p.name FROM refund_outbox o JOIN refund_outbox p ON p.kind = 'payment' AND p.payment_id = o.payment_id
            WHERE o.urgent = TRUE AND o.due_at <= ? AND o.kind = 'refund' AND NOT o.delivered AND NOT p.delivered AND NOT p.urgent
            ORDER BY p.name""";

    private final DataSource database;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate relayTransactions;
    private final OpenTransactions transactions;
    private final Dialect dialect;
    private volatile @Nullable TableLocation relayTableLocation;

    /**
     * A row that a relay thread has claimed, and may work on until the lease ends.
     *
     * @param name a refund's key, or a hash of a payment's body
     * @param body the request as JSON. In the feed's row, it is the cursor, which is initially empty
     * @param traceParent the trace in which the row was added; null if there was none
     * @param attempt the fencing token: an update applies only while the row still has this value
     * @param waitingFor how long the row has been undelivered or failing; zero if it is neither
     */
    record Claim(
            String kind,
            String name,
            String paymentId,
            String body,
            @Nullable String traceParent,
            boolean delivered,
            @Nullable String lastNotifiedOutcome,
            long attempt,
            Duration waitingFor,
            Duration age) {

        String label() {
            return kind + " " + (kind.equals(KIND_PAYMENT) ? paymentId : name);
        }
    }

    /** One registration of a payment. {@code rejected} is true if Refund Fence has rejected it. */
    record PaymentRow(String name, String body, boolean rejected) {}

    /** An undelivered refund request. {@code attempt} is its row's fencing token. */
    record WaitingRefund(String body, long attempt) {}

    /** Counts the rows that are undelivered or whose last attempt failed. {@code problems} has the five oldest rows' error texts. */
    record Backlog(long rows, Duration longestWait, List<String> problems) {}

    Outbox(DataSource database, OpenTransactions transactions) {
        this.database = database;
        this.transactions = transactions;
        jdbc = new JdbcTemplate(database);
        relayTransactions = new TransactionTemplate(new DataSourceTransactionManager(database));
        // Under REPEATABLE READ, MySQL's default, a claim would take gap locks that block the application's inserts.
        relayTransactions.setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED);
        String product =
                jdbc.execute((ConnectionCallback<String>) c -> c.getMetaData().getDatabaseProductName());
        dialect = Dialect.of(String.valueOf(product));
    }

    /** Checks the table, and creates or converts it if {@code mayChange} is true. Then records which table the relay uses. */
    void ensureAndLocateTable(boolean mayChange) {
        new OutboxSchema(database, relayTransactions, dialect).ensureCurrent(mayChange);
        // A multi-tenant DataSource picks the database by a thread-local, which the application's migrations may have
        // left set on this thread. A new thread has none set, and so reaches the same table as the relay's threads.
        CompletableFuture.runAsync(this::locateRelayTable, task -> new Thread(task).start())
                .join();
    }

    /** The database's time, in milliseconds since 1970. */
    long now() {
        return Objects.requireNonNull(jdbc.queryForObject(dialect.nowQuery, Long.class));
    }

    /** Records which table the relay works on. With a multi-tenant DataSource, call it on a thread that has selected no tenant. */
    void locateRelayTable() {
        relayTableLocation = inRelayTransaction(this::currentTableLocation);
    }

    private TableLocation currentTableLocation() {
        return Objects.requireNonNull(
                jdbc.execute((ConnectionCallback<TableLocation>) connection -> TableLocation.of(connection, dialect)));
    }

    /** Throws unless a row that this thread writes is committed with the current transaction, into the table that the relay reads. */
    void requireTransactionOnRelayTable() {
        if (!transactions.isOpenOnThisThread()) {
            throw new IllegalTransactionStateException(
                    "Refunds needs an open read-write transaction on the primary DataSource. Call Refunds in the @Transactional method"
                            + " that decides to refund. In a @TransactionalEventListener, use the phase BEFORE_COMMIT."
                            + " After a commit, use @Transactional(propagation = REQUIRES_NEW)."
                            + " A JpaTransactionManager must be configured with that DataSource");
        }
        TableLocation here = currentTableLocation();
        if (!here.isSameTableAs(Objects.requireNonNull(relayTableLocation))) {
            throw new IllegalTransactionStateException("this transaction writes to " + here
                    + ", but refunds are sent only from refund_outbox in " + relayTableLocation
                    + ". For a tenant with its own database or schema, use a RefundClient instead of Refunds");
        }
    }

    /**
     * Inserts a row in the application's transaction, and returns the body that is now stored. An existing row of that kind and name is
     * replaced only if Refund Fence has rejected it, or if it is undelivered and Refund Fence has rejected its payment's registration.
     */
    String addOrReplaceRejected(String kind, String name, String paymentId, String body, boolean urgent) {
        requireTransactionOnRelayTable();
        String read = "SELECT body FROM refund_outbox WHERE kind = ? AND name = ?";
        // Adding an identical row again must take no lock, or it could deadlock: a RefundListener's transaction may
        // hold this row while it waits for a row that the current transaction holds.
        List<String> stored = jdbc.queryForList(read, String.class, kind, name);
        if (stored.contains(body)) {
            return body;
        }
        long now = now();
        if (stored.isEmpty()) {
            jdbc.update(
                    "INSERT INTO refund_outbox (kind, name, payment_id, body, urgent, traceparent, waiting_since, created_at, due_at)"
                            + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) " + dialect.ignoreDuplicateClause,
                    kind,
                    name,
                    paymentId,
                    body,
                    urgent,
                    TraceParent.current(),
                    now,
                    now,
                    now);
        }
        boolean waitsForRejectedPayment = !jdbc.queryForList(
                        "SELECT 1 FROM refund_outbox o JOIN refund_outbox p ON p.kind = 'payment' AND p.payment_id = o.payment_id"
                                + " WHERE o.kind = ? AND o.name = ? AND p.rejected",
                        kind,
                        name)
                .isEmpty();
        // Replacing a refund's body is safe: its idempotency key stays, so at most one of the two requests is paid.
        jdbc.update(
                "UPDATE refund_outbox SET payment_id = ?, body = ?, urgent = ?, rejected = FALSE, last_rejection_code = NULL,"
                        + " attempt = attempt + 1, due_at = ?"
                        + " WHERE kind = ? AND name = ? AND (rejected OR (? AND NOT delivered))",
                paymentId,
                body,
                urgent,
                now,
                kind,
                name,
                waitsForRejectedPayment);
        // FOR UPDATE reads the latest committed row, even one that is newer than this transaction's snapshot.
        return Objects.requireNonNull(jdbc.queryForObject(read + " FOR UPDATE", String.class, kind, name));
    }

    /** The payment's registrations, as the application's transaction sees them. Takes no lock. */
    List<PaymentRow> paymentRows(String paymentId) {
        return jdbc.query(
                "SELECT name, body, rejected FROM refund_outbox WHERE kind = 'payment' AND payment_id = ?",
                (row, number) -> new PaymentRow(row.getString(1), row.getString(2), row.getBoolean(3)),
                paymentId);
    }

    /** Deletes this payment registration in the application's transaction, if it is still marked as rejected by Refund Fence. */
    void deleteIfRejected(PaymentRow row) {
        jdbc.update("DELETE FROM refund_outbox WHERE kind = 'payment' AND name = ? AND rejected", row.name());
    }

    /**
     * Claims a row that is due by {@code dueBy} (epoch ms), and hides it from other threads for {@code lease}. Returns null if no row is
     * due. Urgent rows come first, then the row that has been due longest.
     */
    @Nullable
    Claim claim(long dueBy, Duration lease) {
        Claim claim = claimNext(true, dueBy, lease);
        if (claim == null && makeAwaitedRegistrationsUrgent(dueBy)) {
            claim = claimNext(true, dueBy, lease);
        }
        return claim == null ? claimNext(false, dueBy, lease) : claim;
    }

    /**
     * Marks a registration as urgent if an urgent refund is waiting for it, and returns whether there was one. Otherwise that refund could
     * be stuck behind 10,000 bulk refunds. The relay does this, so that the application's transaction does not lock additional rows.
     */
    private boolean makeAwaitedRegistrationsUrgent(long dueBy) {
        return inRelayTransaction(() -> {
            List<String> names = jdbc.queryForList(SELECT_REGISTRATIONS_THAT_HOLD_URGENT_REFUNDS, String.class, dueBy);
            // A rejected registration is retried immediately, so that the listeners learn why the new refund is
            // waiting.
            names.forEach(name -> jdbc.update(
                    "UPDATE refund_outbox SET urgent = TRUE, due_at = CASE WHEN rejected THEN 0 ELSE due_at END"
                            + " WHERE kind = 'payment' AND name = ?",
                    name));
            return !names.isEmpty();
        });
    }

    private @Nullable Claim claimNext(boolean urgent, long dueBy, Duration lease) {
        long now = now();
        List<Claim> due = inRelayTransaction(() -> {
            List<Claim> rows = jdbc.query(
                    SELECT_NEXT_DUE_ROW,
                    (row, number) -> new Claim(
                            row.getString("kind"),
                            row.getString("name"),
                            row.getString("payment_id"),
                            row.getString("body"),
                            row.getString("traceparent"),
                            row.getBoolean("delivered"),
                            row.getString("last_notified_outcome"),
                            row.getLong("attempt") + 1,
                            Duration.ofMillis(
                                    row.getObject("waiting_since") == null ? 0 : now - row.getLong("waiting_since")),
                            Duration.ofMillis(now - row.getLong("created_at"))),
                    urgent,
                    dueBy);
            rows.forEach(claim -> jdbc.update(
                    "UPDATE refund_outbox SET attempt = ?, due_at = ? WHERE kind = ? AND name = ?",
                    claim.attempt(),
                    now + lease.toMillis(),
                    claim.kind(),
                    claim.name()));
            return rows;
        });
        return due.isEmpty() ? null : due.get(0);
    }

    /**
     * Records in the current transaction that Refund Fence has stored the row's request, and which outcome the {@link RefundListener}s
     * received last. A refund with an outcome is no longer urgent, until that outcome may have changed.
     *
     * @param dueIn how soon to poll the refund's status again; null if nothing is left to do
     * @return false, with nothing written, if the row was claimed again or changed since this claim
     */
    boolean markDelivered(Claim claim, @Nullable String lastNotifiedOutcome, @Nullable Duration dueIn) {
        long now = now();
        return 1
                == jdbc.update(
                        "UPDATE refund_outbox SET delivered = TRUE, rejected = FALSE, last_notified_outcome = ?, problem = NULL, waiting_since = NULL,"
                                + " urgent = (urgent AND ?), due_at = ?, finished_at = ?" + WHERE_CLAIM_IS_CURRENT,
                        lastNotifiedOutcome,
                        lastNotifiedOutcome == null,
                        dueIn == null ? null : now + dueIn.toMillis(),
                        dueIn == null ? now : null,
                        claim.kind(),
                        claim.name(),
                        claim.attempt());
    }

    /**
     * Records in the current transaction that the {@link RefundListener}s have received this rejection of a refund request.
     *
     * @return false, with nothing written, if this code was the last one that the listeners received, or if the row's {@code attempt} has
     *     changed
     */
    boolean markRejectionNotified(String key, long attempt, String code) {
        return 1
                == jdbc.update(
                        "UPDATE refund_outbox SET last_rejection_code = ?" + WHERE_CLAIM_IS_CURRENT
                                + " AND COALESCE(last_rejection_code, '') <> ?",
                        code,
                        KIND_REFUND,
                        key,
                        attempt,
                        code);
    }

    /** The payment's refund requests that Refund Fence has not stored yet. */
    List<WaitingRefund> waitingRefunds(String paymentId) {
        return inRelayTransaction(() -> jdbc.query(
                "SELECT body, attempt FROM refund_outbox WHERE kind = 'refund' AND payment_id = ? AND NOT delivered",
                (row, number) -> new WaitingRefund(row.getString(1), row.getLong(2)),
                paymentId));
    }

    /** Records only that Refund Fence has stored the row's request. The claim stays current. */
    void markStored(Claim claim) {
        inRelayTransaction(() -> jdbc.update(
                "UPDATE refund_outbox SET delivered = TRUE, rejected = FALSE" + WHERE_CLAIM_IS_CURRENT,
                claim.kind(),
                claim.name(),
                claim.attempt()));
    }

    /**
     * Records why the attempt failed and when to try again, unless the row was claimed again or changed since this claim. {@code rejected}
     * means that the request itself is wrong, so that {@link #addOrReplaceRejected} may replace it.
     */
    void scheduleRetry(Claim claim, String problem, boolean rejected, Duration dueIn) {
        long now = now();
        inRelayTransaction(() -> jdbc.update(
                "UPDATE refund_outbox SET rejected = rejected OR ?, problem = ?, waiting_since = COALESCE(waiting_since, ?), due_at = ?"
                        + WHERE_CLAIM_IS_CURRENT,
                rejected,
                Truncate.text(problem, MAX_PROBLEM_LENGTH),
                now,
                now + dueIn.toMillis(),
                claim.kind(),
                claim.name(),
                claim.attempt()));
    }

    /** Changes only when the row is due. Returns false, with nothing written, if the row was claimed again or changed since this claim. */
    boolean postpone(Claim claim, Duration dueIn) {
        return 1
                == inRelayTransaction(() -> jdbc.update(
                        "UPDATE refund_outbox SET due_at = ?" + WHERE_CLAIM_IS_CURRENT,
                        now() + dueIn.toMillis(),
                        claim.kind(),
                        claim.name(),
                        claim.attempt()));
    }

    /** Marks the payment's registrations as undelivered, so that the relay sends them again. */
    void markRegistrationsUndelivered(String paymentId) {
        long now = now();
        inRelayTransaction(() -> jdbc.update(
                "UPDATE refund_outbox SET delivered = FALSE, waiting_since = ?, due_at = ? WHERE kind = 'payment' AND payment_id = ? AND delivered",
                now,
                now,
                paymentId));
    }

    /**
     * Makes the refund's row due now. A thread that is working on the row loses its claim, because it may have read an outdated status. If
     * the listeners have already received an outcome, the row becomes urgent, so that a returned refund does not wait behind 10,000 bulk
     * refunds.
     */
    void makeDue(String key) {
        inRelayTransaction(() -> jdbc.update(MAKE_REFUND_DUE, now(), key));
    }

    /** Like {@link #makeDue}, unless this is the last outcome that the listeners received. */
    void makeDueUnlessNotified(String key, String outcome) {
        inRelayTransaction(() ->
                jdbc.update(MAKE_REFUND_DUE + " AND COALESCE(last_notified_outcome, '') <> ?", now(), key, outcome));
    }

    /**
     * Makes every refund that is still being watched due now, and invalidates its claim. Each page runs in its own transaction, and renews
     * the claim on the feed. Stops if that claim is lost, because the next reader of the feed sees the same gap.
     */
    void makeWatchedRefundsDue(Claim feed) {
        long now = now();
        String last = "";
        while (last != null && postpone(feed, LEASE_PER_PAGE)) {
            String after = last;
            List<String> page = inRelayTransaction(() -> {
                List<String> names = jdbc.queryForList(
                        "SELECT name FROM refund_outbox WHERE kind = 'refund' AND name > ? ORDER BY name LIMIT "
                                + ROWS_PER_PAGE,
                        String.class,
                        after);
                if (!names.isEmpty()) {
                    jdbc.update(
                            "UPDATE refund_outbox SET attempt = attempt + 1, due_at = ?"
                                    + " WHERE kind = 'refund' AND name > ? AND name <= ? AND delivered AND due_at > ?",
                            now,
                            after,
                            names.get(names.size() - 1),
                            now);
                }
                return names;
            });
            last = page.size() < ROWS_PER_PAGE ? null : page.get(ROWS_PER_PAGE - 1);
        }
    }

    /** Adds the feed's row, due now, unless the table has it. */
    void addFeedIfMissing() {
        long now = now();
        inRelayTransaction(() -> jdbc.queryForList("SELECT 1 FROM refund_outbox WHERE kind = 'feed'")
                        .isEmpty()
                ? jdbc.update(
                        "INSERT INTO refund_outbox (kind, name, payment_id, body, delivered, urgent, created_at, due_at)"
                                + " VALUES ('feed', 'outcomes', '', '', TRUE, TRUE, ?, ?) "
                                + dialect.ignoreDuplicateClause,
                        now,
                        now)
                : 0);
    }

    /** Stores the feed's cursor and the time of the next read, unless the row was claimed again since this claim. */
    void advanceFeed(Claim claim, String cursor, Duration dueIn) {
        inRelayTransaction(() -> jdbc.update(
                "UPDATE refund_outbox SET body = ?, problem = NULL, waiting_since = NULL, due_at = ?"
                        + WHERE_CLAIM_IS_CURRENT,
                cursor,
                now() + dueIn.toMillis(),
                claim.kind(),
                claim.name(),
                claim.attempt()));
    }

    /**
     * Sets {@code due_at} of every unfinished row to 0, so that {@code claim(0, ...)} returns each row once. Invalidates current claims.
     */
    void makeAllDue() {
        inRelayTransaction(() ->
                jdbc.update("UPDATE refund_outbox SET attempt = attempt + 1, due_at = 0 WHERE due_at IS NOT NULL"));
    }

    /**
     * Deletes the rows of payments and succeeded refunds that have been finished for {@code retention}. Refund Fence still knows their
     * keys.
     *
     * <p>The rows of other refunds are kept. For example, a refund of 30.00 fails, and a {@link RefundListener} pays it with a new key.
     * Without the old row, a replay of the old request would call that listener again, and 60.00 would be paid.
     */
    void prunePaymentsAndPaidRefunds(Duration retention) {
        inRelayTransaction(() -> jdbc.update(
                "DELETE FROM refund_outbox WHERE finished_at < ? AND due_at IS NULL AND (kind = 'payment' OR last_notified_outcome LIKE 'SUCCEEDED%')",
                now() - retention.toMillis()));
    }

    Backlog backlog() {
        String waiting = " FROM refund_outbox WHERE waiting_since IS NOT NULL";
        List<String> problems = jdbc.query(
                "SELECT kind, CASE kind WHEN 'payment' THEN payment_id ELSE name END, problem" + waiting
                        + " AND problem IS NOT NULL ORDER BY waiting_since LIMIT 5",
                (row, number) -> row.getString(1) + " " + row.getString(2) + ": " + row.getString(3));
        long now = now();
        return Objects.requireNonNull(jdbc.queryForObject(
                "SELECT COUNT(*), MIN(waiting_since)" + waiting,
                (row, number) -> new Backlog(
                        row.getLong(1),
                        Duration.ofMillis(row.getLong(1) == 0 ? 0 : Math.max(0, now - row.getLong(2))),
                        problems)));
    }

    <T> T inRelayTransaction(Supplier<T> work) {
        return Objects.requireNonNull(relayTransactions.execute(status -> work.get()));
    }
}
