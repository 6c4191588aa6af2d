package dev.refundfence.app.operator.api;

import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.RecoveryService;
import dev.refundfence.app.recovery.RecoveryMonitor;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.recovery.Recovery;
import dev.refundfence.engine.types.RecoveryCause;
import java.security.Principal;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows, starts and ends recovery mode. */
@RestController
@RequestMapping(path = "/operator/v1/recovery", produces = MediaType.APPLICATION_JSON_VALUE)
class RecoveryController {

    private final RecoveryService service;

    RecoveryController(RecoveryService service) {
        this.service = service;
    }

    /**
     * A request to start recovery mode.
     *
     * @param reason The reason, up to 500 characters.
     */
    record StartRecoveryBody(@Nullable String reason) {}

    /**
     * A request to end recovery mode.
     *
     * @param outcome With {@code nothing_lost}, sending resumes. With {@code data_lost}, all providers and batches are paused, and open
     *     refunds that their provider has not accepted move to review.
     * @param reason The reason, up to 500 characters.
     */
    record EndRecoveryBody(
            @Nullable String outcome, @Nullable String reason) {}

    /**
     * The status of recovery mode.
     *
     * @param active Whether recovery mode is on.
     * @param cause Why recovery mode is on: {@code operator}, {@code server_changed}, {@code commit_missing} or {@code result_missing}. The
     *     last two prove that data was lost. Null if recovery mode is off.
     * @param message The status and the next step, in English.
     * @param detail The evidence for the cause, or the operator's reason. Null if there is none, or if your account is limited to certain
     *     callers.
     * @param since When recovery mode started. Null if it is off.
     * @param lastDataLossAt When an approver last ended recovery mode with {@code data_lost}. Null if that has never happened.
     * @param refundsMovedToReview The number of refunds that were moved to review. Returned only when you end recovery mode.
     */
    record RecoveryResponse(
            boolean active,
            @Nullable String cause,
            String message,
            @Nullable String detail,
            @Nullable Instant since,
            @Nullable Instant lastDataLossAt,
            @Nullable Integer refundsMovedToReview) {}

    /** Shows whether recovery mode is on, why, and what to do (see docs/how-to/restore.md). */
    @GetMapping
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    RecoveryResponse getRecoveryStatus(Scope scope) {
        return readStatus(scope, null);
    }

    /**
     * Starts recovery mode. Use this after data loss that the automatic checks cannot detect. No refunds are sent until recovery mode ends.
     */
    @PostMapping("/start")
    @PreAuthorize("hasRole('APPROVER')")
    RecoveryResponse startRecovery(@RequestBody StartRecoveryBody body, Principal operator, Scope scope) {
        service.start(body.reason(), operator.getName());
        return readStatus(scope, null);
    }

    /** Ends recovery mode. With {@code data_lost}, the request can take minutes if many refunds are open. */
    @PostMapping("/end")
    @PreAuthorize("hasRole('APPROVER')")
    RecoveryResponse endRecovery(@RequestBody EndRecoveryBody body, Principal operator, Scope scope) {
        return readStatus(scope, service.end(body.outcome(), body.reason(), operator.getName()));
    }

    private RecoveryResponse readStatus(Scope scope, @Nullable Integer refundsMovedToReview) {
        Recovery.Status status = service.status();
        RecoveryCause cause = status.cause();
        if (cause == null) {
            return new RecoveryResponse(
                    false, null, "Recovery mode is off.", null, null, status.lastDataLossAt(), refundsMovedToReview);
        }
        return new RecoveryResponse(
                true,
                cause.word(),
                RecoveryMonitor.explain(cause),
                // The detail may identify a refund of any caller.
                scope.isLimited() ? null : status.detail(),
                status.changedAt(),
                status.lastDataLossAt(),
                refundsMovedToReview);
    }
}
