package dev.refundfence.store.intake;

import static dev.refundfence.schema.Tables.PAYMENTS;

import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.payment.Balances;
import dev.refundfence.store.payment.Payments.StoredPayment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Predicts what {@link RefundIntake} would answer to a series of requests with different keys. It stores and locks nothing, so
 * the real answers may differ. Not thread-safe.
 */
public final class IntakePreview {
    private final Transactions transactions;
    private final Function<String, @Nullable ProviderContract> contracts;
    private final DailyLimits limits;
    // The minor units that earlier requests would have taken, by scope and payment, and by scope and currency.
    private final Map<List<String>, Long> ofPayments = new HashMap<>();
    private final Map<List<String>, Long> ofToday = new HashMap<>();

    IntakePreview(
            Transactions transactions, Function<String, @Nullable ProviderContract> contracts, DailyLimits limits) {
        this.transactions = transactions;
        this.contracts = contracts;
        this.limits = limits;
    }

    /** The answer to the next request; null if it would be accepted. */
    public @Nullable AcceptAnswer next(RefundRequest request) {
        String scope = request.key().scope().value();
        List<String> payment = List.of(scope, request.paymentId());
        List<String> today = List.of(scope, request.amount().currency());
        AcceptAnswer answer = transactions.read(
                sql -> answer(sql, request, ofPayments.getOrDefault(payment, 0L), ofToday.getOrDefault(today, 0L)));
        if (answer == null) {
            ofPayments.merge(payment, request.amount().minor(), Long::sum);
            ofToday.merge(today, request.amount().minor(), Long::sum);
        }
        return answer;
    }

    private @Nullable AcceptAnswer answer(DSLContext sql, RefundRequest request, long reserved, long countedToday) {
        AcceptAnswer stored = RefundIntake.replayIfStored(sql, request);
        if (stored != null) {
            return stored;
        }
        PaymentsRecord row =
                sql.fetchOne(PAYMENTS, Balances.is(request.key().scope().value(), request.paymentId()));
        return switch (RequestValidation.of(request, row, row == null ? null : contracts.apply(row.getProvider()))) {
            case RequestValidation.Invalid invalid -> invalid.answer();
            case RequestValidation.Valid valid -> {
                StoredPayment payment = StoredPayment.of(valid.payment());
                if (payment.disputed()) {
                    yield RefundIntake.storedRefusal(RefusalCode.PAYMENT_DISPUTED);
                }
                yield reserved + request.amount().minor() > payment.refundableMinor()
                        ? RefundIntake.storedRefusal(RefusalCode.EXCEEDS_REFUNDABLE)
                        : limits.preview(sql, request, countedToday);
            }
        };
    }
}
