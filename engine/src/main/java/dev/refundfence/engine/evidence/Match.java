package dev.refundfence.engine.evidence;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ReportedRefund;
import java.util.List;
import java.util.Objects;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Which of our refunds a {@link Report} is about. */
sealed interface Match {

    record Ours(LockedRefund refund) implements Match {}

    /** The report is about an external refund, or about a refund that we do not know yet. */
    record None() implements Match {}

    static Match lock(Tx tx, Report report) {
        return switch (report) {
            case Report.CallResponse response -> new Ours(response.refund());
            case Report.Event(Origin origin, var _, ProviderEvent event) ->
                lock(tx, origin, event.refundRef(), event.refund());
            case Report.Repeat repeat -> lock(tx, repeat.origin(), repeat.about(), repeat.reported());
            case Report.LookupResult found -> {
                ReportedRefund reported = Objects.requireNonNull(found.shown().refund());
                Match match = lock(tx, found.origin(), found.shown().refundRef(), reported);
                // The lookup has shown whose refund this is, so earlier reports that had only its ID now match too.
                if (match instanceof Ours(LockedRefund refund)) {
                    OrphanMatcher.matchByProviderRefundId(refund, reported.providerRefundId());
                }
                yield match;
            }
            case Report.ResponseOfLostRefund _, Report.ListedExternalRefund _ -> new None();
        };
    }

    /** Searches by the report's idempotency key, or else by the provider's refund ID. */
    private static Match lock(Tx tx, Origin origin, ProviderEvent.RefundRef about, @Nullable ReportedRefund reported) {
        String key = about.providerKey();
        LockedRefund byKey =
                key == null ? null : LockedRefund.lockByProviderKey(tx, origin.provider(), origin.account(), key);
        if (byKey != null && (reported == null || !isOfAnotherSeller(byKey, reported))) {
            return new Ours(byKey);
        }
        String id = about.providerRefundId();
        Long jobId = id == null ? null : findJobIdByProviderRefundId(tx, origin, id);
        return jobId == null ? new None() : new Ours(LockedRefund.lock(tx, jobId));
    }

    /** A seller can write any idempotency key into its own refunds' metadata, so a key proves nothing outside that seller's account. */
    private static boolean isOfAnotherSeller(LockedRefund ours, ReportedRefund reported) {
        List<String> ids = reported.providerPaymentIds();
        Payment.ProviderRef at = ours.payment.providerRef();
        return !ids.isEmpty()
                && !ids.contains(at.providerPaymentId())
                && ours.tx.fetchExists(
                        PAYMENTS,
                        EvidenceInbox.isAnyPayment(at.provider(), at.account(), ids),
                        PAYMENTS.SELLER.isDistinctFrom(ours.payment.row().getSeller()));
    }

    private static @Nullable Long findJobIdByProviderRefundId(Tx tx, Origin origin, String providerRefundId) {
        OutflowsRecord outflow = Outflows.findRefund(tx, origin.provider(), origin.account(), providerRefundId);
        if (outflow != null) {
            // A refund at the provider may be recorded as paying our refund although we did not send it: for example,
            // the caller's old system paid the same request. Its failure must not be mistaken for the failure of our
            // own send.
            boolean wasSentByAnotherSystem = outflow.getAssigned() && outflow.getBookedAt() == null;
            return Outflows.isRefundLinkTrusted(outflow) && !wasSentByAnotherSystem ? outflow.getJobId() : null;
        }
        return tx.fetchValue(
                REFUND_JOBS.ID,
                DSL.and(
                        REFUND_JOBS.PROVIDER.eq(origin.provider()),
                        REFUND_JOBS.PROVIDER_ACCOUNT.eq(origin.account()),
                        REFUND_JOBS.PROVIDER_REFUND_ID.eq(providerRefundId)));
    }
}
