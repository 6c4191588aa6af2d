package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.DAILY_TOTALS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Inserts;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.DailyTotalsRecord;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * How much a caller may refund per day (UTC, by the database's clock), across all instances. This limits the damage from a stolen secret. A
 * refund counts on the day it is accepted, whatever its outcome. An operator's refund that needs an approval counts on the day it is
 * approved.
 *
 * <p>Bulk refunds, such as the lines of a batch, cannot use the last 10% of the limit. For example, with a limit of 50,000.00, a batch
 * pauses when the day's total reaches 45,000.00, so a customer who then returns a jacket is still refunded.
 *
 * @param byCaller each caller's limits in minor units, by upper-case currency. A caller without limits is unlimited. A caller with limits
 *     can refund only in the listed currencies
 */
public record DailyLimits(Map<String, Map<String, Long>> byCaller) {

    public DailyLimits {
        byCaller = Map.copyOf(byCaller);
    }

    /**
     * Adds the refund to its caller's total for today, and locks that row. Do not take any further lock afterward.
     *
     * @return null if the total is within the limit. Otherwise a rejection, and the transaction must be rolled back
     */
    public IntakeResult.@Nullable Rejected tryAddToDailyTotal(Tx tx, ValidRefundRequest request, Instant now) {
        return rejectIfOverLimit(
                request, () -> addToTodaysTotal(tx, request.key().caller().value(), request.amount(), now));
    }

    /** Returns how much the caller can still refund in bulk today, in minor units by currency. Empty if it has no limit. Takes no locks. */
    public Map<String, Long> leftForBulkToday(Tx tx, String caller) {
        Map<String, Long> left = new HashMap<>(byCaller.getOrDefault(caller, Map.of()));
        left.replaceAll(
                (currency, limit) -> limitForBulk(limit) - todaysTotal(tx, caller, currency, DatabaseClock.read(tx)));
        return left;
    }

    /** Returns a rejection if this one refund exceeds the daily limit, or null otherwise. Does not add the refund to the total. */
    IntakeResult.@Nullable Rejected rejectIfAmountExceedsLimit(ValidRefundRequest request) {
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
        // A bulk refund that is larger than the whole bulk limit is treated as a single refund. Otherwise it would wait
        // forever.
        boolean isBulk = request.extras().bulk() && amount.minor() <= limitForBulk(limit.minor());
        long allowedMinor = isBulk ? limitForBulk(limit.minor()) : limit.minor();
        return amount.minor() <= allowedMinor && totalWithThisRefund.getAsLong() <= allowedMinor
                ? null
                : new IntakeResult.Rejected(
                        RejectionCode.DAILY_LIMIT_EXCEEDED,
                        "amount_minor: this refund would exceed the daily limit of " + limit + " (refunds.callers."
                                + caller + ".limits." + amount.currency() + ")"
                                + (isBulk ? ", of which bulk refunds can use only 90%" : "")
                                + ". Retry with the same key after 00:00 UTC, or after the limit is raised");
    }

    private static long limitForBulk(long limit) {
        return limit - limit / 10;
    }

    /** Returns the new total. */
    private static long addToTodaysTotal(Tx tx, String caller, Money amount, Instant now) {
        Instant today = now.truncatedTo(ChronoUnit.DAYS);
        var insert = tx.insertInto(DAILY_TOTALS)
                .set(DAILY_TOTALS.CALLER, caller)
                .set(DAILY_TOTALS.CURRENCY, amount.currency())
                .set(DAILY_TOTALS.UTC_DAY, today)
                .set(DAILY_TOTALS.ACCEPTED_MINOR, amount.minor());
        Inserts.orUpdate(tx, insert, DAILY_TOTALS.ACCEPTED_MINOR, DAILY_TOTALS.ACCEPTED_MINOR.plus(amount.minor()));
        return todaysTotal(tx, caller, amount.currency(), now);
    }

    private static long todaysTotal(Tx tx, String caller, String currency, Instant now) {
        return tx.fetchOptional(
                        DAILY_TOTALS,
                        DAILY_TOTALS.CALLER.eq(caller),
                        DAILY_TOTALS.CURRENCY.eq(currency),
                        DAILY_TOTALS.UTC_DAY.eq(now.truncatedTo(ChronoUnit.DAYS)))
                .map(DailyTotalsRecord::getAcceptedMinor)
                .orElse(0L);
    }
}
