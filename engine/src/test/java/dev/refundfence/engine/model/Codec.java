package dev.refundfence.engine.model;

import java.util.Arrays;

/**
 * Packs a state into a few 64-bit words and unpacks it. Each part of a state lists its fields in one method that serves both directions, so
 * that writing and reading cannot disagree.
 */
final class Codec {
    /** The number of 64-bit words in a packed state. */
    static final int WORDS = 4;

    private final long[] words = new long[WORDS];
    private int position;
    private boolean writing;

    void startWriting() {
        Arrays.fill(words, 0);
        position = 0;
        writing = true;
    }

    void startReading(long[] source, int offset) {
        System.arraycopy(source, offset, words, 0, WORDS);
        position = 0;
        writing = false;
    }

    long[] words() {
        return words;
    }

    /**
     * When writing, stores and returns {@code value}; when reading, ignores it and returns the stored value. A field never spans two words.
     */
    int bits(int value, int width) {
        if ((position & 63) + width > 64) {
            position = (position | 63) + 1;
        }
        int word = position >> 6;
        int shift = position & 63;
        position += width;
        long mask = (1L << width) - 1;
        if (!writing) {
            return (int) ((words[word] >>> shift) & mask);
        }
        if (value < 0 || value > mask) {
            throw new IllegalStateException(value + " does not fit into " + width + " bits");
        }
        words[word] |= (long) value << shift;
        return value;
    }

    boolean flag(boolean value) {
        return bits(value ? 1 : 0, 1) != 0;
    }

    // Ordinals are safe here: a packed state does not outlive its search.
    @SuppressWarnings("EnumOrdinal")
    <E extends Enum<E>> E constant(E value, E[] all) {
        int width = 32 - Integer.numberOfLeadingZeros(all.length - 1);
        return all[bits(value.ordinal(), width)];
    }
}
