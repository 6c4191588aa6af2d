package dev.refundfence.app.intake;

import dev.refundfence.core.Caller;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.PaymentIds;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.inbox.DisputeInbox;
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
    private final Payments payments;
    private final RefundSearch refunds;
    private final DisputeInbox disputes;

    PaymentsController(Registrations registrations, Payments payments, RefundSearch refunds, DisputeInbox disputes) {
        this.registrations = registrations;
        this.payments = payments;
        this.refunds = refunds;
        this.disputes = disputes;
    }

    /**
     * The captured payment to register, so that it can be refunded.
     *
     * @param provider The provider's name in the settings.
     * @param providerAccount The provider's account that took the payment. If it is given, it must be the configured
     *     one.
     * @param providerPaymentId The provider's id of the payment, in the form that our documentation of that provider describes.
     * @param seller The seller's account that holds the payment, such as {@code acct_…} for a direct charge of Stripe Connect. Leave it out
     *     for a payment on your own account.
     * @param capturedMinor All that was captured so far. If our documentation of the provider allows it, omit this and the currency, and we
     *     ask the provider.
     * @param currency The ISO 4217 code, in upper or lower case.
     * @param earlierRefunds All its refunds that were not made through this service, at most 500 (see docs/how-to/change-over.md).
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
     * A refund that another system has made.
     *
     * @param amountMinor Its amount, in the payment's currency.
     * @param refundedAt When it was made: a day such as 2026-06-14, or a time with its offset such as 2026-06-14T09:30:00Z.
     * @param providerRefundId The provider's id of it.
     * @param operationKey The idempotency key under which you requested it from that system. A request under this key then gets this refund
     *     as its answer, and pays nothing.
     * @param paidAnotherWay True if the customer got it without the provider, such as by bank transfer or as a voucher.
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
                        "earlier_refunds: refunded_at must look like 2026-06-14 or 2026-06-14T09:30:00Z, or be left out");
            }
        }
    }

    /**
     * The body that sets or clears a dispute, and may report one as lost.
     *
     * @param disputed Whether you consider the payment disputed from now on. False does not end a dispute that the
     *     provider reports as open.
     * @param lostDisputeId The id of a dispute that was lost. Its amount is no longer refundable.
     * @param lostMinor The amount that this dispute took. Without it, the whole payment is lost.
     */
    record DisputeBody(
            boolean disputed,
            @Nullable String lostDisputeId,
            @OmittedButNeverNull @Nullable Long lostMinor) {}

    /**
     * Registers a captured payment. The id in the path is your own: 1 to 128 characters of {@code A-Z a-z 0-9 . _ : @ # -}, with
     * {@code #} encoded as {@code %23}. It is safe to repeat. A repeat with a higher amount registers a further capture, and one with
     * further earlier refunds adds those. A repeat never lowers the amount and never removes a refund. If the payment is stored under the
     * provider's id or a file's, it gets your id too, and your registration corrects what only a file has claimed.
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
     * Replaces a registration that was wrong. The provider's id of the payment can change until a refund was sent and may have paid,
     * so a payment whose sends were all rejected can still be corrected once those refunds have ended. The provider and the currency can
     * change until the provider has taken a refund, and the seller until the first send. The amount can always change, but not below
     * what was already paid back. Unfinished refunds keep their amounts, so first cancel any that is wrong too.
     */
    @PostMapping("/correction")
    @Operation(operationId = "correctPayment", summary = "Correct a payment that was registered wrongly")
    ResponseEntity<PaymentResponse> correct(
            Principal caller, @RequestBody PaymentBody body, @PathVariable String paymentId) {
        if (body.earlierRefunds() != null) {
            throw StrictJson.invalid("earlier_refunds: a correction takes none; register them after it");
        }
        if (payments.find(new Caller(caller.getName()), requireValidId(paymentId))
                .isEmpty()) {
            throw notFound(paymentId);
        }
        return toResponse(paymentId, registrations.correct(parseOrThrow(caller.getName(), paymentId, body)));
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
     * Sets or clears your mark that a payment is disputed, or reports a dispute as lost (see docs/explanation/disputes.md).
     * The refunds of a disputed payment are accepted and held.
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
                (id == null
                                ? disputes.setDisputed(caller, requireValidId(paymentId), body.disputed())
                                : disputes.reportLoss(caller, requireValidId(paymentId), id, minor, body.disputed()))
                        .orElseThrow(() -> notFound(paymentId)));
    }

    /** Shows a payment with its balance and its newest refunds. */
    @GetMapping
    @Operation(operationId = "getPayment", summary = "Get a payment with its balance and newest refunds")
    PaymentResponse show(Principal sender, @PathVariable String paymentId) {
        Caller caller = new Caller(sender.getName());
        StoredPayment stored =
                payments.find(caller, requireValidId(paymentId)).orElseThrow(() -> notFound(caller, paymentId));
        String storedId = stored.payment().paymentId();
        List<RefundResponse> newest =
                refunds.page(RefundFilter.ofPayment(caller, storedId), null, MAX_REFUNDS_SHOWN).items().stream()
                        .map(refund -> RefundResponse.of(refund, false))
                        .toList();
        List<ExternalMoneyResponse> outside = payments.externalMoney(caller, storedId, MAX_REFUNDS_SHOWN).stream()
                .map(ExternalMoneyResponse::of)
                .toList();
        return PaymentResponse.of(paymentId, stored, newest, outside);
    }

    private static ValidPaymentRequest parseOrThrow(String caller, String paymentId, PaymentBody body) {
        return switch (PaymentRequestValidator.parse(caller, paymentId, body.toRequest())) {
            case PaymentRequestValidator.Parsed fine -> fine.request();
            case PaymentRequestValidator.Rejected wrong -> throw IntakeProblem.of(wrong.code(), wrong.message());
        };
    }

    // The database ignores trailing blanks, so an unvalidated id could match another payment.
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
                        paymentId + " is the provider's id of your payment " + ownId + "; put " + ownId
                                + " in the path");
    }

    private static ProblemException notFound(String paymentId) {
        return new ProblemException(RequestProblem.NOT_FOUND, "this caller has no payment " + paymentId);
    }

    /**
     * A payment as its caller sees it.
     *
     * @param paymentId Your id of the payment, as in the request.
     * @param firstPaymentId The id under which it was stored before you registered it, if that differs. Its refunds and events have this
     *     id as {@code payment_id}, and yours as {@code second_payment_id}.
     * @param provider The provider's name.
     * @param providerAccount The provider's account that took it.
     * @param providerPaymentId The provider's id of it.
     * @param seller The seller's account that holds it. A payment on your own account has none.
     * @param currency The currency of all its amounts.
     * @param capturedMinor What was captured.
     * @param reservedMinor The sum of its unfinished refunds.
     * @param refundedMinor What its succeeded refunds have paid, as the provider last confirmed it.
     * @param externalMinor What the customer got back in other ways than this service's refunds, such as chargebacks (see
     *     docs/explanation/outflows.md).
     * @param excessMinor By how much the reserved, refunded and outside amounts together exceed what was captured.
     * @param providerLimitMinor The most that the provider can refund in total, if it has shown less than was captured, as for a payment
     *     that was partly paid with a voucher.
     * @param refundableMinor What can still be refunded.
     * @param disputed Whether you have marked it as disputed, or its provider reports an open dispute.
     * @param refunds Its newest 100 refunds. Only the response to GET has them.
     * @param outside The newest 100 money movements behind {@code external_minor}. Only the response to GET has them.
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
            @Nullable List<ExternalMoneyResponse> outside) {

        static PaymentResponse of(String paymentId, StoredPayment stored) {
            return of(paymentId, stored, null, null);
        }

        static PaymentResponse of(
                String paymentId,
                StoredPayment stored,
                @Nullable List<RefundResponse> refunds,
                @Nullable List<ExternalMoneyResponse> outside) {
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
                    outside);
        }
    }

    /**
     * Money that the customer got back in another way than this service's refunds, such as a chargeback or a dashboard refund.
     *
     * @param kind One of {@code refund}, {@code dispute}, {@code transfer} and {@code unexplained}.
     * @param reference What identifies it, such as the provider's id of the refund or dispute.
     * @param state One of {@code reported} (only a webhook, a file or one operator says so), {@code confirmed} and {@code reversed}.
     * @param amountMinor Its amount, once that is known.
     * @param currency The currency of that amount.
     * @param countedMinor By how much it lowers the payment's refundable amount.
     * @param source How we learned of it, such as {@code event}, {@code lookup}, {@code settlement} or {@code history} (your
     *     {@code earlier_refunds}).
     * @param since Since when it lowers the refundable amount.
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
