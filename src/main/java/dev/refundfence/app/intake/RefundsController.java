package dev.refundfence.app.intake;

import static dev.refundfence.http.IdempotencyKeyCheck.IDEMPOTENCY_KEY;

import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.PaymentIds;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Takeover;
import dev.refundfence.engine.Refunds;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.report.QueuePositions;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.engine.report.RefundSearch;
import dev.refundfence.http.Created;
import dev.refundfence.http.OmittedButNeverNull;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.ProblemWriter;
import dev.refundfence.http.RequestNonce;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.StrictJson;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.Valid;
import java.io.IOException;
import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The refund API. Requests are idempotent, and a caller sees only its own refunds. A request is only stored, and a background loop starts
 * the workflow. With {@code Prefer: wait}, the response then waits for the provider's first response.
 */
@RestController
@RequestMapping("/v1/refunds")
@PreAuthorize("hasRole('CALLER')")
class RefundsController {

    private static final String WAIT_WANTED = "Send wait=N to wait up to N seconds for the provider's first response."
            + " If the time runs out, the response shows the refund as it was accepted. Other preferences are ignored.";
    private static final String BODY_WAS_PARSED = "refundfence.refundBodyWasParsed";
    private static final String WAIT_APPLIED = "wait=N, if the request was allowed to wait for up to N seconds";

    private final Refunds refunds;
    private final RejectionRecorder rejections;
    private final RefundQueries queries;
    private final RefundSearch search;
    private final QueuePositions queuePositions;
    private final WaitingRequests waiting;

    RefundsController(
            Refunds refunds,
            RejectionRecorder rejections,
            RefundQueries queries,
            RefundSearch search,
            QueuePositions queuePositions,
            WaitingRequests waiting) {
        this.refunds = refunds;
        this.rejections = rejections;
        this.queries = queries;
        this.search = search;
        this.queuePositions = queuePositions;
        this.waiting = waiting;
    }

    /**
     * The body of a refund request. The operation key is in the {@code Idempotency-Key} header.
     *
     * @param paymentId Your ID for the payment. Optional if you provide {@code payment}, in which case it defaults to the provider's
     *     payment ID.
     * @param payment A payment to register before refunding it. Omit it if the payment is already registered.
     * @param amountMinor The amount to refund. Required unless {@code all} is true.
     * @param all Set to true, instead of providing {@code amount_minor}, to refund the entire refundable balance. The response includes the
     *     amount.
     * @param seenRefundableMinor The {@code refundable_minor} that you last saw on the payment. If the current balance differs, a new
     *     request is rejected with {@code balance_changed}. A retry of an accepted request is not affected.
     * @param currency The payment's currency.
     * @param reason Your reason for the refund. The customer may see it if the send-reason setting is enabled for the provider. If a retry
     *     has a different reason, the first reason is kept.
     * @param metadata Your own key-value pairs, with string values. If the send-metadata setting is enabled for the provider, they are sent
     *     to the provider, and a retry must have the same metadata. Otherwise the first request's metadata is kept.
     * @param providerFields Provider-specific fields, such as Stripe's {@code reverse_transfer}. Our guide for each provider lists them. A
     *     retry must have the same fields.
     * @param bulk Set to true for a low-priority refund. When the provider's rate limit is reached, other refunds are sent first. Bulk
     *     refunds can use only 90% of your daily limit. Defaults to false. The first request's value is kept.
     */
    @Schema(example = """
            {"payment_id":"pay-1001","amount_minor":1500,"currency":"TWD"}""")
    record RefundBody(
            @Nullable String paymentId,
            PaymentsController.@Nullable PaymentBody payment,
            @Nullable Long amountMinor,
            @Nullable Boolean all,
            @OmittedButNeverNull @Nullable Long seenRefundableMinor,
            String currency,
            @Nullable String reason,
            @Nullable Map<String, String> metadata,
            @Nullable Map<String, Object> providerFields,
            @Nullable Boolean bulk) {}

    /**
     * Requests a refund. The request is safe to retry with the same idempotency key: a retry returns the existing refund with
     * {@code replayed} set to true.
     */
    @PostMapping
    @Operation(operationId = "requestRefund", summary = "Request a refund; safe to repeat with the same key")
    @ApiResponse(
            responseCode = "200",
            description = "Already accepted",
            headers =
                    @Header(
                            name = WaitPreference.PREFERENCE_APPLIED,
                            description = WAIT_APPLIED,
                            schema = @Schema(type = "string")))
    @ApiResponse(
            responseCode = "201",
            description = "Accepted",
            headers =
                    @Header(
                            name = WaitPreference.PREFERENCE_APPLIED,
                            description = WAIT_APPLIED,
                            schema = @Schema(type = "string")))
    ResponseEntity<RefundResponse> requestRefund(
            Principal caller,
            @RequestAttribute(name = RequestNonce.ATTRIBUTE, required = false) @Nullable RequestNonce nonce,
            @RequestHeader(IDEMPOTENCY_KEY) String key,
            @Parameter(description = WAIT_WANTED, example = "wait=10")
                    @RequestHeader(name = WaitPreference.PREFER, required = false)
                    @Nullable
                    String prefer,
            HttpServletRequest http,
            @RequestBody RefundBody body) {
        Duration wait = WaitPreference.parse(prefer);
        PaymentsController.PaymentBody payment = body.payment();
        String paymentId = body.paymentId() == null && payment != null ? payment.providerPaymentId() : body.paymentId();
        if (paymentId == null || (body.paymentId() == null && !PaymentIds.isValid(paymentId))) {
            throw StrictJson.invalid("payment_id is missing: provide your ID for the payment, which must be "
                    + PaymentIds.FORMAT_DESCRIPTION);
        }
        if (body.amountMinor() == null && !Boolean.TRUE.equals(body.all())) {
            throw StrictJson.invalid("amount_minor is missing: provide the amount, or set all to true");
        }
        http.setAttribute(BODY_WAS_PARSED, true);
        var request = new RefundRequest(
                caller.getName(),
                key,
                paymentId,
                Objects.requireNonNullElse(body.amountMinor(), 0L),
                body.currency(),
                body.reason(),
                body.metadata(),
                Boolean.TRUE.equals(body.bulk()),
                payment == null ? null : payment.toRequest(),
                body.all(),
                body.seenRefundableMinor(),
                body.providerFields());
        RefundResponse answer = accept(request, nonce);
        ResponseEntity.BodyBuilder response =
                answer.replayed() ? ResponseEntity.ok() : Created.at("/v1/refunds/" + key);
        // The request no longer needs the database, so release its permit for the caller's other requests.
        Bulkhead.releaseForRequest(http);
        WaitingRequests.Result waited = waiting.await(parseKey(caller.getName(), key), wait);
        return waited == null
                ? response.body(answer)
                : response.header(WaitPreference.PREFERENCE_APPLIED, WaitPreference.format(waited.limit()))
                        .body(waited.refund()
                                .map(now -> RefundResponse.of(now, answer.replayed()))
                                .orElse(answer));
    }

    /**
     * Stores the refund, or returns the one already stored under its idempotency key. Uses up the nonce in either case.
     */
    private RefundResponse accept(RefundRequest refundRequest, @Nullable RequestNonce nonce) {
        ValidRefundRequest request = switch (RefundRequestValidator.parse(refundRequest)) {
            case RefundRequestValidator.Parsed fine -> fine.request();
            case RefundRequestValidator.Rejected wrong -> {
                if (nonce != null) {
                    nonce.recordOrReject();
                }
                throw rejections.record(refundRequest, new IntakeResult.Rejected(wrong.code(), wrong.message()));
            }
        };
        return switch (refunds.request(request, new RequestSource.Http(nonce == null ? null : new NonceStep(nonce)))) {
            case IntakeResult.Accepted accepted -> RefundResponse.ofNewlyAccepted(request, accepted);
            case IntakeResult.AlreadyAccepted before -> loadResponse(request.key(), true);
            case IntakeResult.Rejected rejected -> throw rejections.record(refundRequest, rejected);
            case IntakeResult.Conflict conflict ->
                throw new ProblemException(IntakeProblem.OPERATION_KEY_CONFLICT, conflict.message());
        };
    }

    /** Writes the error response. First records a refund request whose body could not be parsed, for example for an amount of 30.5. */
    @ExceptionHandler
    void recordMalformedBody(ProblemException problem, HttpServletRequest http, HttpServletResponse response)
            throws IOException {
        // Only a refund request has a body here, and its caller and key are checked before that is parsed.
        if (problem.code().equals(RequestProblem.BODY_INVALID.word()) && http.getAttribute(BODY_WAS_PARSED) == null) {
            RefundKey key = parseKey(http.getUserPrincipal().getName(), http.getHeader(IDEMPOTENCY_KEY));
            ProblemWriter.write(response, rejections.recordMalformed(key, http, problem));
            return;
        }
        ProblemWriter.write(response, problem);
    }

    /** Retrieves a refund. If the refund is waiting to be sent, the response includes its queue position. */
    @GetMapping("/{operationKey}")
    @Operation(operationId = "getRefund", summary = "Get a refund")
    RefundResponse show(Principal caller, @PathVariable String operationKey) {
        RefundKey key = parseKey(caller.getName(), operationKey);
        RefundQueries.RefundWithExtras found = orNotFound(queries.find(Scope.of(key.caller()), key), operationKey);
        return RefundResponse.of(found, false, queuePositions.find(found.refund()));
    }

    /** Retrieves a refund's state changes, its provider calls, and the provider's reports about it. */
    @GetMapping("/{operationKey}/history")
    @Operation(operationId = "getRefundHistory", summary = "Get a refund's state changes, calls and evidence")
    HistoryResponse showHistory(Principal caller, @PathVariable String operationKey) {
        RefundKey key = parseKey(caller.getName(), operationKey);
        RefundDetails details = queries.details(Scope.of(key.caller()), key);
        return HistoryResponse.of(orNotFound(details, operationKey));
    }

    /** Lists refunds, newest first. */
    @GetMapping
    @Operation(operationId = "listRefunds", summary = "List refunds, newest first")
    RefundPage list(Principal caller, @Valid @ParameterObject RefundListParameters query) {
        RefundSearch.Page found = search.page(
                Scope.of(new Caller(caller.getName())),
                query.toFilter(caller.getName()),
                query.parseCursor(),
                query.pageSize());
        return new RefundPage(
                found.items().stream()
                        .map(refund -> RefundResponse.of(refund, false))
                        .toList(),
                found.next() == null ? null : found.next().text());
    }

    /**
     * Cancels a refund, provided that it cannot have been paid yet. If the refund request has not arrived yet, the key is cancelled in
     * advance: the late request gets the state {@code cancelled} and is never paid. If the key belongs to a line in a batch, that line is
     * cancelled.
     */
    @PostMapping("/{operationKey}/cancel")
    @Operation(operationId = "cancelRefund", summary = "Cancel a refund that cannot have been paid")
    CancelResponse cancel(Principal caller, @PathVariable String operationKey) {
        RefundKey key = parseKey(caller.getName(), operationKey);
        return switch (refunds.cancel(key, Canceller.SHOP)) {
            case CancellationResult.Cancelled cancelled -> toCancelResponse(key, null);
            case CancellationResult.CancelledBeforeRequest tombstone ->
                toCancelResponse(key, tombstone.isTakenOver() ? Takeover.CODE : null);
            case CancellationResult.AlreadySent begun ->
                throw new ProblemException(
                        IntakeProblem.ALREADY_SENT,
                        "the refund was already sent to " + begun.status().provider()
                                + ", so it cannot be cancelled. Wait for its outcome, and do not request it again");
            case CancellationResult.Closed closed ->
                throw new ProblemException(
                        IntakeProblem.ALREADY_CLOSED,
                        "the refund is in the final state "
                                + closed.status().state().word() + ", so it cannot be cancelled");
            case CancellationResult.InProgress busy ->
                throw new ProblemException(
                        IntakeProblem.IN_PROGRESS,
                        "the refund is being processed, or may have been paid another way; retry after the delay in the Retry-After header",
                        busy.retryAfter());
            case CancellationResult.NotFound never ->
                throw new IllegalStateException("an unknown key gets a tombstone");
        };
    }

    /**
     * The result of a successful cancellation. No refund with this key is open, and the key cannot be used for a new refund.
     *
     * @param operationKey The cancelled idempotency key.
     * @param state Always {@code cancelled}.
     * @param failureCode {@code taken_over} if operators took over the request before it was accepted. They may have refunded the
     *     customer under another key. Absent otherwise, and if {@code refund} is present.
     * @param refund The refund with this key. Absent if no refund was requested yet, for example for a line that is still waiting in a
     *     batch. Its state is {@code cancelled}, unless the refund had already finished and only a batch line with the same key was
     *     cancelled.
     */
    record CancelResponse(
            String operationKey,
            String state,
            @Nullable String failureCode,
            @Nullable RefundResponse refund) {}

    private CancelResponse toCancelResponse(RefundKey key, @Nullable String failureCode) {
        RefundQueries.RefundWithExtras refund = queries.find(Scope.of(key.caller()), key);
        return new CancelResponse(
                key.operationKey().value(),
                RefundState.CANCELLED.word(),
                refund == null ? failureCode : null,
                refund == null ? null : RefundResponse.of(refund, false));
    }

    private RefundResponse loadResponse(RefundKey key, boolean replayed) {
        RefundQueries.RefundWithExtras refund =
                Objects.requireNonNull(queries.find(Scope.of(key.caller()), key), "refunds are never deleted");
        return RefundResponse.of(refund, replayed);
    }

    private static RefundKey parseKey(String caller, String operationKey) {
        if (!OperationKey.isValid(operationKey)) {
            throw notFound(operationKey);
        }
        return new RefundKey(new Caller(caller), new OperationKey(operationKey));
    }

    private static <T> T orNotFound(@Nullable T refund, String operationKey) {
        if (refund == null) {
            throw notFound(operationKey);
        }
        return refund;
    }

    private static ProblemException notFound(String operationKey) {
        return new ProblemException(
                RequestProblem.NOT_FOUND,
                "no such refund: " + operationKey
                        + ". The path must contain the refund's Idempotency-Key. To find a refund by another ID, use GET"
                        + " /v1/refunds with payment_id or provider_refund_id");
    }

    /**
     * A page of refunds.
     *
     * @param items The refunds, newest first.
     * @param nextCursor The {@code cursor} for the next page. Absent on the last page. If you filter by {@code provider}, a page may be
     *     short or empty even though more pages follow.
     */
    record RefundPage(List<RefundResponse> items, @Nullable String nextCursor) {}
}
