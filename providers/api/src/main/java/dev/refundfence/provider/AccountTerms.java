package dev.refundfence.provider;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What else happens on a merchant's account. Immutable.
 *
 * @param onlyRefunder the merchant's declaration that nobody else refunds on this account, so that a rise of a payment's total is ours
 * @param onlyRefunderSince when that was last declared. A refund from outside that is recorded later ends the declaration
 * @param noSends the provider's daily batch, during which no send begins; null if it has none
 */
public record AccountTerms(
        boolean onlyRefunder,
        Instant onlyRefunderSince,
        @Nullable Window noSends) {

    /** Others may refund too, and there is no batch. */
    public static final AccountTerms USUAL = new AccountTerms(false, null);

    /** With a declaration, if any, that was never renewed. */
    public AccountTerms(boolean onlyRefunder, @Nullable Window noSends) {
        this(onlyRefunder, Instant.EPOCH, noSends);
    }

    /** A time of each day. */
    public record Window(LocalTime from, LocalTime until, ZoneId zone) {

        /** Throws {@link IllegalArgumentException} unless it ends on the day on which it begins. */
        public Window {
            if (!from.isBefore(until)) {
                throw new IllegalArgumentException("contract.no-sends must end after it begins, and before midnight");
            }
        }

        @Override
        public String toString() {
            return from + "-" + until + " " + zone;
        }
    }

    /** The time until the batch is over, if a call that begins now and {@code takes} this long would touch it; else zero. */
    public Duration waitForBatch(Instant now, Duration takes) {
        if (noSends != null) {
            LocalDate today = LocalDate.ofInstant(now, noSends.zone());
            for (LocalDate day : List.of(today, today.plusDays(1))) {
                Instant from = day.atTime(noSends.from()).atZone(noSends.zone()).toInstant();
                Instant until =
                        day.atTime(noSends.until()).atZone(noSends.zone()).toInstant();
                if (!now.plus(takes).isBefore(from) && now.isBefore(until)) {
                    return Duration.between(now, until);
                }
            }
        }
        return Duration.ZERO;
    }
}
