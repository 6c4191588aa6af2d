package dev.refundfence.store;

import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.AcceptAnswer.Accepted;
import dev.refundfence.refund.AcceptAnswer.AlreadyAccepted;
import dev.refundfence.refund.AcceptAnswer.Conflict;
import dev.refundfence.refund.AcceptAnswer.Refused;
import dev.refundfence.refund.AcceptedRefund;
import dev.refundfence.refund.Cause;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import java.util.Map;
import java.util.function.Function;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes refunds in: the row and its reservation in one transaction, and the same answer to the same request for ever. Thread-safe.
 */
public final class Acceptances {

    private static final Logger LOG = LoggerFactory.getLogger(Acceptances.class);

    private final Transactions transactions;
    private final Function<String, @Nullable ProviderContract> contracts;
    private final DailyLimits limits;

    /** Without daily limits. */
    public Acceptances(Transactions transactions, Function<String, @Nullable ProviderContract> contracts) {
        this(transactions, contracts, new DailyLimits(Map.of()));
    }

    /** {@code contracts}: the contract of a provider by its name; null for one that is not configured here. */
    public Acceptances(
            Transactions transactions, Function<String, @Nullable ProviderContract> contracts, DailyLimits limits) {
        this.transactions = transactions;
        this.limits = limits;
        this.contracts = contracts;
    }

    /**
     * Stores the refund, or answers what is stored under its key. Faults of the request itself are not stored; refusals by circumstance
     * are, as a failed refund without a reservation. After a {@link CommitUnknownException} the same request may be made again.
     */
    public AcceptAnswer accept(RefundRequest request) {
        AcceptAnswer answer = answer(request);
        if (answer instanceof Conflict conflict) {
            // A defect of the caller, who may not look: whoever runs this must be able to find it.
            LOG.warn(
                    "operation_key_conflict: refund {} has the meaning {} and was asked for with {}",
                    request.key(),
                    conflict.storedHash(),
                    conflict.givenHash());
        }
        if (answer instanceof Refused refused && refused.code() == RefusalCode.DAILY_LIMIT_EXCEEDED) {
            LOG.warn("daily_limit_exceeded: refund {} of {} is refused", request.key(), request.amount());
        }
        transactions.tell(new RefundNews.Asked(answer));
        return answer;
    }

    /** What is stored for this very request; else {@code refusal}, which is logged and counted. Stores nothing. */
    public AcceptAnswer refuseUnlessStored(RefundRequest request, Refused refusal) {
        AcceptAnswer stored = transactions.read(sql -> replayIfStored(sql, request));
        if (stored != null && !(stored instanceof Conflict)) {
            return stored;
        }
        LOG.warn("{}: refund {} of {} is refused", refusal.code().word(), request.key(), request.amount());
        transactions.tell(new RefundNews.Asked(refusal));
        return refusal;
    }

    private AcceptAnswer answer(RefundRequest request) {
        try {
            return transactions.end(sql -> tryTo(sql, request));
        } catch (DuplicateKeyException taken) {
            // Insert first and then see who won: asking first would have to lock a row that may not exist, and two of
            // those deadlock.
            AcceptAnswer answer = transactions.read(sql -> replayIfStored(sql, request));
            if (answer == null) {
                throw taken;
            }
            return answer;
        }
    }

    /** What is stored under the key, for whoever does not know any more what was ordered; a refusal if nothing is. Stores nothing. */
    public AcceptAnswer recall(RefundKey key) {
        return transactions.read(sql -> {
            StoredRefund stored = Jobs.find(sql, key);
            return stored == null
                    ? new Refused(RefusalCode.NOT_FOUND, "operation_key: there is no refund " + key)
                    : again(sql, stored);
        });
    }

    private Ending<AcceptAnswer> tryTo(DSLContext sql, RefundRequest request) {
        PaymentsRecord payment = Balances.find(sql, request.key().scope().value(), request.paymentId());
        ProviderContract contract = payment == null ? null : contracts.apply(payment.getProvider());
        return switch (Admission.of(request, payment, contract)) {
            case Admission.Admitted admitted -> store(sql, admitted);
            case Admission.Faulty faulty -> Ending.rollBack(unlessStored(sql, request, faulty.answer()));
        };
    }

    // A key that is taken comes before every fault, so that a caller sees its real mistake.
    private static AcceptAnswer unlessStored(DSLContext sql, RefundRequest request, Refused fault) {
        AcceptAnswer stored = replayIfStored(sql, request);
        return stored == null ? fault : stored;
    }

    private Ending<AcceptAnswer> store(DSLContext sql, Admission.Admitted admitted) {
        sql.execute("SAVEPOINT before_the_job");
        long jobId = NewJob.ready(sql, admitted);
        RefusalCode refusal = refusal(sql, admitted);
        if (refusal != null) {
            // The INSERT is taken back and not changed by an UPDATE: no UPDATE in acceptance can ever hit another
            // claim's row.
            sql.execute("ROLLBACK TO SAVEPOINT before_the_job");
            recordAs(sql, Cause.REFUSED, NewJob.refused(sql, admitted, refusal));
            return Ending.commit(StoredRefusal.answer(refusal));
        }
        Refused overLimit = limits.count(sql, admitted.request());
        return overLimit == null
                ? Ending.commit(new Accepted(accepted(recordAs(sql, Cause.ACCEPTED, jobId))))
                : Ending.rollBack(overLimit);
    }

    /** Reserves; answers why that is not allowed, else null. */
    private static @Nullable RefusalCode refusal(DSLContext sql, Admission.Admitted admitted) {
        RefundRequest request = admitted.request();
        if (Balances.reserve(sql, request)) {
            return null;
        }
        // Only now it is asked why, under the payment's lock; meanwhile another refund may have given its room back.
        PaymentsRecord payment = Balances.lock(sql, request.key().scope().value(), request.paymentId());
        if (payment.getDisputed()) {
            return RefusalCode.PAYMENT_DISPUTED;
        }
        return Balances.reserve(sql, request) ? null : RefusalCode.EXCEEDS_REFUNDABLE;
    }

    private static StoredRefund recordAs(DSLContext sql, Cause cause, long jobId) {
        StoredRefund stored = Jobs.read(sql, jobId);
        String actor = "caller " + stored.row().getScope();
        Transitions.add(
                sql,
                new Transitions.Change(jobId, 0, null, cause),
                actor,
                stored.row().getFailureCode());
        RefundEvent event = cause == Cause.ACCEPTED ? RefundEvent.ACCEPTED : RefundEvent.FAILED;
        event.publish(sql, stored.row());
        return stored;
    }

    private static @Nullable AcceptAnswer replayIfStored(DSLContext sql, RefundRequest request) {
        StoredRefund stored = Jobs.find(sql, request.key());
        return stored == null ? null : replay(sql, stored, request);
    }

    private static AcceptAnswer replay(DSLContext sql, StoredRefund stored, RefundRequest request) {
        String storedHash = stored.row().getRequestHash();
        if (!storedHash.equals(request.hash())) {
            return new Conflict(storedHash, request.hash());
        }
        return again(sql, stored);
    }

    private static AcceptAnswer again(DSLContext sql, StoredRefund stored) {
        // The attempt does not tell: evidence against a refusal is looked up too, under an attempt of its own.
        boolean refused = stored.state() == RefundState.FAILED
                && Transitions.wasRefused(sql, stored.row().getId());
        return refused ? StoredRefusal.again(stored) : new AlreadyAccepted(accepted(stored));
    }

    static AcceptedRefund accepted(StoredRefund stored) {
        return new AcceptedRefund(stored.row().getProvider(), stored.status(), StoredRefund.request(stored.row()));
    }
}
