package dev.refundfence.store.inbox;

import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.refund.Bounded;
import dev.refundfence.refund.Dispute;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.ReportedRefund;
import dev.refundfence.refund.SettlementLine;
import dev.refundfence.refund.Sha256;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.database.PlainSql;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.evidence.NewObservation;
import dev.refundfence.store.evidence.Observation;
import dev.refundfence.store.evidence.ObservationLog;
import dev.refundfence.store.evidence.OutcomeColumns;
import dev.refundfence.store.job.EvidenceRule;
import dev.refundfence.store.job.Holds;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.job.LockedRefund;
import dev.refundfence.store.payment.Disputes;
import dev.refundfence.store.payment.Payment;
import dev.refundfence.store.payment.ReportedRefunds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Stores providers' webhooks and settlement lines as evidence, whenever they arrive and even if they match no refund.
 * Evidence is never fenced. Thread-safe.
 */
public final class EvidenceInbox {

    /** The longest id that fits {@code dedup_key} after the account. Longer ids are hashed. */
    private static final int LONGEST_ID = 100;

    // Their payments stay locked until the COMMIT, and others wait two seconds for a lock.
    private static final int LINES_AT_ONCE = 50;

    private final Transactions transactions;

    public EvidenceInbox(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * The provider account that evidence comes from.
     *
     * @param provider the provider's configured name
     * @param account the merchant account
     * @param isProof whether the contract accepts its webhooks as proof; otherwise they are hints, to be looked up
     */
    public record EvidenceSource(String provider, String account, boolean isProof) {}

    /** The result of storing a webhook or settlement line. */
    public sealed interface InboxAnswer {

        /**
         * Stored and matched to a refund.
         *
         * @param observationId the row
         * @param refund the refund
         * @param wake whether the refund is due earlier now, so that its workflow must be woken
         */
        record Matched(long observationId, RefundRequest refund, boolean wake) implements InboxAnswer {}

        /** Stored. It matches no known refund, but names a payment of ours, on which it counts until it is looked up. */
        record Outside(long observationId) implements InboxAnswer {}

        /** Stored, and it matches no known refund and no known payment. */
        record Unmatched(long observationId) implements InboxAnswer {}

        /** The same event was stored before: nothing was done. */
        record SeenBefore() implements InboxAnswer {}
    }

    /** Stores a webhook and applies it to its refund. Idempotent, also after a {@link CommitUnknownException}. */
    public InboxAnswer store(EvidenceSource source, ProviderEvent event) {
        return store(source, "event", dedupKey(source, event.id()), event);
    }

    /** Stores a line of a settlement file, as a hint. What an earlier file has said is not stored again. */
    public InboxAnswer store(EvidenceSource source, SettlementLine line) {
        EvidenceSource hinting = new EvidenceSource(source.provider(), source.account(), false);
        return store(hinting, "settlement", dedupKey(source, line), line.event());
    }

    /** Stores lines that match none of our refunds, many with each statement; those of our payments count as made outside. Idempotent. */
    public void storeUnmatched(EvidenceSource source, List<SettlementLine> lines) {
        for (int from = 0; from < lines.size(); from += LINES_AT_ONCE) {
            List<SettlementLine> part = lines.subList(from, Math.min(from + LINES_AT_ONCE, lines.size()));
            transactions.write(sql -> insertUnmatched(sql, source, part));
        }
    }

    private static int insertUnmatched(DSLContext sql, EvidenceSource source, List<SettlementLine> lines) {
        List<@Nullable Object> values = new ArrayList<>();
        for (SettlementLine line : lines) {
            Collections.addAll(
                    values,
                    source.provider(),
                    source.account(),
                    dedupKey(source, line),
                    Bounded.orNull(line.providerKey(), ObservationLog.PROVIDER_KEY_LENGTH),
                    line.providerRefundId(),
                    line.reported().outcome().word(),
                    OutcomeColumns.detail(line.reported().outcome()),
                    line.status().word(),
                    line.amount().minor(),
                    line.amount().currency());
        }
        String row = "(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 'settlement', FALSE, '{}', UTC_TIMESTAMP(6))";
        int stored = PlainSql.execute(
                sql,
                "INSERT IGNORE INTO provider_observations (provider, provider_account, dedup_key, provider_key,"
                        + " provider_refund_id, outcome, detail, status_word, amount_minor, currency, kind, verified,"
                        + " payload, received_at) VALUES " + String.join(", ", Collections.nCopies(lines.size(), row)),
                values.toArray());
        for (int i = 0; i < stored; i++) {
            Transactions.reportAfterCommit(sql, new MetricEvent.Observed("settlement", false));
        }
        ReportedRefunds.addAll(
                sql,
                source.provider(),
                source.account(),
                lines.stream().map(SettlementLine::reported).toList());
        return stored;
    }

    private static String dedupKey(EvidenceSource source, SettlementLine line) {
        return "settlement/"
                + Sha256.hex(String.join(
                        "\n",
                        source.account(),
                        line.providerRefundId(),
                        Objects.requireNonNullElse(line.providerKey(), ""),
                        line.status().word(),
                        line.amount().toString()));
    }

    /**
     * Stores, as hints, the refunds that a look-up or the read of a payment has listed. Skips our own refunds. Idempotent,
     * also after a {@link CommitUnknownException}.
     */
    public void storeListed(String provider, String account, List<ProviderEvent> listed) {
        EvidenceSource source = new EvidenceSource(provider, account, false);
        Set<String> ourKeys = ourKeys(source, listed);
        for (ProviderEvent event : listed) {
            if (!ourKeys.contains(event.about().providerKey())
                    && transactions.read(sql -> find(sql, source, event.about()) == null)) {
                String status = event.reply().statusWord();
                store(source, "lookup", "listed/" + Sha256.hex(account + "/" + event.id() + "/" + status), event);
            }
        }
    }

    // One statement, because each of a payment's concurrent refunds lists all the others.
    private Set<String> ourKeys(EvidenceSource source, List<ProviderEvent> listed) {
        List<String> keys = listed.stream()
                .map(event -> event.about().providerKey())
                .filter(Objects::nonNull)
                .toList();
        return keys.isEmpty()
                ? new HashSet<>()
                : transactions.read(sql -> sql.select(REFUND_JOBS.PROVIDER_KEY)
                        .from(REFUND_JOBS)
                        .where(REFUND_JOBS.PROVIDER.eq(source.provider()))
                        .and(REFUND_JOBS.PROVIDER_ACCOUNT.eq(source.account()))
                        .and(REFUND_JOBS.PROVIDER_KEY.in(keys))
                        .fetchSet(REFUND_JOBS.PROVIDER_KEY));
    }

    /**
     * The result of storing a report of a dispute.
     *
     * @param applied whether it is new and about a registered payment
     * @param wake the ids of the refunds whose hold was set or lifted, so that their workflows should be woken
     */
    public record DisputeAnswer(boolean applied, List<Long> wake) {}

    /** Stores a report of a dispute, and applies it to its payment and that payment's waiting refunds. Idempotent. */
    public DisputeAnswer store(EvidenceSource source, Dispute dispute) {
        boolean applied = false;
        List<Long> wake = new ArrayList<>();
        for (String id : dispute.providerPaymentIds()) {
            Payment.At payment = new Payment.At(source.provider(), source.account(), id);
            applied |= Disputes.store(transactions, payment, dispute);
            wake.addAll(new Holds(transactions).recheck(payment));
        }
        return new DisputeAnswer(applied, wake);
    }

    private InboxAnswer store(EvidenceSource source, String kind, String dedupKey, ProviderEvent event) {
        try {
            return transactions.write(sql -> insert(sql, source, kind, dedupKey, event));
        } catch (DuplicateKeyException seen) {
            return new InboxAnswer.SeenBefore();
        }
    }

    private static InboxAnswer insert(
            DSLContext sql, EvidenceSource source, String kind, String dedupKey, ProviderEvent event) {
        Long jobId = find(sql, source, event.about());
        boolean verified = source.isProof() && jobId != null;
        var origin = new NewObservation.Source(source.provider(), source.account(), kind, dedupKey, verified);
        ReportedRefunds others = new ReportedRefunds(sql, source.provider(), source.account());
        ReportedRefund reported = event.refund();
        if (jobId == null) {
            long id = appendUnmatched(sql, origin, event);
            return reported != null && others.add(reported, kind, id)
                    ? new InboxAnswer.Outside(id)
                    : new InboxAnswer.Unmatched(id);
        }
        InboxAnswer matched = apply(LockedRefund.lock(sql, jobId), origin, event);
        if (reported != null) {
            others.matched(reported.providerRefundId());
        }
        return matched;
    }

    /** The event keeps what it reports, for the refund that it may be matched to later. */
    static long appendUnmatched(DSLContext sql, NewObservation.Source origin, ProviderEvent event) {
        ReportedRefund reported = event.refund();
        // "Changed" causes a look-up, even after a success.
        ProviderOutcome outcome = reported == null ? ProviderEvent.CHANGED : reported.outcome();
        return append(sql, origin, event, null, event.about().providerKey(), outcome);
    }

    static InboxAnswer.Matched apply(LockedRefund refund, NewObservation.Source origin, ProviderEvent event) {
        ProviderOutcome outcome = event.meaning().apply(refund.order());
        long id = append(refund.sql, origin, event, refund.row.getId(), refund.row.getProviderKey(), outcome);
        boolean wake = EvidenceRule.arrived(
                refund, new Observation(id, origin.kind(), null, outcome, origin.verified(), refund.now()));
        return new InboxAnswer.Matched(id, Jobs.request(refund.row), wake);
    }

    private static long append(
            DSLContext sql,
            NewObservation.Source origin,
            ProviderEvent event,
            @Nullable Long jobId,
            @Nullable String providerKey,
            ProviderOutcome outcome) {
        Transactions.reportAfterCommit(sql, new MetricEvent.Observed(origin.kind(), jobId != null));
        var about =
                new NewObservation.About(jobId, null, providerKey, event.about().providerRefundId());
        return ObservationLog.append(sql, new NewObservation(origin, about, outcome, event.reply()));
    }

    /** Needs no lock: our key never changes, nor does the provider's id once it is set. */
    static @Nullable Long find(DSLContext sql, EvidenceSource source, ProviderEvent.About about) {
        Long byKey = about.providerKey() == null
                ? null
                : find(sql, source, REFUND_JOBS.PROVIDER_KEY.eq(about.providerKey()));
        String id = about.providerRefundId();
        if (byKey != null || id == null) {
            return byKey;
        }
        Long byId = find(sql, source, REFUND_JOBS.PROVIDER_REFUND_ID.eq(id));
        return byId != null ? byId : ObservationLog.failedAs(sql, source.provider(), source.account(), id);
    }

    private static @Nullable Long find(DSLContext sql, EvidenceSource source, Condition named) {
        return sql.select(REFUND_JOBS.ID)
                .from(REFUND_JOBS)
                .where(REFUND_JOBS.PROVIDER.eq(source.provider()))
                .and(REFUND_JOBS.PROVIDER_ACCOUNT.eq(source.account()))
                .and(named)
                .fetchOne(REFUND_JOBS.ID);
    }

    private static String dedupKey(EvidenceSource source, String id) {
        return "event/" + source.account() + "/" + (id.length() <= LONGEST_ID ? id : Sha256.hex(id));
    }
}
