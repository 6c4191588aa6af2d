package dev.refundfence.app.intake;

import dev.refundfence.core.Caller;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.PaymentIds;
import dev.refundfence.engine.books.CallerChargebacks;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.evidence.DisputeInbox;
import dev.refundfence.engine.intake.PaymentCorrections;
import dev.refundfence.engine.intake.RegistrationResult;
import dev.refundfence.engine.intake.Registrations;
import dev.refundfence.engine.report.RefundFilter;
import dev.refundfence.engine.report.RefundSearch;
import dev.refundfence.http.Created;
import dev.refundfence.http.OmittedButNeverNull;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.StrictJson;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.workflow.contract.PaymentRequest;
import dev.refundfence.workflow.contract.PaymentRequestValidator;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.security.Principal;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Registers, corrects and shows captured payments. */
@RestController
@RequestMapping("/v1/payments/{paymentId}")
@PreAuthorize("hasRole('CALLER')")
class PaymentsController {

    /** The most refunds shown with a payment. {@code GET /v1/refunds} lists all. */
    static final int MAX_REFUNDS_SHOWN = 100;

    private final Registrations registrations;
    private final PaymentCorrections corrections;
    private final Payments payments;
    private final RefundSearch refunds;
    private final DisputeInbox disputes;

    PaymentsController(
            Registrations registrations,
            PaymentCorrections corrections,
            Payments payments,
            RefundSearch refunds,
            DisputeInbox disputes) {
        this.registrations = registrations;
        this.corrections = corrections;
        this.payments = payments;
        this.refunds = refunds;
        this.disputes = disputes;
    }

    /**
     * The captured payment to register, so that it can be refunded.
     *
     * @param provider The provider's configured name.
     * @param providerAccount Your account at the provider that received the payment. If you provide it, it must match the configured
     *     account.
     * @param providerPaymentId The provider's ID for the payment. Our guide for each provider describes the format.
     * @param seller The seller account that holds the payment, such as {@code acct_…} for a Stripe Connect direct charge. Omit it for a
     *     payment on your own account.
     * @param capturedMinor The total amount captured so far. For providers that support it, you can omit this field and {@code currency},
     *     and we fetch both from the provider.
     * @param currency The ISO 4217 currency code, in upper or lower case.
     * @param earlierRefunds All refunds of this payment that were made outside this service, up to 500 (see docs/how-to/change-over.md).
     */
    @Schema(example = """
            {"provider":"ledger","provider_payment_id":"wallet-7/order-1001","captured_minor":4500,"currency":"TWD"}""")
    record PaymentBody(
            String provider,
            @Nullable String providerAccount,
            String providerPaymentId,
            @Nullable String seller,
            @Nullable Long capturedMinor,
            @Nullable String currency,
            @Nullable List<EarlierRefundBody> earlierRefunds) {

        PaymentRequest toRequest() {
            if (earlierRefunds != null && earlierRefunds.stream().anyMatch(Objects::isNull)) {
                throw StrictJson.invalid("earlier_refunds must be a list of objects");
            }
            List<EarlierRefund> earlier = earlierRefunds == null
                    ? null
                    : earlierRefunds.stream()
                            .map(EarlierRefundBody::toEarlierRefund)
                            .toList();
            return new PaymentRequest(
                    provider, providerAccount, providerPaymentId, seller, capturedMinor, currency, earlier);
        }
    }

    /**
     * A refund that was made by another system.
     *
     * @param amountMinor The refunded amount, in the payment's currency.
     * @param refundedAt When the refund was made: a date such as 2026-06-14, or a timestamp with an offset such as 2026-06-14T09:30:00Z.
     * @param providerRefundId The provider's ID for the refund. Required if we cannot look the refund up, as at Adyen. To import such a refund without its ID, use {@code unknown}.
     * @param operationKey The idempotency key that you used with the other system. A later request with this key returns this refund and
     *     pays nothing.
     * @param paidAnotherWay True if the customer was refunded without the provider, for example by bank transfer or voucher.
     */
    record EarlierRefundBody(
            long amountMinor,
            @Nullable String refundedAt,
            @Nullable String providerRefundId,
            @Nullable String operationKey,
            @Nullable Boolean paidAnotherWay) {

        EarlierRefund toEarlierRefund() {
            return new EarlierRefund(
                    amountMinor,
                    refundedAt == null ? null : parseRefundedAt(refundedAt),
                    providerRefundId,
                    operationKey,
                    paidAnotherWay);
        }

        private static Instant parseRefundedAt(String text) {
            try {
                return Instant.parse(text.contains("T") ? text : text + "T00:00:00Z");
            } catch (DateTimeParseException malformed) {
                throw StrictJson.invalid(
                        "earlier_refunds: refunded_at must look like 2026-06-14 or 2026-06-14T09:30:00Z, or be omitted");
            }
        }
    }

    /**
     * A request to mark a payment as disputed, to clear that mark, or to report a lost dispute.
     *
     * @param disputed Whether to treat the payment as disputed from now on. Setting false does not close a dispute that the provider
     *     reports as open.
     * @param lostDisputeId The ID of a dispute that you lost. The lost amount is no longer refundable. Use the provider's ID, so that the dispute counts once if the provider reports it too.
     * @param lostMinor The amount lost in the dispute. Defaults to the whole payment.
     * @param separateDispute True if the provider will not report this dispute. Needed only after the error {@code dispute_conflict}.
     */
    record DisputeBody(
            boolean disputed,
            @Nullable String lostDisputeId,
            @OmittedButNeverNull @Nullable Long lostMinor,
            @Nullable Boolean separateDispute) {}

    /**
     * Registers a captured payment under your own ID. The ID has 1 to 128 characters from {@code A-Z a-z 0-9 . _ : @ # -}; encode {@code #}
     * as {@code %23}. The request is safe to retry. Repeat it with a higher amount to register an additional capture, or with more
     * {@code earlier_refunds} to add them. Repeating it never lowers the amount or removes a refund. If the payment is already stored under
     * the provider's ID or an ID from an uploaded file, your ID is added to it. Your values then replace any that came only from a file.
     */
    @PutMapping
    @Operation(operationId = "registerPayment", summary = "Register a captured payment; safe to repeat")
    @ApiResponse(responseCode = "200", description = "Already registered, and now up to date")
    @ApiResponse(responseCode = "201", description = "Registered")
    ResponseEntity<PaymentResponse> register(
            Principal caller, @RequestBody PaymentBody body, @PathVariable String paymentId) {
        return toResponse(paymentId, registrations.register(parseOrThrow(caller.getName(), paymentId, body)));
    }

    /**
     * Corrects a payment that was registered with wrong values. You can change the provider's payment ID until a refund has been sent that
     * may have been paid. If the provider declined every send, wait for those refunds to finish first. You can change the provider and
     * currency until the provider accepts a refund, and the seller until the first send. You can always change the amount, but not to less
     * than has already been refunded. Open refunds keep their amounts, so first cancel any that are also wrong.
     */
    @PostMapping("/correction")
    @Operation(operationId = "correctPayment", summary = "Correct a payment that was registered with wrong values")
    ResponseEntity<PaymentResponse> correct(
            Principal caller, @RequestBody PaymentBody body, @PathVariable String paymentId) {
        if (body.earlierRefunds() != null) {
            throw StrictJson.invalid(
                    "earlier_refunds is not allowed in a correction; correct the payment first, then register"
                            + " the earlier refunds");
        }
        if (payments.find(new Caller(caller.getName()), requireValidId(paymentId))
                .isEmpty()) {
            throw notFound(paymentId);
        }
        return toResponse(paymentId, corrections.correct(parseOrThrow(caller.getName(), paymentId, body)));
    }

    private static ResponseEntity<PaymentResponse> toResponse(String paymentId, RegistrationResult answer) {
        return switch (answer) {
            case RegistrationResult.Registered r ->
                Created.at("/v1/payments/" + PaymentIds.toPathSegment(paymentId))
                        .body(PaymentResponse.of(paymentId, r.payment()));
            case RegistrationResult.AlreadyRegistered s ->
                ResponseEntity.ok(PaymentResponse.of(paymentId, s.payment()));
            case RegistrationResult.Rejected r -> throw IntakeProblem.of(r.code(), r.message());
        };
    }

    /**
     * Marks a payment as disputed, clears that mark, or reports a lost dispute (see docs/explanation/outflows.md). Refunds of a disputed
     * payment are accepted but put on hold.
     */
    @PostMapping("/dispute")
    @Operation(operationId = "reportDispute", summary = "Set or clear a payment's dispute, or report one as lost")
    PaymentResponse reportDispute(Principal sender, @RequestBody DisputeBody body, @PathVariable String paymentId) {
        Caller caller = new Caller(sender.getName());
        String id = body.lostDisputeId();
        Long minor = body.lostMinor();
        if (minor != null && (id == null || minor < 1 || minor > Money.MAX_MINOR)) {
            throw StrictJson.invalid("lost_minor must be from 1 to " + Money.MAX_MINOR + ", and needs lost_dispute_id");
        }
        if (id != null && !OperationKey.isValid(id)) {
            throw StrictJson.invalid("lost_dispute_id must be " + OperationKey.FORMAT_DESCRIPTION);
        }
        return PaymentResponse.of(
                paymentId,
                storeDispute(caller, requireValidId(paymentId), body).orElseThrow(() -> notFound(paymentId)));
    }

    private Optional<StoredPayment> storeDispute(Caller caller, String paymentId, DisputeBody body) {
        String id = body.lostDisputeId();
        if (id == null) {
            return disputes.setDisputed(caller, paymentId, body.disputed());
        }
        if (Boolean.TRUE.equals(body.separateDispute())) {
            return disputes.reportSeparateLoss(caller, paymentId, id, body.lostMinor(), body.disputed());
        }
        try {
            return disputes.reportLoss(caller, paymentId, id, body.lostMinor(), body.disputed());
        } catch (CallerChargebacks.ConflictException conflict) {
            throw new ProblemException(IntakeProblem.DISPUTE_CONFLICT, String.valueOf(conflict.getMessage()));
        }
    }

    /** Retrieves a payment with its balance and its most recent refunds. */
    @GetMapping
    @Operation(operationId = "getPayment", summary = "Get a payment with its balance and newest refunds")
    PaymentResponse show(Principal sender, @PathVariable String paymentId) {
        Caller caller = new Caller(sender.getName());
        StoredPayment stored =
                payments.find(caller, requireValidId(paymentId)).orElseThrow(() -> notFound(caller, paymentId));
        String storedId = stored.payment().paymentId();
        List<RefundResponse> newest = refunds
                .page(Scope.of(caller), RefundFilter.ofPayment(caller, storedId), null, MAX_REFUNDS_SHOWN)
                .items()
                .stream()
                .map(refund -> RefundResponse.of(refund, false))
                .toList();
        List<ExternalMoneyResponse> external = payments.externalMoney(caller, storedId, MAX_REFUNDS_SHOWN).stream()
                .map(ExternalMoneyResponse::of)
                .toList();
        return PaymentResponse.of(paymentId, stored, newest, external);
    }

    private static ValidPaymentRequest parseOrThrow(String caller, String paymentId, PaymentBody body) {
        return switch (PaymentRequestValidator.parse(caller, paymentId, body.toRequest())) {
            case PaymentRequestValidator.Parsed fine -> fine.request();
            case PaymentRequestValidator.Rejected wrong -> throw IntakeProblem.of(wrong.code(), wrong.message());
        };
    }

    // The database ignores trailing spaces, so an unvalidated ID could match another payment.
    private static String requireValidId(String paymentId) {
        if (!PaymentIds.isValid(paymentId)) {
            throw notFound(paymentId);
        }
        return paymentId;
    }

    private ProblemException notFound(Caller caller, String paymentId) {
        String ownId = payments.findOwnId(caller, paymentId);
        return ownId == null
                ? notFound(paymentId)
                : new ProblemException(
                        RequestProblem.NOT_FOUND,
                        paymentId + " is the provider's ID for your payment " + ownId + "; use " + ownId
                                + " in the path");
    }

    private static ProblemException notFound(String paymentId) {
        return new ProblemException(RequestProblem.NOT_FOUND, "no such payment: " + paymentId);
    }

    /**
     * A payment.
     *
     * @param paymentId Your ID for the payment, as given in the request.
     * @param firstPaymentId The ID under which the payment was stored before you registered it, if different. The payment's refunds and
     *     events then have this ID in {@code payment_id}, and your ID in {@code second_payment_id}.
     * @param provider The provider's name.
     * @param providerAccount The account at the provider that received the payment.
     * @param providerPaymentId The provider's ID for the payment.
     * @param seller The seller account that holds the payment. Absent for a payment on your own account.
     * @param currency The currency of all amounts in this payment.
     * @param capturedMinor The captured amount.
     * @param reservedMinor The total of the payment's open refunds.
     * @param refundedMinor The total paid by the payment's successful refunds, as last confirmed by the provider.
     * @param externalMinor The total that the customer received outside this service, such as chargebacks and dashboard refunds (see
     *     docs/explanation/outflows.md).
     * @param excessMinor The amount by which the reserved, refunded and external amounts together exceed the captured amount.
     * @param providerLimitMinor The maximum total that the provider can refund. Present only if it is less than the captured amount, for
     *     example because the customer paid partly with a voucher.
     * @param refundableMinor The refundable balance: the amount that can still be refunded.
     * @param disputed Whether you have marked the payment as disputed, or the provider reports an open dispute.
     * @param refunds The payment's 100 most recent refunds. Returned only by GET.
     * @param external The 100 most recent entries that make up {@code external_minor}. Returned only by GET.
     */
    record PaymentResponse(
            String paymentId,
            @Nullable String firstPaymentId,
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
            long refundableMinor,
            boolean disputed,
            @Nullable List<RefundResponse> refunds,
            @Nullable List<ExternalMoneyResponse> external) {

        static PaymentResponse of(String paymentId, StoredPayment stored) {
            return of(paymentId, stored, null, null);
        }

        static PaymentResponse of(
                String paymentId,
                StoredPayment stored,
                @Nullable List<RefundResponse> refunds,
                @Nullable List<ExternalMoneyResponse> external) {
            String storedId = stored.payment().paymentId();
            return new PaymentResponse(
                    paymentId,
                    storedId.equals(paymentId) ? null : storedId,
                    stored.payment().providerRef().provider(),
                    stored.payment().providerRef().account(),
                    stored.payment().providerRef().providerPaymentId(),
                    stored.payment().seller(),
                    stored.payment().captured().currency(),
                    stored.payment().captured().minor(),
                    stored.reservedMinor(),
                    stored.refundedMinor(),
                    stored.externalMinor(),
                    stored.excessMinor(),
                    stored.providerLimitMinor(),
                    stored.refundableMinor(),
                    stored.disputed(),
                    refunds,
                    external);
        }
    }

    /**
     * Money that the customer received outside this service, such as a chargeback or a refund from the provider's dashboard.
     *
     * @param kind One of {@code refund}, {@code dispute}, {@code transfer} (a manual payout) or {@code unexplained}.
     * @param reference An identifier, such as the provider's ID for the refund or dispute.
     * @param state One of {@code reported} (by a webhook, a file or one operator, but not yet confirmed), {@code confirmed} or
     *     {@code reversed}.
     * @param amountMinor The amount, if known.
     * @param currency The currency of the amount.
     * @param countedMinor The amount that this entry deducts from the payment's refundable balance.
     * @param source The source of this entry, such as {@code event}, {@code lookup}, {@code settlement} or {@code history} (your
     *     {@code earlier_refunds}).
     * @param since When this entry was deducted from the refundable balance.
     */
    record ExternalMoneyResponse(
            String kind,
            String reference,
            String state,
            @Nullable Long amountMinor,
            @Nullable String currency,
            long countedMinor,
            String source,
            @Nullable Instant since) {

        static ExternalMoneyResponse of(PaymentBooks.OutflowEntry entry) {
            Outflow outflow = entry.outflow();
            Money amount = outflow.amount();
            return new ExternalMoneyResponse(
                    outflow.kind().word(),
                    outflow.reference(),
                    outflow.state().word(),
                    amount == null ? null : amount.minor(),
                    amount == null ? null : amount.currency(),
                    entry.countedMinor(),
                    outflow.source().word(),
                    outflow.countedAt());
        }
    }
}
