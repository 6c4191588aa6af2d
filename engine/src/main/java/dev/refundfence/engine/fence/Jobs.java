package dev.refundfence.engine.fence;
import dev.refundfence.engine.db.Tx;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.ReportedFailureCode;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads {@code refund_jobs} without a lock, and converts rows to domain types. The only write here is {@link #markHandled}; other changes
 * go through {@link LockedRefund}.
 */
public final class Jobs {
    private static final ObjectReader METADATA = JsonMapper.shared().readerForMapOf(String.class);

    private Jobs() {}

    public static Condition hasKey(RefundKey key) {
        return REFUND_JOBS
                .CALLER
                .eq(key.caller().value())
                .and(REFUND_JOBS.OPERATION_KEY.eq(key.operationKey().value()));
    }

    /** Matches the refunds with any of these keys. An empty collection matches nothing. */
    public static Condition hasAnyKey(Collection<RefundKey> keys) {
        Map<String, List<String>> byCaller = keys.stream()
                .collect(Collectors.groupingBy(
                        key -> key.caller().value(),
                        Collectors.mapping(key -> key.operationKey().value(), Collectors.toList())));
        return byCaller.entrySet().stream()
                .map(own -> REFUND_JOBS.CALLER.eq(own.getKey()).and(REFUND_JOBS.OPERATION_KEY.in(own.getValue())))
                .reduce(Condition::or)
                .orElse(DSL.falseCondition());
    }

    public static @Nullable RefundJobsRecord find(Tx tx, RefundKey key) {
        return tx.fetchOne(REFUND_JOBS, hasKey(key));
    }

    public static Map<String, RefundJobsRecord> findAll(Tx tx, String caller, List<String> keys) {
        return tx.selectFrom(REFUND_JOBS.forceIndex("uk_refund_jobs_caller_operation_key"))
                .where(REFUND_JOBS.CALLER.eq(caller), REFUND_JOBS.OPERATION_KEY.in(keys))
                .fetchMap(REFUND_JOBS.OPERATION_KEY);
    }

    /** Removes a returned or unpaid refund from the operators' inbox. Returns whether it was in the inbox. */
    public static boolean markHandled(Tx tx, long id) {
        return tx.update(REFUND_JOBS)
                        .setNull(REFUND_JOBS.WAITS_FOR)
                        .where(REFUND_JOBS.ID.eq(id), REFUND_JOBS.WAITS_FOR.in(WaitsFor.followUps()))
                        .execute()
                == 1;
    }

    public static RefundKey key(RefundJobsRecord row) {
        return new RefundKey(new Caller(row.getCaller()), new OperationKey(row.getOperationKey()));
    }

    public static Money amount(RefundJobsRecord row) {
        return new Money(row.getAmountMinor(), row.getCurrency());
    }

    /** The refund's request without its reason and metadata, which may hold personal data and must not reach Temporal. */
    public static ValidRefundRequest request(RefundJobsRecord row) {
        return new ValidRefundRequest(key(row), row.getPaymentId(), amount(row), ValidRefundRequest.Extras.NONE);
    }

    /** Like {@link #request}, but keeps {@code bulk}, which sets the priority of the refund's workflow. */
    public static ValidRefundRequest workflowRequest(RefundJobsRecord row) {
        var extras = new ValidRefundRequest.Extras(null, Map.of(), row.getBulk());
        return new ValidRefundRequest(key(row), row.getPaymentId(), amount(row), extras);
    }

    public static SendRequest sendRequest(RefundJobsRecord row, PaymentsRecord payment) {
        return new SendRequest(
                key(row),
                row.getProvider(),
                new ProviderKey(row.getProviderKey()),
                payment.getProviderPaymentId(),
                amount(row),
                row.getProviderRefundId(),
                row.getSentRequest(),
                row.getCreatedAt(),
                new SendRequest.CallerFields(
                        Objects.requireNonNullElse(payment.getSecondId(), row.getPaymentId()),
                        row.getRequestedBy() == null ? Objects.requireNonNullElse(row.getReason(), "") : "",
                        metadata(row.getOperationKey(), row.getMetadata()),
                        row.getSendsMetadata(),
                        SentFields.providerFields(row.getOperationKey(), row.getProviderFields()),
                        row.getWithoutReversal()),
                payment.getSeller());
    }

    public static Map<String, String> metadata(String operationKey, @Nullable String json) {
        try {
            return json == null ? Map.of() : METADATA.readValue(json);
        } catch (JacksonException e) {
            // The parser's exception is left out, because it quotes the metadata, which may hold personal data.
            throw new IllegalStateException("the metadata of refund " + operationKey + " is unreadable");
        }
    }

    /** When a worker may next claim the refund for a provider call; null if no call is planned. */
    public static @Nullable Instant dueAt(RefundJobsRecord row) {
        return row.getLeaseUntil() == null ? row.getNextRunAt() : row.getLeaseUntil();
    }

    public static RefundStatus status(RefundJobsRecord row, Instant now) {
        Instant due = dueAt(row);
        String reason = row.getReviewReason() == null
                ? row.getPendingReason()
                : row.getReviewReason().word();
        String failureCode = ReportedFailureCode.of(row);
        return new RefundStatus(
                row.getId(),
                row.getProvider(),
                row.getPaymentId(),
                amount(row),
                row.getState(),
                row.getNextAction(),
                new Attempt(row.getAttempt()),
                due == null ? null : DatabaseClock.timeLeft(now, due),
                row.getState().isClosed() || row.getWaitsFor() == null
                        ? null
                        : row.getWaitsFor().word(),
                failureCode == null ? reason : failureCode,
                row.getProviderRefundId(),
                moved(row),
                row.getBatchId());
    }

    private static @Nullable Money moved(RefundJobsRecord row) {
        return row.getMovedMinor() == null
                ? null
                : new Money(row.getMovedMinor(), Objects.requireNonNullElse(row.getMovedCurrency(), row.getCurrency()));
    }
}
