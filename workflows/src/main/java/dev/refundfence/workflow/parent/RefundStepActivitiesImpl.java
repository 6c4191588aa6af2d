package dev.refundfence.workflow.parent;

import static java.util.Objects.requireNonNull;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.Cancellation;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Takeover;
import dev.refundfence.refund.RejectionCode;
import io.temporal.failure.ApplicationErrorCategory;
import io.temporal.failure.ApplicationFailure;
import java.util.Arrays;
import java.util.Locale;

/** Runs the refund step's activities on the caller's worker. Temporal retries every exception of the client. Thread-safe. */
final class RefundStepActivitiesImpl implements RefundStepActivities {

    private final RefundClient client;

    RefundStepActivitiesImpl(RefundClient client) {
        this.client = client;
    }

    @Override
    public Requested request(NewRefund refund) {
        return switch (client.request(refund)) {
            case Acceptance.Accepted _, Acceptance.AlreadyAccepted _ -> Requested.STORED;
            case Acceptance.Conflict(String message) -> new Requested(new RefundStepOutcome.KeyReused(message));
            case Acceptance.Rejected rejected -> confirmRejection(refund, rejected);
            case Acceptance.Deferred(String code, String message) ->
                throw retryLater(code, message, ApplicationErrorCategory.UNSPECIFIED);
        };
    }

    /** After a rejection, the caller may pay the customer another way. So first check that the key has no refund that pays too. */
    private Requested confirmRejection(NewRefund refund, Acceptance.Rejected rejected) {
        if (isStoredAsFailedRefund(rejected.code())) {
            return Requested.STORED;
        }
        Refund stored = client.status(refund.key()).orElse(null);
        if (stored == null) {
            return new Requested(
                    rejected.code().equals(RejectionCode.OPERATION_KEY_CANCELLED.word())
                            ? cancelled(rejected.wasTakenOver())
                            : new RefundStepOutcome.Rejected(rejected.code(), rejected.message()));
        }
        return stored.request().hasSamePaymentAndAmount(refund)
                ? Requested.STORED
                : new Requested(new RefundStepOutcome.KeyReused("the key was already used for " + stored.request()
                        + ". This request is also invalid: " + rejected.message()));
    }

    private static RefundStepOutcome cancelled(boolean wasTakenOver) {
        return wasTakenOver ? new RefundStepOutcome.TakenOver() : new RefundStepOutcome.Cancelled();
    }

    private static boolean isStoredAsFailedRefund(String code) {
        return Arrays.stream(RejectionCode.values())
                .anyMatch(
                        known -> known.isStoredAsFailedRefund() && known.word().equals(code));
    }

    @Override
    public Requested withdraw(NewRefund refund) {
        if (client.status(refund.key()).isEmpty()) {
            var _ = client.cancel(refund.key());
        }
        // The key is now cancelled or has a refund, so this request cannot pay anything. It shows whether the key was
        // reused, and ends a run that still holds the first request because the provider is down.
        return request(refund);
    }

    @Override
    public void cancel(String key) {
        // Cancelling a key that a restore has lost would succeed, although its refund may have been paid.
        boolean isOpen =
                client.status(key).filter(refund -> !refund.state().isClosed()).isPresent();
        if (isOpen && client.cancel(key) == Cancellation.IN_PROGRESS) {
            throw retryLater(
                    "in_progress", "refund " + key + " cannot be cancelled yet", ApplicationErrorCategory.BENIGN);
        }
    }

    @Override
    public RefundStepOutcome awaitOutcome(String key) {
        Refund refund = client.status(key).orElse(null);
        if (refund == null) {
            return new RefundStepOutcome.Lost("refund " + key
                    + " was accepted, but Refund Fence no longer has it, probably because its database was restored."
                    + " It may have been paid or cancelled, so ask an operator before you request it again");
        }
        return switch (refund.state()) {
            case SUCCEEDED ->
                new RefundStepOutcome.Succeeded(requireNonNull(refund.paidAmount()), refund.providerRefundId());
            case PAID_ANOTHER_WAY -> new RefundStepOutcome.PaidAnotherWay(refund.failureCode());
            case FAILED -> new RefundStepOutcome.Failed(refund.failureCode(), refund.refundable());
            case RETURNED -> new RefundStepOutcome.Returned();
            case CANCELLED -> cancelled(Takeover.CODE.equals(refund.failureCode()));
            case READY, RUNNING, MANUAL_REVIEW, UNKNOWN ->
                throw retryLater(
                        "not_finished",
                        "refund " + key + " is not finished yet; its state is "
                                + refund.state().name().toLowerCase(Locale.ROOT)
                                + (refund.waitReason() == null ? "" : " (" + refund.waitReason() + ")"),
                        ApplicationErrorCategory.BENIGN);
        };
    }

    /** The SDK neither logs a benign failure as a warning nor counts it in its metrics. */
    private static ApplicationFailure retryLater(String code, String message, ApplicationErrorCategory category) {
        ApplicationFailure failure = ApplicationFailure.newBuilder()
                .setType(code)
                .setMessage(message)
                .setCategory(category)
                .build();
        // In Temporal's UI, a stack trace would push the message off the screen.
        failure.setStackTrace(new StackTraceElement[0]);
        return failure;
    }
}
