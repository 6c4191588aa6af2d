package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.DISPUTE_REPORTS;
import static dev.refundfence.engine.schema.Tables.MONEY_MOVEMENTS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.SETTLEMENT_FILES;
import static dev.refundfence.engine.schema.Tables.SETTLEMENT_LINES;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.Movement;
import dev.refundfence.engine.books.rules.Movement.Payout;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.MoneyMovementsRecord;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.types.MovementKind;
import dev.refundfence.engine.types.MovementType;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OwnRefund;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.SettlementLine.Status;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.Select;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Appends to {@code money_movements} what {@link Movement#toAppend} decides, in the transaction that changes the locked outflow. */
public final class MovementRecorder {

    private static final int OUTFLOWS_PER_PAGE = 5_000;

    private MovementRecorder() {}

    /** An outflow whose last movement differs from what it counts for. The amounts are minor units. */
    public record Mismatch(String reference, long countedMinor, long listedMinor) {}

    /** For an ordinary refund, whose outflow this transaction's previous statement has inserted. Takes one statement. */
    static void recordInserted(Tx tx, OwnRefund job, Instant sentAt) {
        var payout = new Payout(MovementKind.REFUND, job.caller(), job.paymentId(), job.id(), job.amount());
        insert(
                tx,
                DSL.field("LAST_INSERT_ID()", Long.class),
                new Movement(MovementType.PAID, payout, false),
                true,
                sentAt);
    }

    /** Runs no statement unless the change concerns the money. */
    static void recordChange(Tx tx, OutflowsRecord before, OutflowsRecord after, Instant now) {
        if (!Objects.equals(payoutOf(before), payoutOf(after))) {
            append(tx, before, after, now);
        }
    }

    private static void append(Tx tx, OutflowsRecord before, OutflowsRecord after, Instant now) {
        MoneyMovementsRecord last =
                lastRows(tx, MONEY_MOVEMENTS.OUTFLOW_ID.eq(after.getId())).get(after.getId());
        for (Movement movement : toAppend(last, after)) {
            Instant occurredAt = last != null && movement.type() == MovementType.CORRECTED
                    ? last.getOccurredAt()
                    : earliestEvidence(tx, before, after, movement, last, now);
            insert(tx, DSL.val(after.getId()), movement, isAsRequested(tx, movement.payout()), occurredAt);
        }
    }

    private static List<Movement> toAppend(@Nullable MoneyMovementsRecord last, OutflowsRecord outflow) {
        return Movement.toAppend(
                last == null ? null : toMovement(last), Outflows.toOutflow(outflow), payoutOf(outflow));
    }

    private static @Nullable Payout payoutOf(OutflowsRecord row) {
        return row.getCaller() == null ? null : Payout.of(Outflows.toOutflow(row), row.getCaller(), row.getPaymentId());
    }

    private static Movement toMovement(MoneyMovementsRecord row) {
        var amount = new Money(Math.abs(row.getAmountMinor()), row.getCurrency());
        return new Movement(
                row.getType(),
                new Payout(row.getKind(), row.getCaller(), row.getPaymentId(), row.getJobId(), amount),
                row.getAmountMinor() < 0);
    }

    /** The latest of these rows for each outflow, by the outflow's ID. */
    private static Map<Long, MoneyMovementsRecord> lastRows(Tx tx, Condition which) {
        return tx.selectFrom(MONEY_MOVEMENTS).where(which).orderBy(MONEY_MOVEMENTS.ID).fetch().stream()
                .collect(Collectors.toMap(MoneyMovementsRecord::getOutflowId, row -> row, (_, later) -> later));
    }

    private static boolean isAsRequested(Tx tx, Payout payout) {
        return payout.refundId() != null
                && tx.fetchExists(
                        REFUND_JOBS,
                        REFUND_JOBS.ID.eq(payout.refundId()),
                        REFUND_JOBS.AMOUNT_MINOR.eq(payout.amount().minor()),
                        REFUND_JOBS.CURRENCY.eq(payout.amount().currency()));
    }

    // The time of the insert itself, and not that of an earlier lock, so that a reader can wait for all rows of a
    // period.
    private static void insert(
            Tx tx, Field<Long> outflowId, Movement movement, boolean isAsRequested, Instant occurredAt) {
        Payout payout = movement.payout();
        tx.insertInto(MONEY_MOVEMENTS)
                .set(MONEY_MOVEMENTS.OUTFLOW_ID, outflowId)
                .set(MONEY_MOVEMENTS.KIND, payout.kind())
                .set(MONEY_MOVEMENTS.TYPE, movement.type())
                .set(MONEY_MOVEMENTS.CALLER, payout.caller())
                .set(MONEY_MOVEMENTS.PAYMENT_ID, payout.paymentId())
                .set(MONEY_MOVEMENTS.JOB_ID, payout.refundId())
                .set(MONEY_MOVEMENTS.AMOUNT_MINOR, movement.signedMinor())
                .set(MONEY_MOVEMENTS.CURRENCY, payout.amount().currency())
                .set(
                        MONEY_MOVEMENTS.UNREQUESTED_MINOR,
                        isAsRequested || movement.isNegative() ? null : Long.valueOf(movement.signedMinor()))
                .set(MONEY_MOVEMENTS.RECORDED_AT, DatabaseClock.NOW)
                .set(MONEY_MOVEMENTS.OCCURRED_AT, occurredAt)
                .execute();
    }

    /**
     * When the money moved, as far as we know. For example, a refund bounces on 31 January and its webhook is lost. A settlement file shows
     * that on 2 February, so the return is recorded in February but occurred in January. Evidence from before the outflow's last movement is
     * about an earlier movement.
     */
    private static Instant earliestEvidence(
            Tx tx,
            OutflowsRecord before,
            OutflowsRecord outflow,
            Movement movement,
            @Nullable MoneyMovementsRecord last,
            Instant now) {
        boolean isReturn = movement.isNegative();
        List<@Nullable Instant> times = new ArrayList<>(tx.fetchValues(datedReports(outflow, isReturn)));
        if (isReturn) {
            times.add(outflow.getReversedAt());
            times.add(before.getHint() == ReportedRefund.Status.FAILED ? before.getHintedAt() : null);
        } else if (last == null) {
            times.add(outflow.getCreatedNoLaterThan());
        }
        Optional<Instant> previous = Optional.ofNullable(last).map(MoneyMovementsRecord::getOccurredAt);
        times.removeIf(time -> time == null || previous.filter(time::isBefore).isPresent());
        times.add(now);
        return Collections.min(times);
    }

    /** The times of the settlement lines, dispute webhooks and sends that show this money leaving, or coming back. */
    private static Select<Record1<Instant>> datedReports(OutflowsRecord outflow, boolean isReturn) {
        boolean isDispute = outflow.getKind() == OutflowKind.DISPUTE;
        List<Status> ofRefund = isReturn ? List.of(Status.RETURNED, Status.FAILED) : List.of(Status.SUCCEEDED);
        List<Status> ofDispute = List.of(isReturn ? Status.CHARGEBACK_REVERSED : Status.CHARGEBACK);
        Select<Record1<Instant>> lines = DSL.select(SETTLEMENT_LINES.AT)
                .from(SETTLEMENT_LINES.forceIndex("ix_settlement_lines_refund"))
                .straightJoin(SETTLEMENT_FILES)
                .on(SETTLEMENT_FILES.ID.eq(SETTLEMENT_LINES.FILE_ID), SETTLEMENT_FILES.STORED_AT.isNotNull())
                .where(SETTLEMENT_LINES.PROVIDER_REFUND_ID.eq(outflow.getReference()))
                .and(SETTLEMENT_LINES.STATUS.in(isDispute ? ofDispute : ofRefund))
                .and(SETTLEMENT_FILES.PROVIDER.eq(outflow.getProvider()))
                .and(SETTLEMENT_FILES.PROVIDER_ACCOUNT.eq(outflow.getProviderAccount()));
        if (isDispute) {
            return lines.union(DSL.select(DISPUTE_REPORTS.REPORTED_AT)
                    .from(DISPUTE_REPORTS.forceIndex("ix_dispute_reports_dispute"))
                    .where(DISPUTE_REPORTS.DISPUTE_ID.eq(outflow.getReference()))
                    .and(DISPUTE_REPORTS.STATUS.eq(isReturn ? Dispute.Status.WON : Dispute.Status.LOST))
                    .and(DISPUTE_REPORTS.PROVIDER.eq(outflow.getProvider()))
                    .and(DISPUTE_REPORTS.PROVIDER_ACCOUNT.eq(outflow.getProviderAccount())));
        }
        boolean isOurSend =
                outflow.getKind() == OutflowKind.REFUND && outflow.getJobId() != null && !outflow.getAssigned();
        return isReturn || !isOurSend
                ? lines
                : lines.union(DSL.select(DSL.max(REFUND_ATTEMPTS.CALLED_AT))
                        .from(REFUND_ATTEMPTS)
                        .where(
                                REFUND_ATTEMPTS.JOB_ID.eq(outflow.getJobId()),
                                REFUND_ATTEMPTS.KIND.eq(NextAction.SEND)));
    }

    /** Compares every outflow with its movements. Each page is read in one snapshot, so refunds may be written meanwhile. */
    public static List<Mismatch> findMismatches(Transactions transactions) {
        List<Mismatch> found = new ArrayList<>();
        for (Long after = 0L; after != null; ) {
            long from = after;
            after = transactions
                    .read(tx -> addMismatchesOfPage(tx, from, found))
                    .orElse(null);
        }
        return found;
    }

    /** Returns the ID of the page's last outflow; empty if none is left. */
    private static Optional<Long> addMismatchesOfPage(Tx tx, long afterId, List<Mismatch> found) {
        tx.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ");
        List<OutflowsRecord> page = tx.selectFrom(OUTFLOWS)
                .orderBy(OUTFLOWS.ID)
                .seek(afterId)
                .limit(OUTFLOWS_PER_PAGE)
                .fetch();
        if (page.isEmpty()) {
            return Optional.empty();
        }
        long lastId = page.getLast().getId();
        Map<Long, MoneyMovementsRecord> lastRows =
                lastRows(tx, MONEY_MOVEMENTS.OUTFLOW_ID.between(afterId + 1, lastId));
        for (OutflowsRecord outflow : page) {
            MoneyMovementsRecord last = lastRows.get(outflow.getId());
            if (!toAppend(last, outflow).isEmpty()) {
                found.add(new Mismatch(
                        outflow.getReference(),
                        payoutOf(outflow) == null ? 0 : outflow.getAmountMinor(),
                        last == null ? 0 : Math.max(0, last.getAmountMinor())));
            }
        }
        return Optional.of(lastId);
    }
}
