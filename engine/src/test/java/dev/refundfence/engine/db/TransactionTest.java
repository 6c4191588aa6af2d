package dev.refundfence.engine.db;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.sql.TransactionResult;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("service")
class TransactionTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    @Test
    void exception_rolls_back_all_writes() {
        String payment = store.payment();
        assertThatThrownBy(() -> store.transactions.write(sql -> {
                    reserve(sql, payment, 1);
                    throw new IllegalStateException("a defect");
                }))
                .hasMessage("a defect");
        assertThat(reserved(payment)).isZero();
    }

    @Test
    void explicit_rollback_undoes_all_writes() {
        String payment = store.payment();
        String answer = store.transactions.run(sql -> {
            reserve(sql, payment, 1);
            return TransactionResult.rollBack("no");
        });
        assertThat(answer).isEqualTo("no");
        assertThat(reserved(payment)).isZero();
    }

    @Test
    void database_closes_an_idle_connection_within_one_minute() {
        long silence = store.transactions.read(
                sql -> sql.fetchSingle("SELECT @@session.wait_timeout").get(0, Long.class));
        assertThat(silence).isLessThanOrEqualTo(60);
        assertThat(store.pool.getKeepaliveTime()).isBetween(1L, silence * 1000 / 2);
    }

    @Test
    void connection_to_read_only_server_is_discarded() {
        String payment = store.payment();
        try (HikariDataSource pool = Databases.pool(store.login(), "standby", 1)) {
            Transactions transactions = Engine.transactions(pool, Policy.DEFAULT);
            transactions.read(sql -> sql.execute("SET SESSION TRANSACTION READ ONLY"));
            assertThatThrownBy(() -> transactions.write(sql -> reserve(sql, payment, 1)))
                    .isInstanceOf(DatabaseFailedException.class);
            int rows = transactions.write(sql -> reserve(sql, payment, 1));
            assertThat(rows).as("rows written over a new connection").isEqualTo(1);
        }
    }

    @Test
    void read_only_error_replaces_all_pooled_connections() {
        String payment = store.payment();
        try (HikariDataSource pool = Databases.pool(store.login(), "standby", 2)) {
            // A pool is emptied at most once a second, and not in its first.
            long oldEnough = System.nanoTime() + Duration.ofMillis(1_010).toNanos();
            Transactions transactions = Engine.transactions(pool, Policy.DEFAULT);
            transactions.read(one -> {
                transactions.read(other -> other.execute("SET SESSION TRANSACTION READ ONLY"));
                return one.execute("SET SESSION TRANSACTION READ ONLY");
            });
            while (oldEnough - System.nanoTime() > 0) {
                LockSupport.parkNanos(oldEnough - System.nanoTime());
            }

            assertThatThrownBy(() -> transactions.write(sql -> reserve(sql, payment, 1)))
                    .isInstanceOf(DatabaseFailedException.class);

            int rows = transactions.write(sql -> reserve(sql, payment, 1));
            assertThat(rows).as("rows written over a new connection").isEqualTo(1);
        }
    }

    @Test
    void committed_transaction_succeeds_even_if_closing_connection_fails() {
        String payment = store.payment();
        Transactions transactions = Engine.transactions(failingToTakeBack(store.pool), Policy.DEFAULT);
        int rows = transactions.write(sql -> reserve(sql, payment, 1));
        assertThat(rows).isEqualTo(1);
        assertThat(reserved(payment)).isEqualTo(1);
    }

    // On a real wire the pool hides this fault from us, as long as the pool is the one that it is today.
    private static DataSource failingToTakeBack(DataSource pool) {
        return fake(DataSource.class, (any, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(pool, arguments);
            }
            Connection real = pool.getConnection();
            return fake(Connection.class, (connection, called, given) -> {
                Object result = called.invoke(real, given);
                if (called.getName().equals("close")) {
                    throw new SQLException("the connection was lost while it was given back", "08S01");
                }
                return result;
            });
        });
    }

    private static <T> T fake(Class<T> type, InvocationHandler calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }

    @Test
    void deadlock_retries_whole_transaction() throws Exception {
        String one = store.payment();
        String other = store.payment();
        CyclicBarrier bothHoldOne = new CyclicBarrier(2);
        AtomicInteger rounds = new AtomicInteger();
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            Future<?> first = threads.submit(() -> crossing(one, other, bothHoldOne, rounds));
            Future<?> second = threads.submit(() -> crossing(other, one, bothHoldOne, rounds));
            first.get();
            second.get();
        }
        assertThat(rounds).hasValue(3);
        assertThat(List.of(reserved(one), reserved(other))).containsExactly(2L, 2L);
    }

    private static void crossing(String mine, String yours, CyclicBarrier bothHoldOne, AtomicInteger rounds) {
        boolean[] met = {false};
        Engine.transactions(store.pool, Policy.DEFAULT).write(sql -> {
            rounds.incrementAndGet();
            reserve(sql, mine, 1);
            if (!met[0]) {
                met[0] = true;
                await(bothHoldOne);
            }
            return reserve(sql, yours, 1);
        });
    }

    @Test
    void lock_wait_timeout_retries_whole_transaction() throws Exception {
        String payment = store.payment();
        AtomicInteger rounds = new AtomicInteger();
        CountDownLatch secondRound = new CountDownLatch(2);
        CountDownLatch locked = new CountDownLatch(1);
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<?> waiting = thread.submit(() -> {
                locked.await();
                return store.transactions.write(sql -> {
                    rounds.incrementAndGet();
                    secondRound.countDown();
                    return reserve(sql, payment, 1);
                });
            });
            store.transactions.write(sql -> {
                reserve(sql, payment, 1);
                locked.countDown();
                return await(secondRound);
            });
            waiting.get();
        }
        assertThat(rounds).hasValue(2);
        assertThat(reserved(payment)).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"LOCK TABLES payments READ", "SELECT * FROM payments FOR UPDATE"})
    void database_backup_blocks_writes_but_not_reads(String lock) {
        String payment = store.payment();
        AtomicInteger rounds = new AtomicInteger();
        Engine engine = StoreFixture.engineOn(new HikariDataSource());
        Transactions transactions = engine.transactions;
        try (var backup =
                        DSL.using(store.access.url(), store.access.migrationUser(), store.access.migrationPassword());
                var writes = Databases.forWriteRequests(store.login(), Duration.ofMillis(3_999));
                var reads = Databases.forReadRequests(store.login(), Duration.ofSeconds(20))) {
            backup.execute("BEGIN");
            backup.execute(lock);

            transactions.beginRequest(writes);
            assertThatThrownBy(() -> transactions.write(sql -> reserve(sql, payment, rounds.incrementAndGet())))
                    .hasMessageContaining("Lock wait timeout");
            transactions.beginRequest(reads);

            assertThat(rounds).hasValue(1);
            assertThat(engine.payments.find(StoreFixture.SHOP, payment)).isPresent();
        }
    }

    @Test
    void time_is_utc_in_any_system_time_zone() {
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Taipei"));
        try (HikariDataSource pool = Databases.pool(store.login(), "taipei", 1)) {
            Transactions transactions = Engine.transactions(pool, Policy.DEFAULT);
            Instant read = transactions.read(DatabaseClock::read);
            BigDecimal epoch = transactions.read(sql -> sql.fetchSingle("SELECT UNIX_TIMESTAMP(CURRENT_TIMESTAMP(6))")
                    .get(0, BigDecimal.class));
            assertThat(Duration.between(read, Instant.ofEpochSecond(epoch.longValue()))
                            .abs())
                    .isLessThan(Duration.ofMinutes(1));
            // Written through the binding and compared by the server itself.
            long job = store.accepted();
            transactions.write(sql -> sql.dsl()
                    .update(REFUND_JOBS)
                    .set(REFUND_JOBS.WAKE_AT, read)
                    .where(REFUND_JOBS.ID.eq(job))
                    .execute());
            Instant again = transactions
                    .read(sql -> sql.fetchSingle(REFUND_JOBS, REFUND_JOBS.ID.eq(job)))
                    .getWakeAt();
            assertThat(again).isEqualTo(read);
            Long hours = transactions.read(sql -> sql.fetchSingle(
                            "SELECT ABS(TIMESTAMPDIFF(HOUR, wake_at, UTC_TIMESTAMP(6))) FROM refund_jobs WHERE id = "
                                    + job)
                    .get(0, Long.class));
            assertThat(hours).isZero();
        } finally {
            TimeZone.setDefault(before);
        }
    }

    @Test
    void pool_settings_override_conflicting_url_parameters() {
        String url = store.access.url().replace("useAffectedRows=false", "useAffectedRows=true")
                + "&rewriteBatchedStatements=true";
        DatabaseLogin login = new DatabaseLogin(url, store.access.user(), store.access.password());
        try (HikariDataSource pool = Databases.pool(login, "rules", 1)) {
            Transactions transactions = Engine.transactions(pool, Policy.DEFAULT);
            String payment = store.payment();
            int matched = transactions.write(sql -> reserve(sql, payment, 0));
            assertThat(matched).isEqualTo(1);
            assertThat(DatabaseChecks.sessionErrors(
                            transactions.read(sql -> sql.fetchSingle(DatabaseChecks.SESSION_SETTINGS_SQL))))
                    .isEmpty();
        }
    }

    private static int reserve(DSLContext sql, String payment, long amount) {
        return sql.update(PAYMENTS)
                .set(PAYMENTS.RESERVED_MINOR, PAYMENTS.RESERVED_MINOR.plus(amount))
                .where(PAYMENTS.PAYMENT_ID.eq(payment))
                .execute();
    }

    private static long reserved(String payment) {
        return store.payments.find(StoreFixture.SHOP, payment).orElseThrow().reservedMinor();
    }

    private static void await(CyclicBarrier barrier) {
        try {
            barrier.await();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static boolean await(CountDownLatch latch) {
        try {
            latch.await();
            return true;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
