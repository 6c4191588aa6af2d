package dev.refundfence.engine.review;

import static dev.refundfence.engine.types.Resolution.RECORD_TRANSFER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Blocked;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may approve a refund, and that an approval covers the other money of its payment. */
@Tag("service")
@Tag("slow")
class ApprovalDecisionsTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ReviewFixture desk = new ReviewFixture(store);
    private final Approver approvals = new Approver(store.engine);
    private final String payment = store.payment();
    private final RefundKey key = asked();
    private final ReviewState shown = approvals.look(key);

    private Approver withStaff(Map<String, Set<OperatorPermissions.Role>> roles) {
        return new Approver(store.engineWith(settings -> settings.operatorRoles(StoreFixture.staff(roles))));
    }

    private RefundKey asked() {
        ValidRefundRequest request = StoreFixture.request(payment, 1_500);
        store.refundIntake.accept(request, new Requester.Operator("ann"));
        return request.key();
    }

    @Test
    void reviewer_role_can_reject_a_refund_but_cannot_approve_it() {
        Approver reviewers = withStaff(Map.of(
                "ann", Set.of(OperatorPermissions.Role.REVIEWER), "bob", Set.of(OperatorPermissions.Role.REVIEWER)));

        assertThat(reviewers.approve(shown, "bob")).isEqualTo("ROLE_MISSING");
        assertThat(reviewers.reject(shown, "no", "vera")).isEqualTo("ROLE_MISSING");
        assertThat(reviewers.reject(shown, "no", "bob")).isEqualTo("rejected");
    }

    @Test
    void refund_cannot_be_approved_after_requesting_operator_loses_their_role() {
        Approver withoutAnn = withStaff(Map.of("bob", Set.of(OperatorPermissions.Role.APPROVER)));

        assertThat(withoutAnn.approve(shown, "bob")).isEqualTo("AUTHOR_REMOVED");
        assertThat(withoutAnn.reject(shown, "no", "bob")).isEqualTo("rejected");
    }

    @ParameterizedTest
    @ValueSource(strings = {"refund", "request", "external refund", "transfer"})
    void approval_fails_if_dashboard_refund_appeared_after_page_was_loaded(String money) {
        switch (money) {
            case "refund" -> store.accepted(payment);
            case "request" -> asked();
            case "external refund" -> desk.outside(payment, 100, false);
            default ->
                desk.waiting(desk.proposal(payment, RECORD_TRANSFER, new Details(null, 200L, null, null, null, null)));
        }

        assertThat(approvals.approve(shown, "bob")).isEqualTo("REVIEW_CHANGED");
        assertThat(approvals.approve(approvals.look(key), "bob")).isEqualTo("applied");
    }

    @Test
    void refund_can_still_be_rejected_after_its_payment_gets_another_refund() {
        RefundKey second = asked();
        ReviewState seen = approvals.look(second);
        approvals.approve(seen, "bob");
        store.accepted(payment);

        assertThat(approvals.approve(seen, "bob")).isEqualTo("repeated");
        assertThat(approvals.reject(shown, "twice", "bob")).isEqualTo("rejected");
    }

    @Test
    void approval_fails_if_payment_gets_another_refund_concurrently() {
        try (var accepting = Paused.at(PausePoint.BEFORE_COMMIT, () -> store.accepted(payment))) {
            var approving = CompletableFuture.supplyAsync(() -> approvals.approve(shown, "bob"));
            Blocked.untilWaiting(store, approving);
            accepting.goOn();
            assertThat(approving.join()).isEqualTo("REVIEW_CHANGED");
        }
    }
}
