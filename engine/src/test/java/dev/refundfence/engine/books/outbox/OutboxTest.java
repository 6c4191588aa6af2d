package dev.refundfence.engine.books.outbox;

import static dev.refundfence.engine.schema.Tables.OUTBOX_EVENTS;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.core.Caller;
import dev.refundfence.engine.Blocked;
import dev.refundfence.engine.Rows;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.outbox.EventOutbox.OutgoingEvent;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.schema.tables.records.OutboxEventsRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which event may be delivered when, and which sender gets it. */
@Tag("service")
class OutboxTest {
    private static final Duration HOLD = Duration.ofSeconds(30);

    static StoreFixture store;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    private final EventOutbox outbox = new EventOutbox(store.transactions);

    @BeforeEach
    void emptyOutbox() {
        store.rows.execute("DELETE FROM outbox_events");
    }

    @Test
    void event_waits_for_the_one_before_it_and_for_none_of_another_refund() {
        long one = store.closedAsSucceeded().jobId();
        long two = store.closedAsFailed().jobId();
        List<OutgoingEvent> first = outbox.takeDue(StoreFixture.SHOP, 10, HOLD);
        assertThat(names(first)).containsExactly(one + " refund.accepted", two + " refund.accepted");
        assertThat(outbox.takeDue(StoreFixture.SHOP, 10, HOLD)).isEmpty();
        outbox.markDelivered(first.getLast().id());
        assertThat(names(outbox.takeDue(StoreFixture.SHOP, 10, HOLD))).containsExactly(two + " refund.failed");
        outbox.markDelivered(first.getFirst().id());
        assertThat(names(outbox.takeDue(StoreFixture.SHOP, 10, HOLD))).containsExactly(one + " refund.succeeded");
    }

    @Test
    void event_that_comes_while_the_one_before_it_is_being_delivered_waits_too() {
        long job = store.accepted();
        OutgoingEvent accepted = taken();
        store.cancels.cancel(store.rows.key(job));
        assertThat(outbox.takeDue(StoreFixture.SHOP, 10, HOLD)).isEmpty();
        outbox.markDelivered(accepted.id());
        assertThat(taken().type()).isEqualTo("refund.cancelled");
    }

    @Test
    void event_that_is_being_postponed_still_becomes_due_when_its_predecessor_ends() {
        store.closedAsSucceeded();
        OutgoingEvent accepted = taken();
        everythingIsDue();
        store.rows.execute("UPDATE outbox_events SET next_try_at = UTC_TIMESTAMP(6) + INTERVAL 1 HOUR WHERE tries > 0");
        List<OutgoingEvent> taken = new ArrayList<>();
        try (Paused<List<OutgoingEvent>> putsOff =
                Paused.at(PausePoint.BEFORE_COMMIT, () -> outbox.takeDue(StoreFixture.SHOP, 10, HOLD))) {
            CompletableFuture<Void> arrives =
                    CompletableFuture.runAsync(() -> outbox.markDelivered(accepted.id()), Thread::startVirtualThread);
            Blocked.untilWaiting(store, arrives);
            // The paused take reads one more page after its commit, where the event may be due already.
            taken.addAll(putsOff.goOn());
            arrives.join();
        }
        taken.addAll(outbox.takeDue(StoreFixture.SHOP, 10, HOLD));
        assertThat(taken).extracting(OutgoingEvent::type).containsExactly("refund.succeeded");
    }

    @Test
    void take_reads_pages_until_it_finds_a_deliverable_event() {
        store.closedAsSucceeded();
        store.closedAsSucceeded();
        outbox.takeDue(StoreFixture.SHOP, 10, HOLD);
        long free = store.accepted();
        store.rows.execute(
                "UPDATE outbox_events SET next_try_at = UTC_TIMESTAMP(6) - INTERVAL 1 HOUR WHERE tries = 0 AND job_id <> "
                        + free);
        assertThat(names(outbox.takeDue(StoreFixture.SHOP, 1, HOLD))).containsExactly(free + " refund.accepted");
    }

    @Test
    void event_of_a_dead_sender_is_due_again_after_the_hold() {
        store.accepted();
        OutgoingEvent first = taken();
        assertThat(outbox.takeDue(StoreFixture.SHOP, 10, HOLD)).isEmpty();
        everythingIsDue();
        OutgoingEvent second = taken();
        assertThat(second.tries()).isEqualTo(2);
        assertThat(second.id()).isEqualTo(first.id());
        assertThat(second.payload()).isEqualTo(first.payload());
    }

    @Test
    void late_failure_of_a_try_that_another_took_over_changes_nothing() {
        store.accepted();
        OutgoingEvent late = taken();
        everythingIsDue();
        OutgoingEvent second = taken();
        outbox.retryLater(tryOf(late), "late", Duration.ZERO);
        outbox.markDead(tryOf(late), "late");
        assertThat(outbox.takeDue(StoreFixture.SHOP, 10, HOLD)).isEmpty();
        outbox.markDelivered(late.id());
        outbox.retryLater(tryOf(second), "late", Duration.ZERO);
        assertThat(outbox.takeDue(StoreFixture.SHOP, 10, HOLD)).isEmpty();
        assertThat(row(late.id()).getDeliveredAt()).isNotNull();
    }

    @Test
    void dead_event_lets_the_later_ones_go_and_comes_first_again_when_it_is_sent_once_more() {
        store.closedAsSucceeded();
        OutgoingEvent accepted = taken();
        outbox.markDead(tryOf(accepted), "HTTP 500");
        OutgoingEvent succeeded = taken();
        assertThat(succeeded.type()).isEqualTo("refund.succeeded");
        UndeliveredEvents desk = new UndeliveredEvents(store.transactions);
        assertThat(desk.dead(null, 10))
                .singleElement()
                .satisfies(dead -> assertThat(dead.lastError()).isEqualTo("HTTP 500"));
        assertThat(desk.retryDeadEvents(List.of(accepted.id(), succeeded.id()), "ann", "it is back"))
                .isEqualTo(1);
        assertThat(desk.retryDeadEvents(List.of(accepted.id()), "ann", "it is back"))
                .isZero();
        everythingIsDue();
        OutgoingEvent again = taken();
        assertThat(again.id()).isEqualTo(accepted.id());
        assertThat(again.tries()).isEqualTo(1);
        assertThat(again.age()).isZero();
    }

    @Test
    void event_is_as_old_as_its_first_try_however_long_it_waited_for_a_receiver() {
        store.accepted();
        store.rows.execute("UPDATE outbox_events SET created_at = created_at - INTERVAL 20 DAY");
        assertThat(taken().age()).isZero();
        store.rows.execute("UPDATE outbox_events SET first_tried_at = first_tried_at - INTERVAL 2 DAY");
        everythingIsDue();
        assertThat(taken().age()).isBetween(Duration.ofDays(2), Duration.ofDays(3));
    }

    @Test
    void events_are_pruned_by_age_whether_delivered_or_not() {
        store.closedAsSucceeded();
        outbox.markDelivered(taken().id());
        store.rows.execute("UPDATE outbox_events SET created_at = created_at - INTERVAL 20 DAY");
        store.accepted();
        assertThat(outbox.prune(Duration.ofDays(21))).isZero();
        assertThat(outbox.prune(Duration.ofDays(19))).isEqualTo(2);
        assertThat(outbox.takeDue(StoreFixture.SHOP, 10, HOLD)).hasSize(1);
    }

    /** {@code dueIn}: of the events that stand before the new one, in seconds. */
    @ParameterizedTest
    @ValueSource(ints = {-10, 3_600})
    void page_is_found_by_index_whether_ten_thousand_others_are_due_or_put_off(int dueIn) {
        tenThousandWait(dueIn);
        store.accepted();
        try (HikariDataSource one = Databases.pool(store.login(), "one", 1)) {
            Transactions session = new Transactions(one);
            Rows counters = new Rows(session);
            long before = counters.rowsRead();
            assertThat(new EventOutbox(session).takeDue(StoreFixture.SHOP, 20, HOLD))
                    .isNotEmpty();
            assertThat(counters.rowsRead() - before).isLessThan(500);
        }
    }

    @Test
    void a_caller_gets_only_its_own_events() {
        store.accepted();

        assertThat(outbox.takeDue(new Caller("other"), 10, HOLD)).isEmpty();
        assertThat(outbox.takeDue(StoreFixture.SHOP, 10, HOLD)).isNotEmpty();
    }

    /** Two events a refund, and the second never goes before the first. */
    private static void tenThousandWait(int dueIn) {
        store.rows.execute(
                "INSERT INTO outbox_events (caller, event_id, job_id, type, payload, created_at, next_try_at)"
                        + " WITH RECURSIVE digit (d) AS (SELECT 0 UNION ALL SELECT d + 1 FROM digit WHERE d < 9)"
                        + " SELECT 'shop', UUID(), 1000000 + a.d + 10 * b.d + 100 * c.d + 1000 * (e.d DIV 2), 'refund.accepted', '{}',"
                        + " UTC_TIMESTAMP(6), UTC_TIMESTAMP(6) + INTERVAL " + dueIn + " SECOND"
                        + " FROM digit a, digit b, digit c, digit e");
        store.rows.execute("ANALYZE TABLE outbox_events");
    }

    private OutgoingEvent taken() {
        List<OutgoingEvent> events = outbox.takeDue(StoreFixture.SHOP, 10, HOLD);
        assertThat(events).hasSize(1);
        return events.getFirst();
    }

    /** Each as {@code 7 refund.accepted}. */
    private static List<String> names(List<OutgoingEvent> events) {
        return events.stream()
                .map(event -> row(event.id()).getJobId() + " " + event.type())
                .toList();
    }

    private static OutboxEventsRecord row(String eventId) {
        return store.transactions.read(sql -> sql.fetchSingle(OUTBOX_EVENTS, OUTBOX_EVENTS.EVENT_ID.eq(eventId)));
    }

    private static void everythingIsDue() {
        store.rows.execute("UPDATE outbox_events SET next_try_at = UTC_TIMESTAMP(6) WHERE next_try_at IS NOT NULL");
    }

    private static EventOutbox.DeliveryTry tryOf(OutgoingEvent event) {
        return new EventOutbox.DeliveryTry(event.id(), event.tries());
    }
}
