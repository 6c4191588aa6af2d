package dev.refundfence.engine.intake;

import static dev.refundfence.engine.StoreFixture.SHOP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RejectedRequests.RejectedRequest;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.UnclaimedRefund;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.types.UnpaidItem;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.refund.CancellationResult.CancelledBeforeRequest;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.IntakeResult.Accepted;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A customer who is owed money and was not paid is in the inbox, and leaves it only through that item. */
@Tag("service")
@Tag("mariadb")
class UnpaidItemsTest {

    private static final Rejected UNAVAILABLE = new Rejected(RejectionCode.PROVIDER_UNAVAILABLE, "no response");

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final WorkList workList = store.engine.workList;
    private final RejectedRequests requests = store.engine.rejectedRequests;
    private final String payment = store.payment();

    @Test
    void shops_failed_refund_stays_in_the_inbox_when_other_money_leaves_the_payment() {
        fail("shirt");
        assertThat(refunds()).containsExactly("shirt unpaid");

        accept("other-shirt", payment, 1_500);

        assertThat(refunds()).containsExactly("shirt unpaid, possibly settled");
    }

    @Test
    void requests_that_are_stored_as_failed_are_in_the_inbox() {
        accept("too-much", payment, 10_001);
        accept("first-click", payment, 1_500);
        ValidRefundRequest click = request("second-click", payment, 1_500);
        store.refundIntake.accept(
                new ValidRefundRequest(click.key(), payment, click.amount(), click.extras(), null, false, 10_000L));

        assertThat(refunds())
                .containsExactly("too-much unpaid, possibly settled", "second-click balance_changed, possibly settled");
    }

    @Test
    void successor_takes_the_place_of_an_item_only_if_it_pays_as_much_of_the_same_payment() {
        fail("shirt");
        accept("shirt:again", payment, 1_499);
        accept("shirt:again:again", store.payment(), 1_500);
        assertThat(refunds()).containsExactly("shirt unpaid, possibly settled");

        fail("shirt:again:again:again");

        assertThat(refunds()).containsExactly("shirt:again:again:again unpaid, possibly settled");
    }

    @Test
    void successor_closes_only_the_largest_item_that_it_covers() {
        accept("T-8", payment, 1_000);
        accept("T-8", payment, 2_000);
        accept("T-8", payment, 3_000);
        accept("T-8", payment, 500);

        accept("T-8:again", payment, 3_000);
        assertThat(listed()).map(it -> it.amount().minor()).containsExactlyInAnyOrder(2_000L, 500L);
        accept("T-8:again:again", payment, 2_500);

        assertThat(listed()).map(it -> it.amount().minor()).containsExactly(500L);
    }

    @Test
    void successor_does_not_close_both_a_failed_refund_and_a_conflict() {
        fail("shirt");
        accept("shirt", payment, 1_000);
        accept("shirt", payment, 2_000);

        accept("shirt:again", payment, 2_000);
        assertThat(refunds()).containsExactly("shirt unpaid, possibly settled");
        accept("shirt:again:again", payment, 1_500);

        assertThat(refunds()).isEmpty();
        assertThat(listed()).map(it -> it.amount().minor()).containsExactly(1_000L);
    }

    @Test
    void refund_made_from_an_item_closes_no_second_item_as_a_successor() {
        fail("shirt");
        accept("shirt", payment, 1_000);

        makeFrom(item("shirt"), "shirt:again", payment);

        assertThat(listed()).hasSize(1);
    }

    @Test
    void customer_stays_in_the_inbox_if_the_shops_successor_is_not_approved_or_is_cancelled() {
        fail("shirt");
        store.engine(StoreFixture.POLICY.withApprovalAbove(Map.of("EUR", 100L)))
                .refundIntake
                .accept(request("shirt:again", payment, 1_500), RequestSource.HTTP);
        assertThat(refunds()).containsExactly("shirt:again held_approval");
        store.transactions.write(sql -> {
            new UnclaimedRefund(LockedRefund.lock(sql, key("shirt:again")), "bob", "wrong amount").reject();
            return true;
        });
        assertThat(refunds()).containsExactly("shirt:again unpaid");

        accept("shirt:again:again", payment, 1_500);
        accept("hat:again", payment, 1_500);
        store.cancel(key("shirt:again:again"));
        store.cancel(key("hat:again"));

        assertThat(refunds()).containsExactly("shirt:again:again unpaid");
    }

    @Test
    void only_one_refund_is_made_from_an_item() {
        fail("shirt");

        assertThat(makeFrom(item("shirt"), "desk-0", store.payment())).isInstanceOf(Rejected.class);
        assertThat(makeFrom(item("shirt"), "desk-1", payment)).isInstanceOf(Accepted.class);
        assertThat(makeFrom(item("shirt"), "desk-1", payment)).isInstanceOf(IntakeResult.AlreadyAccepted.class);
        assertThat(makeFrom(item("shirt"), "desk-2", payment)).isInstanceOf(Rejected.class);

        assertThat(refunds()).containsExactly("desk-1 held_approval");
    }

    @Test
    void customer_stays_in_the_inbox_if_the_refund_made_from_an_item_is_not_approved() {
        fail("shirt");
        makeFrom(item("shirt"), "desk-1", payment);

        store.transactions.write(sql -> {
            new UnclaimedRefund(LockedRefund.lock(sql, key("desk-1")), "bob", "wrong amount").reject();
            return true;
        });

        assertThat(refunds()).containsExactly("desk-1 unpaid");
    }

    @Test
    void refund_made_from_a_rejected_request_stops_the_shops_retry() {
        requests.record(key("shirt"), payment, 1_500L, "EUR", UNAVAILABLE);

        assertThat(makeFrom(item("shirt"), "desk-1", payment)).isInstanceOf(Accepted.class);

        assertThat(listed()).isEmpty();
        assertThat(requests.record(key("shirt"), payment, 1_500L, "EUR", UNAVAILABLE)
                        .message())
                .contains("taken_over");
        accept("shirt", payment, 1_500);
        assertThat(state("shirt")).isEqualTo(RefundState.CANCELLED);
        assertThat(reportedCode("shirt")).isEqualTo("taken_over");
        assertThat(store.rows.job(store.rows.jobId(key("shirt"))).getFailureCode())
                .as("with a stored code, a file could pay the key's successor")
                .isNull();
    }

    @Test
    void request_that_the_shop_cancelled_is_not_reported_as_taken_over() {
        requests.record(key("shirt"), payment, 1_500L, "EUR", UNAVAILABLE);

        store.cancel(key("shirt"));

        assertThat(requests.record(key("shirt"), payment, 1_500L, "EUR", UNAVAILABLE)
                        .message())
                .doesNotContain("taken_over");
        accept("shirt", payment, 1_500);
        assertThat(reportedCode("shirt")).isNull();
    }

    @Test
    void request_whose_run_was_cancelled_is_not_reported_as_taken_over() {
        requests.record(key("shirt"), payment, 1_500L, "EUR", UNAVAILABLE);

        assertThat(store.cancels.dismissRejected(Scope.ALL, key("shirt"), Canceller.TEMPORAL_USER, "cancelled"))
                .isTrue();

        accept("shirt", payment, 1_500);
        assertThat(state("shirt")).isEqualTo(RefundState.CANCELLED);
        assertThat(reportedCode("shirt")).isNull();
    }

    @Test
    void no_refund_is_made_from_a_request_that_was_accepted_meanwhile() {
        requests.record(key("shirt"), payment, 1_500L, "EUR", UNAVAILABLE);
        assertThat(listed()).map(RejectedRequest::kind).containsExactly(RejectedRequests.Kind.WAITING);

        accept("shirt", payment, 1_500);

        assertThat(listed()).isEmpty();
        assertThat(makeFrom(item("shirt"), "desk-1", payment)).isInstanceOf(Rejected.class);
    }

    @Test
    void each_request_that_reuses_a_key_is_listed_once() {
        String other = store.payment();
        accept("T-8", payment, 1_000);
        for (int retry = 0; retry < 2; retry++) {
            accept("T-8", payment, 1_000);
            assertThat(accept("T-8", other, 4_000)).isInstanceOf(IntakeResult.Conflict.class);
            accept("T-8", payment, 2_000);
        }
        requests.deleteResolved();

        assertThat(listed())
                .extracting(RejectedRequest::paymentId, it -> it.amount().minor(), RejectedRequest::isPossiblySettled)
                .containsExactly(tuple(other, 4_000L, false), tuple(payment, 2_000L, true));
        assertThat(requests.groups(Scope.ALL))
                .extracting(RejectedRequests.Group::kind, RejectedRequests.Group::count)
                .containsExactly(tuple(RejectedRequests.Kind.CONFLICT, 2));
    }

    @Test
    void dismissed_conflict_leaves_the_keys_refund_alone_and_does_not_come_back() {
        String other = store.payment();
        accept("T-8", payment, 1_000);
        accept("T-8", other, 4_000);
        var conflict = (UnpaidItem.Conflict) listed().getFirst().item();

        assertThat(store.cancels.dismissRejected(Scope.ALL, key("T-8"), "ann", "a bug"))
                .isFalse();
        assertThat(requests.dismissConflict(Scope.ALL, SHOP, conflict, "ann", "a bug"))
                .isTrue();
        assertThat(requests.dismissConflict(Scope.ALL, SHOP, conflict, "ann", "a bug"))
                .isFalse();

        assertThat(accept("T-8", other, 4_000)).isInstanceOf(IntakeResult.Conflict.class);
        assertThat(listed()).isEmpty();
        assertThat(state("T-8")).isEqualTo(RefundState.READY);
    }

    @Test
    void conflict_leaves_through_its_successor_or_a_refund_made_from_it() {
        String second = store.payment();
        String third = store.payment();
        accept("T-8", payment, 1_000);
        accept("T-8", second, 1_500);
        accept("T-8", third, 1_500);
        accept("T-9", second, 1_500);
        assertThat(listed()).map(RejectedRequest::isPossiblySettled).containsExactly(true, false);

        accept("T-8:again", second, 1_500);
        assertThat(listed()).map(RejectedRequest::paymentId).containsExactly(third);
        makeFrom(listed().getFirst().item(), "desk-1", third);

        assertThat(listed()).isEmpty();
        assertThat(state("T-8")).isEqualTo(RefundState.READY);
    }

    @Test
    void invalid_request_under_a_used_key_is_a_conflict_unless_it_may_be_the_same_request() {
        var malformed = new Rejected(RejectionCode.BODY_INVALID, "amount_minor: not an integer");
        accept("T-8", payment, 1_000);

        requests.record(key("T-8"), payment, null, null, malformed);
        assertThat(listed()).isEmpty();
        requests.record(key("T-8"), "order-2", null, null, malformed);

        assertThat(listed())
                .extracting(RejectedRequest::kind, RejectedRequest::paymentId)
                .containsExactly(tuple(RejectedRequests.Kind.CONFLICT, "order-2"));
    }

    @Test
    void conflict_leaves_once_its_payment_id_turns_out_to_mean_the_same_payment() {
        accept("T-8", payment, 1_000);
        requests.record(key("T-8"), "order-2", 1_000L, "EUR", UNAVAILABLE);
        assertThat(listed()).hasSize(1);

        store.rows.execute("UPDATE payments SET second_id = 'order-2' WHERE payment_id = '" + payment + "'");
        requests.deleteResolved();

        assertThat(listed()).isEmpty();
    }

    @Test
    void conflicts_of_one_payment_are_capped() {
        accept("T-8", payment, 1_000);
        for (int minor = 1; minor <= RejectedRequests.MAX_PER_PAYMENT + 2; minor++) {
            accept("T-8", payment, minor);
        }

        assertThat(requests.groups(Scope.ALL))
                .extracting(RejectedRequests.Group::count, RejectedRequests.Group::isFull)
                .containsExactly(tuple(RejectedRequests.MAX_PER_PAYMENT, true));
    }

    @Test
    void successor_closes_the_item_and_an_earlier_successor_that_was_rejected() {
        fail("shirt");
        ValidRefundRequest stale = request("shirt:again", payment, 1_500);
        store.refundIntake.accept(
                new ValidRefundRequest(stale.key(), payment, stale.amount(), stale.extras(), null, false, 8_500L));
        assertThat(refunds()).containsExactly("shirt unpaid", "shirt:again balance_changed");

        accept("shirt:again:again", payment, 1_500);

        assertThat(refunds()).isEmpty();
    }

    @Test
    void conflict_stays_if_its_retry_meets_the_other_requests_tombstone() {
        conflictWithWaitingRequest();
        store.cancel(key("T-8"));

        accept("T-8", payment, 4_000);
        requests.deleteResolved();

        assertThat(state("T-8")).isEqualTo(RefundState.CANCELLED);
        assertThat(listed()).map(it -> it.amount().minor()).containsExactly(4_000L);
    }

    @ParameterizedTest
    @CsvSource({"1000,", "4000, taken_over"})
    void dismissed_conflict_is_taken_over_but_the_keys_own_request_is_not(long retriedMinor, @Nullable String code) {
        requests.dismissConflict(Scope.ALL, SHOP, conflictWithWaitingRequest(), "ann", "paid by voucher");

        assertThat(store.cancel(key("T-8"))).isEqualTo(new CancelledBeforeRequest(false));
        assertThat(store.cancel(key("T-8"))).isEqualTo(new CancelledBeforeRequest(false));
        accept("T-8", payment, retriedMinor);

        assertThat(reportedCode("T-8")).isEqualTo(code);
    }

    @Test
    void cancel_reports_that_operators_have_refunded_the_request() {
        requests.record(key("shirt"), payment, 1_500L, "EUR", UNAVAILABLE);
        makeFrom(item("shirt"), "desk-1", payment);

        assertThat(store.cancel(key("shirt"))).isEqualTo(new CancelledBeforeRequest(true));
    }

    /** T-8 waits for the provider with 10.00, and is reused for 40.00. */
    private UnpaidItem.Conflict conflictWithWaitingRequest() {
        requests.record(key("T-8"), payment, 1_000L, "EUR", UNAVAILABLE);
        requests.recordConflict(request("T-8", payment, 4_000), new IntakeResult.Conflict("the key is in use"));
        return (UnpaidItem.Conflict) listed().getLast().item();
    }

    private void fail(String key) {
        accept(key, payment, 1_500);
        Fence fence = store.claimed(store.rows.jobId(key(key)));
        store.begin(fence, NextAction.SEND);
        store.storeResultWithoutResponse(fence, new Declined("card_gone"));
        store.write(fence, new Decision.Fail("card_gone"));
    }

    private IntakeResult accept(String key, String paymentId, long minor) {
        return store.refundIntake.accept(request(key, paymentId, minor));
    }

    private IntakeResult makeFrom(UnpaidItem item, String key, String paymentId) {
        return store.refundIntake.accept(
                request(key, paymentId, 1_500), new RequestSource.Operator("ann", item, false));
    }

    private static ValidRefundRequest request(String key, String paymentId, long minor) {
        return StoreFixture.request(key, paymentId, new Money(minor, "EUR"));
    }

    private static RefundKey key(String key) {
        return new RefundKey(SHOP, new OperationKey(key));
    }

    private static UnpaidItem item(String key) {
        return new UnpaidItem.OfKey(new OperationKey(key));
    }

    private RefundState state(String key) {
        return store.rows.job(store.rows.jobId(key(key))).getState();
    }

    private @Nullable String reportedCode(String key) {
        return Objects.requireNonNull(store.engine.refundQueries.find(Scope.ALL, key(key)))
                .refund()
                .failureCode();
    }

    private List<RejectedRequest> listed() {
        return requests.list(Scope.ALL, "", "", "", 0);
    }

    private List<String> refunds() {
        List<OpenReview> entries = workList.page(Scope.ALL, null, WorkList.SortOrder.AGE, 0, 10);

        return entries.stream()
                .map(it -> it.operationKey() + " " + it.cause()
                        + (store.engine
                                        .situations
                                        .find(Scope.ALL, it.refundKey())
                                        .isPossiblySettled()
                                ? ", possibly settled"
                                : ""))
                .toList();
    }
}
