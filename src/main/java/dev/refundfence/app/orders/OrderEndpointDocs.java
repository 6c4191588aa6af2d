package dev.refundfence.app.orders;

import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.orders.PaymentsController.PaymentAnswer;
import dev.refundfence.app.orders.RefundsController.PageAnswer;
import dev.refundfence.http.EndpointDoc;
import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.RequestProblem;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Describes the intake's operations for the OpenAPI document. */
final class OrderEndpointDocs {

    private static final Map<String, String> ANSWERED = Map.of("200", "Answered");
    private static final Instant ASKED = Instant.parse("2026-12-01T09:30:00Z");
    private static final Instant DONE = Instant.parse("2026-12-01T09:30:02Z");

    private static final PaymentAnswer PAYMENT = new PaymentAnswer(
            "pay-1001",
            "ledger",
            "default",
            "wallet-7/order-1001",
            "TWD",
            4500,
            0,
            0,
            1500,
            0,
            3000,
            false,
            null,
            null);
    private static final RefundAnswer REFUND = new RefundAnswer(
            "refund-7731",
            "web-shop",
            "pay-1001",
            "ledger",
            1500,
            1500L,
            null,
            "TWD",
            "succeeded",
            null,
            1,
            null,
            null,
            null,
            "gq3dcmbsgu4tqnrzgi2dmobr",
            "gq3dcmbsgu4tqnrzgi2dmobr",
            null,
            ASKED,
            null,
            ASKED,
            DONE,
            DONE,
            false,
            "refund/web-shop/refund-7731");
    private static final HistoryAnswer HISTORY = new HistoryAnswer(
            List.of(new HistoryAnswer.Transition("running", "succeeded", 1, "completed", DONE)),
            List.of(new HistoryAnswer.Attempt(1, "send", ASKED, ASKED, "succeeded", DONE, "completed")),
            List.of(new HistoryAnswer.Observation(
                    "send", 1L, "succeeded", "gq3dcmbsgu4tqnrzgi2dmobr", "OK", 1500L, "TWD", true, DONE)));

    static final List<EndpointDoc> ALL = List.of(
            new EndpointDoc(
                    "PaymentsController.register",
                    "Register a captured payment; repeating the request returns its current state",
                    new PaymentsController.PaymentBody("ledger", null, "wallet-7/order-1001", 4500, "TWD"),
                    false,
                    PAYMENT,
                    Map.of("200", "Already registered", "201", "Registered"),
                    codes(
                            OrderProblem.PROVIDER_UNKNOWN,
                            OrderProblem.CURRENCY_INVALID,
                            OrderProblem.AMOUNT_INVALID,
                            OrderProblem.PAYMENT_CONFLICT)),
            new EndpointDoc(
                    "PaymentsController.show",
                    "Get a payment with its balance and its newest refunds",
                    null,
                    false,
                    PAYMENT,
                    ANSWERED,
                    codes(RequestProblem.NOT_FOUND)),
            new EndpointDoc(
                    "PaymentsController.dispute",
                    "Set or clear a payment's dispute, or report one as lost; a disputed payment is not refunded",
                    new PaymentsController.DisputeBody(true, null, null),
                    false,
                    PAYMENT,
                    ANSWERED,
                    codes(RequestProblem.NOT_FOUND)),
            new EndpointDoc(
                    "RefundsController.ask",
                    "Request a refund; safe to repeat with the same Idempotency-Key",
                    new RefundsController.RefundBody("pay-1001", 1500, "TWD", "damaged on arrival", null),
                    true,
                    REFUND,
                    Map.of("200", "Already accepted", "201", "Accepted"),
                    codes(
                            OrderProblem.OPERATION_KEY_CONFLICT,
                            OrderProblem.PAYMENT_UNKNOWN,
                            OrderProblem.CURRENCY_MISMATCH,
                            OrderProblem.PROVIDER_UNKNOWN,
                            OrderProblem.AMOUNT_INVALID,
                            OrderProblem.PAYMENT_DISPUTED,
                            OrderProblem.EXCEEDS_REFUNDABLE,
                            OrderProblem.BALANCE_UNDECIDED,
                            OrderProblem.DAILY_LIMIT_EXCEEDED)),
            new EndpointDoc(
                    "RefundsController.show",
                    "Get a refund",
                    null,
                    false,
                    REFUND,
                    ANSWERED,
                    codes(RequestProblem.NOT_FOUND)),
            new EndpointDoc(
                    "RefundsController.history",
                    "Get a refund's state changes, provider calls and evidence",
                    null,
                    false,
                    HISTORY,
                    ANSWERED,
                    codes(RequestProblem.NOT_FOUND)),
            new EndpointDoc(
                    "RefundsController.list",
                    "List refunds, newest first, page by page",
                    null,
                    false,
                    new PageAnswer(List.of(REFUND), "4711"),
                    ANSWERED,
                    codes()),
            new EndpointDoc(
                    "RefundsController.cancel",
                    "Cancel a refund that was never sent",
                    null,
                    false,
                    REFUND,
                    ANSWERED,
                    codes(
                            RequestProblem.NOT_FOUND,
                            OrderProblem.ALREADY_BEGUN,
                            OrderProblem.ALREADY_CLOSED,
                            OrderProblem.IN_PROGRESS)));

    private OrderEndpointDocs() {}

    private static List<ProblemCode> codes(ProblemCode... own) {
        return Stream.concat(
                        Stream.<ProblemCode>of(OrderProblem.RATE_LIMITED, Bulkhead.Refusal.TOO_MANY_AT_ONCE),
                        Stream.of(own))
                .toList();
    }
}
