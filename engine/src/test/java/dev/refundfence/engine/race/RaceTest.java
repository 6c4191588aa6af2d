package dev.refundfence.engine.race;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.race.RaceStep.RaceManner;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Races every step against every other, in both orders and at each meeting point. {@code races.txt} has the expected
 * ends. A step races itself in two rows: as a repeat of the same execution, and taken by another actor.
 */
@Tag("service")
@Tag("slow")
class RaceTest {
    /** A write that comes first is tried with each decision. One that comes second decides for itself. */
    private static final Set<RaceStep> DECIDED =
            Set.of(RaceStep.COMPLETE, RaceStep.RESCHEDULE, RaceStep.FAIL, RaceStep.REVIEW);

    static StoreFixture store;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
    }

    /** Once is enough: each race has a payment of its own, and leaves its rows. */
    @AfterAll
    static void booksAgree() {
        try (StoreFixture closing = store) {
            assertThat(new ConsistencyCheck(closing.transactions).findInconsistencies())
                    .isEmpty();
        }
    }

    static Stream<RaceRow> table() {
        return RaceRow.table();
    }

    @DisplayName("race:")
    @ParameterizedTest(name = "{0}")
    @MethodSource("table")
    void each_pair_of_concurrent_operations_gives_the_expected_result(RaceRow row) {
        assertAll(row.line(), Stream.of(RaceMeeting.values()).map(meeting -> () -> meet(row, meeting)));
    }

    private static void meet(RaceRow row, RaceMeeting meeting) throws Exception {
        RaceScene scene = row.start().in(store);
        int before = store.rows.causes(scene.job()).size();
        List<String> answers = meeting.of(
                store, () -> row.first().by(scene), () -> row.second().by(scene));
        List<String> causes = store.rows.causes(scene.job());
        RaceRow.End end = new RaceRow.End(
                answers,
                stands(store.rows.job(scene.job())),
                store.rows.unread(scene.job()).size(),
                causes.subList(before, causes.size()));
        assertThat(end).as("%s", meeting).isEqualTo(row.end());
        RaceChecks.holdAfter(scene);
    }

    private static String stands(RefundJobsRecord job) {
        boolean goesOn = switch (job.getState()) {
            case READY, RUNNING -> true;
            case MANUAL_REVIEW, SUCCEEDED, FAILED, RETURNED, CANCELLED, PAID_ANOTHER_WAY -> false;
        };
        return job.getState().word() + " " + job.getAttempt()
                + (goesOn ? " " + job.getNextAction().word() : "");
    }

    @Test
    void every_pair_of_refund_operations_has_race_test_in_both_orders() {
        Map<List<RaceStep>, List<RaceManner>> pairs = table().collect(groupingBy(
                row -> List.of(row.first().step(), row.second().step()), mapping(RaceRow::manner, toList())));
        for (RaceStep first : RaceStep.values()) {
            for (RaceStep second : RaceStep.values()) {
                assertThat(pairs.getOrDefault(List.of(first, second), List.of()))
                        .as("%s, then %s", first, second)
                        .isEqualTo(manners(first, second));
            }
        }
    }

    private static List<RaceManner> manners(RaceStep first, RaceStep second) {
        if (DECIDED.contains(second) || (first == RaceStep.WRITE && second != RaceStep.BEGIN)) {
            return List.of();
        }
        if (second != (DECIDED.contains(first) ? RaceStep.WRITE : first)) {
            return List.of(RaceManner.PLAIN);
        }
        return first == RaceStep.CANCEL ? List.of(RaceManner.COPY) : List.of(RaceManner.COPY, RaceManner.OTHER);
    }
}
