package dev.refundfence.store.inbox;

import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.refund.Dispute;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.Unknown;
import dev.refundfence.refund.SettlementLine;
import dev.refundfence.refund.Sha256;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.evidence.NewObservation;
import dev.refundfence.store.evidence.Observation;
import dev.refundfence.store.evidence.ObservationLog;
import dev.refundfence.store.job.EvidenceRule;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.job.LockedRefund;
import dev.refundfence.store.payment.Disputes;
import dev.refundfence.store.payment.Payment;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/** Keeps what providers tell by themselves, whenever it comes and whatever it is about. Evidence is never fenced. Thread-safe. */
public final class EvidenceInbox {

    /** What of an event's id still fits the column, with the account before it. */
    private static final int LONGEST_ID = 100;

    private final Transactions transactions;

    /** Over the database of {@code transactions}. */
    public EvidenceInbox(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Who tells.
     *
     * @param provider its name here
     * @param account the merchant account that it tells about
     * @param isProof whether, by its contract, its word alone is proof; else it is a hint, to be looked up
     */
    public record EvidenceSource(String provider, String account, boolean isProof) {}

    /** Stores it and lets it take effect. May be called again with the same event, also after a {@link CommitUnknownException}. */
    public InboxAnswer store(EvidenceSource teller, ProviderEvent event) {
        return store(new Told(teller, "event", dedupKey(teller, event.id()), event));
    }

    /** Stores a line of a settlement file, as a hint. {@code fileHash}: SHA-256 of the whole file, in hexadecimal digits. */
    public InboxAnswer store(EvidenceSource teller, String fileHash, SettlementLine line) {
        EvidenceSource hinting = new EvidenceSource(teller.provider(), teller.account(), false);
        return store(new Told(hinting, "settlement", "settlement/" + fileHash + "/" + line.line(), line.event()));
    }

    /** Stores it, and marks its payment as disputed or takes the mark off. May be repeated. Returns whether a payment changed. */
    public boolean store(EvidenceSource teller, Dispute dispute) {
        boolean changed = false;
        for (String payment : dispute.providerPaymentIds()) {
            changed |=
                    Disputes.store(transactions, new Payment.At(teller.provider(), teller.account(), payment), dispute);
        }
        return changed;
    }

    /** What was told, and by which door it came. */
    private record Told(EvidenceSource teller, String kind, String dedupKey, ProviderEvent event) {}

    private InboxAnswer store(Told told) {
        try {
            return transactions.write(sql -> insert(sql, told));
        } catch (DuplicateKeyException seen) {
            return new InboxAnswer.SeenBefore();
        }
    }

    private static InboxAnswer insert(DSLContext sql, Told told) {
        Long jobId = find(sql, told.teller(), told.event().about());
        return jobId == null ? unmatched(sql, told) : matched(sql, told, LockedRefund.lock(sql, jobId));
    }

    /** Without a lock: neither our key nor, once it is there, the provider's id of a refund ever changes. */
    private static @Nullable Long find(DSLContext sql, EvidenceSource teller, ProviderEvent.About about) {
        Long byKey = about.providerKey() == null
                ? null
                : find(sql, teller, REFUND_JOBS.PROVIDER_KEY.eq(about.providerKey()));
        return byKey != null || about.providerRefundId() == null
                ? byKey
                : find(sql, teller, REFUND_JOBS.PROVIDER_REFUND_ID.eq(about.providerRefundId()));
    }

    private static @Nullable Long find(DSLContext sql, EvidenceSource teller, Condition named) {
        return sql.select(REFUND_JOBS.ID)
                .from(REFUND_JOBS)
                .where(REFUND_JOBS.PROVIDER.eq(teller.provider()))
                .and(REFUND_JOBS.PROVIDER_ACCOUNT.eq(teller.account()))
                .and(named)
                .fetchOne(REFUND_JOBS.ID);
    }

    private static InboxAnswer matched(DSLContext sql, Told told, LockedRefund refund) {
        ProviderOutcome outcome = told.event().meaning().apply(refund.order());
        long id = append(sql, told, new Reading(refund.row.getId(), refund.row.getProviderKey(), outcome));
        boolean wake = EvidenceRule.arrived(
                refund,
                new Observation(id, told.kind(), null, outcome, told.teller().isProof(), refund.now()));
        return new InboxAnswer.Matched(id, Jobs.request(refund.row), wake);
    }

    // What it says can be judged only against an order, and there is none; its words are kept.
    private static InboxAnswer unmatched(DSLContext sql, Told told) {
        Reading reading = new Reading(
                null,
                told.event().about().providerKey(),
                told.event().onlyNamesItsRefund() ? ProviderEvent.CHANGED : new Unknown("of_no_refund_known"));
        return new InboxAnswer.Unmatched(append(sql, told, reading));
    }

    /** An event as it is understood. */
    private record Reading(@Nullable Long jobId, @Nullable String providerKey, ProviderOutcome outcome) {}

    private static long append(DSLContext sql, Told told, Reading reading) {
        EvidenceSource teller = told.teller();
        boolean verified = teller.isProof() && reading.jobId() != null;
        Transactions.reportAfterCommit(sql, new MetricEvent.Observed(told.kind(), reading.jobId() != null));
        return ObservationLog.append(
                sql,
                new NewObservation(
                        new NewObservation.Source(
                                teller.provider(), teller.account(), told.kind(), told.dedupKey(), verified),
                        new NewObservation.About(
                                reading.jobId(),
                                null,
                                reading.providerKey(),
                                told.event().about().providerRefundId()),
                        reading.outcome(),
                        told.event().reply()));
    }

    private static String dedupKey(EvidenceSource teller, String id) {
        return "event/" + teller.account() + "/" + (id.length() <= LONGEST_ID ? id : Sha256.hex(id));
    }
}
