package dev.refundfence.refund;

/**
 * Counts how often workers have claimed a refund, and is the fencing token of the newest claim. It is incremented under the refund's row
 * lock, never reused and never sent to a provider. It is unrelated to Temporal's activity attempt and run id.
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
