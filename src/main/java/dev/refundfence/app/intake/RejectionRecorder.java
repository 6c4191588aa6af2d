package dev.refundfence.app.intake;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.SignedRequestFilter;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Lists rejected refund requests in the inbox, because a caller may ignore our response and never pay its customer. Each method returns the
 * error to respond with. That is a different one if the key has been cancelled. Thread-safe.
 */
@Component
class RejectionRecorder {

    private final RejectedRequests rejectedRequests;

    RejectionRecorder(RejectedRequests rejectedRequests) {
        this.rejectedRequests = rejectedRequests;
    }

    ProblemException record(RefundRequest request, IntakeResult.Rejected rejected) {
        RefundKey key = RefundRequestValidator.keyIfValid(request);
        IntakeResult.Rejected answer = key == null
                ? rejected
                : rejectedRequests.record(
                        key, request.paymentId(), request.amountMinor(), request.currency(), rejected);
        return IntakeProblem.of(answer);
    }

    /** For a request whose body could not be parsed, for example for an amount of 30.5. */
    ProblemException recordMalformed(RefundKey key, HttpServletRequest http, ProblemException problem) {
        // The parser's message is not stored, because it may quote personal data.
        var malformed = new IntakeResult.Rejected(
                RejectionCode.BODY_INVALID,
                "body: the JSON is invalid, or a field is missing, unknown or of the wrong type; the HTTP response had the details");
        IntakeResult.Rejected answer = rejectedRequests.record(key, paymentIdIfReadable(http), null, null, malformed);
        return answer.code() == RejectionCode.OPERATION_KEY_CANCELLED ? IntakeProblem.of(answer) : problem;
    }

    private static @Nullable String paymentIdIfReadable(HttpServletRequest http) {
        try {
            byte[] body = (byte[]) http.getAttribute(SignedRequestFilter.BODY_ATTRIBUTE);
            return JsonMapper.shared().readTree(body).path("payment_id").asString("");
        } catch (JacksonException notJson) {
            return null;
        }
    }
}
