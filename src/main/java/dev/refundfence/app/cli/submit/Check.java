package dev.refundfence.app.cli.submit;

import dev.refundfence.csv.LineFaults;
import java.io.IOException;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The result of validating a whole file before any line is sent.
 *
 * @param lines the number of valid lines
 * @param faulty the number of invalid lines
 * @param faults the first errors, each with its line, field and fix
 * @param repeated the number of lines that repeat an earlier line's key and content
 * @param allCompared whether every key was compared with all other keys of the file
 */
public record Check(long lines, long faulty, List<String> faults, long repeated, boolean allCompared) {

    /** Reads the file; {@code progress} gets the number of each line that was read. */
    public static Check of(InputFile file, LongConsumer progress) throws IOException {
        Reading reading = new Reading();
        try (Lines lines = file.lines()) {
            reading.readAll(lines, progress);
        }
        return new Check(
                reading.good,
                reading.faults.count(),
                reading.faults.first(),
                reading.seen.repeated(),
                !reading.seen.isFull());
    }

    private static final class Reading {

        private final SeenKeys seen = new SeenKeys();
        private final LineFaults faults = new LineFaults();
        private long good;

        void readAll(Lines lines, LongConsumer progress) {
            for (Line line = lines.next(); line != null; line = lines.next()) {
                count(line.number(), fault(line));
                progress.accept(line.number());
            }
        }

        private @Nullable String fault(Line line) {
            return switch (line) {
                case Line.Bad wrong -> wrong.fault();
                case Line.Good fine -> {
                    long other = seen.conflict(fine);
                    yield other == 0
                            ? null
                            : "its key " + fine.order().key() + " stands on line " + other
                                    + " already, for something else; each refund or payment needs its own key";
                }
            };
        }

        private void count(long line, @Nullable String fault) {
            if (fault == null) {
                good++;
                return;
            }
            faults.add(line, fault);
        }
    }

    /**
     * Finds keys that a file uses twice with different content.
     *
     * <p>An open-addressing table with 16 bytes per slot: three million keys take 64 MiB, about a quarter of what a
     * {@code HashMap} needs. It stores 64-bit hashes instead of keys; at that size, one file in four million has a
     * collision.
     */
    static final class SeenKeys {

        /** Further keys are not remembered. The application still detects their conflicts. */
        static final int MAX_KEYS = 3_000_000;

        private static final int FIRST_SLOTS = 1 << 12;
        private static final long FNV_OFFSET = 0xcbf29ce484222325L;
        private static final long FNV_PRIME = 0x100000001b3L;
        private static final int FREE = 0;

        private long[] keys = new long[FIRST_SLOTS];
        private int[] contents = new int[FIRST_SLOTS];
        private int[] lines = new int[FIRST_SLOTS];
        private int size;
        private long repeated;

        /** Returns the earlier line with the same key and different content; 0 if there is none. */
        long conflict(Line.Good line) {
            long key = hash(line.order().key());
            int content = line.order().content().hashCode();
            int slot = slot(key);
            if (lines[slot] != FREE) {
                if (contents[slot] != content) {
                    return lines[slot];
                }
                repeated++;
                return 0;
            }
            if (size < MAX_KEYS) {
                put(slot, key, content, (int) line.number());
                size++;
                growIfCrowded();
            }
            return 0;
        }

        /** The number of lines that repeated an earlier line's key and content. */
        long repeated() {
            return repeated;
        }

        boolean isFull() {
            return size == MAX_KEYS;
        }

        private void put(int slot, long key, int content, int line) {
            keys[slot] = key;
            contents[slot] = content;
            lines[slot] = line;
        }

        /** Returns the key's slot, or the free slot for it. */
        private int slot(long key) {
            int slot = (int) (key & (keys.length - 1));
            while (lines[slot] != FREE && keys[slot] != key) {
                slot = (slot + 1) & (keys.length - 1);
            }
            return slot;
        }

        private void growIfCrowded() {
            if (size <= keys.length / 4 * 3) {
                return;
            }
            long[] oldKeys = keys;
            int[] oldContents = contents;
            int[] oldLines = lines;
            keys = new long[oldKeys.length * 2];
            contents = new int[oldKeys.length * 2];
            lines = new int[oldKeys.length * 2];
            for (int i = 0; i < oldKeys.length; i++) {
                if (oldLines[i] != FREE) {
                    put(slot(oldKeys[i]), oldKeys[i], oldContents[i], oldLines[i]);
                }
            }
        }

        /** FNV-1a, with the upper half mixed into the lower bits that select the slot. */
        private static long hash(String text) {
            long hash = FNV_OFFSET;
            for (int i = 0; i < text.length(); i++) {
                hash = (hash ^ text.charAt(i)) * FNV_PRIME;
            }
            return hash ^ (hash >>> 32);
        }
    }
}
