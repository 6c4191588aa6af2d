package dev.refundfence.provider;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Facts about a merchant's account that matter at a provider without idempotency keys. Immutable.
 *
 * @param onlyRefunder the merchant's declaration that nobody else refunds on this account, so that any rise of a payment's refunded total
 *     is caused by our refund
 * @param onlyRefunderSince when that was last declared. If we record a refund that somebody else made after this time, we stop relying on
 *     the declaration
 * @param dailyBatch when the provider runs its daily batch, during which we send it no refund; null if it has no batch
 */
public record AccountTerms(
        boolean onlyRefunder,
        Instant onlyRefunderSince,
        @Nullable DailyWindow dailyBatch) {

    /** The default: others may refund too, and there is no daily batch. */
    public static final AccountTerms DEFAULT = new AccountTerms(false, null);

    /** Sets {@code onlyRefunderSince} to 1970, so that a refund made by somebody else at any time voids the declaration. */
    public AccountTerms(boolean onlyRefunder, @Nullable DailyWindow dailyBatch) {
        this(onlyRefunder, Instant.EPOCH, dailyBatch);
    }

    /** A period that recurs every day, in local times of {@code zone}. */
    public record DailyWindow(LocalTime from, LocalTime until, ZoneId zone) {

        /** Throws {@link IllegalArgumentException} unless it ends on the day on which it begins. */
        public DailyWindow {
            if (!from.isBefore(until)) {
                throw new IllegalArgumentException("contract.no-sends must end after it begins, and before midnight");
            }
        }

        @Override
        public String toString() {
            return from + "-" + until + " " + zone;
        }
    }

    /** The time until the daily batch is over, if a call of that duration that begins now would overlap it; otherwise zero. */
    public Duration timeUntilBatchEnds(Instant now, Duration callDuration) {
        if (dailyBatch != null) {
            LocalDate today = LocalDate.ofInstant(now, dailyBatch.zone());
            for (LocalDate day : List.of(today, today.plusDays(1))) {
                Instant from =
                        day.atTime(dailyBatch.from()).atZone(dailyBatch.zone()).toInstant();
                Instant until =
                        day.atTime(dailyBatch.until()).atZone(dailyBatch.zone()).toInstant();
                if (!now.plus(callDuration).isBefore(from) && now.isBefore(until)) {
                    return Duration.between(now, until);
                }
            }
        }
        return Duration.ZERO;
    }
}
