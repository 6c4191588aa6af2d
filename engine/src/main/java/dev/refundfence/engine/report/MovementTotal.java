package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.MONEY_MOVEMENTS;

import dev.refundfence.engine.types.MovementKind;
import dev.refundfence.engine.types.MovementType;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.impl.DSL;

/**
 * What some movements of one currency add up to, in minor units. For example, 161.00 was paid and 20.00 came back, so the {@link #net} is
 * 141.00.
 *
 * @param refunds how many refunds and manual payouts were paid
 * @param paid by kind, after corrections and before returns; only the kinds whose sum is not zero
 * @param returned zero or negative
 * @param earlier what callers' previous systems had paid. It is not in the net, or a change-over would add years of refunds to one day
 */
public record MovementTotal(
        String currency, long refunds, Map<MovementKind, BigInteger> paid, BigInteger returned, BigInteger earlier) {

    /** The columns that {@link #of} reads. The query must group by {@link #GROUPS}. */
    static final List<Field<?>> COLUMNS = List.of(
            MONEY_MOVEMENTS.CURRENCY,
            MONEY_MOVEMENTS.KIND,
            MONEY_MOVEMENTS.TYPE,
            DSL.sum(DSL.sign(MONEY_MOVEMENTS.AMOUNT_MINOR)).as("count"),
            DSL.sum(MONEY_MOVEMENTS.AMOUNT_MINOR).as("minor"));

    static final List<Field<?>> GROUPS = COLUMNS.subList(0, 3);

    public static MovementTotal none(String currency) {
        return new MovementTotal(currency, 0, Map.of(), BigInteger.ZERO, BigInteger.ZERO);
    }

    static MovementTotal of(Record group) {
        String currency = group.get(MONEY_MOVEMENTS.CURRENCY);
        MovementKind kind = group.get(MONEY_MOVEMENTS.KIND);
        BigInteger minor = group.get("minor", BigInteger.class);
        if (group.get(MONEY_MOVEMENTS.TYPE) == MovementType.RETURNED) {
            return new MovementTotal(currency, 0, Map.of(), minor, BigInteger.ZERO);
        }
        return switch (kind) {
            case EARLIER_REFUND -> new MovementTotal(currency, 0, Map.of(), BigInteger.ZERO, minor);
            case CHARGEBACK, UNEXPLAINED ->
                new MovementTotal(currency, 0, Map.of(kind, minor), BigInteger.ZERO, BigInteger.ZERO);
            case REFUND, EXTERNAL_REFUND, MANUAL_PAYOUT ->
                new MovementTotal(
                        currency,
                        group.get("count", long.class),
                        Map.of(kind, minor),
                        BigInteger.ZERO,
                        BigInteger.ZERO);
        };
    }

    /** One total for each currency, in alphabetical order. */
    public static List<MovementTotal> byCurrency(List<MovementTotal> parts) {
        Map<String, MovementTotal> totals = new TreeMap<>();
        parts.forEach(part -> totals.put(
                part.currency,
                totals.getOrDefault(part.currency, none(part.currency)).plus(part)));
        return List.copyOf(totals.values());
    }

    private MovementTotal plus(MovementTotal other) {
        Map<MovementKind, BigInteger> both = new TreeMap<>(paid);
        other.paid.forEach((kind, minor) -> both.merge(kind, minor, BigInteger::add));
        both.values().removeIf(minor -> minor.signum() == 0);
        return new MovementTotal(
                currency, refunds + other.refunds, both, returned.add(other.returned), earlier.add(other.earlier));
    }

    /** The figure that every page calls "Refunded". */
    public BigInteger net() {
        return paid.values().stream().reduce(returned, BigInteger::add);
    }

    /** Whether the net consists of our own refunds alone, and none came back. */
    public boolean hasOnlyOurRefunds() {
        return returned.signum() == 0 && paid.keySet().stream().allMatch(MovementKind.REFUND::equals);
    }
}
