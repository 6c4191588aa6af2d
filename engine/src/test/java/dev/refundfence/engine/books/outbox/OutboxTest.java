package dev.refundfence.engine.books.outbox;

import static dev.refundfence.engine.schema.Tables.OUTBOX_EVENTS;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.core.Caller;
import dev.refundfence.engine.Blocked;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.Rows;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.outbox.EventOutbox.OutgoingEvent;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.engine.schema.tables.records.OutboxEventsRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order in which events are delivered, and which sender gets each event. */
@Tag("service")
class OutboxTest {
    private static final Duration LEASE = Duration.ofSeconds(30);

    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    private final EventOutbox outbox = store.engine.eventOutbox;

    @BeforeEach
    void emptyOutbox() {
        store.rows.execute("DELETE FROM outbox_events");
    }

    @Test
    void events_are_delivered_in_order_per_refund() {
        long one = store.closedAsSucceeded().jobId();
        long two = store.closedAsFailed().jobId();
        List<OutgoingEvent> first = outbox.takeDue(StoreFixture.SHOP, 10, LEASE);
        assertThat(names(first)).containsExactly(one + " refund.accepted", two + " refund.accepted");
        assertThat(outbox.takeDue(StoreFixture.SHOP, 10, LEASE)).isEmpty();
        outbox.markDelivered(first.getLast().id());
        assertThat(names(outbox.takeDue(StoreFixture.SHOP, 10, LEASE))).containsExactly(two + " refund.failed");
        outbox.markDelivered(first.getFirst().id());
        assertThat(names(outbox.takeDue(StoreFixture.SHOP, 10, LEASE))).containsExactly(one + " refund.succeeded");
    }

    @Test
    void new_event_waits_for_delivery_in_progress() {
        long job = store.accepted();
        OutgoingEvent accepted = takeSingleEvent();
        store.cancel(store.rows.key(job));
        assertThat(outbox.takeDue(StoreFixture.SHOP, 10, LEASE)).isEmpty();
        outbox.markDelivered(accepted.id());
        assertThat(takeSingleEvent().type()).isEqualTo("refund.cancelled");
    }

    @Test
    void next_event_of_a_refund_can_be_sent_once_the_previous_one_is_delivered() {
        store.closedAsSucceeded();
        OutgoingEvent accepted = takeSingleEvent();
        makeAllEventsDue();
        store.rows.execute("UPDATE outbox_events SET next_try_at = UTC_TIMESTAMP(6) + INTERVAL 1 HOUR WHERE tries > 0");
        List<OutgoingEvent> taken = new ArrayList<>();
        try (Paused<List<OutgoingEvent>> postponing =
                Paused.at(PausePoint.BEFORE_COMMIT, () -> outbox.takeDue(StoreFixture.SHOP, 10, LEASE))) {
            CompletableFuture<Void> delivery =
                    CompletableFuture.runAsync(() -> outbox.markDelivered(accepted.id()), Thread::startVirtualThread);
            Blocked.untilWaiting(store, delivery);
            // The paused takeDue reads one more page after its commit, and the event may already be due by then.
            taken.addAll(postponing.goOn());
            delivery.join();
        }
        taken.addAll(outbox.takeDue(StoreFixture.SHOP, 10, LEASE));
        assertThat(taken).extracting(OutgoingEvent::type).containsExactly("refund.succeeded");
    }

    @Test
    void event_is_not_delayed_by_undelivered_events_of_unrelated_refunds() {
        store.closedAsSucceeded();
        store.closedAsSucceeded();
        outbox.takeDue(StoreFixture.SHOP, 10, LEASE);
        long free = store.accepted();
        store.rows.execute(
                "UPDATE outbox_events SET next_try_at = UTC_TIMESTAMP(6) - INTERVAL 1 HOUR WHERE tries = 0 AND job_id <> "
                        + free);
        assertThat(names(outbox.takeDue(StoreFixture.SHOP, 1, LEASE))).containsExactly(free + " refund.accepted");
    }

    @Test
    void event_is_redelivered_after_sender_lease_expires() {
        store.accepted();
        OutgoingEvent first = takeSingleEvent();
        assertThat(outbox.takeDue(StoreFixture.SHOP, 10, LEASE)).isEmpty();
        makeAllEventsDue();
        OutgoingEvent second = takeSingleEvent();
        assertThat(second.tries()).isEqualTo(2);
        assertThat(second.id()).isEqualTo(first.id());
        assertThat(second.payload()).isEqualTo(first.payload());
    }

    @Test
    void failure_reported_by_stale_sender_is_ignored() {
        store.accepted();
        OutgoingEvent late = takeSingleEvent();
        makeAllEventsDue();
        OutgoingEvent second = takeSingleEvent();
        outbox.retryLater(tryOf(late), "late", Duration.ZERO);
        outbox.markUndeliverable(tryOf(late), "late");
        assertThat(outbox.takeDue(StoreFixture.SHOP, 10, LEASE)).isEmpty();
        outbox.markDelivered(late.id());
        outbox.retryLater(tryOf(second), "late", Duration.ZERO);
        assertThat(outbox.takeDue(StoreFixture.SHOP, 10, LEASE)).isEmpty();
        assertThat(row(late.id()).getDeliveredAt()).isNotNull();
    }

    @Test
    void undeliverable_event_is_set_aside_and_can_be_retried() {
        store.closedAsSucceeded();
        OutgoingEvent accepted = takeSingleEvent();
        outbox.markUndeliverable(tryOf(accepted), "HTTP 500");
        OutgoingEvent succeeded = takeSingleEvent();
        assertThat(succeeded.type()).isEqualTo("refund.succeeded");
        UndeliveredEvents undelivered = store.engine.undeliveredEvents;
        assertThat(undelivered.undeliverable(null, 10))
                .singleElement()
                .satisfies(dead -> assertThat(dead.lastError()).isEqualTo("HTTP 500"));
        assertThat(undelivered.retryUndeliverable(List.of(accepted.id(), succeeded.id()), "ann", "it is back"))
                .isEqualTo(1);
        assertThat(undelivered.retryUndeliverable(List.of(accepted.id()), "ann", "it is back"))
                .isZero();
        makeAllEventsDue();
        OutgoingEvent again = takeSingleEvent();
        assertThat(again.id()).isEqualTo(accepted.id());
        assertThat(again.tries()).isEqualTo(1);
        assertThat(again.age()).isZero();
    }

    @Test
    void event_age_is_measured_from_first_delivery_attempt_not_creation() {
        store.accepted();
        store.rows.execute("UPDATE outbox_events SET created_at = created_at - INTERVAL 20 DAY");
        assertThat(takeSingleEvent().age()).isZero();
        store.rows.execute("UPDATE outbox_events SET first_tried_at = first_tried_at - INTERVAL 2 DAY");
        makeAllEventsDue();
        assertThat(takeSingleEvent().age()).isBetween(Duration.ofDays(2), Duration.ofDays(3));
    }

    @Test
    void old_events_are_deleted_even_if_undelivered() {
        store.closedAsSucceeded();
        outbox.markDelivered(takeSingleEvent().id());
        store.rows.execute("UPDATE outbox_events SET created_at = created_at - INTERVAL 20 DAY");
        store.accepted();
        assertThat(outbox.prune(Duration.ofDays(21))).isZero();
        assertThat(outbox.prune(Duration.ofDays(19))).isEqualTo(2);
        assertThat(outbox.takeDue(StoreFixture.SHOP, 10, LEASE)).hasSize(1);
    }

    /** {@code dueIn} is the number of seconds until the 10,000 earlier events are due. */
    @ParameterizedTest
    @ValueSource(ints = {-10, 3_600})
    void fetching_due_events_scans_few_rows_despite_large_backlog(int dueIn) {
        insertTenThousandEvents(dueIn);
        store.accepted();
        try (HikariDataSource one = Databases.pool(store.login(), "one", 1)) {
            Engine session = StoreFixture.engineOn(one);
            Rows counters = new Rows(session.transactions);
            long before = counters.rowsRead();
            assertThat(session.eventOutbox.takeDue(StoreFixture.SHOP, 20, LEASE))
                    .isNotEmpty();
            assertThat(counters.rowsRead() - before).isLessThan(500);
        }
    }

    @Test
    void caller_gets_only_its_own_events() {
        store.accepted();

        assertThat(outbox.takeDue(new Caller("other"), 10, LEASE)).isEmpty();
        assertThat(outbox.takeDue(StoreFixture.SHOP, 10, LEASE)).isNotEmpty();
    }

    /** Inserts two events per refund. The second event must wait for the first. */
    private static void insertTenThousandEvents(int dueIn) {
        store.rows.execute(
                "INSERT INTO outbox_events (caller, event_id, job_id, type, payload, created_at, next_try_at)"
                        + " WITH RECURSIVE digit (d) AS (SELECT 0 UNION ALL SELECT d + 1 FROM digit WHERE d < 9)"
                        + " SELECT 'shop', UUID(), 1000000 + a.d + 10 * b.d + 100 * c.d + 1000 * (e.d DIV 2), 'refund.accepted', '{}',"
                        + " UTC_TIMESTAMP(6), UTC_TIMESTAMP(6) + INTERVAL " + dueIn + " SECOND"
                        + " FROM digit a, digit b, digit c, digit e");
        store.rows.execute("ANALYZE TABLE outbox_events");
    }

    private OutgoingEvent takeSingleEvent() {
        List<OutgoingEvent> events = outbox.takeDue(StoreFixture.SHOP, 10, LEASE);
        assertThat(events).hasSize(1);
        return events.getFirst();
    }

    /** Formats each event like {@code 7 refund.accepted}. */
    private static List<String> names(List<OutgoingEvent> events) {
        return events.stream()
                .map(event -> row(event.id()).getJobId() + " " + event.type())
                .toList();
    }

    private static OutboxEventsRecord row(String eventId) {
        return store.transactions.read(sql -> sql.fetchSingle(OUTBOX_EVENTS, OUTBOX_EVENTS.EVENT_ID.eq(eventId)));
    }

    private static void makeAllEventsDue() {
        store.rows.execute("UPDATE outbox_events SET next_try_at = UTC_TIMESTAMP(6) WHERE next_try_at IS NOT NULL");
    }

    private static EventOutbox.DeliveryTry tryOf(OutgoingEvent event) {
        return new EventOutbox.DeliveryTry(event.id(), event.tries());
    }
}
