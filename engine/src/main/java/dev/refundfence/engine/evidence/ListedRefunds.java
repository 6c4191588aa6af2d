package dev.refundfence.engine.evidence;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Cases;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.PaymentReads;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.RefundState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares a provider's list of refunds with our records. */
final class ListedRefunds {

    private ListedRefunds() {}

    /**
     * Handles a list of refunds that does not add up to the provider's refunded total. Starts polling the refunds that we recorded as paid
     * but that are missing from the list. Deducts the part of the total that is missing from our records.
     */
    static void handleIncompleteList(
            LockedPayment payment,
            Origin origin,
            PaymentQuery query,
            List<ProviderEvent> listed,
            @Nullable PaymentHint total) {
        // A list can lag, and is cut off after a few pages. If the provider's total includes our refunds, they need no
        // lookup.
        if (!coversOurRefunds(total, query)) {
            Set<String> ids = listed.stream()
                    .map(event -> event.refundRef().providerRefundId())
                    .collect(Collectors.toSet());
            Cases.startPollingOutflows(payment, it -> it.kind() == OutflowKind.REFUND && !ids.contains(it.reference()));
        }
        if (total == null || payment.books().isUnexplainedAmountDecided(total.refunded())) {
            // Operators may already have confirmed or dismissed this total. Recording it again each time the payment is
            // fetched would block the payment's unsent refunds forever.
            return;
        }
        Money refunded = total.refunded();
        if (refunded != null && payment.books().unexplainedMinor(refunded.minor()) == 0) {
            // Our records explain the total, so only fetch the payment again in the background. The incomplete list
            // already blocks the payment's unsent refunds, in a way that operators can overrule. A requested read would
            // block them again after each fetch, whatever operators decide.
            PaymentReads.scheduleInBackground(payment);
        } else {
            Outflows.applyPaymentHint(payment, origin, total);
        }
    }

    private static boolean coversOurRefunds(@Nullable PaymentHint total, PaymentQuery query) {
        return total != null
                && total.refunded() != null
                && query.knownRefundedMinor() != null
                && total.refunded().minor() >= query.knownRefundedMinor();
    }

    /**
     * Returns the listed refunds that are new to us, or whose status differs from the confirmed status in our records. A failed refund that
     * we do not know is skipped, unless it has the idempotency key of a refund that we have sent and that is still open.
     */
    static List<ProviderEvent> newOrChanged(Tx tx, Origin origin, List<ProviderEvent> listed) {
        Set<String> openSendKeys = tx.select(REFUND_JOBS.PROVIDER_KEY)
                .from(REFUND_JOBS.forceIndex("uk_refund_jobs_provider_key"))
                .where(REFUND_JOBS.PROVIDER.eq(origin.provider()), REFUND_JOBS.PROVIDER_ACCOUNT.eq(origin.account()))
                .and(REFUND_JOBS.PROVIDER_KEY.in(listed.stream()
                        .flatMap(event -> Stream.ofNullable(event.refundRef().providerKey()))
                        .toList()))
                .and(REFUND_JOBS.STATE.in(RefundState.READY, RefundState.RUNNING))
                .and(REFUND_JOBS.FIRST_SENT_AT.isNotNull())
                .fetchSet(REFUND_JOBS.PROVIDER_KEY);
        Map<String, ReportedRefund.Status> proven = tx.select(OUTFLOWS.REFERENCE, OUTFLOWS.PROVEN)
                .from(OUTFLOWS.forceIndex("uk_outflows_once"))
                .where(Outflows.ofAccount(origin.provider(), origin.account(), OutflowKind.REFUND))
                .and(OUTFLOWS.REFERENCE.in(listed.stream()
                        .flatMap(event -> Stream.ofNullable(event.refund()))
                        .map(ReportedRefund::providerRefundId)
                        .toList()))
                .fetchMap(OUTFLOWS.REFERENCE, OUTFLOWS.PROVEN);
        return listed.stream()
                .filter(event -> {
                    ReportedRefund reported = event.refund();
                    // Some providers also list the requests that they declined. Keep a failure that has the key of one
                    // of our open sends, because we may see it before that send's response.
                    if (reported == null) {
                        return true;
                    }
                    boolean isUnknownFailure = reported.status() == ReportedRefund.Status.FAILED
                            && !openSendKeys.contains(event.refundRef().providerKey())
                            && !proven.containsKey(reported.providerRefundId());
                    return !isUnknownFailure && reported.status() != proven.get(reported.providerRefundId());
                })
                .toList();
    }

    /** Whether the entry is a succeeded refund of this payment that we did not send, judging by the missing idempotency key. */
    static boolean isSucceededExternalRefund(ProviderEvent event, PaymentQuery payment) {
        ReportedRefund reported = event.refund();
        return reported != null
                && event.refundRef().providerKey() == null
                && reported.status() == ReportedRefund.Status.SUCCEEDED
                && reported.providerPaymentIds().contains(payment.providerPaymentId());
    }

    /**
     * Whether a repeated report from the provider must be applied to its outflow again. Reads without a lock.
     *
     * <ul>
     *   <li>If there is no outflow, the result is false.
     *   <li>If the outflow has a hint that awaits its lookup, the result is true only if nothing is proven, and operators have entered a
     *       different amount than the provider reports.
     *   <li>Otherwise the result is true if the outflow has no proven status, or has a final status that differs from the report.
     * </ul>
     */
    static boolean mustApplyAgain(Tx tx, Origin origin, ReportedRefund reported) {
        OutflowsRecord row = Outflows.findRefund(tx, origin.provider(), origin.account(), reported.providerRefundId());
        if (row == null) {
            return false;
        }
        if (row.getHint() != null) {
            return row.getProven() == null
                    && row.getOverruled()
                    && reported.amount() != null
                    && !reported.amount().equals(Outflows.toOutflow(row).amount());
        }
        ReportedRefund.Status proven = Outflows.toOutflow(row).status().proven();
        return proven == null || (proven != ReportedRefund.Status.PENDING && reported.status() != proven);
    }
}
