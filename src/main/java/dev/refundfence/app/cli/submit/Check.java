package dev.refundfence.app.cli.submit;

import dev.refundfence.app.files.LineFaults;
import java.io.IOException;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What reading the whole file said, before anything of it is sent.
 *
 * @param lines how many can be sent
 * @param faulty how many cannot
 * @param faults the first of those, each with its line, the field and the fix
 * @param repeated how many ask under a key for what another line asked for under it already
 * @param allCompared whether each key was compared with all others of the file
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
                                    + " already, for something else; a key is one decision";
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
     * Which key stood on which line, and for what. Keeps 16 bytes a key and not the keys themselves: by a hash of 64 bits, two of three million
     * keys look alike once in four million files.
     */
    static final class SeenKeys {

        /** Beyond so many keys new ones are not remembered; the application still finds what differs. */
        static final int MOST = 3_000_000;

        private static final int FIRST_SLOTS = 1 << 12;
        private static final long FNV_OFFSET = 0xcbf29ce484222325L;
        private static final long FNV_PRIME = 0x100000001b3L;
        private static final int FREE = 0;

        private long[] keys = new long[FIRST_SLOTS];
        private int[] meanings = new int[FIRST_SLOTS];
        private int[] lines = new int[FIRST_SLOTS];
        private int size;
        private long repeated;

        /** The line on which the key stands already, for something else; 0 if there is none. */
        long conflict(Line.Good line) {
            long key = hash(line.order().key());
            int meaning = line.order().meaning().hashCode();
            int slot = slot(key);
            if (lines[slot] != FREE) {
                if (meanings[slot] != meaning) {
                    return lines[slot];
                }
                repeated++;
                return 0;
            }
            if (size < MOST) {
                put(slot, key, meaning, (int) line.number());
                size++;
                growIfCrowded();
            }
            return 0;
        }

        /** How many lines said again what another one had said: the same key for the same thing. */
        long repeated() {
            return repeated;
        }

        boolean isFull() {
            return size == MOST;
        }

        private void put(int slot, long key, int meaning, int line) {
            keys[slot] = key;
            meanings[slot] = meaning;
            lines[slot] = line;
        }

        /** Where the key stands, or the free place for it. */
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
            int[] oldMeanings = meanings;
            int[] oldLines = lines;
            keys = new long[oldKeys.length * 2];
            meanings = new int[oldKeys.length * 2];
            lines = new int[oldKeys.length * 2];
            for (int i = 0; i < oldKeys.length; i++) {
                if (oldLines[i] != FREE) {
                    put(slot(oldKeys[i]), oldKeys[i], oldMeanings[i], oldLines[i]);
                }
            }
        }

        /** FNV-1a, with its upper half mixed into the lower, by which places are chosen. */
        private static long hash(String text) {
            long hash = FNV_OFFSET;
            for (int i = 0; i < text.length(); i++) {
                hash = (hash ^ text.charAt(i)) * FNV_PRIME;
            }
            return hash ^ (hash >>> 32);
        }
    }
}
