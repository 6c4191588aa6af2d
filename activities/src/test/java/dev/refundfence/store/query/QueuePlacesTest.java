package dev.refundfence.store.query;

import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.Fence;
import dev.refundfence.store.Rows;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Databases;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.query.QueuePlaces.Place;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A queued refund knows its place, and its time follows from the pace of its own queue. */
@Tag("service")
class QueuePlacesTest {

    private final StoreFixture store = StoreFixture.shared();

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void only_due_refunds_of_the_same_lane_are_ahead() {
        long bulk = store.accepted();
        store.asOwner("UPDATE refund_jobs SET bulk = TRUE, lane = 'bulk' WHERE id = " + bulk);
        long claimed = store.held().jobId();
        long later = store.accepted();
        store.rows.changeTime(later, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) + INTERVAL 1 HOUR");
        long first = store.accepted();
        long second = store.accepted();

        assertThat(place(first)).isEqualTo(new Place(1, null));
        assertThat(place(second)).isEqualTo(new Place(2, null));
        assertThat(place(bulk)).isEqualTo(new Place(1, null));
        assertThat(place(claimed)).isNull();
        assertThat(place(later)).isNull();
    }

    @Test
    void expected_time_is_the_place_times_the_recent_pace_of_the_same_queue() {
        for (int i = 0; i < 2; i++) {
            Fence sent = store.held();
            store.conclude(sent, NextAction.SEND, StoreFixture.succeeded(sent));
        }
        long front = store.accepted();
        store.queueCopiesOf(front, 8);
        long tenth = store.accepted();
        long bulk = store.accepted();
        store.asOwner("UPDATE refund_jobs SET bulk = TRUE, lane = 'bulk' WHERE id = " + bulk);
        Instant firstSend = now().minusSeconds(10);
        store.asOwner("UPDATE provider_observations SET received_at = '"
                + firstSend.toString().replace("Z", "") + "'");

        // Two sends in ten seconds: the tenth refund is expected in fifty.
        Instant expected = place(tenth).expectedSendAt();
        Instant after = now();
        assertThat(expected)
                .isBetween(
                        firstSend.plusSeconds(59),
                        after.plus(Duration.between(firstSend, after).multipliedBy(5)));
        assertThat(place(bulk).expectedSendAt()).isNull();

        store.asOwner("UPDATE provider_observations SET received_at = received_at - INTERVAL 1 MINUTE");
        assertThat(place(tenth)).isEqualTo(new Place(10, null));
    }

    @Test
    @Tag("slow")
    void counting_stops_far_back_without_reading_the_whole_backlog() {
        long front = store.accepted();
        store.queueCopiesOf(front, 31_999);
        store.asOwner("ANALYZE TABLE refund_jobs");
        var last = new RefundKey(
                StoreFixture.SHOP,
                new OperationKey(store.rows.key(front).operationKey().value() + "-31999"));

        try (HikariDataSource one = Databases.pool(store.login(), "one", 1)) {
            Rows counters = new Rows(new Transactions(one));
            long before = counters.rowsRead();

            Place place = place(new Transactions(one), last);

            assertThat(place).isEqualTo(new Place(QueuePlaces.MOST_COUNTED, null));
            assertThat(counters.rowsRead() - before).isLessThan(3 * QueuePlaces.MOST_COUNTED);
        }
    }

    private Instant now() {
        return store.transactions.read(DatabaseClock::read);
    }

    private Place place(long refund) {
        return place(store.transactions, store.rows.key(refund));
    }

    private static Place place(Transactions transactions, RefundKey key) {
        return new QueuePlaces(transactions)
                .of(new RefundQueries(transactions).find(key).refund());
    }
}
