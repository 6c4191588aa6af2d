package dev.refundfence.provider;

import dev.refundfence.core.Bounded;
import java.util.StringJoiner;

/** Compares a provider's refund with our order, field by field. Any difference makes the outcome a mismatch. Not thread-safe. */
public final class OrderComparison {

    private final StringJoiner differences = new StringJoiner(", ");

    /** Compares one field. {@code name} is the provider's name for it. */
    public OrderComparison field(String name, Object reported, Object ordered) {
        if (!reported.equals(ordered)) {
            differences.add(name + " " + Bounded.code(reported.toString()));
        }
        return this;
    }

    /** The fields that differ, with the provider's values, such as {@code amount 1400, currency usd}; empty if none does. */
    public String differences() {
        return differences.toString();
    }
}
