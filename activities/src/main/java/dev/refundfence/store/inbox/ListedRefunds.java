package dev.refundfence.store.inbox;

import static dev.refundfence.schema.Tables.OUTFLOWS;
import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.refund.Money;
import dev.refundfence.refund.Outflow;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ReportedRefund;
import dev.refundfence.store.payment.Origin;
import dev.refundfence.store.payment.Outflows;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jooq.DSLContext;

/** Compares a provider's list of refunds with our books. */
final class ListedRefunds {

    private ListedRefunds() {}

    /** An open refund that we have sent. Its reservation stands for its entry until its own call is booked. */
    private record Send(String providerPaymentId, Money amount) {
        boolean explains(ProviderEvent entry) {
            ReportedRefund told = entry.refund();
            return amount.equals(entry.reply().amount())
                    && (told == null
                            || told.providerPaymentIds().isEmpty()
                            || told.providerPaymentIds().contains(providerPaymentId));
        }
    }

    /** Those that are neither proven nor our own open sends, nor failures of which we never heard. Two statements for all, because each concurrent refund of a payment lists the others. */
    static List<ProviderEvent> news(DSLContext sql, Origin origin, List<ProviderEvent> listed) {
        Map<String, Send> sends = sql.select(
                        REFUND_JOBS.PROVIDER_KEY,
                        PAYMENTS.PROVIDER_PAYMENT_ID,
                        REFUND_JOBS.AMOUNT_MINOR,
                        REFUND_JOBS.CURRENCY)
                .from(REFUND_JOBS.forceIndex("uk_refund_jobs_provider_key"))
                .straightJoin(PAYMENTS)
                .on(PAYMENTS.SCOPE.eq(REFUND_JOBS.SCOPE), PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID))
                .where(REFUND_JOBS.PROVIDER.eq(origin.provider()), REFUND_JOBS.PROVIDER_ACCOUNT.eq(origin.account()))
                .and(REFUND_JOBS.PROVIDER_KEY.in(listed.stream()
                        .flatMap(event -> Stream.ofNullable(event.about().providerKey()))
                        .toList()))
                .and(REFUND_JOBS.STATE.in(RefundState.READY.word(), RefundState.RUNNING.word()))
                .and(REFUND_JOBS.FIRST_SENT_AT.isNotNull())
                .fetchMap(
                        REFUND_JOBS.PROVIDER_KEY, row -> new Send(row.value2(), new Money(row.value3(), row.value4())));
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
                    Send send = sends.get(event.about().providerKey());
                    ReportedRefund told = event.refund();
                    // Some providers list the requests that they refused. One of ours may fail before its success
                    // arrives.
                    if (told != null && told.status() == ReportedRefund.Status.FAILED) {
                        return send != null || proven.containsKey(told.providerRefundId());
                    }
                    return send == null || !send.explains(event);
                })
                .filter(event -> event.refund() == null
                        || !event.refund()
                                .status()
                                .word()
                                .equals(proven.get(event.refund().providerRefundId())))
                .toList();
    }
}
