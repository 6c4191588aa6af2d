package dev.refundfence.refund;

/**
 * The number of times that a refund has been claimed, which is also the fencing token of the newest claim. The counter is incremented under
 * the refund's row lock, and is never reused or sent to a provider. It is unrelated to Temporal's activity attempt and run ID.
 *
 * @param number 0 before the first claim
 */
public record Attempt(long number) implements Comparable<Attempt> {

    public Attempt {
        if (number < 0) {
            throw new IllegalArgumentException("attempt must not be negative: " + number);
        }
    }

    @Override
    public int compareTo(Attempt other) {
        return Long.compare(number, other.number);
    }

    @Override
    public String toString() {
        return Long.toString(number);
    }
}
