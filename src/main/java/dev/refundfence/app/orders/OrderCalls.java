package dev.refundfence.app.orders;

import dev.refundfence.app.orders.PaymentsController.PaymentAnswer;
import dev.refundfence.app.orders.RefundsController.PageAnswer;
import dev.refundfence.http.CallProblem;
import dev.refundfence.http.DocumentedCall;
import dev.refundfence.http.ProblemCode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What the OpenAPI document says of the intake's calls. */
final class OrderCalls {

    private static final Map<String, String> ANSWERED = Map.of("200", "Answered");
    private static final Instant ASKED = Instant.parse("2026-12-01T09:30:00Z");
    private static final Instant DONE = Instant.parse("2026-12-01T09:30:02Z");

    private static final PaymentAnswer PAYMENT = new PaymentAnswer(
            "pay-1001", "ledger", "default", "wallet-7/order-1001", "TWD", 4500, 0, 1500, 0, 3000, false, null);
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

    static final List<DocumentedCall> ALL = List.of(
            new DocumentedCall(
                    "PaymentsController.register",
                    "Register a payment that was captured; the same again answers how it stands",
                    new PaymentsController.PaymentBody("ledger", null, "wallet-7/order-1001", 4500, "TWD"),
                    false,
                    PAYMENT,
                    Map.of("200", "Was there", "201", "Registered"),
                    codes(
                            OrderProblem.PROVIDER_UNKNOWN,
                            OrderProblem.CURRENCY_INVALID,
                            OrderProblem.AMOUNT_INVALID,
                            OrderProblem.PAYMENT_CONFLICT)),
            new DocumentedCall(
                    "PaymentsController.show",
                    "Look a payment up, with its balance and its newest refunds",
                    null,
                    false,
                    PAYMENT,
                    ANSWERED,
                    codes(CallProblem.NOT_FOUND)),
            new DocumentedCall(
                    "PaymentsController.dispute",
                    "Say that a payment is disputed, or no longer: while it is, nothing of it is refunded",
                    new PaymentsController.DisputeBody(true),
                    false,
                    PAYMENT,
                    ANSWERED,
                    codes(CallProblem.NOT_FOUND)),
            new DocumentedCall(
                    "RefundsController.ask",
                    "Ask for a refund, once for each Idempotency-Key and as often as you like",
                    new RefundsController.RefundBody("pay-1001", 1500, "TWD", "damaged on arrival", null, null),
                    true,
                    REFUND,
                    Map.of("200", "Was asked for before", "201", "Accepted"),
                    codes(
                            OrderProblem.OPERATION_KEY_CONFLICT,
                            OrderProblem.PAYMENT_UNKNOWN,
                            OrderProblem.CURRENCY_MISMATCH,
                            OrderProblem.PROVIDER_UNKNOWN,
                            OrderProblem.AMOUNT_INVALID,
                            OrderProblem.PAYMENT_DISPUTED,
                            OrderProblem.EXCEEDS_REFUNDABLE,
                            OrderProblem.DAILY_LIMIT_EXCEEDED)),
            new DocumentedCall(
                    "RefundsController.show",
                    "Look a refund up",
                    null,
                    false,
                    REFUND,
                    ANSWERED,
                    codes(CallProblem.NOT_FOUND)),
            new DocumentedCall(
                    "RefundsController.history",
                    "What happened to a refund: its states, its calls, and what was heard",
                    null,
                    false,
                    HISTORY,
                    ANSWERED,
                    codes(CallProblem.NOT_FOUND)),
            new DocumentedCall(
                    "RefundsController.list",
                    "List refunds, newest first, page by page",
                    null,
                    false,
                    new PageAnswer(List.of(REFUND), "4711"),
                    ANSWERED,
                    codes()),
            new DocumentedCall(
                    "RefundsController.cancel",
                    "Take a refund back that was never sent",
                    null,
                    false,
                    REFUND,
                    ANSWERED,
                    codes(
                            CallProblem.NOT_FOUND,
                            OrderProblem.ALREADY_BEGUN,
                            OrderProblem.ALREADY_CLOSED,
                            OrderProblem.IN_PROGRESS)));

    private OrderCalls() {}

    private static List<ProblemCode> codes(ProblemCode... own) {
        return Stream.concat(Stream.of(OrderProblem.RATE_LIMITED), Stream.of(own))
                .toList();
    }
}
