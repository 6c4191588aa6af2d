package dev.refundfence.engine.dispatch;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.RollingScan;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.dispatch.Admissions.AdmittedRefund;
import dev.refundfence.engine.dispatch.Admissions.Lookup;
import dev.refundfence.engine.dispatch.Admissions.Work;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.refund.Permits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.SortOrder;
import org.jooq.impl.DSL;

/** Reads pages of one provider's due refunds and lookups from their queues. For the dispatcher's thread only. */
final class DueWork {

    private static final int ROWS_SEARCHED_BEHIND_BLOCKED_PAYMENT = 100;

    private static final Field<Boolean> PAYMENT_HAS_REFUNDED_MONEY = DSL.field(DSL.exists(DSL.selectOne()
            .from(PAYMENTS)
            .where(PAYMENTS.CALLER.eq(REFUND_JOBS.CALLER), PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID))
            .and(PAYMENTS.REFUNDED_MINOR.plus(PAYMENTS.EXTERNAL_MINOR).gt(0L))));

    private record QueueKey(String account, Lane lane, String caller) {}

    private final ProviderState provider;
    // How far each queue has been searched for refunds behind those of blocked payments.
    private final Map<QueueKey, RollingScan> scans = new HashMap<>();
    private boolean newestLookupsFirst;

    DueWork(ProviderState provider) {
        this.provider = provider;
    }

    /**
     * Locks the oldest due refunds whose payments have room for another refund in progress. A payment without room is <em>blocked</em>.
     * If its refunds head the queue, each round searches only the next rows behind them. Otherwise each of 2,000 refunds of one
     * payment would be read again in every round until its send.
     */
    List<Work> lockDueRefunds(Tx tx, WorkQueue queue, Instant now, int size, RefundsInProgress inProgress) {
        List<AdmittedRefund> oldest = lockOldest(tx, queue, now, inProgress.isNotAdded(), size);
        List<Work> page =
                new ArrayList<>(oldest.stream().filter(inProgress::hasRoomFor).toList());
        if (oldest.size() == size && page.size() < size) {
            Condition isNew = inProgress
                    .isNotAdded()
                    .and(REFUND_JOBS.ID.notIn(
                            oldest.stream().map(AdmittedRefund::jobId).toList()));
            List<Long> ids = scanOf(queue).next(tx, isNew.and(inProgress.hasRoom()), size).stream()
                    .map(row -> row.get(REFUND_JOBS.ID))
                    .toList();
            if (!ids.isEmpty()) {
                page.addAll(lockOldest(tx, queue, now, REFUND_JOBS.ID.in(ids), ids.size()));
            }
        }
        return page;
    }

    private RollingScan scanOf(WorkQueue queue) {
        return scans.computeIfAbsent(
                new QueueKey(queue.account(), queue.lane(), queue.caller()),
                first -> new RollingScan(
                        REFUND_JOBS.forceIndex("ix_refund_jobs_queue"),
                        queue.rowCondition().and(REFUND_JOBS.DUE_AT.le(DatabaseClock.NOW)),
                        List.of(REFUND_JOBS.DUE_AT.asc(), REFUND_JOBS.ID.asc()),
                        ROWS_SEARCHED_BEHIND_BLOCKED_PAYMENT));
    }

    private List<AdmittedRefund> lockOldest(Tx tx, WorkQueue queue, Instant now, Condition which, int size) {
        return tx.select(
                        REFUND_JOBS.ID,
                        REFUND_JOBS.CALLER,
                        REFUND_JOBS.OPERATION_KEY,
                        REFUND_JOBS.PAYMENT_ID,
                        REFUND_JOBS.AMOUNT_MINOR,
                        REFUND_JOBS.CURRENCY,
                        REFUND_JOBS.BULK,
                        REFUND_JOBS.ATTEMPT,
                        REFUND_JOBS.PERMITS,
                        PAYMENT_HAS_REFUNDED_MONEY)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_queue"))
                .where(queue.rowCondition(), REFUND_JOBS.DUE_AT.le(provider.latestAdmissibleDueAt(queue, now)))
                .and(which)
                .orderBy(REFUND_JOBS.DUE_AT)
                .limit(size)
                .forUpdate()
                .skipLocked()
                .fetch(row -> {
                    Refund job = Jobs.toRefund(row);

                    int permits = queue.lane() == Lane.ADMITTED
                            ? job.permits()
                            : provider.expectedRequests(queue.lane(), row.get(PAYMENT_HAS_REFUNDED_MONEY));
                    return new AdmittedRefund(
                            job.id(),
                            job.workflowRequest(),
                            new Permits(provider.name, permits),
                            job.attempt(),
                            queue.lane() == Lane.ADMITTED);
                });
    }

    /**
     * Reads due lookups, the newest first in one round and the oldest in the next. So the lookups for a large settlement file do not
     * delay the one for a new webhook, and a stream of webhooks does not starve the file's.
     */
    List<Work> readDueLookups(Tx tx, WorkQueue queue, Instant now, int size) {
        newestLookupsFirst = !newestLookupsFirst;
        SortOrder order = newestLookupsFirst ? SortOrder.DESC : SortOrder.ASC;
        List<String> busySubjects = List.copyOf(provider.subjectsInFlight);
        Field<String> slash = DSL.inline("/");
        var outflows = DSL.select(OUTFLOWS.ID, OUTFLOWS.CALLER, OUTFLOWS.PAYMENT_ID, OUTFLOWS.NEXT_LOOKUP_AT)
                .from(OUTFLOWS.forceIndex("ix_outflows_due"))
                .where(OUTFLOWS.PROVIDER.eq(provider.name), OUTFLOWS.PROVIDER_ACCOUNT.eq(queue.account()))
                .and(OUTFLOWS.NEXT_LOOKUP_AT.le(now))
                .and(DSL.field(
                                "COALESCE({0}, {1})",
                                String.class, DSL.concat(OUTFLOWS.CALLER, slash, OUTFLOWS.PAYMENT_ID), OUTFLOWS.ID)
                        .notIn(busySubjects))
                .orderBy(OUTFLOWS.NEXT_LOOKUP_AT.sort(order))
                .limit(size);
        var reads = DSL.select(
                        DSL.inline(null, OUTFLOWS.ID), PAYMENTS.CALLER, PAYMENTS.PAYMENT_ID, PAYMENTS.READ_DUE_AT)
                .from(PAYMENTS.forceIndex("ix_payments_read_due"))
                .where(PAYMENTS.PROVIDER.eq(provider.name), PAYMENTS.PROVIDER_ACCOUNT.eq(queue.account()))
                .and(PAYMENTS.READ_DUE_AT.le(now))
                .and(DSL.concat(PAYMENTS.CALLER, slash, PAYMENTS.PAYMENT_ID).notIn(busySubjects))
                .orderBy(PAYMENTS.READ_DUE_AT.sort(order))
                .limit(size);
        Map<String, Work> firstBySubject = new LinkedHashMap<>();
        for (var row : tx.fetch(outflows.unionAll(reads).orderBy(DSL.inline(4).sort(order)))) {
            var lookUp = new Lookup(row.value1(), row.value2(), row.value3(), new Permits(provider.name, 1));
            firstBySubject.putIfAbsent(lookUp.subject(), lookUp);
        }
        return List.copyOf(firstBySubject.values());
    }
}
