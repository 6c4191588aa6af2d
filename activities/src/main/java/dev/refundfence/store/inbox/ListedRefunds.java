package dev.refundfence.store.inbox;

import static dev.refundfence.schema.Tables.OUTFLOWS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Money;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.RefundState;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.OutflowStatus;
import dev.refundfence.store.evidence.Origin;
import dev.refundfence.store.payment.Cases;
import dev.refundfence.store.payment.LockedOutflow;
import dev.refundfence.store.payment.LockedPayment;
import dev.refundfence.store.payment.Outflows;
import dev.refundfence.store.payment.PaymentReads;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/** Compares a provider's list of refunds with our records. */
final class ListedRefunds {

    private ListedRefunds() {}

    /** Schedules polls of the confirmed refunds that the list lacks, and counts the unexplained rest of the total as money paid out. */
    static void followUp(
            LockedPayment payment, Origin origin, List<ProviderEvent> listed, @Nullable PaymentHint total) {
        Set<String> ids = listed.stream()
                .map(event -> event.refundRef().providerRefundId())
                .collect(Collectors.toSet());
        Cases.pollOutflows(payment, it -> it.kind() == Outflow.Kind.REFUND && !ids.contains(it.reference()));
        if (total == null || payment.books().isExcessDecided(total.refunded())) {
            // Operators may have decided on this very total. Counting it again at each read would block the refund for
            // ever.
            return;
        }
        Money refunded = total.refunded();
        if (refunded != null && payment.books().unexplainedMinor(refunded.minor()) == 0) {
            // Our records explain the total, so only schedule a read. The incomplete list already stops the send, which
            // operators can overrule; a blocking request for a read would return with each read, and they could not.
            PaymentReads.schedule(payment);
        } else {
            Outflows.applyPaymentHint(payment, origin, total);
        }
    }

    /**
     * The entries whose status is not yet proven in our records. A failed refund that we never heard of is left out, unless it has the key
     * of one of our open sends.
     */
    static List<ProviderEvent> newOrChanged(DSLContext sql, Origin origin, List<ProviderEvent> listed) {
        Set<String> sends = sql.select(REFUND_JOBS.PROVIDER_KEY)
                .from(REFUND_JOBS.forceIndex("uk_refund_jobs_provider_key"))
                .where(REFUND_JOBS.PROVIDER.eq(origin.provider()), REFUND_JOBS.PROVIDER_ACCOUNT.eq(origin.account()))
                .and(REFUND_JOBS.PROVIDER_KEY.in(listed.stream()
                        .flatMap(event -> Stream.ofNullable(event.refundRef().providerKey()))
                        .toList()))
                .and(REFUND_JOBS.STATE.in(RefundState.READY.word(), RefundState.RUNNING.word()))
                .and(REFUND_JOBS.FIRST_SENT_AT.isNotNull())
                .fetchSet(REFUND_JOBS.PROVIDER_KEY);
        Map<String, String> proven = sql.select(OUTFLOWS.REFERENCE, OUTFLOWS.PROVEN)
                .from(OUTFLOWS)
                .where(Outflows.ofAccount(origin.provider(), origin.account(), Outflow.Kind.REFUND))
                .and(OUTFLOWS.REFERENCE.in(listed.stream()
                        .flatMap(event -> Stream.ofNullable(event.refund()))
                        .map(ReportedRefund::providerRefundId)
                        .toList()))
                .fetchMap(OUTFLOWS.REFERENCE, OUTFLOWS.PROVEN);
        return listed.stream()
                .filter(event -> {
                    ReportedRefund reported = event.refund();
                    // Some providers also list the requests that they refused. A failure under the key of an open send
                    // is kept, because it may arrive before the send's reply.
                    if (reported == null) {
                        return true;
                    }
                    boolean isUnknownFailure = reported.status() == ReportedRefund.Status.FAILED
                            && !sends.contains(event.refundRef().providerKey())
                            && !proven.containsKey(reported.providerRefundId());
                    return !isUnknownFailure
                            && !reported.status().word().equals(proven.get(reported.providerRefundId()));
                })
                .toList();
    }

    /** Whether the entry is a succeeded refund of this payment that has no key of ours. */
    static boolean isPaidOutside(ProviderEvent event, PaymentQuery payment) {
        ReportedRefund reported = event.refund();
        return reported != null
                && event.refundRef().providerKey() == null
                && reported.status() == ReportedRefund.Status.SUCCEEDED
                && reported.providerPaymentIds().contains(payment.providerPaymentId());
    }

    /**
     * Records the entry as proof, unless its outflow already has a proof, a reported failure, an operator's decision or one of our refunds.
     */
    static void confirm(DSLContext sql, Origin origin, ProviderEvent event) {
        ReportedRefund reported = Objects.requireNonNull(event.refund());
        LockedOutflow outflow = LockedOutflow.lockOrAdd(sql, origin, Outflow.Kind.REFUND, reported.providerRefundId());
        Outflow known = outflow.outflow();
        OutflowStatus.OpenHint hint = known.status().openHint();
        boolean mayHaveFailed = hint != null && hint.reportedStatus() == ReportedRefund.Status.FAILED;
        if (known.status().proven() == null && !known.watched() && known.paysRefundId() == null && !mayHaveFailed) {
            outflow.applyReport(reported, origin, null);
            outflow.save();
            EvidenceInbox.appendUnmatched(sql, origin, "outflow/" + UUID.randomUUID(), event);
        }
    }
}
