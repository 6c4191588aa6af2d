package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.ACTS_ALONE;
import static dev.refundfence.engine.schema.Tables.DAILY_TOTALS_ALONE;

import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Inserts;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.intake.rules.SingleOperatorAllowance;
import dev.refundfence.engine.schema.tables.records.ActsAloneRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How much an operator may refund or decide without a second approval (docs/how-to/reviews.md). For example, with a limit of 50.00 per
 * payment, Ann can refund 30.00 without an approver. Another 30.00 of the same payment needs a second approval, whoever requests it, and
 * even if the first refund fails.
 *
 * <p>Both limits are shared by all operators and instances, so a second account does not help an attacker. The daily total never goes down.
 *
 * @param perPayment the lifetime limit for one payment in minor units, by upper-case currency; zero for an unlisted currency
 * @param perDay the limit for one day (UTC, by the database's clock) in minor units, by upper-case currency; zero for an unlisted currency
 */
public record SingleOperatorLimits(Map<String, Long> perPayment, Map<String, Long> perDay) {

    private static final SingleOperatorAllowance NOTHING = new SingleOperatorAllowance(0, 0, List.of());

    public SingleOperatorLimits {
        perPayment = Map.copyOf(perPayment);
        perDay = Map.copyOf(perDay);
    }

    /**
     * Reads the remaining allowance of these payments, without locks. Runs a fixed number of statements, or none if no limit is set.
     *
     * @return a function that returns the allowance of any of these payments without further queries
     */
    public Function<PaymentsRecord, SingleOperatorAllowance> allowances(Tx tx, List<PaymentsRecord> payments) {
        return perPayment.isEmpty() || payments.isEmpty()
                ? any -> NOTHING
                : allowances(tx, payments, DatabaseClock.read(tx));
    }

    private Function<PaymentsRecord, SingleOperatorAllowance> allowances(
            Tx tx, List<PaymentsRecord> payments, Instant now) {
        Map<String, Long> usedToday = tx.fetch(
                        DAILY_TOTALS_ALONE,
                        DAILY_TOTALS_ALONE.CURRENCY.in(perDay.keySet()),
                        DAILY_TOTALS_ALONE.UTC_DAY.eq(dayOf(now)))
                .intoMap(DAILY_TOTALS_ALONE.CURRENCY, DAILY_TOTALS_ALONE.TOTAL_MINOR);
        List<ActsAloneRecord> acts = tx.fetch(
                ACTS_ALONE,
                ACTS_ALONE.PROVIDER_PAYMENT_ID.in(payments.stream()
                        .map(PaymentsRecord::getProviderPaymentId)
                        .toList()));
        return payment -> new SingleOperatorAllowance(
                perPayment.getOrDefault(payment.getCurrency(), 0L),
                perDay.getOrDefault(payment.getCurrency(), 0L) - usedToday.getOrDefault(payment.getCurrency(), 0L),
                acts.stream()
                        .filter(act -> isAbout(act, payment))
                        .map(act -> new SingleOperatorAllowance.Act(act.getOperationKey(), act.getAmountMinor()))
                        .toList());
    }

    private static boolean isAbout(ActsAloneRecord act, PaymentsRecord payment) {
        var at = new Payment.ProviderRef(act.getProvider(), act.getProviderAccount(), act.getProviderPaymentId());
        return at.equals(PaymentTables.providerRef(payment))
                && act.getCurrency().equals(payment.getCurrency());
    }

    /**
     * Counts a refund or a decision against both limits and returns true. If it would exceed either limit, counts nothing and returns
     * false. May lock today's total, so call it before {@link DailyLimits#tryAddToDailyTotal}.
     *
     * @param operationKey the refund that is being requested or decided; null for a decision about the payment
     * @param amountMinor a positive amount in the payment's currency
     */
    public boolean tryToCount(LockedPayment locked, @Nullable String operationKey, long amountMinor) {
        Tx tx = locked.tx;
        PaymentsRecord payment = locked.row();
        Instant now = locked.lockedAt;
        if (amountMinor > perPayment.getOrDefault(payment.getCurrency(), 0L)) {
            return false;
        }
        lockTodaysTotal(tx, payment, now);
        SingleOperatorAllowance allowance =
                allowances(tx, List.of(payment), now).apply(payment);
        if (amountMinor > allowance.leftMinor(locked.allBooks(), operationKey)) {
            return false;
        }
        tx.update(DAILY_TOTALS_ALONE)
                .set(DAILY_TOTALS_ALONE.TOTAL_MINOR, DAILY_TOTALS_ALONE.TOTAL_MINOR.plus(amountMinor))
                .where(DAILY_TOTALS_ALONE.CURRENCY.eq(payment.getCurrency()), DAILY_TOTALS_ALONE.UTC_DAY.eq(dayOf(now)))
                .execute();
        tx.insertInto(ACTS_ALONE)
                .set(ACTS_ALONE.PROVIDER, payment.getProvider())
                .set(ACTS_ALONE.PROVIDER_ACCOUNT, payment.getProviderAccount())
                .set(ACTS_ALONE.PROVIDER_PAYMENT_ID, payment.getProviderPaymentId())
                .set(ACTS_ALONE.OPERATION_KEY, operationKey)
                .set(ACTS_ALONE.AMOUNT_MINOR, amountMinor)
                .set(ACTS_ALONE.CURRENCY, payment.getCurrency())
                .execute();
        return true;
    }

    private static void lockTodaysTotal(Tx tx, PaymentsRecord payment, Instant now) {
        var insert = tx.insertInto(DAILY_TOTALS_ALONE)
                .set(DAILY_TOTALS_ALONE.CURRENCY, payment.getCurrency())
                .set(DAILY_TOTALS_ALONE.UTC_DAY, dayOf(now))
                .set(DAILY_TOTALS_ALONE.TOTAL_MINOR, 0L);
        Inserts.orUpdate(tx, insert, DAILY_TOTALS_ALONE.TOTAL_MINOR, DAILY_TOTALS_ALONE.TOTAL_MINOR);
    }

    private static Instant dayOf(Instant time) {
        return time.truncatedTo(ChronoUnit.DAYS);
    }
}
