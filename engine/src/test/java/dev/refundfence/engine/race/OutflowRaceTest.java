package dev.refundfence.engine.race;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.race.OutflowScene.Start;
import dev.refundfence.engine.race.OutflowScene.Step;
import dev.refundfence.engine.report.ConsistencyCheck;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Races on a payment's outflows. Each step is stopped before each of its locks, writes and commits while the other
 * runs. The last column has what must hold in either order.
 */
@Tag("service")
@Tag("slow")
class OutflowRaceTest {

    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    private record End(Map<Step, String> answers, List<String> facts) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ANSWERED          | WRITE     | OWN_HINT             | refund succeeded, own confirmed, refunded 1500, outside 0
            ANSWERED          | WRITE     | EXTERNAL_HINT         | refund succeeded, refunded 1500, outside 1500, outside due
            ANSWERED          | WRITE     | OWN_FAILURE_PROOF    | own reversed, refunded 0
            UNREGISTERED      | REGISTER  | EXTERNAL_HINT         | outside reported, outside 1500, outside due
            LOOKING_UP        | SHOWN     | EXTERNAL_FAILURE_HINT | outside confirmed, outside in doubt, outside due
            LOOKING_UP        | NOT_FOUND | EXTERNAL_FAILURE_HINT | outside reported, outside in doubt, outside due
            RELEASE_PROPOSED  | APPROVE   | OWN_HINT             | own reported, own due
            RELEASE_PROPOSED  | APPROVE   | EXTERNAL_HINT         | outside reported, outside 1500
            RELEASE_PROPOSED  | APPROVE   | NEW_REFUND           | refunded 0, outside 0
            TRANSFER_PROPOSED | APPROVE   | OWN_HINT             | own reported, outside 3000
            TRANSFER_PROPOSED | APPROVE   | EXTERNAL_HINT         | outside reported, outside 3000
            TRANSFER_PROPOSED | APPROVE   | NEW_REFUND           | reserved 1500, outside 1500
            """)
    void concurrent_operations_give_same_result_as_running_them_in_sequence(
            Start start, Step one, Step other, String always) {
        List<End> serial = List.of(serial(start, one, other), serial(start, other, one));
        assertThat(serial).allSatisfy(end -> assertThat(end.facts()).contains(always.split(", ")));

        assertThat(meetings(start, one, other, serial)).as("stops of %s", one).isGreaterThan(1);
        assertThat(meetings(start, other, one, serial)).as("stops of %s", other).isGreaterThan(1);
        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .isEmpty();
    }

    private static End serial(Start start, Step first, Step second) {
        OutflowScene scene = new OutflowScene(store, start);
        String answer = scene.take(first, store.engine);
        return new End(Map.of(first, answer, second, scene.take(second, store.engine)), scene.facts());
    }

    /** Checks the end of each meeting, and returns their number. */
    private static int meetings(Start start, Step stopped, Step second, List<End> serial) {
        for (int stop = 0; ; stop++) {
            OutflowScene scene = new OutflowScene(store, start);
            List<String> answers = new Interleaving(store, stop, over -> scene.take(second, over))
                    .with(over -> scene.take(stopped, over));
            if (answers.isEmpty()) {
                return stop;
            }
            End end = new End(Map.of(stopped, answers.getFirst(), second, answers.getLast()), scene.facts());
            assertThat(end).as("%s at stop %d of %s", second, stop, stopped).isIn(serial);
        }
    }
}
