package dev.refundfence.store.inbox;

import static dev.refundfence.schema.Tables.OUTFLOWS;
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

    /** Those that are neither proven nor reserved, nor failures of which we never heard. Two statements for all, because each concurrent refund of a payment lists the others. */
    static List<ProviderEvent> news(DSLContext sql, Origin origin, List<ProviderEvent> listed) {
        Map<String, Money> reserved = sql.select(
                        REFUND_JOBS.PROVIDER_KEY, REFUND_JOBS.AMOUNT_MINOR, REFUND_JOBS.CURRENCY)
                .from(REFUND_JOBS.forceIndex("uk_refund_jobs_provider_key"))
                .where(REFUND_JOBS.PROVIDER.eq(origin.provider()), REFUND_JOBS.PROVIDER_ACCOUNT.eq(origin.account()))
                .and(REFUND_JOBS.PROVIDER_KEY.in(listed.stream()
                        .flatMap(event -> Stream.ofNullable(event.about().providerKey()))
                        .toList()))
                .and(REFUND_JOBS.STATE.in(RefundState.READY.word(), RefundState.RUNNING.word()))
                .fetchMap(REFUND_JOBS.PROVIDER_KEY, row -> new Money(row.value2(), row.value3()));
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
                    Money reservation = reserved.get(event.about().providerKey());
                    ReportedRefund told = event.refund();
                    // Some providers list the requests that they refused. One of ours may fail before its success
                    // arrives.
                    if (told != null && told.status() == ReportedRefund.Status.FAILED) {
                        return reservation != null || proven.containsKey(told.providerRefundId());
                    }
                    return reservation == null
                            || !reservation.equals(event.reply().amount());
                })
                .filter(event -> event.refund() == null
                        || !event.refund()
                                .status()
                                .word()
                                .equals(proven.get(event.refund().providerRefundId())))
                .toList();
    }
}
