package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.schema.Tables.PROVIDER_RATE_LIMITS;
import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.database.Transactions;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Enforces each provider's rate limit on claims, across all instances. While the limit has room, the fast lane claims
 * at once. Otherwise the refund waits at the provider's gate (docs/how-to/operate.md), which has priority.
 *
 * <p>Each call moves {@code provider_rate_limits.paid_until} forward by the interval between two calls. The time by which
 * it lies in the future is called the debt. Thread-safe.
 */
public final class RateLimitedClaims {
    // The fast lane reserves calls for at most this much time at once, and may use this much past idle time.
    private static final Duration ALLOTMENT = Duration.ofMillis(100);
    static final Duration ALLOTMENT_LIFE = Duration.ofMillis(200);
    // Temporal lets a burst of one second's claims through a gate.
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);
    private static final Duration WHILE_LOCKED = Duration.ofMillis(10);
    // A claim without a begun call shows lagging workers while its age is between these two.
    private static final Duration LAGGING = Duration.ofSeconds(2);
    private static final Duration ABANDONED = Duration.ofSeconds(8);

    private final Transactions transactions;
    private final Claims claims;
    private final Map<String, RateLimit> rateLimits = new HashMap<>();
    private volatile boolean stopping;

    /** {@code callsPerSecond} holds the configured rate of each provider. A rate set by an operator overrides it. */
    public RateLimitedClaims(Transactions transactions, Claims claims, Map<String, Double> callsPerSecond) {
        this(transactions, claims, callsPerSecond, provider -> 1);
    }

    /** The same, where each call counts as {@code permitsPerCall} of that provider, because a send takes several requests. */
    public RateLimitedClaims(
            Transactions transactions,
            Claims claims,
            Map<String, Double> callsPerSecond,
            ToIntFunction<String> permitsPerCall) {
        this.transactions = transactions;
        this.claims = claims;
        callsPerSecond.forEach((provider, rate) ->
                rateLimits.put(provider, new RateLimit(provider, rate, () -> permitsPerCall.applyAsInt(provider))));
    }

    /** The fast lane: like {@link Claims#claim}, with {@code NEEDS_GATE} if the rate limit has no room. */
    public ClaimAnswer claim(RefundKey key, UUID claimId) {
        ClaimAnswer answer =
                claims.claim(key, claimId, provider -> rateLimit(provider).take());
        // Drawn in a separate transaction, so that no refund is locked while it waits.
        if (answer.result() == ClaimAnswer.Result.NEEDS_GATE
                && rateLimit(Objects.requireNonNull(answer.refund()).provider()).drawAndTake()) {
            answer = claims.claim(key, claimId, provider -> !stopping);
        }
        return counted(answer);
    }

    /**
     * Claims a refund that has passed the provider's gate. First counts its call against the rate limit and waits up to
     * a second for room.
     */
    public ClaimAnswer claimAtGate(String provider, RefundKey key, UUID claimId) {
        rateLimit(provider).payAndWait();
        return counted(claims.claim(key, claimId, provider::equals));
    }

    /** Takes one call, with as many permits as a claim takes, for the look-up of an outflow. False if there is no room now. */
    public boolean takeCall(String provider) {
        return rateLimit(provider).drawAndTake();
    }

    /** From now on, this process leaves new claims to the gates, which other instances serve. */
    public void closeFastLane() {
        stopping = true;
    }

    private ClaimAnswer counted(ClaimAnswer answer) {
        transactions.report(new MetricEvent.ClaimRequested(answer));
        return answer;
    }

    private RateLimit rateLimit(String provider) {
        return Objects.requireNonNull(rateLimits.get(provider), provider);
    }

    /** Calls that this process has reserved. They expire at {@code until}, by {@link System#nanoTime}. */
    private record Allotment(AtomicLong calls, long until) {}

    /**
     * A locked row of {@code provider_rate_limits}. {@code debt} is negative while there is room; each call adds
     * {@code price}.
     */
    record Account(Instant now, Duration debt, Duration price) {
        /**
         * How many calls the fast lane draws next: at most twice what it {@code used}, because expired calls are lost
         * to other instances.
         */
        long allotment(long used) {
            return debt.isPositive() ? 0 : Math.clamp(ALLOTMENT.dividedBy(price), 1, 2 * used);
        }

        Duration debtAfterDraw(long calls) {
            return clamp(debt, ALLOTMENT.negated(), Duration.ZERO).plus(price.multipliedBy(calls));
        }

        /**
         * The debt is capped at an allotment plus the gate's burst, so that raising a very low rate takes effect soon.
         */
        Duration debtAfterGate() {
            return clamp(debt, Duration.ZERO, LONGEST_WAIT.plus(ALLOTMENT).plus(price))
                    .plus(price);
        }

        Duration waitForRoom() {
            return clamp(debt, Duration.ZERO, LONGEST_WAIT);
        }
    }

    private final class RateLimit {
        private final String provider;
        private final double configured;
        private final IntSupplier permitsPerCall;
        // One thread at a time, so that a burst takes one connection.
        private final ReentrantLock paying = new ReentrantLock(true);
        private volatile Allotment allotment = new Allotment(new AtomicLong(), System.nanoTime());
        // Calls taken since the last draw.
        private final AtomicLong used = new AtomicLong(1);
        private volatile long inDebtUntil = System.nanoTime();

        RateLimit(String provider, double configured, IntSupplier permitsPerCall) {
            this.provider = provider;
            this.configured = configured;
            this.permitsPerCall = permitsPerCall;
        }

        boolean take() {
            Allotment now = allotment;
            boolean taken = !stopping
                    && System.nanoTime() - now.until() < 0
                    && now.calls().decrementAndGet() >= 0;
            if (taken) {
                used.incrementAndGet();
            }
            return taken;
        }

        boolean drawAndTake() {
            paying.lock();
            try {
                if (take()) {
                    return true;
                }
                if (stopping || System.nanoTime() - inDebtUntil < 0) {
                    return false;
                }
                long calls = transactions.run(this::draw);
                allotment = new Allotment(new AtomicLong(calls - 1), System.nanoTime() + ALLOTMENT_LIFE.toNanos());
                return calls > 0;
            } finally {
                paying.unlock();
            }
        }

        private TransactionResult<Long> draw(DSLContext sql) {
            Account account = lock(sql);
            if (account == null) {
                return TransactionResult.rollBack(0L);
            }
            long calls = account.allotment(used.get());
            if (calls == 0) {
                inDebtUntil = System.nanoTime() + account.waitForRoom().toNanos();
                return TransactionResult.rollBack(0L);
            }
            used.set(1);
            setDebt(sql, account, account.debtAfterDraw(calls));
            return TransactionResult.commit(calls);
        }

        // If a frozen instance keeps the row locked, the fast lane is closed and only the gate's rate in Temporal
        // applies.
        void payAndWait() {
            long giveUp = System.nanoTime() + LONGEST_WAIT.toNanos();
            Optional<Duration> wait;
            do {
                paying.lock();
                try {
                    wait = transactions.run(this::pay);
                } finally {
                    paying.unlock();
                }
                sleep(wait.orElse(WHILE_LOCKED));
            } while (wait.isEmpty() && System.nanoTime() - giveUp < 0);
        }

        private TransactionResult<Optional<Duration>> pay(DSLContext sql) {
            Account account = lock(sql);
            if (account == null) {
                return TransactionResult.rollBack(Optional.empty());
            }
            setDebt(sql, account, account.debtAfterGate());
            return TransactionResult.commit(
                    Optional.of(workersLag(sql, provider, account.now()) ? LONGEST_WAIT : account.waitForRoom()));
        }

        /** Null while another instance has the lock. The statement never waits, so its clock is current. */
        private @Nullable Account lock(DSLContext sql) {
            Transactions.skipHeartbeat(sql);
            Field<BigDecimal> operatorRate = DSL.field(DSL.select(PROVIDER_CONTROLS.CALLS_PER_SECOND)
                    .from(PROVIDER_CONTROLS)
                    .where(PROVIDER_CONTROLS.PROVIDER.eq(provider)));
            var row = sql.select(DatabaseClock.NOW, PROVIDER_RATE_LIMITS.PAID_UNTIL, operatorRate)
                    .from(PROVIDER_RATE_LIMITS)
                    .where(PROVIDER_RATE_LIMITS.PROVIDER.eq(provider))
                    .forUpdate()
                    .skipLocked()
                    .fetchOne();
            if (row != null) {
                double rate = row.value3() == null ? configured : row.value3().doubleValue();
                return new Account(row.value1(), Duration.between(row.value1(), row.value2()), Duration.ofNanos((long)
                        Math.ceil(1e9 * permitsPerCall.getAsInt() / rate)));
            }
            if (sql.fetchExists(PROVIDER_RATE_LIMITS, PROVIDER_RATE_LIMITS.PROVIDER.eq(provider))) {
                return null;
            }
            sql.insertInto(PROVIDER_RATE_LIMITS)
                    .set(PROVIDER_RATE_LIMITS.PROVIDER, provider)
                    .set(PROVIDER_RATE_LIMITS.PAID_UNTIL, DatabaseClock.NOW)
                    .onDuplicateKeyIgnore()
                    .execute();
            return lock(sql);
        }

        private void setDebt(DSLContext sql, Account account, Duration debt) {
            sql.update(PROVIDER_RATE_LIMITS)
                    .set(PROVIDER_RATE_LIMITS.PAID_UNTIL, account.now().plus(debt))
                    .where(PROVIDER_RATE_LIMITS.PROVIDER.eq(provider))
                    .execute();
        }
    }

    // If so, the gate slows down. Otherwise claims would pile up until all were too old to begin their call.
    // Only this provider's claims count, because a slow read of a payment looks the same and must not slow the others.
    private static boolean workersLag(DSLContext sql, String provider, Instant now) {
        return sql.fetchExists(
                REFUND_ATTEMPTS.straightJoin(REFUND_JOBS).on(REFUND_JOBS.ID.eq(REFUND_ATTEMPTS.JOB_ID)),
                REFUND_JOBS.PROVIDER.eq(provider),
                REFUND_ATTEMPTS.ENDED_AS.isNull(),
                REFUND_ATTEMPTS.CALLED_AT.isNull(),
                REFUND_ATTEMPTS.CLAIMED_AT.between(now.minus(ABANDONED), now.minus(LAGGING)));
    }

    private static Duration clamp(Duration value, Duration least, Duration most) {
        return Duration.ofNanos(Math.clamp(value.toNanos(), least.toNanos(), most.toNanos()));
    }

    private static void sleep(Duration time) {
        try {
            TimeUnit.NANOSECONDS.sleep(time.toNanos());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a provider's rate limit", stopped);
        }
    }
}
