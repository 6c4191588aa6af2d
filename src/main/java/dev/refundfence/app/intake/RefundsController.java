package dev.refundfence.app.intake;

import static dev.refundfence.http.IdempotencyKeyCheck.IDEMPOTENCY_KEY;

import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.PaymentIds;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.batch.Withdrawals;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.intake.RefundRequests;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.engine.report.QueuePositions;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundFilter;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.engine.report.RefundSearch;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.http.Created;
import dev.refundfence.http.OmittedButNeverNull;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.ProblemWriter;
import dev.refundfence.http.RequestNonce;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.SignedRequestFilter;
import dev.refundfence.http.StrictJson;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.SeenNonces;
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
import jakarta.validation.constraints.Pattern;
import java.io.IOException;
import java.security.Principal;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.BindParam;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The refund API. Requests are idempotent, and a caller sees only its own refunds. A request is only stored, and a background loop
 * starts the workflow. With {@code Prefer: wait}, the response then waits for the provider's first answer.
 */
@RestController
@RequestMapping("/v1/refunds")
@PreAuthorize("hasRole('CALLER')")
class RefundsController {

    private static final String WAIT_WANTED =
            "With wait=N, the response waits up to N seconds for the provider's first answer."
                    + " Without an answer, it shows the refund as it was accepted. Any other preference is ignored.";
    private static final String BODY_WAS_PARSED = "refundfence.refundBodyWasParsed";
    private static final String WAIT_APPLIED = "wait=N, if the request was allowed to wait for up to N seconds";

    private final RefundRequests requests;
    private final RejectedRequests rejectedRequests;
    private final Withdrawals withdrawals;
    private final RefundQueries refunds;
    private final RefundSearch search;
    private final QueuePositions queuePositions;
    private final WaitingRequests waiting;

    RefundsController(
            RefundRequests requests,
            RejectedRequests rejectedRequests,
            Withdrawals withdrawals,
            RefundQueries refunds,
            RefundSearch search,
            QueuePositions queuePositions,
            WaitingRequests waiting) {
        this.requests = requests;
        this.rejectedRequests = rejectedRequests;
        this.withdrawals = withdrawals;
        this.refunds = refunds;
        this.search = search;
        this.queuePositions = queuePositions;
        this.waiting = waiting;
    }

    /**
     * The body of a refund request. The operation key is in the {@code Idempotency-Key} header.
     *
     * @param paymentId Your id of the payment. With {@code payment} it may be left out, and the provider's id of the payment is then used
     *     as yours.
     * @param payment The payment, which is registered first unless it is already. Leave it out for a registered payment.
     * @param amountMinor The amount to refund. It is required, unless {@code all} is true.
     * @param all Set it, instead of {@code amount_minor}, to refund all that is left of the payment. The response has the amount.
     * @param seenRefundableMinor The payment's {@code refundable_minor} as you believe it to be. If it is another, a new key is rejected with
     *     {@code balance_changed}. A repeated request is answered as always.
     * @param currency The payment's currency.
     * @param reason Your own text, which the customer may see if the provider has the setting send-reason. A repeated request may give
     *     another reason; the first one is kept.
     * @param metadata Your own labels, each with a text as its value. If the provider has the setting send-metadata, they go to the
     *     provider, and a repeated request must have the same. Otherwise the first labels are kept.
     * @param providerFields Fields for the payment's provider, such as Stripe's {@code reverse_transfer}. The provider's page lists them. A
     *     repeated request must have the same.
     * @param bulk Set it if this refund is one of many that can wait. When the provider's rate limit is used up, refunds without this flag
     *     are sent first. Refunds with it may use only nine tenths of your daily limit. The default is false, and the first request's
     *     value is kept.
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
     * Asks for a refund. It is safe to repeat with the same key: the response is then the stored refund, with
     * {@code replayed} set.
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
            throw StrictJson.invalid(
                    "payment_id is missing: give your id of the payment, " + PaymentIds.FORMAT_DESCRIPTION);
        }
        if (body.amountMinor() == null && !Boolean.TRUE.equals(body.all())) {
            throw StrictJson.invalid("amount_minor is missing: give the amount, or set all to true");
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
        // The request needs the database no more, and must not keep its caller's other requests waiting.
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
     * Stores the refund, or returns the one already stored under its idempotency key. To save a commit, it first tries to store the
     * signature's nonce in the refund's transaction. If that stores nothing, the nonce is stored on its own, or rejected as a replay.
     */
    private RefundResponse accept(RefundRequest refundRequest, @Nullable RequestNonce nonce) {
        var parsed = RefundRequestValidator.parse(refundRequest);
        IntakeResult.Accepted withNonce =
                nonce != null && refundRequest.payment() == null && parsed instanceof RefundRequestValidator.Parsed fine
                        ? requests.intake()
                                .tryToAccept(
                                        fine.request(),
                                        sql -> SeenNonces.insert(sql, nonce.caller(), nonce.path(), nonce.value()))
                        : null;
        if (nonce != null && withNonce == null) {
            nonce.recordOrReject();
        } else if (nonce != null) {
            nonce.markRecorded();
        }
        ValidRefundRequest request = switch (parsed) {
            case RefundRequestValidator.Parsed fine -> fine.request();
            case RefundRequestValidator.Rejected wrong ->
                throw recordRejection(refundRequest, new IntakeResult.Rejected(wrong.code(), wrong.message()));
        };
        return switch (withNonce == null ? requests.accept(request, Requester.SHOP) : withNonce) {
            case IntakeResult.Accepted accepted -> RefundResponse.ofNewlyAccepted(request, accepted);
            case IntakeResult.AlreadyAccepted before -> loadResponse(request.key(), true);
            case IntakeResult.Rejected rejected -> throw recordRejection(refundRequest, rejected);
            case IntakeResult.Conflict conflict ->
                throw new ProblemException(IntakeProblem.OPERATION_KEY_CONFLICT, conflict.message());
        };
    }

    private ProblemException recordRejection(RefundRequest request, IntakeResult.Rejected rejected) {
        RefundKey key = RefundRequestValidator.keyIfValid(request);
        IntakeResult.Rejected answer = key == null
                ? rejected
                : rejectedRequests.record(
                        key, request.paymentId(), request.amountMinor(), request.currency(), rejected);
        return IntakeProblem.of(answer);
    }

    /** Writes the error response. First records a refund request whose body could not be parsed, for example for an amount of 30.5. */
    @ExceptionHandler
    void recordMalformedBody(ProblemException problem, HttpServletRequest http, HttpServletResponse response)
            throws IOException {
        // Only a refund request has a body here, and its caller and key are checked before that is parsed.
        if (problem.code().equals(RequestProblem.BODY_INVALID.word()) && http.getAttribute(BODY_WAS_PARSED) == null) {
            // The parser's message is not stored, because it may quote personal data.
            var malformed = new IntakeResult.Rejected(
                    RejectionCode.BODY_INVALID,
                    "body: it is not valid JSON, or a field is missing, unknown or of the wrong type; the response names it");
            RefundKey key = parseKey(http.getUserPrincipal().getName(), http.getHeader(IDEMPOTENCY_KEY));
            IntakeResult.Rejected answer =
                    rejectedRequests.record(key, paymentIdIfReadable(http), null, null, malformed);
            if (answer.code() == RejectionCode.OPERATION_KEY_CANCELLED) {
                ProblemWriter.write(response, IntakeProblem.of(answer));
                return;
            }
        }
        ProblemWriter.write(response, problem);
    }

    private static @Nullable String paymentIdIfReadable(HttpServletRequest http) {
        try {
            byte[] body = (byte[]) http.getAttribute(SignedRequestFilter.BODY_ATTRIBUTE);
            return JsonMapper.shared().readTree(body).path("payment_id").asString("");
        } catch (JacksonException notJson) {
            return null;
        }
    }

    /** Shows a refund, with its queue position if it waits to be sent. */
    @GetMapping("/{operationKey}")
    @Operation(operationId = "getRefund", summary = "Get a refund")
    RefundResponse show(Principal caller, @PathVariable String operationKey) {
        RefundKey key = parseKey(caller.getName(), operationKey);
        RefundQueries.RefundWithExtras found = orNotFound(refunds.find(key), operationKey);
        return RefundResponse.of(found, false, queuePositions.find(found.refund()));
    }

    /** Shows a refund's changes of state, its calls to the provider, and what the provider has reported. */
    @GetMapping("/{operationKey}/history")
    @Operation(operationId = "getRefundHistory", summary = "Get a refund's state changes, calls and evidence")
    HistoryResponse showHistory(Principal caller, @PathVariable String operationKey) {
        RefundDetails details = refunds.details(parseKey(caller.getName(), operationKey));
        return HistoryResponse.of(orNotFound(details, operationKey));
    }

    /** Lists refunds, the newest first. */
    @GetMapping
    @Operation(operationId = "listRefunds", summary = "List refunds, newest first")
    RefundPage list(Principal caller, @Valid @ParameterObject ListParameters query) {
        RefundSearch.Page found = search.page(query.toFilter(caller.getName()), query.parseCursor(), query.pageSize());
        return new RefundPage(
                found.items().stream()
                        .map(refund -> RefundResponse.of(refund, false))
                        .toList(),
                found.next() == null ? null : found.next().text());
    }

    /**
     * Cancels a refund that cannot have been paid. If its request has not arrived yet, the key is cancelled in advance: that request will be
     * answered with the state {@code cancelled}, and is never paid. If a batch lists the key, its line is withdrawn.
     */
    @PostMapping("/{operationKey}/cancel")
    @Operation(operationId = "cancelRefund", summary = "Cancel a refund that cannot have been paid")
    CancelResponse cancel(Principal caller, @PathVariable String operationKey) {
        RefundKey key = parseKey(caller.getName(), operationKey);
        return switch (withdrawals.cancel(key)) {
            case CancellationResult.Cancelled cancelled -> toCancelResponse(key);
            case CancellationResult.CancelledBeforeRequest tombstone -> toCancelResponse(key);
            case CancellationResult.AlreadySent begun ->
                throw new ProblemException(
                        IntakeProblem.ALREADY_SENT,
                        "the refund was already sent to " + begun.status().provider()
                                + ", so it cannot be cancelled. Wait for its outcome, and do not request it again");
            case CancellationResult.Closed closed ->
                throw new ProblemException(
                        IntakeProblem.ALREADY_CLOSED,
                        "the refund has ended in the state "
                                + closed.status().state().word() + ", so it cannot be cancelled");
            case CancellationResult.InProgress busy ->
                throw new ProblemException(
                        IntakeProblem.IN_PROGRESS,
                        "a worker is processing it, or it may have been paid in another way; try again after Retry-After",
                        busy.retryAfter());
            case CancellationResult.NotFound never ->
                throw new IllegalStateException("an unknown key gets a tombstone");
        };
    }

    /**
     * A successful cancel. No refund is open under this key, and none can be made.
     *
     * @param operationKey The idempotency key that is cancelled.
     * @param state Always {@code cancelled}.
     * @param refund The refund under this key. It is absent if no request with this key has arrived, as for a line that waits in a batch.
     *     Its state is {@code cancelled}, unless it had ended before and the cancel has withdrawn a line that lists the key again.
     */
    record CancelResponse(
            String operationKey, String state, @Nullable RefundResponse refund) {}

    private CancelResponse toCancelResponse(RefundKey key) {
        RefundQueries.RefundWithExtras refund = refunds.find(key);
        return new CancelResponse(
                key.operationKey().value(),
                RefundState.CANCELLED.word(),
                refund == null ? null : RefundResponse.of(refund, false));
    }

    private RefundResponse loadResponse(RefundKey key, boolean replayed) {
        RefundQueries.RefundWithExtras refund = Objects.requireNonNull(refunds.find(key), "refunds are never deleted");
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
                "this caller has no refund " + operationKey
                        + ". The path takes your Idempotency-Key; to find a refund by another id, use GET /v1/refunds with payment_id or provider_refund_id");
    }

    /**
     * A page of refunds.
     *
     * @param items The refunds, the newest first.
     * @param nextCursor The {@code cursor} of the next page. The last page has none. With the filter {@code provider},
     *     a page may be short or empty and still have one.
     */
    record RefundPage(List<RefundResponse> items, @Nullable String nextCursor) {}

    /**
     * The query parameters of the refund list.
     *
     * @param state Only refunds in this state.
     * @param paymentId Only refunds of this payment.
     * @param provider Only refunds at this provider.
     * @param providerRefundId Only the refund that has this id at its provider.
     * @param bankReference Only refunds with this bank reference.
     * @param batchId Only refunds of this batch.
     * @param createdFrom Only refunds accepted at or after this time: a day in UTC such as 2026-06-14, or a time such as
     *     2026-06-14T09:30:00Z.
     * @param createdBefore Only refunds accepted before this time, in the same form.
     * @param limit The size of the page, from 1 to 500. The default is 100.
     * @param cursor The {@code next_cursor} of the page before.
     */
    record ListParameters(
            @Nullable RefundState state,

            @BindParam("payment_id")
            @Pattern(regexp = "^" + PaymentIds.FORMAT_REGEX + "$", message = "must be " + PaymentIds.FORMAT_DESCRIPTION)
            @Nullable
            String paymentId,

            @Pattern(regexp = KEY, message = "must be a provider's name") @Nullable
            String provider,

            @BindParam("provider_refund_id")
            @Pattern(regexp = "^[!-~]{1,255}$", message = "must be 1 to 255 printable characters without blanks")
            @Nullable
            String providerRefundId,

            @BindParam("bank_reference")
            @Pattern(regexp = "^[ -~]{1,255}$", message = "must be 1 to 255 printable characters")
            @Nullable
            String bankReference,

            @BindParam("batch_id") @Nullable Long batchId,

            @BindParam("created_from") @Pattern(regexp = TIME, message = TIME_RULE) @Nullable
            String createdFrom,

            @BindParam("created_before") @Pattern(regexp = TIME, message = TIME_RULE) @Nullable
            String createdBefore,

            @Range(min = 1, max = 500, message = "must be from {min} to {max}") @Nullable
            Integer limit,

            @Nullable String cursor) {

        private static final String KEY = "^" + OperationKey.FORMAT_REGEX + "$";
        // Only the years 1000 to 2999: Instant.parse also takes years that the database cannot compare.
        private static final String TIME = "^[12][0-9]{3}-.*$";
        private static final String TIME_RULE = "must look like 2026-06-14 or 2026-06-14T09:30:00Z";

        RefundFilter toFilter(String caller) {
            var ids = new RefundFilter.Ids(paymentId, providerRefundId, bankReference, batchId);
            Instant from = parseTime(createdFrom, "created_from");
            Instant before = parseTime(createdBefore, "created_before");
            return new RefundFilter(
                    null, state == null ? Set.of() : Set.of(state), provider, caller, null, false, from, before, ids);
        }

        private static @Nullable Instant parseTime(@Nullable String text, String name) {
            return parseOrThrow(
                    text,
                    given -> Instant.parse(given.contains("T") ? given : given + "T00:00:00Z"),
                    name + " " + TIME_RULE);
        }

        /** The parsed cursor; null for the first page. */
        @Nullable
        PageCursor parseCursor() {
            return parseOrThrow(
                    cursor, PageCursor::parse, "cursor must be the next_cursor of the page before, or be left out");
        }

        int pageSize() {
            return limit == null ? 100 : limit;
        }

        private static <T> @Nullable T parseOrThrow(
                @Nullable String text, Function<String, T> parser, String errorMessage) {
            try {
                return text == null ? null : parser.apply(text);
            } catch (IllegalArgumentException | DateTimeParseException unreadable) {
                throw new ProblemException(RequestProblem.PARAMETER_INVALID, errorMessage);
            }
        }
    }
}
