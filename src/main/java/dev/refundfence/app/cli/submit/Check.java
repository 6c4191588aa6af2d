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
}
