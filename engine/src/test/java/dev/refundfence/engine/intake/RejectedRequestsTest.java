package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.OPERATOR_ACTIONS;
import static dev.refundfence.engine.schema.Tables.REJECTED_REQUESTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Blocked;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RejectedRequests.Group;
import dev.refundfence.engine.intake.RejectedRequests.RejectedRequest;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rejected requests are listed until their key is accepted or dismissed. */
@Tag("service")
class RejectedRequestsTest {

    private static final Rejected UNKNOWN =
            new Rejected(RejectionCode.PAYMENT_UNKNOWN, "payment_id: register it first");
    private static final Rejected MISMATCH = new Rejected(RejectionCode.CURRENCY_MISMATCH, "currency: not USD");

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final RejectedRequests rejected = store.engine.rejectedRequests;
    private final ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);
    private final String key = request.key().operationKey().value();
    private final String otherCaller = UUID.randomUUID().toString();

    @Test
    void rejected_request_is_listed_until_a_retry_is_accepted() {
        reject(UNKNOWN);
        reject(MISMATCH);
        rejected.deleteResolved();
        assertThat(rejected.search(Scope.ALL, key)).map(RejectedRequest::code).containsExactly("currency_mismatch");

        store.refundIntake.accept(request);

        assertThat(rejected.search(Scope.ALL, key)).isEmpty();
        rejected.deleteResolved();
        assertThat(reject(UNKNOWN)).isEqualTo(UNKNOWN);
        int rows = store.transactions.read(
                sql -> sql.fetchCount(REJECTED_REQUESTS, REJECTED_REQUESTS.OPERATION_KEY.eq(key)));
        assertThat(rows).isZero();
    }

    @Test
    void rejected_request_is_recorded_with_its_currency_code_in_upper_case() {
        rejected.record(request.key(), "order-1", 1_500L, "eur", UNKNOWN);

        assertThat(rejected.search(Scope.ALL, key))
                .map(RejectedRequest::amount)
                .containsExactly(new Money(1_500, "EUR"));
    }

    @Test
    void dismissed_request_cannot_be_resubmitted() {
        assertThat(dismiss()).as("a key that was never rejected").isFalse();
        reject(UNKNOWN);

        assertThat(List.of(dismiss(), dismiss())).containsExactly(true, false);

        assertThat(reject(UNKNOWN).code()).isEqualTo(RejectionCode.OPERATION_KEY_CANCELLED);
        assertThat(rejected.search(Scope.ALL, key)).isEmpty();
        assertThat(auditedActions()).containsExactly("dismiss_request");
        store.refundIntake.accept(request);
        assertThat(state()).isEqualTo(RefundState.CANCELLED);
    }

    @Test
    void dismissing_rejected_request_does_not_cancel_concurrently_accepted_refund() {
        reject(UNKNOWN);

        try (var accept = Paused.at(PausePoint.BEFORE_COMMIT, () -> store.refundIntake.accept(request))) {
            CompletableFuture<Boolean> dismissal =
                    CompletableFuture.supplyAsync(this::dismiss, Thread::startVirtualThread);
            Blocked.untilWaiting(store, dismissal, "%operation_keys%");

            assertThat(accept.goOn()).isInstanceOf(IntakeResult.Accepted.class);
            assertThat(dismissal.join()).isFalse();
        }
        assertThat(state()).isEqualTo(RefundState.READY);
        assertThat(auditedActions()).isEmpty();
    }

    @Test
    void list_of_rejected_requests_is_capped_per_error_code() {
        for (int i = 0; i < RejectedRequests.MAX_PER_CODE + 10; i++) {
            rejectForOtherCaller("key-" + i, "order-" + i, UNKNOWN);
        }
        rejectForOtherCaller("dollars", "order-1", MISMATCH);
        reject(UNKNOWN);

        assertThat(groupsOfOtherCaller())
                .extracting(Group::code, Group::count, Group::isFull)
                .containsExactly(
                        tuple("currency_mismatch", 1, false),
                        tuple("payment_unknown", RejectedRequests.MAX_PER_CODE, true));
        assertThat(rejected.list(Scope.ALL, otherCaller, "", "", 0).getFirst().operationKey())
                .isEqualTo("key-0");
        assertThat(rejected.search(Scope.ALL, key)).hasSize(1);
    }

    @Test
    void list_of_rejected_requests_is_capped_per_payment() {
        for (int i = 0; i < RejectedRequests.MAX_PER_PAYMENT + 10; i++) {
            rejectForOtherCaller("retry-" + i, "looping", UNKNOWN);
        }
        rejectForOtherCaller("real", "order-0098761", UNKNOWN);

        assertThat(groupsOfOtherCaller())
                .extracting(Group::count, Group::isFull)
                .containsExactly(tuple(RejectedRequests.MAX_PER_PAYMENT + 1, true));
        assertThat(List.of("REAL", "Order-0098761", "#98761"))
                .allSatisfy(text -> assertThat(rejected.search(Scope.ALL, text))
                        .map(RejectedRequest::operationKey)
                        .containsExactly("real"));
        assertThat(rejected.search(Scope.ALL, "8761")).isEmpty();
    }

    private Rejected reject(Rejected why) {
        return rejected.record(request.key(), request.paymentId(), 1_500L, "EUR", why);
    }

    private void rejectForOtherCaller(String operationKey, String paymentId, Rejected why) {
        var refund = new RefundKey(new Caller(otherCaller), new OperationKey(operationKey));
        assertThat(rejected.record(refund, paymentId, 1_500L, "EUR", why)).isEqualTo(why);
    }

    private List<Group> groupsOfOtherCaller() {
        return rejected.groups(Scope.ALL).stream()
                .filter(group -> group.caller().equals(otherCaller))
                .toList();
    }

    private boolean dismiss() {
        return store.cancels.dismissRejected(Scope.ALL, request.key(), "ann", "took a voucher");
    }

    private RefundState state() {
        return store.rows.job(store.rows.jobId(request.key())).getState();
    }

    private List<String> auditedActions() {
        return store.transactions.read(
                sql -> sql.fetchValues(OPERATOR_ACTIONS.ACTION, OPERATOR_ACTIONS.OPERATION_KEY.eq(key)));
    }
}
