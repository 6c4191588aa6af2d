package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.OUTBOX_EVENTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.engine.Blocked;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jooq.DSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The feed lists every outcome, or says that it cannot. */
@Tag("service")
class OutcomeFeedTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    private final OutcomeFeed feed = store.engine.outcomeFeed;

    @BeforeEach
    void deleteEvents() {
        store.rows.execute("DELETE FROM outbox_events");
    }

    @Test
    void caller_receives_each_of_its_finished_refunds_once() {
        long paid = store.closedAsSucceeded().jobId();
        long failed = store.closedAsFailed().jobId();
        store.accepted();
        store.rows.execute("UPDATE outbox_events SET created_at = created_at - INTERVAL 1 HOUR");

        OutcomeFeed.Page page = feed.after(StoreFixture.SHOP, cursorOfDaysAgo(1));

        assertThat(keys(page)).containsExactly(key(paid), key(failed));
        assertThat(List.of(page.gap(), page.hasMore())).containsOnly(false);
        assertThat(keys(feed.after(StoreFixture.SHOP, page.nextCursor()))).isEmpty();
        assertThat(keys(feed.after(new Caller("other"), cursorOfDaysAgo(1)))).isEmpty();
    }

    @Test
    void cursor_stays_at_least_one_minute_in_the_past() {
        String cursor = feed.after(StoreFixture.SHOP, cursorOfDaysAgo(1)).nextCursor();

        assertThat(PageCursor.parse(cursor.substring(cursor.indexOf('.') + 1)).sortTime())
                .isBeforeOrEqualTo(now().minusSeconds(60));
    }

    @Test
    void pagination_does_not_skip_events_with_equal_timestamps() {
        long first = store.accepted();
        long last = store.accepted();
        Instant at = now().minus(Duration.ofHours(1));
        store.transactions.write(sql -> {
            for (int i = 0; i < OutcomeFeed.EVENTS_PER_PAGE; i++) {
                insertReturn(sql, first, at);
            }
            return insertReturn(sql, last, at);
        });

        OutcomeFeed.Page page = feed.after(StoreFixture.SHOP, cursorOfDaysAgo(1));

        assertThat(keys(page)).containsExactly(key(first));
        assertThat(page.hasMore()).isTrue();
        assertThat(keys(feed.after(StoreFixture.SHOP, page.nextCursor()))).containsExactly(key(last));
    }

    @Test
    void cursor_does_not_skip_event_whose_commit_is_delayed() {
        long job = store.accepted();
        Instant at = now().minus(Duration.ofMinutes(5));
        String cursor = cursorOfDaysAgo(1);
        try (Paused<Integer> stalled = Paused.at(
                PausePoint.BEFORE_COMMIT, () -> store.transactions.write(sql -> insertReturn(sql, job, at)))) {
            var page = CompletableFuture.supplyAsync(
                    () -> feed.after(StoreFixture.SHOP, cursor), Thread::startVirtualThread);
            Blocked.untilWaiting(store, page);
            stalled.goOn();

            assertThat(keys(page.join())).containsExactly(key(job));
        }
    }

    @Test
    void invalid_cursor_returns_a_warning_that_events_may_be_missing() {

        assertThat(new String[] {null, epoch() + ".junk", cursorOfDaysAgo(30), cursorOfDaysAgo(-1)})
                .allSatisfy(cursor -> {
                    OutcomeFeed.Page page = feed.after(StoreFixture.SHOP, cursor);
                    assertThat(page.gap()).isTrue();
                    assertThat(feed.after(StoreFixture.SHOP, page.nextCursor()).gap())
                            .isFalse();
                });
    }

    @Test
    void caller_reading_for_the_first_time_does_not_miss_a_slowly_committed_event() {
        long job = store.accepted();
        Instant at = now().minus(Duration.ofMinutes(5));
        try (Paused<Integer> stalled = Paused.at(
                PausePoint.BEFORE_COMMIT, () -> store.transactions.write(sql -> insertReturn(sql, job, at)))) {
            String cursor = feed.after(StoreFixture.SHOP, null).nextCursor();
            stalled.goOn();

            assertThat(keys(feed.after(StoreFixture.SHOP, cursor))).containsExactly(key(job));
        }
    }

    @Test
    void caller_can_keep_reading_events_after_its_cursor_becomes_invalid() {
        long job = store.accepted();
        Instant at = now().minus(Duration.ofDays(2));
        store.transactions.write(sql -> insertReturn(sql, job, at));
        String beforeLoss = epoch() + "." + new PageCursor(at.plusSeconds(600), 0).text();
        assertThat(feed.after(StoreFixture.SHOP, beforeLoss).gap()).isFalse();

        store.recoverFromDataLoss();

        assertThat(List.of(beforeLoss, cursorOfDaysAgo(40))).allSatisfy(cursor -> {
            OutcomeFeed.Page gap = feed.after(StoreFixture.SHOP, cursor);
            assertThat(List.of(gap.gap(), gap.hasMore())).containsOnly(true);
            assertThat(keys(feed.after(StoreFixture.SHOP, gap.nextCursor()))).containsExactly(key(job));
        });
    }

    private static int insertReturn(DSLContext sql, long jobId, Instant at) {
        return sql.insertInto(OUTBOX_EVENTS)
                .set(OUTBOX_EVENTS.EVENT_ID, UUID.randomUUID().toString())
                .set(OUTBOX_EVENTS.CALLER, StoreFixture.SHOP.value())
                .set(OUTBOX_EVENTS.JOB_ID, jobId)
                .set(OUTBOX_EVENTS.TYPE, "refund.returned")
                .set(OUTBOX_EVENTS.PAYLOAD, "{}")
                .set(OUTBOX_EVENTS.CREATED_AT, at)
                .execute();
    }

    private static String cursorOfDaysAgo(int days) {
        return epoch() + "." + new PageCursor(now().minus(Duration.ofDays(days)), 0).text();
    }

    private static long epoch() {
        Instant lossAt = store.engine.recovery.status().lastDataLossAt();
        return lossAt == null ? 0 : lossAt.toEpochMilli();
    }

    private static Instant now() {
        return store.transactions.read(DatabaseClock::read);
    }

    private static String key(long jobId) {
        return store.rows.key(jobId).operationKey().value();
    }

    private static List<String> keys(OutcomeFeed.Page page) {
        return page.refunds().stream()
                .map(found -> found.refund().operationKey())
                .toList();
    }
}
