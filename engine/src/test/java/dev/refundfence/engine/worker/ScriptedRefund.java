package dev.refundfence.engine.worker;

import static dev.refundfence.engine.schema.Tables.CASES;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.UNREAD_EVIDENCE;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.model.CallOutcome;
import dev.refundfence.engine.model.ClaimKind;
import dev.refundfence.engine.model.Due;
import dev.refundfence.engine.model.Event;
import dev.refundfence.engine.model.Operation;
import dev.refundfence.engine.model.Snapshot;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.schema.tables.records.RefundAttemptsRecord;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** The refund of one script. Maps the model's numbers to real IDs, and the refund's rows to the model's terms. */
final class ScriptedRefund {
    private static final long AMOUNT = 1_500;

    // The model counts a pending refund as paid. The code does too, but keeps a case open if operators have recorded
    // the refund as paid.
    private static final Condition AWAITS_SUCCESS = CASES.REASON
            .eq(CaseReason.NOT_PAID_AFTER_ALL)
            .andExists(DSL.selectOne()
                    .from(OUTFLOWS)
                    .where(OUTFLOWS.JOB_ID.eq(CASES.JOB_ID), OUTFLOWS.PROVEN.eq(ReportedRefund.Status.PENDING)));

    private static final Field<Integer> DIFFERENCES = DSL.field(DSL.selectCount()
            .from(CASES)
            .where(CASES.JOB_ID.eq(REFUND_JOBS.ID), CASES.OUTFLOW_ID.isNull(), AWAITS_SUCCESS.not()));

    /** The version of the refund that an operator saw each time they looked at it. */
    final Map<Operation.Version, String> versions = new ConcurrentHashMap<>();

    final long id;
    final RefundKey key;
    final String providerKey;
    private final Map<Integer, UUID> claims = new ConcurrentHashMap<>();
    private final Map<Long, Event> events = new ConcurrentHashMap<>();

    ScriptedRefund(StoreFixture store) {
        ValidRefundRequest request = StoreFixture.request(store.payment(), AMOUNT);
        id = ((IntakeResult.Accepted) store.refundIntake.accept(request))
                .refund()
                .jobId();
        key = request.key();
        providerKey =
                store.transactions.read(sql -> Jobs.find(sql, request.key())).providerKey();
    }

    UUID claim(int number) {
        return claims.computeIfAbsent(number, any -> UUID.randomUUID());
    }

    String providerRefundId(boolean isSecondRefund) {
        return (isSecondRefund ? "second-" : "pr-") + id;
    }

    void rememberEvent(Event event, long observation) {
        events.put(observation, event);
    }

    /** Whether operators have recorded the refund as paid while it is still pending. The model has no such case. */
    boolean awaitsSuccess(Transactions transactions) {
        return transactions.read(sql -> sql.fetchExists(CASES, CASES.JOB_ID.eq(id), AWAITS_SUCCESS));
    }

    /** Whether an unchecked hint says that the refund's failed outflow has succeeded. The model forgets such a hint. */
    boolean hasHintAgainstFailure(Transactions transactions) {
        return transactions.read(sql -> sql.fetchExists(
                OUTFLOWS,
                OUTFLOWS.JOB_ID.eq(id),
                OUTFLOWS.STATE.eq(OutflowState.REVERSED),
                OUTFLOWS.HINT.eq(ReportedRefund.Status.SUCCEEDED)));
    }

    Snapshot snapshot(Transactions transactions) {
        return transactions.read(this::snapshot);
    }

    /** Runs after every operation, so it uses few queries. */
    private Snapshot snapshot(DSLContext sql) {
        Record row = sql.select(REFUND_JOBS.fields())
                .select(PAYMENTS.RESERVED_MINOR, PAYMENTS.REFUNDED_MINOR, DIFFERENCES, DatabaseClock.NOW)
                .from(REFUND_JOBS)
                .join(PAYMENTS)
                .on(PAYMENTS.CALLER.eq(REFUND_JOBS.CALLER).and(PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID)))
                .where(REFUND_JOBS.ID.eq(id))
                .fetchSingle();
        List<Snapshot.Claim> given = sql.selectFrom(REFUND_ATTEMPTS)
                .where(REFUND_ATTEMPTS.JOB_ID.eq(id))
                .orderBy(REFUND_ATTEMPTS.ATTEMPT)
                .fetch(attempt -> claim(attempt, outcome(sql, attempt)));
        Map<String, OutflowState> outflows = sql.select(OUTFLOWS.REFERENCE, OUTFLOWS.STATE)
                .from(OUTFLOWS)
                .where(OUTFLOWS.CALLER.eq(row.get(REFUND_JOBS.CALLER)))
                .and(OUTFLOWS.PAYMENT_ID.eq(row.get(REFUND_JOBS.PAYMENT_ID)))
                .fetchMap(OUTFLOWS.REFERENCE, OUTFLOWS.STATE);
        return new Snapshot(
                new Snapshot.Refund(
                        row.get(REFUND_JOBS.STATE),
                        kind(row.get(REFUND_JOBS.NEXT_ACTION).word()),
                        Math.toIntExact(row.get(REFUND_JOBS.ATTEMPT)),
                        number(row.get(REFUND_JOBS.CLAIM_ID)),
                        row.get(REFUND_JOBS.FIRST_SENT_AT) != null,
                        due(row, REFUND_JOBS.NEXT_RUN_AT),
                        due(row, REFUND_JOBS.NOT_BEFORE) == Due.AFTER_RETRY_AFTER),
                new Snapshot.Books(
                        amounts(row.get(PAYMENTS.RESERVED_MINOR)),
                        amounts(row.get(PAYMENTS.REFUNDED_MINOR)),
                        outflows.getOrDefault(providerRefundId(false), OutflowState.REVERSED),
                        outflows.getOrDefault(providerRefundId(true), OutflowState.REVERSED),
                        row.get(DIFFERENCES) > 0),
                unread(sql),
                given);
    }

    private static int amounts(long minor) {
        return Math.toIntExact(minor / AMOUNT);
    }

    private static Due due(Record row, Field<Instant> time) {
        if (row.get(time) == null) {
            return Due.NEVER;
        }
        return row.get(time).isAfter(row.get(DatabaseClock.NOW)) ? Due.AFTER_RETRY_AFTER : Due.NOW;
    }

    private int unread(DSLContext sql) {
        return sql
                .select(PROVIDER_OBSERVATIONS.ID, PROVIDER_OBSERVATIONS.ATTEMPT)
                .from(UNREAD_EVIDENCE)
                .join(PROVIDER_OBSERVATIONS)
                .on(PROVIDER_OBSERVATIONS.ID.eq(UNREAD_EVIDENCE.OBSERVATION_ID))
                .where(UNREAD_EVIDENCE.JOB_ID.eq(id))
                .fetch()
                .stream()
                .mapToInt(row -> row.value2() == null
                        ? events.get(row.value1()).bit()
                        : Event.bitOfResponse(row.value2().intValue()))
                .sum();
    }

    /** Until a claim ends, the outcome of its successful send is only in the response. */
    private static @Nullable OutcomeKind outcome(DSLContext sql, RefundAttemptsRecord row) {
        return row.getOutcome() != null || row.getEndedAs() != null || row.getCalledAt() == null
                ? row.getOutcome()
                : sql.fetchValue(
                        PROVIDER_OBSERVATIONS.OUTCOME,
                        PROVIDER_OBSERVATIONS
                                .JOB_ID
                                .eq(row.getJobId())
                                .and(PROVIDER_OBSERVATIONS.DEDUP_KEY.eq("send/" + row.getClaimId())));
    }

    private Snapshot.Claim claim(RefundAttemptsRecord row, @Nullable OutcomeKind outcome) {
        return new Snapshot.Claim(
                number(row.getClaimId()),
                kind(row.getKind().word()),
                row.getCalledAt() != null,
                Objects.requireNonNullElse(row.getRetryAfterMs(), 0L) > 0
                        ? CallOutcome.THROTTLED
                        : toCallOutcome(LowerCaseEnum.wordOrNull(outcome)),
                Objects.requireNonNullElse(LowerCaseEnum.wordOrNull(row.getEndedAs()), ""));
    }

    private int number(@Nullable String claimId) {
        if (claimId == null) {
            return 0;
        }
        return claims.entrySet().stream()
                .filter(claim -> claim.getValue().toString().equals(claimId))
                .mapToInt(Map.Entry::getKey)
                .findFirst()
                .orElse(-1);
    }

    private static ClaimKind kind(String word) {
        return ClaimKind.valueOf(word.toUpperCase(Locale.ROOT));
    }

    private static CallOutcome toCallOutcome(@Nullable String word) {
        CallOutcome outcome = word == null ? CallOutcome.NONE : CallOutcome.valueOf(word.toUpperCase(Locale.ROOT));
        return outcome == CallOutcome.UNKNOWN ? CallOutcome.NONE : outcome;
    }
}
