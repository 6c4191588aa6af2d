package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefundState;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.inbox.OrphanMatcher;
import dev.refundfence.store.job.Claims;
import dev.refundfence.store.job.Holds;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.job.LowBalances;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The sweep's queries: finds refunds whose workflow seems to be missing or stuck, so that it can be started or woken.
 * Thread-safe.
 */
public final class OverdueRefunds {

    private final Transactions transactions;
    private final Function<String, @Nullable String> accounts;
    private final OrphanMatcher orphans;
    private final AtomicLong lastReview = new AtomicLong();

    /**
     * An overdue refund. {@code unanswered} is how long it has been due, if an earlier sweep woke it without effect and
     * this process could claim it; otherwise zero.
     */
    public record Overdue(RefundRequest refund, Duration unanswered) {}

    /** {@code accounts}: as for {@link Claims}. */
    public OverdueRefunds(Transactions transactions, Function<String, @Nullable String> accounts) {
        this.accounts = accounts;
        this.transactions = transactions;
        this.orphans = new OrphanMatcher(transactions);
    }

    /**
     * Returns a page of overdue refunds and marks them as swept, so that they are not returned again for {@code after}.
     * Providers take turns within the page, each with its longest overdue first, so one provider's backlog does not
     * delay the others. Locked rows are skipped. Two instances may get the same refund, which is harmless.
     *
     * @param limit the page size
     * @param after how long a ready refund may be due before it is overdue; counted from its provider's last pause or
     *     resume if that is later, so that a long pause does not end in a flood of wake-ups
     */
    public List<Overdue> overdue(int limit, Duration after) {
        return mark(sql -> overdueIds(sql, limit, after));
    }

    /**
     * Lifts at most {@code limit} holds whose cause is gone, releases at most as many refunds whose balance was topped up, and returns
     * those refunds as {@link #overdue} does.
     */
    public List<Overdue> noLongerHeld(int limit) {
        List<Long> lifted = Stream.concat(
                        new Holds(transactions).liftLeftOver(limit).stream(),
                        new LowBalances(transactions).releaseToppedUp(limit).stream())
                .toList();
        return lifted.isEmpty() ? List.of() : mark(sql -> lifted);
    }

    /** Whether the refund has been due for that long at this moment. */
    public boolean hasBeenDueFor(RefundKey key, Duration time) {
        return transactions.read(sql -> sql.fetchExists(
                REFUND_JOBS,
                Jobs.is(key),
                DSL.coalesce(REFUND_JOBS.LEASE_UNTIL, REFUND_JOBS.NEXT_RUN_AT).le(DatabaseClock.in(time.negated()))));
    }

    /** The next page of refunds in review; after the last page, the first again. Writes nothing. */
    public List<RefundRequest> inReview(int limit) {
        List<RefundJobsRecord> page = transactions.read(sql -> sql.selectFrom(REFUND_JOBS)
                .where(REFUND_JOBS.STATE.eq(RefundState.MANUAL_REVIEW.word()))
                // True of all of them; it makes the page one range of the index on state and lease.
                .and(REFUND_JOBS.LEASE_UNTIL.isNull())
                .and(REFUND_JOBS.ID.gt(lastReview.get()))
                .orderBy(REFUND_JOBS.ID)
                .limit(limit)
                .fetch());
        lastReview.set(page.size() < limit ? 0 : page.getLast().getId());
        return page.stream().map(Jobs::request).toList();
    }

    /** Reports to the metrics that the sweep started a workflow run for an overdue refund. Stores nothing. */
    public void reportStarted() {
        transactions.report(new MetricEvent.Swept());
    }

    /** Matches at most {@code limit} orphans to refunds and returns how many. See {@link OrphanMatcher}. */
    public int matchOrphans(int limit) {
        return orphans.matchNext(limit);
    }

    private List<Overdue> mark(Function<DSLContext, List<Long>> page) {
        return transactions.writeBookkeeping(sql -> {
            List<Long> ids = page.apply(sql);
            // The page is read without locks, which would block claims. Its rows are then locked by primary key,
            // without waiting.
            List<RefundJobsRecord> free = sql.selectFrom(REFUND_JOBS)
                    .where(REFUND_JOBS.ID.in(ids))
                    .orderBy(REFUND_JOBS.ID)
                    .forUpdate()
                    .skipLocked()
                    .fetch();
            Jobs.markSwept(sql, free.stream().map(RefundJobsRecord::getId).toList());
            Instant now = DatabaseClock.read(sql);
            return free.stream()
                    .map(row -> new Overdue(Jobs.request(row), unanswered(row, now)))
                    .toList();
        });
    }

    private Duration unanswered(RefundJobsRecord row, Instant now) {
        Instant due = Jobs.dueAt(row);
        boolean wokenBefore =
                due != null && row.getSweptAt() != null && row.getSweptAt().isAfter(due);
        return wokenBefore && row.getProviderAccount().equals(accounts.apply(row.getProvider()))
                ? Duration.between(due, now)
                : Duration.ZERO;
    }

    // One query for each queue: a combined query would read and sort the whole backlog.
    private static List<Long> overdueIds(DSLContext sql, int limit, Duration after) {
        Condition abandoned = REFUND_JOBS
                .STATE
                .eq(RefundState.RUNNING.word())
                .and(REFUND_JOBS.LEASE_UNTIL.le(DatabaseClock.NOW))
                .and(isUnswept(after));
        Condition due = REFUND_JOBS
                .STATE
                .eq(RefundState.READY.word())
                .and(REFUND_JOBS.OVERDUE_FROM.le(DatabaseClock.in(after.negated())));
        // Ordered by swept_at, not by lease. Otherwise the refunds of a provider without workers would fill every page.
        List<List<Long>> pages = Stream.concat(
                        Stream.of(longest(sql, abandoned, REFUND_JOBS.SWEPT_AT, limit)),
                        queues(sql, after).map(queue -> longest(sql, due.and(queue), REFUND_JOBS.OVERDUE_FROM, limit)))
                .toList();
        return IntStream.range(0, limit)
                .boxed()
                .flatMap(place ->
                        pages.stream().flatMap(page -> page.stream().skip(place).limit(1)))
                .limit(limit)
                .toList();
    }

    private static List<Long> longest(DSLContext sql, Condition which, Field<Instant> since, int limit) {
        return sql.select(REFUND_JOBS.ID)
                .from(REFUND_JOBS)
                .where(which)
                .orderBy(since, REFUND_JOBS.ID)
                .limit(limit)
                .fetch(REFUND_JOBS.ID);
    }

    // Skips refunds that were just woken: Temporal limits the signals per run, and each wake-up of a closed refund
    // starts a run.
    private static Condition isUnswept(Duration after) {
        return REFUND_JOBS.SWEPT_AT.isNull().or(REFUND_JOBS.SWEPT_AT.le(DatabaseClock.in(after.negated())));
    }

    // Each condition is one index range. Paused sends are left out, and so are providers that were just paused or
    // resumed.
    private static Stream<Condition> queues(DSLContext sql, Duration after) {
        List<String> paused = providers(sql, PROVIDER_CONTROLS.SENDS_PAUSED.isTrue());
        List<String> justChanged = providers(sql, PROVIDER_CONTROLS.CHANGED_AT.gt(DatabaseClock.in(after.negated())));
        return BacklogCounts.providers(sql).stream()
                .filter(provider -> !justChanged.contains(provider))
                .flatMap(provider -> Stream.of(NextAction.values())
                        .filter(next -> next != NextAction.SEND || !paused.contains(provider))
                        .map(next -> REFUND_JOBS.PROVIDER.eq(provider).and(REFUND_JOBS.NEXT_ACTION.eq(next.word()))));
    }

    private static List<String> providers(DSLContext sql, Condition switched) {
        return sql.select(PROVIDER_CONTROLS.PROVIDER)
                .from(PROVIDER_CONTROLS)
                .where(switched)
                .fetch(PROVIDER_CONTROLS.PROVIDER);
    }
}
