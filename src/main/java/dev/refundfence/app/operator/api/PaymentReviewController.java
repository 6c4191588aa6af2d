package dev.refundfence.app.operator.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.Caller;
import dev.refundfence.core.PaymentIds;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.report.PaymentQueries;
import dev.refundfence.engine.report.PersonalDataEraser;
import dev.refundfence.engine.report.PersonalDataEraser.ErasureResult;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.http.Created;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import java.security.Principal;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** The operator API for payments: shows a payment's refunds, chargebacks and open cases, accepts decisions, and erases personal data. */
@RestController
@RequestMapping(path = "/operator/v1/payments/{caller}/{paymentId}", produces = MediaType.APPLICATION_JSON_VALUE)
class PaymentReviewController {

    private final PaymentQueries payments;
    private final ReviewService service;
    private final PersonalDataEraser personalContent;
    private final Set<String> callers;

    PaymentReviewController(
            PaymentQueries payments,
            ReviewService service,
            PersonalDataEraser personalContent,
            RefundsProperties properties) {
        this.callers = properties.callers().keySet();
        this.payments = payments;
        this.service = service;
        this.personalContent = personalContent;
    }

    /**
     * A payment, with the information that an operator needs to make a decision.
     *
     * @param resolutions Operators' decisions about the payment itself, oldest first. Decisions about its refunds are not included.
     */
    record PaymentResponse(
            Balance payment,
            List<RefundHistoryResponse.ResolutionRow> resolutions,
            @JsonUnwrapped ReviewStateResponse reviewState) {}

    /**
     * A payment and its balance. Amounts are in minor units.
     *
     * @param secondPaymentId The caller's own ID, if the payment was first stored under another ID.
     * @param seller The seller account that holds the payment. Null for a payment on your own account.
     * @param reservedMinor The total of the payment's open refunds.
     * @param externalMinor The total that the customer received outside this service, such as chargebacks.
     * @param excessMinor The amount by which the reserved, refunded and external amounts together exceed the captured amount.
     * @param providerLimitMinor The maximum total that the provider can refund, if that is less than the captured amount.
     */
    record Balance(
            String caller,
            String paymentId,
            @Nullable String secondPaymentId,
            String provider,
            String providerAccount,
            String providerPaymentId,
            @Nullable String seller,
            String currency,
            long capturedMinor,
            long reservedMinor,
            long refundedMinor,
            long externalMinor,
            long excessMinor,
            @Nullable Long providerLimitMinor,
            long refundableMinor) {

        static Balance of(StoredPayment stored) {
            Payment payment = stored.payment();
            return new Balance(
                    payment.caller().value(),
                    payment.paymentId(),
                    stored.secondId(),
                    payment.providerRef().provider(),
                    payment.providerRef().account(),
                    payment.providerRef().providerPaymentId(),
                    payment.seller(),
                    payment.captured().currency(),
                    payment.captured().minor(),
                    stored.reservedMinor(),
                    stored.refundedMinor(),
                    stored.externalMinor(),
                    stored.excessMinor(),
                    stored.providerLimitMinor(),
                    stored.refundableMinor());
        }
    }

    /** Retrieves a payment with its balance and the operators' decisions about it. */
    @GetMapping
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    PaymentResponse getPayment(Scope scope, @PathVariable String caller, @PathVariable String paymentId) {
        Subject.OfPayment payment = parsePaymentKey(caller, paymentId);
        // Read the version before the details. A decision must include the current version, so a version that is newer
        // than the details would let an operator decide without having seen the latest change.
        ReviewStateResponse reviewState = ReviewStateResponse.of(service.reviewStateOrThrow(scope, payment));
        PaymentQueries.Details details = Objects.requireNonNull(
                payments.details(scope, caller, payment.paymentId()), "payments are never deleted");
        return new PaymentResponse(
                Balance.of(details.stored()),
                details.resolutions().stream()
                        .map(RefundHistoryResponse.ResolutionRow::of)
                        .toList(),
                reviewState);
    }

    /** Submits an operator's decision about a payment, such as recording a manual payout. It may need a second operator's approval. */
    @PostMapping("/resolutions")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    @ResponseStatus(HttpStatus.CREATED)
    ResponseEntity<ReviewService.Outcome> resolvePayment(
            Scope scope,
            @PathVariable String caller,
            @PathVariable String paymentId,
            @RequestBody ResolutionBody body,
            Principal operator) {
        ReviewService.Outcome outcome = service.applyOrPropose(
                scope, parsePaymentKey(caller, paymentId), body.requireKnownCaller(callers), operator.getName());
        return Created.at("/operator/v1/payments/" + caller + "/" + PaymentIds.toPathSegment(paymentId))
                .body(outcome);
    }

    /**
     * A request to erase a payment's personal data.
     *
     * @param reason The reason, up to 500 characters. It is stored in the audit log, so refer to a ticket instead of naming the customer.
     */
    record ErasureBody(@Nullable String reason) {}

    /**
     * The result of erasing a payment's personal data.
     *
     * @param erasedRows The number of database rows from which personal data was erased.
     */
    record Erasure(int erasedRows) {}

    /**
     * Erases a payment's reasons, metadata, provider fields, provider responses, operator notes and uploaded lines. Amounts, IDs and keys
     * are kept. The request cannot be undone, and is safe to retry.
     */
    @PostMapping("/erase")
    @PreAuthorize("hasRole('APPROVER')")
    Erasure erasePayment(
            @PathVariable String caller,
            @PathVariable String paymentId,
            @RequestBody ErasureBody body,
            Principal operator) {
        String reason = ResolutionBody.requireText("reason", body.reason());
        Subject.OfPayment payment = parsePaymentKey(caller, paymentId);
        return switch (personalContent.erase(
                payment.caller().value(), payment.paymentId(), operator.getName(), reason)) {
            case ErasureResult.Erased(int rows) -> new Erasure(rows);
            case ErasureResult.UnknownPayment() ->
                throw new ProblemException(RequestProblem.NOT_FOUND, "no such payment");
            case ErasureResult.InUse() ->
                throw new ProblemException(
                        OperatorProblem.PAYMENT_IN_USE,
                        "nothing was erased: the payment has an open refund, case, dispute or proposal, an unpaid refund that has"
                                + " not been handled, or a line waiting in a batch. Resolve it, then try again");
        };
    }

    // The database ignores trailing spaces, so an unvalidated ID could match another payment.
    private Subject.OfPayment parsePaymentKey(String caller, String paymentId) {
        if (!Caller.isValid(caller) || !PaymentIds.isValid(paymentId)) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "no such payment");
        }
        return new Subject.OfPayment(new Caller(caller), payments.storedId(caller, paymentId));
    }
}
