package dev.refundfence.engine.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.situation.rules.Action;
import dev.refundfence.engine.situation.rules.OfferedDecision;
import dev.refundfence.engine.types.Resolution;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
@Tag("slow")
class BothOwedTest {

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ReviewFixture desk = new ReviewFixture(store);

    @Test
    void answer_about_money_that_has_gone_does_not_cover_later_money() {
        long failed = desk.failed();
        long other = store.accepted(desk.paymentOf(failed));
        desk.apply(desk.proposal(failed, Resolution.BOTH_OWED));
        assertThat(store.situation(failed).decisions()).anyMatch(OfferedDecision::pays);

        store.cancel(store.rows.key(other));
        desk.outside(desk.paymentOf(failed), 1_500, true);

        assertThat(store.situation(failed).offers(Action.NEW_REFUND)).isFalse();
        assertThat(ReviewFixture.obstacle(desk.propose(desk.proposal(failed, Resolution.PAID_ANOTHER_WAY))))
                .isEqualTo(ResolutionResult.Obstacle.MAY_BE_PAID);
    }
}
