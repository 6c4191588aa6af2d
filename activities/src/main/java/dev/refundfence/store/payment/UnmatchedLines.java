package dev.refundfence.store.payment;

import static dev.refundfence.schema.Tables.OUTFLOWS;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.rules.Outflow;
import dev.refundfence.schema.tables.records.OutflowsRecord;
import dev.refundfence.store.database.PlainSql;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/** Adds outflows in bulk, in the caller's transaction. */
public final class UnmatchedLines {

    private UnmatchedLines() {}

    /**
     * Stores lines of a settlement file that match none of our refunds; at most 1,000. Those of other payments take four
     * statements together.
     *
     * @return those that may be of our payments or differ from what is stored, which the caller must still
     *     {@linkplain LockedOutflow#learn apply}
     */
    public static List<ReportedRefund> add(DSLContext sql, Origin origin, List<ReportedRefund> lines) {
        List<String> named = lines.stream()
                .flatMap(line -> line.providerPaymentIds().stream())
                .toList();
        LockedPayment.lock(sql, origin.provider(), origin.account(), named);
        List<@Nullable Object> values = new ArrayList<>();
        for (ReportedRefund line : lines.stream()
                .sorted(Comparator.comparing(ReportedRefund::providerRefundId))
                .toList()) {
            List<String> ids = line.providerPaymentIds();
            Money amount = line.amount();
            boolean failed = line.status() == Status.FAILED;
            Collections.addAll(
                    values,
                    origin.provider(),
                    origin.account(),
                    line.providerRefundId(),
                    (failed ? Outflow.State.REVERSED : Outflow.State.REPORTED).word(),
                    line.status().word(),
                    ids.isEmpty() ? null : ids.getFirst(),
                    ids.size() < 2 ? null : ids.getLast(),
                    amount == null ? null : amount.minor(),
                    amount == null ? null : amount.currency(),
                    !failed && Outflows.mayLackAnId(origin.source(), ids));
        }
        String row =
                "(?, ?, ?, ?, ?, ?, ?, ?, ?, IF(?, UTC_TIMESTAMP(6), NULL), 'refund', 'settlement', TRUE, UTC_TIMESTAMP(6))";
        PlainSql.execute(
                sql,
                "INSERT INTO outflows (provider, provider_account, reference, state, hint, provider_payment_id,"
                        + " other_payment_id, amount_minor, currency, next_look_up_at, kind, source, hint_refutable,"
                        + " hinted_at) VALUES " + String.join(", ", Collections.nCopies(lines.size(), row))
                        + " ON DUPLICATE KEY UPDATE attempt = attempt",
                values.toArray());
        // Again, because a registration that began meanwhile may have missed these rows.
        Set<String> ours = LockedPayment.lock(sql, origin.provider(), origin.account(), named).stream()
                .map(payment -> payment.row.getProviderPaymentId())
                .collect(Collectors.toSet());
        Map<String, OutflowsRecord> stored = sql.selectFrom(OUTFLOWS.forceIndex("uk_outflows_once"))
                .where(Outflows.ofAccount(origin.provider(), origin.account(), Outflow.Kind.REFUND))
                .and(OUTFLOWS.REFERENCE.in(
                        lines.stream().map(ReportedRefund::providerRefundId).toList()))
                .fetchInto(OUTFLOWS)
                .intoMap(OUTFLOWS.REFERENCE);
        return lines.stream()
                .filter(line -> line.providerPaymentIds().isEmpty()
                        || !isOrphanAsTold(Objects.requireNonNull(stored.get(line.providerRefundId())), line)
                        || line.providerPaymentIds().stream().anyMatch(ours::contains))
                .toList();
    }

    /** Whether it is an unproven orphan to which the line adds no id, no money, and no failure or success. */
    private static boolean isOrphanAsTold(OutflowsRecord row, ReportedRefund line) {
        Money stored = Outflows.of(row).amount();
        Money told = line.amount();
        boolean raises = told != null
                && (stored == null || (stored.currency().equals(told.currency()) && stored.minor() < told.minor()));
        return row.getScope() == null
                && row.getProven() == null
                && (line.status() == Status.FAILED) == Status.FAILED.word().equals(row.getHint())
                && (line.status() == Status.FAILED || Outflows.of(row).counts())
                && Outflows.paymentIds(row).containsAll(line.providerPaymentIds())
                && !raises;
    }
}
