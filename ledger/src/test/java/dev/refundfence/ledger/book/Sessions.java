package dev.refundfence.ledger.book;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.book.Bookkeeper.BookingResult;
import dev.refundfence.services.Waits;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Steps concurrent sessions without relying on timing: the test holds locks, waits until the process list shows the book's sessions
 * blocked, and releases them.
 */
public final class Sessions implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Connection holder;
    private final Connection observer;

    public Sessions(TestLedger ledger) throws SQLException {
        this.holder = ledger.session();
        this.observer = ledger.session();
    }

    /** Runs a statement in the session that holds locks. */
    private void hold(String sql) throws SQLException {
        try (Statement statement = holder.createStatement()) {
            statement.execute(sql);
        }
    }

    void holdWallet(Shop shop) throws SQLException {
        hold("SELECT * FROM wallets WHERE caller = '" + shop.caller() + "' FOR UPDATE");
    }

    void holdDebit(Shop shop, String txId) throws SQLException {
        hold("SELECT * FROM wallet_tx WHERE caller = '" + shop.caller() + "' AND tx_id = '" + txId + "' FOR UPDATE");
    }

    /** Acts as a request that has inserted its key and not yet committed. */
    public void holdKey(String caller, String txId) throws SQLException {
        hold("INSERT INTO wallet_tx (caller, tx_id, op, account_id, amount_minor, currency, request_hash, status)"
                + " VALUES ('" + caller + "', '" + txId + "', 'DEBIT', 'wallet', 300, 'TWD', 'x', 'PENDING')");
    }

    public void rollBack() throws SQLException {
        holder.rollback();
    }

    static CompletableFuture<BookingResult> inBackground(Bookkeeper book, EntryRequest request) {
        return inBackground(() -> book.bookOnce(request));
    }

    static <T> CompletableFuture<T> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    }

    static <T> T result(CompletableFuture<T> work) throws Exception {
        return work.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    static EntryResult answer(CompletableFuture<BookingResult> booked) throws Exception {
        return Shop.answer(result(booked));
    }

    /** Waits until exactly {@code count} sessions of this schema are running a statement that contains {@code fragment}. */
    public List<Long> awaitSessionsIn(String fragment, int count) throws SQLException {
        return Waits.await()
                .alias(count + " sessions in " + fragment)
                .pollInterval(Duration.ofMillis(5))
                .atMost(TIMEOUT)
                .until(() -> sessionsIn(fragment), seen -> seen.size() == count);
    }

    /** Ends a session of the server, as a crash or an operator does. */
    void kill(long session) throws SQLException {
        try (Statement statement = observer.createStatement()) {
            statement.execute("KILL " + session);
        }
    }

    private List<Long> sessionsIn(String fragment) throws SQLException {
        List<Long> sessions = new ArrayList<>();
        String database = observer.getCatalog();
        try (Statement statement = observer.createStatement();
                ResultSet rows = statement.executeQuery("SHOW FULL PROCESSLIST")) {
            while (rows.next()) {
                String running = rows.getString("Info");
                if (running != null && database.equals(rows.getString("db")) && running.contains(fragment)) {
                    sessions.add(rows.getLong("Id"));
                }
            }
        }
        return sessions;
    }

    @Override
    public void close() throws SQLException {
        holder.close();
        observer.close();
    }
}
