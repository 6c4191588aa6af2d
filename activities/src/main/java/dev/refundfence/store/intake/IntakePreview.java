package dev.refundfence.store.intake;

import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.payment.Balances;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Predicts what {@link RefundIntake} would answer to an operator's requests with different keys. It stores and locks nothing, so
 * the real answers may differ. Not thread-safe.
 */
public final class IntakePreview {
    private final Function<String, @Nullable ProviderContract> contracts;
    private final DailyLimits limits;
    private final Map<RefundKey, AcceptAnswer> stored = new HashMap<>();
    // By scope and payment.
    private final Map<List<String>, PaymentsRecord> payments = new HashMap<>();
    // The minor units that earlier requests would have taken, by scope and payment.
    private final Map<List<String>, Long> ofPayments = new HashMap<>();
    // The minor units that await an approval or are only reported, by scope and payment.
    private final Map<List<String>, Long> undecided = new HashMap<>();

    /** Reads what the answers to these requests need, in a few statements for each scope. */
    IntakePreview(
            Transactions transactions,
            Function<String, @Nullable ProviderContract> contracts,
            DailyLimits limits,
            List<RefundRequest> requests) {
        this.contracts = contracts;
        this.limits = limits;
        requests.stream()
                .collect(Collectors.groupingBy(request -> request.key().scope().value()))
                .forEach((scope, own) -> transactions.read(sql -> read(sql, scope, own)));
    }

    private boolean read(DSLContext sql, String scope, List<RefundRequest> requests) {
        Map<String, RefundRequest> byKey = new HashMap<>();
        requests.forEach(
                request -> byKey.putIfAbsent(request.key().operationKey().value(), request));
        Instant now = DatabaseClock.read(sql);
        for (RefundJobsRecord row :
                sql.fetch(REFUND_JOBS, REFUND_JOBS.SCOPE.eq(scope), REFUND_JOBS.OPERATION_KEY.in(byKey.keySet()))) {
            stored.put(
                    Jobs.key(row),
                    RefundIntake.replay(row, Objects.requireNonNull(byKey.get(row.getOperationKey())), () -> now));
        }
        List<String> paymentIds =
                requests.stream().map(RefundRequest::paymentId).toList();
        List<PaymentsRecord> found = sql.fetch(PAYMENTS, PAYMENTS.SCOPE.eq(scope), PAYMENTS.PAYMENT_ID.in(paymentIds));
        found.forEach(row -> payments.put(List.of(scope, row.getPaymentId()), row));
        Balances.undecided(sql, scope, paymentIds)
                .forEach((paymentId, minor) -> undecided.put(List.of(scope, paymentId), minor));
        Balances.books(sql, scope, found.stream().filter(row -> !row.getPlain()).toList())
                .forEach((paymentId, books) ->
                        undecided.merge(List.of(scope, paymentId), books.sums().reported(), Long::sum));
        return true;
    }

    /** The answer to the next of the requests; null if it would be accepted. */
    public @Nullable AcceptAnswer next(RefundRequest request) {
        if (stored.containsKey(request.key())) {
            return stored.get(request.key());
        }
        List<String> id = List.of(request.key().scope().value(), request.paymentId());
        PaymentsRecord payment = payments.get(id);
        AcceptAnswer answer = RequestValidation.fault(
                request, payment, payment == null ? null : contracts.apply(payment.getProvider()));
        if (answer != null) {
            return answer;
        }
        long amountMinor = request.amount().minor();
        RefusalCode refusal = RefundIntake.refusal(
                Objects.requireNonNull(payment),
                amountMinor,
                ofPayments.getOrDefault(id, 0L),
                () -> undecided.getOrDefault(id, 0L));
        answer = refusal == null ? limits.check(request) : RefundIntake.balanceRefusal(refusal);
        if (answer == null) {
            ofPayments.merge(id, amountMinor, Long::sum);
        }
        return answer;
    }
}
