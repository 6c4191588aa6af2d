package dev.refundfence.engine.evidence;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;

import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.books.Captures;
import dev.refundfence.engine.books.DisputeReports;
import dev.refundfence.engine.books.LockedOutflow;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.books.PaymentRegistry;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Stores webhooks and settlement lines whenever they arrive, even if they match no refund. Unlike a worker's writes, these writes need no
 * fencing token. {@link Origin} says whether a report is trusted (a proof) or must be verified by a lookup (a hint).
 */
public final class EvidenceInbox {

    /** The longest event ID that fits into the column {@code dedup_key} beside the account's name. A longer one is hashed. */
    private static final int MAX_UNHASHED_EVENT_ID_LENGTH = 100;

    // Kept small, because the payment stays locked until the COMMIT, and other transactions wait only two seconds for a
    // lock.
    private static final int CONFIRMATIONS_PER_TRANSACTION = 50;

    private final Transactions transactions;
    private final DisputeInbox disputes;

    public EvidenceInbox(Transactions transactions, DisputeInbox disputes) {
        this.disputes = disputes;
        this.transactions = transactions;
    }

    public sealed interface InboxResult {

        /** The report was stored as {@code observationId}, and is about one of our refunds; {@code refund} is that refund's request. */
        record Matched(long observationId, ValidRefundRequest refund) implements InboxResult {}

        /**
         * The stored report matches one of our payments but none of our refunds. It lowers that payment's balance while it is being
         * verified.
         */
        record ExternalRefund(long observationId) implements InboxResult {}

        /** The report was stored, and matches no known refund and no known payment. */
        record Unmatched(long observationId) implements InboxResult {}

        /** The same event was already stored, so nothing changed. */
        record Duplicate() implements InboxResult {}
    }

    /** Stores a webhook and applies it to its refund. Idempotent, also after a {@link CommitUnknownException}. */
    public InboxResult store(Origin origin, ProviderEvent event) {
        return store(origin, dedupKey(origin, event.id()), event);
    }

    /** Stores a settlement file's line, to be checked by a lookup. A repeated line is stored once, but applied again. */
    public void store(String provider, String account, SettlementLine line) {
        var origin = new Origin(provider, account, ReportSource.SETTLEMENT, Origin.Grade.HINT, true);
        if (store(origin, dedupKey(origin, line), line.toEvent()) instanceof InboxResult.Duplicate) {
            applyRepeatedReport(origin, line.toEvent().refundRef(), line.toReportedRefund());
        }
    }

    private void applyRepeatedReport(Origin origin, ProviderEvent.RefundRef about, ReportedRefund reported) {
        transactions.write(tx -> Evidence.record(tx, new Report.Repeat(origin, about, reported)));
    }

    private static String dedupKey(Origin origin, SettlementLine line) {
        return "settlement/"
                + Sha256.hex(String.join(
                        "\n",
                        origin.account(),
                        line.providerRefundId(),
                        Objects.requireNonNullElse(line.providerKey(), ""),
                        line.status().word(),
                        line.amount().toString()));
    }

    /** Stores the listed refunds that are missing from our records, to be verified by lookups. Idempotent. */
    public void storeListedRefunds(
            String provider, String account, ProviderContract contract, List<ProviderEvent> listed) {
        if (listed.isEmpty()) {
            return;
        }
        var origin = Origin.ofLookup(provider, account, contract, Origin.Grade.HINT);
        for (ProviderEvent event : transactions.read(tx -> ListedRefunds.newOrChanged(tx, origin, listed))) {
            String status = event.response().statusWord();
            InboxResult result =
                    store(origin, "listed/" + Sha256.hex(account + "/" + event.id() + "/" + status), event);
            ReportedRefund reported = event.refund();
            if (result instanceof InboxResult.Duplicate
                    && reported != null
                    && transactions.read(tx -> ListedRefunds.mustApplyAgain(tx, origin, reported))) {
                applyRepeatedReport(origin, event.refundRef(), reported);
            }
        }
    }

    /**
     * Confirms the succeeded external refunds in the provider's list, which saves one lookup for each. Never overrides an earlier
     * confirmation, an operator's decision or a reported failure. Idempotent.
     */
    public void confirmListedRefunds(PaymentQuery query, ProviderContract contract, List<ProviderEvent> listed) {
        var origin = Origin.ofLookup(query.provider(), query.account(), contract, Origin.Grade.PROOF);
        List<ProviderEvent> external = listed.stream()
                .filter(event -> ListedRefunds.isSucceededExternalRefund(event, query))
                .toList();
        List<ProviderEvent> toConfirm = external.isEmpty()
                ? external
                : transactions.read(tx -> ListedRefunds.newOrChanged(tx, origin, external));
        for (int from = 0; from < toConfirm.size(); from += CONFIRMATIONS_PER_TRANSACTION) {
            List<ProviderEvent> part =
                    toConfirm.subList(from, Math.min(from + CONFIRMATIONS_PER_TRANSACTION, toConfirm.size()));
            transactions.write(tx -> {
                PaymentLocks.lock(tx, query.provider(), query.account(), List.of(query.providerPaymentId()));
                part.forEach(event -> Evidence.record(tx, new Report.ListedExternalRefund(origin, event)));
                return true;
            });
        }
    }

    /** See {@link LockedPayment#setProviderLimit}. Does nothing if the payment is not registered. */
    public void storeProviderLimit(PaymentQuery query, @Nullable Money limit) {
        transactions.write(tx -> {
            PaymentLocks.lock(tx, query.provider(), query.account(), List.of(query.providerPaymentId()))
                    .forEach(payment -> payment.setProviderLimit(limit));
            return true;
        });
    }

    /** See {@link PaymentRegistry#adoptCanonicalId}. */
    public boolean adoptCanonicalId(PaymentQuery query, String canonicalId) {
        var registered = new Payment.ProviderRef(query.provider(), query.account(), query.providerPaymentId());
        return transactions.write(tx -> PaymentRegistry.adoptCanonicalId(tx, registered, canonicalId));
    }

    /** The provider's IDs of the payment's refunds that lower its balance, or that the provider has ever shown. Reads without a lock. */
    public List<String> knownRefundIds(PaymentQuery payment) {
        var at = new Payment.ProviderRef(payment.provider(), payment.account(), payment.providerPaymentId());
        return transactions.read(tx -> tx.select(OUTFLOWS.REFERENCE)
                .from(PAYMENTS)
                .join(OUTFLOWS)
                .on(OUTFLOWS.CALLER.eq(PAYMENTS.CALLER), OUTFLOWS.PAYMENT_ID.eq(PAYMENTS.PAYMENT_ID))
                .where(PaymentTables.isPayment(PAYMENTS, at))
                .and(OUTFLOWS.KIND.eq(OutflowKind.REFUND))
                .and(OUTFLOWS.STATE.ne(OutflowState.REVERSED).or(OUTFLOWS.PROVEN.isNotNull()))
                .fetch(OUTFLOWS.REFERENCE));
    }

    /**
     * Handles a payment whose listed refunds do not explain its refunded total: see {@link ListedRefunds#handleIncompleteList}. Idempotent.
     *
     * @param total the refunded total that the provider shows; null if it is unknown, or not above the sum of {@code listed}
     */
    public void followUpIncompleteList(
            Origin origin, PaymentQuery query, List<ProviderEvent> listed, @Nullable PaymentHint total) {
        transactions.write(tx -> {
            PaymentLocks.lock(tx, query.provider(), query.account(), List.of(query.providerPaymentId()))
                    .forEach(payment -> ListedRefunds.handleIncompleteList(payment, origin, query, listed, total));
            return true;
        });
    }

    /**
     * Stores a report that money may have left a payment of ours. The amount lowers the balance until the provider's list of refunds and
     * disputes explains it. Returns whether the payment is registered.
     */
    public boolean store(Origin origin, PaymentHint hint) {
        return transactions.write(tx -> PaymentChecks.applyPaymentHint(tx, origin, hint));
    }

    /**
     * Records that a payment was never collected. The payment cannot be refunded until operators decide, even if it is only registered
     * later.
     */
    public void storeUncollected(Origin origin, WebhookMessage.Uncollected event) {
        transactions.write(tx -> {
            Outflows.recordUncollected(tx, origin.with(Origin.Grade.HINT), event);
            return true;
        });
    }

    public void storeCapture(Origin origin, WebhookMessage.Captured event) {
        transactions.write(tx -> {
            Captures.record(tx, origin.provider(), origin.account(), event);
            return true;
        });
        wakeRefundsAwaitingCapture(origin, List.of(event.providerPaymentId()));
    }

    /** Undoes an earlier {@link WebhookMessage.Uncollected}, because the money was collected after all. Does nothing if none was stored. */
    public void reverseUncollected(Origin origin, WebhookMessage.Collected event) {
        transactions.write(tx -> {
            Outflows.reverseUncollected(tx, origin.provider(), origin.account(), event);
            return true;
        });
        wakeRefundsAwaitingCapture(origin, List.of(event.providerPaymentId()));
    }

    /**
     * Wakes the refunds that are waiting for the payment to be captured. This is called for every sale, so it costs only one query unless a
     * refund is open.
     */
    public void wakeRefundsAwaitingCapture(Origin origin, List<String> providerPaymentIds) {
        boolean hasOpenRefund = transactions.read(tx -> tx.fetchExists(
                PAYMENTS,
                isAnyPayment(origin.provider(), origin.account(), providerPaymentIds),
                PAYMENTS.RESERVED_MINOR.gt(0L)));
        if (hasOpenRefund) {
            transactions.write(tx -> {
                PaymentLocks.lock(tx, origin.provider(), origin.account(), providerPaymentIds)
                        .forEach(LockedPayment::noteCaptureChanged);
                return true;
            });
        }
    }

    /** Stores a dispute report, and holds or releases unsent refunds. Returns whether it updated a registered payment. Idempotent. */
    public boolean store(Origin origin, Dispute dispute) {
        boolean applied = disputes.storeEvent(origin.provider(), origin.account(), dispute);
        if (dispute.providerPaymentIds().isEmpty()
                && transactions.read(
                        tx -> DisputeReports.paymentIds(tx, origin.provider(), origin.account(), dispute.id())
                                .isEmpty())) {
            // No payment is known for this dispute. Store it as an unmatched report too, so that operators see it.
            String status = dispute.status().word();
            store(
                    origin,
                    ProviderEvent.unreadable(
                            "dispute/" + dispute.id() + "/" + status,
                            Json.EMPTY
                                    .with("dispute_without_payment", dispute.id())
                                    .with("status", status)
                                    .toJson()));
        }
        return applied;
    }

    /** Stores a dispute just fetched from the provider, in a call that lasted {@code took}. It overrides older reports. */
    public boolean storeDisputeFromPaymentRead(String provider, String account, Dispute dispute, Duration took) {
        return disputes.storeFromPaymentRead(provider, account, dispute, took);
    }

    private InboxResult store(Origin origin, String dedupKey, ProviderEvent event) {
        try {
            return transactions.write(tx -> toResult(Evidence.record(tx, new Report.Event(origin, dedupKey, event))));
        } catch (DuplicateKeyException seen) {
            return new InboxResult.Duplicate();
        }
    }

    private static InboxResult toResult(Evidence.Recorded recorded) {
        long id = Objects.requireNonNull(recorded.observationId());
        if (recorded.match() instanceof Match.Ours(LockedRefund refund)) {
            return new InboxResult.Matched(id, refund.row().request());
        }
        LockedOutflow outflow = recorded.outflow();
        return outflow != null && outflow.row().getCaller() != null
                ? new InboxResult.ExternalRefund(id)
                : new InboxResult.Unmatched(id);
    }

    static Condition isAnyPayment(String provider, String account, List<String> providerPaymentIds) {
        return DSL.and(
                PAYMENTS.PROVIDER.eq(provider),
                PAYMENTS.PROVIDER_ACCOUNT.eq(account),
                PAYMENTS.PROVIDER_PAYMENT_ID.in(providerPaymentIds));
    }

    private static String dedupKey(Origin origin, String id) {
        return "event/" + origin.account() + "/" + (id.length() <= MAX_UNHASHED_EVENT_ID_LENGTH ? id : Sha256.hex(id));
    }
}
