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
import dev.refundfence.engine.report.PaymentQueries;
import dev.refundfence.engine.report.PersonalContent;
import dev.refundfence.engine.report.PersonalContent.ErasureResult;
import dev.refundfence.engine.report.RefundDetails;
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

/** Shows operators the money paid back from a payment and the open questions about it, takes their decisions, and erases personal data. */
@RestController
@RequestMapping(path = "/operator/v1/payments/{caller}/{paymentId}", produces = MediaType.APPLICATION_JSON_VALUE)
class PaymentReviewController {

    private final PaymentQueries payments;
    private final ReviewService service;
    private final PersonalContent personalContent;
    private final Set<String> callers;

    PaymentReviewController(
            PaymentQueries payments,
            ReviewService service,
            PersonalContent personalContent,
            RefundsProperties properties) {
        this.callers = properties.callers().keySet();
        this.payments = payments;
        this.service = service;
        this.personalContent = personalContent;
    }

    /** {@code resolutions}: the operators' decisions about the payment itself rather than one of its refunds, the oldest first. */
    record PaymentResponse(
            Balance payment,
            List<RefundDetails.ResolutionRow> resolutions,
            @JsonUnwrapped ReviewStateResponse reviewState) {}

    /**
     * A payment's amounts in minor units. Reserved: unfinished refunds. Outside: paid back other than by our refunds, such as chargebacks.
     * Excess: by how much reserved, refunded and outside together exceed the captured amount. Seller: on whose account at the provider the
     * payment was made; null for the merchant's own. Second payment id: the caller's own id, if the payment got it later.
     * Provider limit: the most that the provider can refund in total, if that is less than it captured.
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

    /** Shows a payment with its balance, and the operators' decisions about the payment itself. */
    @GetMapping
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    PaymentResponse getPayment(@PathVariable String caller, @PathVariable String paymentId) {
        Subject.OfPayment payment = parsePaymentKey(caller, paymentId);
        // A decision is rejected unless it quotes the current version. So read the version first: one that is newer
        // than
        // the details would let an operator decide on a change that they have not seen.
        ReviewStateResponse reviewState = ReviewStateResponse.of(service.reviewStateOrThrow(payment));
        PaymentQueries.Details details =
                Objects.requireNonNull(payments.details(caller, payment.paymentId()), "payments are never deleted");
        return new PaymentResponse(Balance.of(details.stored()), details.resolutions(), reviewState);
    }

    /** Submits an operator's decision about a payment, such as recording a bank transfer. It may need a second operator's approval. */
    @PostMapping("/resolutions")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    @ResponseStatus(HttpStatus.CREATED)
    ResponseEntity<ReviewService.Outcome> resolvePayment(
            @PathVariable String caller,
            @PathVariable String paymentId,
            @RequestBody ResolutionBody body,
            Principal operator) {
        ReviewService.Outcome outcome = service.applyOrPropose(
                parsePaymentKey(caller, paymentId), body.requireKnownCaller(callers), operator.getName());
        return Created.at("/operator/v1/payments/" + caller + "/" + PaymentIds.toPathSegment(paymentId))
                .body(outcome);
    }

    /**
     * The request for an erasure.
     *
     * @param reason Why, in at most 500 characters. It goes into the audit log, so name a ticket and not the person.
     */
    record ErasureBody(@Nullable String reason) {}

    /** {@code erasedRows}: how many database rows still held personal text, which is now erased. */
    record Erasure(int erasedRows) {}

    /**
     * Erases the reasons, metadata, provider fields, providers' responses, operators' notes and uploaded lines of a payment. Amounts, ids and keys stay. It
     * cannot be undone, and is safe to repeat.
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
                throw new ProblemException(RequestProblem.NOT_FOUND, "there is no payment of this name");
            case ErasureResult.InUse() ->
                throw new ProblemException(
                        OperatorProblem.PAYMENT_IN_USE,
                        "nothing was erased: the payment has an open refund, case, dispute or proposal, an unpaid refund that"
                                + " nobody has handled, or a line that waits in a batch; finish that, and erase again");
        };
    }

    // The database ignores trailing blanks, so an unvalidated id could match another payment.
    private Subject.OfPayment parsePaymentKey(String caller, String paymentId) {
        if (!Caller.isValid(caller) || !PaymentIds.isValid(paymentId)) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "there is no payment of this name");
        }
        return new Subject.OfPayment(new Caller(caller), payments.storedId(caller, paymentId));
    }
}
