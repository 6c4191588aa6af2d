package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.PROVIDER_SWITCHES;
import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static dev.refundfence.schema.Tables.UNREAD_EVIDENCE;

import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefundState;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.inbox.OrphanMatcher;
import dev.refundfence.store.job.Claims;
import dev.refundfence.store.job.Jobs;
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
 * Finds refunds that nobody seems to care for, open ones and contradicted ones, so that their workflows can be
 * started or woken. Thread-safe.
 */
public final class OverdueRefunds {

    private final Transactions transactions;
    private final Function<String, @Nullable String> accounts;
    private final OrphanMatcher orphans;
    private final AtomicLong lastReview = new AtomicLong();

    /** {@code unanswered}: how long it has been due, if an earlier pass woke it in vain and this process could claim it; else zero. */
    public record Overdue(RefundRequest refund, Duration unanswered) {}

    /** {@code accounts}: as for {@link Claims}. */
    public OverdueRefunds(Transactions transactions, Function<String, @Nullable String> accounts) {
        this.accounts = accounts;
        this.transactions = transactions;
        this.orphans = new OrphanMatcher(transactions);
    }

    /**
     * A page of overdue refunds, marked as swept: the next pass takes others, and these again after {@code after}. Each provider's have their
     * turn in it, the longest left alone first, so that none is found late because others wait elsewhere.
     * A refund whose row somebody is writing at this moment is passed over. That two instances get the same one does no harm.
     *
     * @param limit the longest page
     * @param after how long a refund that is ready may be due before it is overdue; counted from the last pause or resume of
     *     its provider if that is later, so that a long pause is not followed by a storm
     */
    public List<Overdue> overdue(int limit, Duration after) {
        return mark(sql -> overdueIds(sql, limit, after));
    }

    /** As {@link #overdue}, for closed refunds that evidence has contradicted for longer than {@code after} and that can be claimed. */
    public List<Overdue> contradicted(int limit, Duration after) {
        return mark(sql -> unreadIds(sql, limit, after));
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

    /** Notes for whoever counts that an overdue refund had no workflow run and got one. Stores nothing. */
    public void started() {
        transactions.report(new MetricEvent.Swept());
    }

    /**
     * Matches what was told of a refund before anybody knew whose it was: by our key, or by the provider's id that we know by now. What is
     * matched takes effect as a hint. Answers how many; two instances match each only once. Each call looks at the next part of what is
     * nobody's, because of that there is no end where others refund through the same account.
     *
     * @param limit the most
     */
    public int matchLater(int limit) {
        return orphans.matchNext(limit);
    }

    private List<Overdue> mark(Function<DSLContext, List<Long>> page) {
        return transactions.write(sql -> {
            List<Long> ids = page.apply(sql);
            // Locked by primary key and without waiting: the page itself is read without locks, which would stop
            // claims.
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

    // A page of each and not one of all together: the server would read and sort all that is overdue, which is a whole
    // backlog.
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
        // By when they were swept, not by their leases: the oldest would come first each time, and those
        // of a provider that nobody serves stay.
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

    private static List<Long> unreadIds(DSLContext sql, int limit, Duration after) {
        return sql.selectDistinct(REFUND_JOBS.ID, REFUND_JOBS.SWEPT_AT)
                .from(UNREAD_EVIDENCE)
                .join(REFUND_JOBS)
                .on(REFUND_JOBS.ID.eq(UNREAD_EVIDENCE.JOB_ID))
                .where(UNREAD_EVIDENCE.SINCE.le(DatabaseClock.in(after.negated())))
                .and(REFUND_JOBS.CLOSED_AT.isNotNull())
                .and(DSL.coalesce(REFUND_JOBS.LEASE_UNTIL, REFUND_JOBS.NEXT_RUN_AT)
                        .le(DatabaseClock.NOW))
                .and(isUnswept(after))
                .orderBy(REFUND_JOBS.SWEPT_AT, REFUND_JOBS.ID)
                .limit(limit)
                .fetch(REFUND_JOBS.ID);
    }

    // Temporal takes only so many signals a run, and a closed refund gets a run each time: whoever was woken just now
    // is left to it.
    private static Condition isUnswept(Duration after) {
        return REFUND_JOBS.SWEPT_AT.isNull().or(REFUND_JOBS.SWEPT_AT.le(DatabaseClock.in(after.negated())));
    }

    // Each a range of one index. A send that is paused waits for a person, not for a wake-up call; after a resume the
    // time counts from there.
    private static Stream<Condition> queues(DSLContext sql, Duration after) {
        List<String> paused = providers(sql, PROVIDER_SWITCHES.SENDS_PAUSED.isTrue());
        List<String> justChanged = providers(sql, PROVIDER_SWITCHES.CHANGED_AT.gt(DatabaseClock.in(after.negated())));
        return BacklogCounts.providers(sql).stream()
                .filter(provider -> !justChanged.contains(provider))
                .flatMap(provider -> Stream.of(NextAction.values())
                        .filter(next -> next != NextAction.SEND || !paused.contains(provider))
                        .map(next -> REFUND_JOBS.PROVIDER.eq(provider).and(REFUND_JOBS.NEXT_ACTION.eq(next.word()))));
    }

    private static List<String> providers(DSLContext sql, Condition switched) {
        return sql.select(PROVIDER_SWITCHES.PROVIDER)
                .from(PROVIDER_SWITCHES)
                .where(switched)
                .fetch(PROVIDER_SWITCHES.PROVIDER);
    }
}
