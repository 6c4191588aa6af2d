package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.DAILY_TOTALS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.schema.tables.records.DailyTotalsRecord;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * How much a caller may refund per day (UTC, by the database's clock), across all instances. Limits the damage from a stolen secret. A
 * refund counts on the day it is accepted, however it ends. A refund that an operator requested counts on the day of its approval,
 * if it needs one.
 *
 * <p>Bulk refunds, such as a batch's lines, leave the last tenth of the limit to single refunds. For example, with a limit of 50,000.00, a
 * batch pauses when the day's total reaches 45,000.00, and a customer who then returns a jacket is still refunded.
 *
 * @param byCaller each caller's limits in minor units, by upper-case currency. A caller that has none is unlimited; the others may refund
 *     only in their listed currencies
 */
public record DailyLimits(Map<String, Map<String, Long>> byCaller) {

    public DailyLimits {
        byCaller = Map.copyOf(byCaller);
    }

    /**
     * Adds the refund to its caller's total for today, and locks that row; take no further lock afterwards. Returns null if the total is
     * within the limit, or else a rejection, after which the transaction must be rolled back.
     */
    public IntakeResult.@Nullable Rejected tryAddToDailyTotal(DSLContext sql, ValidRefundRequest request, Instant now) {
        return rejectIfOverLimit(
                request, () -> addToTodaysTotal(sql, request.key().caller().value(), request.amount(), now));
    }

    /** The minor units that the caller's bulk refunds may still take today, by currency; empty if it has no limit. Locks nothing. */
    public Map<String, Long> leftForBulkToday(DSLContext sql, String caller) {
        Map<String, Long> left = new HashMap<>(byCaller.getOrDefault(caller, Map.of()));
        left.replaceAll(
                (currency, limit) -> limitForBulk(limit) - todaysTotal(sql, caller, currency, DatabaseClock.read(sql)));
        return left;
    }

    /** Rejects a refund that alone exceeds the daily limit; null otherwise. Counts nothing. */
    IntakeResult.@Nullable Rejected rejectIfAloneOverLimit(ValidRefundRequest request) {
        return rejectIfOverLimit(request, () -> request.amount().minor());
    }

    private IntakeResult.@Nullable Rejected rejectIfOverLimit(
            ValidRefundRequest request, LongSupplier totalWithThisRefund) {
        String caller = request.key().caller().value();
        Map<String, Long> limits = byCaller.getOrDefault(caller, Map.of());
        if (limits.isEmpty()) {
            return null;
        }
        Money amount = request.amount();
        Money limit = new Money(limits.getOrDefault(amount.currency(), 0L), amount.currency());
        // A bulk refund that alone exceeds the limit for bulk refunds counts as a single one, or it would wait for
        // ever.
        boolean isBulk = request.extras().bulk() && amount.minor() <= limitForBulk(limit.minor());
        long most = isBulk ? limitForBulk(limit.minor()) : limit.minor();
        return amount.minor() <= most && totalWithThisRefund.getAsLong() <= most
                ? null
                : new IntakeResult.Rejected(
                        RejectionCode.DAILY_LIMIT_EXCEEDED,
                        "amount_minor: this would take " + caller + " over its " + limit + " a day (refunds.callers."
                                + caller + ".limits." + amount.currency() + ")"
                                + (isBulk ? ", or into the last tenth, which bulk refunds may not use" : "")
                                + "; ask again with the same key after 00:00 UTC, or when the limit is raised");
    }

    private static long limitForBulk(long limit) {
        return limit - limit / 10;
    }

    /** Returns the new total. */
    private static long addToTodaysTotal(DSLContext sql, String caller, Money amount, Instant now) {
        Instant today = now.truncatedTo(ChronoUnit.DAYS);
        var insert = sql.insertInto(DAILY_TOTALS)
                .set(DAILY_TOTALS.CALLER, caller)
                .set(DAILY_TOTALS.CURRENCY, amount.currency())
                .set(DAILY_TOTALS.UTC_DAY, today)
                .set(DAILY_TOTALS.ACCEPTED_MINOR, amount.minor());
        // Plain SQL, because MariaDB rejects what jOOQ generates for MySQL.
        sql.execute(
                "{0} ON DUPLICATE KEY UPDATE accepted_minor = accepted_minor + {1}", insert, DSL.val(amount.minor()));
        return todaysTotal(sql, caller, amount.currency(), now);
    }

    private static long todaysTotal(DSLContext sql, String caller, String currency, Instant now) {
        return sql.fetchOptional(
                        DAILY_TOTALS,
                        DAILY_TOTALS.CALLER.eq(caller),
                        DAILY_TOTALS.CURRENCY.eq(currency),
                        DAILY_TOTALS.UTC_DAY.eq(now.truncatedTo(ChronoUnit.DAYS)))
                .map(DailyTotalsRecord::getAcceptedMinor)
                .orElse(0L);
    }
}
