package dev.refundfence.app.provider;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;

/** Forges a body with a given CRC32, as anybody can who has seen one of PayPal's webhooks. */
final class Checksums {

    private static final int PADDING = 64;

    private Checksums() {}

    /** {@code lie}, followed by blanks and tabs that give it the CRC of {@code genuine}. A CRC is linear, so this is Gaussian elimination. */
    static String fitted(String lie, String genuine) {
        long[] changes = new long[Integer.SIZE];
        long[] tabsOf = new long[Integer.SIZE];
        long base = crc(padded(lie, 0));
        for (int place = 0; place <= PADDING; place++) {
            boolean isGoal = place == PADDING;
            long tabs = isGoal ? 0 : 1L << place;
            long change = base ^ crc(isGoal ? genuine : padded(lie, tabs));
            while (change != 0 && changes[Long.numberOfTrailingZeros(change)] != 0) {
                int bit = Long.numberOfTrailingZeros(change);
                tabs ^= tabsOf[bit];
                change ^= changes[bit];
            }
            if (isGoal && change == 0) {
                return padded(lie, tabs);
            }
            if (change != 0) {
                tabsOf[Long.numberOfTrailingZeros(change)] = tabs;
                changes[Long.numberOfTrailingZeros(change)] = change;
            }
        }
        throw new IllegalStateException("the padding is too short");
    }

    private static String padded(String text, long tabs) {
        StringBuilder padded = new StringBuilder(text);
        for (int place = 0; place < PADDING; place++) {
            padded.append((tabs >>> place & 1) == 1 ? '\t' : ' ');
        }
        return padded.toString();
    }

    private static long crc(String text) {
        var crc = new CRC32();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return crc.getValue();
    }
}
