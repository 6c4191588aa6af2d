package dev.refundfence.app.reviews;

import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.Scope;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.store.operations.PersonalContent;
import dev.refundfence.store.operations.PersonalContent.Answer;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import java.security.Principal;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Erases a payment's personal content on request. */
@RestController
class ErasureController {

    private final PersonalContent content;

    ErasureController(PersonalContent content) {
        this.content = content;
    }

    /**
     * The request for an erasure.
     *
     * @param reason Why, in at most 500 characters. It goes into the audit log, so name a ticket and not the person.
     */
    record ErasureBody(@Nullable String reason) {}

    /** {@code erasedRows}: how many rows still had their text. */
    record Erasure(int erasedRows) {}

    /**
     * Erases the reasons, metadata, providers' replies, operators' notes and uploaded lines of a payment. Amounts, ids and keys stay. It
     * cannot be undone, and is safe to repeat.
     */
    @PostMapping(path = "/operator/v1/payments/{scope}/{paymentId}/erase", produces = MediaType.APPLICATION_JSON_VALUE)
    Erasure erasePayment(
            @PathVariable String scope,
            @PathVariable String paymentId,
            @RequestBody(required = true) ErasureBody body,
            Principal operator) {
        String reason = ResolutionBody.text("reason", body.reason());
        // The database ignores trailing blanks, so an unvalidated id could match another payment.
        Answer answer = Scope.isValid(scope) && OperationKey.isValid(paymentId)
                ? content.erase(scope, paymentId, operator.getName(), reason)
                : new Answer.UnknownPayment();
        return switch (answer) {
            case Answer.Erased(int rows) -> new Erasure(rows);
            case Answer.UnknownPayment() ->
                throw new ProblemException(RequestProblem.NOT_FOUND, "there is no payment of this name");
            case Answer.InUse() ->
                throw new ProblemException(
                        OperatorProblem.PAYMENT_IN_USE,
                        "nothing was erased: the payment has an open refund, case, dispute or proposal, a returned refund that"
                                + " nobody has handled, or a line that waits in a batch; finish that, and erase again");
        };
    }
}
