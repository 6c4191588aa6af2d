package dev.refundfence.store.race;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.operations.BookAudit;
import dev.refundfence.store.race.LateScene.Start;
import dev.refundfence.store.race.LateScene.Step;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Races on a closed refund: its claim, call and write against new evidence, a resolution and each other, in both orders
 * and at each meeting point. Columns: the start; the first step and its result; the second step and its result; the
 * final state with its newest attempt; unread evidence; the booked amount.
 */
@Tag("service")
class LateRaceTest {

    private static final String TABLE = """
            doubted            | claim       | claimed | claim       | claimed         | succeeded 2 | 1 | 1500
            doubted            | claim       | claimed | claim other | busy            | succeeded 2 | 1 | 1500
            doubted            | claim       | claimed | observe     | matched         | succeeded 2 | 2 | 1500
            doubted            | observe     | matched | claim       | claimed         | succeeded 2 | 2 | 1500
            verifying          | begin       | begun   | begin       | already_begun   | succeeded 2 | 1 | 1500
            verifying          | begin       | begun   | claim       | busy            | succeeded 2 | 1 | 1500
            verifying          | begin       | begun   | observe     | matched         | succeeded 2 | 2 | 1500
            verifying          | observe     | matched | begin       | begun           | succeeded 2 | 2 | 1500
            verifying          | begin       | begun   | return      | applied         | returned 2  | 0 | 0
            verifying          | return      | applied | begin       | superseded      | returned 2  | 0 | 0
            verifying          | begin       | begun   | unconfirmed | applied         | succeeded 2 | 1 | 1500
            verifying          | unconfirmed | applied | begin       | superseded      | succeeded 2 | 1 | 1500
            verifying          | return      | applied | return      | already_applied | returned 2  | 0 | 0
            verifying          | return      | applied | claim       | closed          | returned 2  | 0 | 0
            verifying          | return      | applied | observe     | matched         | returned 2  | 0 | 0
            verifying          | observe     | matched | return      | applied         | returned 2  | 0 | 0
            verifying          | return      | applied | unconfirmed | already_applied | returned 2  | 0 | 0
            verifying          | unconfirmed | applied | return      | already_applied | succeeded 2 | 1 | 1500
            verifying          | unconfirmed | applied | unconfirmed | already_applied | succeeded 2 | 1 | 1500
            verifying          | unconfirmed | applied | claim       | not_due         | succeeded 2 | 1 | 1500
            verifying          | unconfirmed | applied | observe     | matched         | succeeded 2 | 2 | 1500
            verifying          | observe     | matched | unconfirmed | applied         | succeeded 2 | 2 | 1500
            verifying too long | claim       | claimed | return      | superseded      | succeeded 3 | 1 | 1500
            verifying too long | return      | applied | claim       | closed          | returned 2  | 0 | 0
            verifying too long | claim       | claimed | begin       | superseded      | succeeded 3 | 1 | 1500
            verifying too long | claim       | claimed | unconfirmed | superseded      | succeeded 3 | 1 | 1500
            failure doubted    | claim       | claimed | resolve     | review_changed  | failed 2    | 1 | 0
            failure doubted    | resolve     | applied | claim       | closed          | succeeded 1 | 0 | 1500
            failure doubted    | observe     | matched | resolve     | applied         | succeeded 1 | 0 | 1500
            failure doubted    | resolve     | applied | observe     | matched         | succeeded 1 | 0 | 1500
            failure doubted    | resolve     | applied | resolve     | already_applied | succeeded 1 | 0 | 1500
            failure verifying  | confirmed   | applied | resolve     | applied         | succeeded 2 | 0 | 1500
            failure verifying  | resolve     | applied | confirmed   | superseded      | succeeded 2 | 0 | 1500
            failure verifying  | resolve     | applied | begin       | superseded      | succeeded 2 | 0 | 1500
            failure verifying  | begin       | begun   | resolve     | applied         | succeeded 2 | 0 | 1500
            failure verifying  | begin       | begun   | confirmed   | applied         | failed 2    | 0 | 0
            failure verifying  | confirmed   | applied | begin       | superseded      | failed 2    | 0 | 0
            failure verifying  | confirmed   | applied | confirmed   | already_applied | failed 2    | 0 | 0
            failure verifying  | confirmed   | applied | claim       | closed          | failed 2    | 0 | 0
            failure verifying  | confirmed   | applied | observe     | matched         | failed 2    | 1 | 0
            failure verifying  | observe     | matched | confirmed   | applied         | failed 2    | 0 | 0
            failure verifying  | unconfirmed | applied | resolve     | applied         | succeeded 2 | 0 | 1500
            failure verifying  | resolve     | applied | unconfirmed | superseded      | succeeded 2 | 0 | 1500
            """;

    static StoreFixture store;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
    }

    /** Once is enough: each race has a payment of its own, and leaves its rows. */
    @AfterAll
    static void booksAgree() {
        try (StoreFixture closing = store) {
            assertThat(new BookAudit(closing.transactions).differences()).isEmpty();
        }
    }

    /** One row of the table. */
    record Row(String line, Start start, Step first, Step second, List<String> end) {

        static Row of(String line) {
            List<String> words =
                    Arrays.stream(line.split("\\|", -1)).map(String::strip).toList();
            return new Row(
                    line,
                    Start.of(words.get(0)),
                    Step.of(words.get(1)),
                    Step.of(words.get(3)),
                    List.of(words.get(2), words.get(4), words.get(5), words.get(6), words.get(7)));
        }

        @Override
        public String toString() {
            return line;
        }
    }

    static Stream<Row> table() {
        return TABLE.lines().map(Row::of);
    }

    @DisplayName("late race:")
    @ParameterizedTest(name = "{0}")
    @MethodSource("table")
    void two_steps_that_meet_at_a_closed_refund_end_as_declared_wherever_they_meet(Row row) {
        assertAll(row.line(), Stream.of(RaceMeeting.values()).map(meeting -> () -> meet(row, meeting)));
    }

    private static void meet(Row row, RaceMeeting meeting) throws Exception {
        LateScene scene = LateScene.of(store, row.start());
        List<String> answers = meeting.of(
                store, () -> row.first().by(scene), () -> row.second().by(scene));
        assertThat(scene.end(answers)).as("%s", meeting).isEqualTo(row.end());
    }

    @Test
    void every_step_meets_every_other_in_both_orders_where_both_can_be_taken() {
        Map<Step, Set<Step>> met = new EnumMap<>(Step.class);
        table().forEach(row ->
                met.computeIfAbsent(row.first(), first -> new TreeSet<>()).add(row.second()));
        for (Step first : Step.values()) {
            for (Step second : Step.values()) {
                assertThat(met.getOrDefault(first, Set.of()).contains(second))
                        .as("%s, then %s", first, second)
                        .isEqualTo(first.canMeet(second));
            }
        }
    }
}
