package dev.refundfence.app.settlement;

import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.LineFaults;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.report.Report;
import dev.refundfence.provider.report.ReportFormat;
import dev.refundfence.store.settlement.SettlementFile.Content;
import dev.refundfence.store.settlement.SettlementFiles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Validates a whole settlement file before any of it is stored. Keeps only 24 bytes of each refund line in memory. Not thread-safe. */
final class FileCheck {

    private static final int MOST_LINES = 1_000_000;

    // Enough for a payout, a return and repetitions. Limited because the comparison loads all lines of a refund at
    // once.
    private static final int MOST_LINES_OF_A_REFUND = 10;

    // So that no sum of a statement overflows.
    private static final long MOST_MINOR = 1_000 * Money.MAX_MINOR;

    private final SettlementAccount account;
    private final ReportFormat format;
    private final Report report;
    private final List<SettlementLine> sample = new ArrayList<>();
    private final LongStream.Builder numbers = LongStream.builder();
    private final LongStream.Builder entries = LongStream.builder();
    private final LongStream.Builder refunds = LongStream.builder();
    private long lines;
    private long minor;
    private long payouts;
    private final @Nullable String doubt;

    /** Throws {@link IllegalArgumentException}, with a message for the operator, if the file must be refused. */
    FileCheck(CsvFile csv, SettlementAccount account) {
        this.account = account;
        format = account.formatOf(csv);
        report = account.open(csv);
        LineFaults faults = report.readAll(this::add);
        findRepeats(faults);
        if (faults.count() > 0) {
            throw new IllegalArgumentException(faults.count() + " of " + report.rows() + " lines are wrong:\n  "
                    + String.join("\n  ", faults.first()));
        }
        doubt = report.doubt();
    }

    Content content(String sha256, String name, @Nullable String overruled) {
        return new Content(
                account.provider(),
                account.account(),
                sha256,
                format.name(),
                name,
                lines,
                report.from(),
                report.until(),
                overruled,
                report.passedOver());
    }

    /** How many refunds the file has, not counting returns. */
    long payouts() {
        return payouts;
    }

    /** The first refund lines, at most {@link SettlementFiles#BATCH}. */
    List<SettlementLine> sample() {
        return sample;
    }

    /** Why the file may be incomplete or of another account; null if there is no sign of that. */
    @Nullable
    String doubt() {
        return doubt;
    }

    private void add(SettlementLine line) {
        minor += line.amount().minor();
        if (++lines > MOST_LINES || minor > MOST_MINOR) {
            throw new IllegalArgumentException(
                    "it has more than " + MOST_LINES + " refunds, or their sum is too large; download shorter periods");
        }
        if (sample.size() < SettlementFiles.BATCH) {
            sample.add(line);
        }
        payouts += line.status() == SettlementLine.Status.SUCCEEDED ? 1 : 0;
        numbers.add(line.line());
        refunds.add(hash(line.providerRefundId()));
        entries.add(hash(line.providerRefundId() + " " + line.status() + " " + line.entry()));
    }

    private void findRepeats(LineFaults faults) {
        long[] rows = numbers.build().toArray();
        findRepeats(
                rows,
                entries.build().toArray(),
                1,
                faults,
                "it repeats line %d; upload each report once, as it was downloaded");
        if (faults.count() == 0) {
            findRepeats(
                    rows,
                    refunds.build().toArray(),
                    MOST_LINES_OF_A_REFUND,
                    faults,
                    "the refund of line %d is on more than " + MOST_LINES_OF_A_REFUND
                            + " lines; is the column of its id right?");
        }
    }

    /** Reports each line whose hash occurs more than {@code allowed} times. Sorts, because a map would need ten times the memory. */
    private static void findRepeats(long[] rows, long[] hashes, int allowed, LineFaults faults, String fault) {
        long[] sorted = hashes.clone();
        Arrays.sort(sorted);
        long[] firstRow = new long[sorted.length];
        int[] times = new int[sorted.length];
        for (int i = 0; i < hashes.length; i++) {
            // Binary search returns the same index for equal hashes, so that index identifies the hash.
            int place = Arrays.binarySearch(sorted, hashes[i]);
            if (times[place]++ == 0) {
                firstRow[place] = rows[i];
            } else if (times[place] > allowed) {
                faults.add(rows[i], fault.replace("%d", "" + firstRow[place]));
            }
        }
    }

    /** 60 bits of SHA-256. With a million lines, about one file in two million has a false repeat. */
    private static long hash(String text) {
        return Long.parseLong(Sha256.hex(text), 0, 15, 16);
    }
}
