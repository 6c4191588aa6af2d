package dev.refundfence.app.settlement;

import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.FileError;
import dev.refundfence.csv.FileError.Kind;
import dev.refundfence.csv.FileErrorException;
import dev.refundfence.csv.LineErrors;
import dev.refundfence.engine.settlement.SettlementFile.Content;
import dev.refundfence.engine.settlement.SettlementFiles;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.report.Report;
import dev.refundfence.provider.report.ReportFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates a provider's whole settlement file before any of it is stored. Keeps only 24 bytes of each refund line in memory. Not
 * thread-safe.
 */
final class SettlementFileCheck {

    private static final int MAX_LINES = 1_000_000;

    // A refund may have several lines: paid, returned, paid again. Limited because a refund's lines are loaded
    // together.
    private static final int MAX_LINES_PER_REFUND = 10;

    // Limits the sum of all lines, so that no total that is computed from the file overflows a long.
    private static final long MAX_TOTAL_MINOR = 1_000 * Money.MAX_MINOR;

    private final SettlementAccount account;
    private final ReportFormat format;
    private final Report report;
    private final List<SettlementLine> firstLines = new ArrayList<>();
    private final LongStream.Builder lineNumbers = LongStream.builder();
    private final LongStream.Builder lineHashes = LongStream.builder();
    private final LongStream.Builder refundIdHashes = LongStream.builder();
    private long lineCount;
    private long totalMinor;
    private long refundCount;
    private final List<FileError> warnings;

    /** Throws {@link IllegalArgumentException}, with a message for the operator, if the file must be rejected. */
    SettlementFileCheck(CsvFile csv, SettlementAccount account) {
        this.account = account;
        format = account.formatOf(csv);
        report = account.open(csv);
        LineErrors errors = report.readAll(this::addLine);
        addErrorsForRepeats(errors);
        if (errors.count() > 0) {
            FileError summary = Kind.INVALID_LINES.with(errors.count(), report.rowCount());
            throw new FileErrorException(
                    summary.text() + ":\n  " + String.join("\n  ", errors.firstErrors()),
                    Stream.concat(Stream.of(summary), errors.first().stream()).toList());
        }
        warnings = report.warnings();
    }

    Content toFileDescription(String sha256, String name, @Nullable String ignoredWarning) {
        return new Content(
                account.provider(),
                account.account(),
                sha256,
                format.name(),
                name,
                lineCount,
                report.periodStart(),
                report.periodEnd(),
                ignoredWarning,
                report.skippedRowsSummary());
    }

    /** How many lines report a paid refund. Lines for money that bounced back are not counted. */
    long refundCount() {
        return refundCount;
    }

    /** The first refund lines, at most {@link SettlementFiles#CHUNK_SIZE}. */
    List<SettlementLine> firstLines() {
        return firstLines;
    }

    /** Why the file may be incomplete or from another account. */
    List<FileError> warnings() {
        return warnings;
    }

    /** The {@link #warnings} in English; null if there are none. */
    @Nullable
    String warning() {
        return report.warning();
    }

    private void addLine(SettlementLine line) {
        totalMinor += line.amount().minor();
        if (++lineCount > MAX_LINES || totalMinor > MAX_TOTAL_MINOR) {
            throw Kind.REPORT_TOO_LARGE.exception(MAX_LINES);
        }
        if (firstLines.size() < SettlementFiles.CHUNK_SIZE) {
            firstLines.add(line);
        }
        refundCount += line.status() == SettlementLine.Status.SUCCEEDED ? 1 : 0;
        lineNumbers.add(line.line());
        refundIdHashes.add(hash(line.providerRefundId()));
        lineHashes.add(hash(line.providerRefundId() + " " + line.status() + " " + line.bookingId()));
    }

    private void addErrorsForRepeats(LineErrors errors) {
        long[] rows = lineNumbers.build().toArray();
        reportRepeats(rows, lineHashes.build().toArray(), 1, errors, Kind.REPEATED_LINE);
        if (errors.count() == 0) {
            reportRepeats(rows, refundIdHashes.build().toArray(), MAX_LINES_PER_REFUND, errors, Kind.REPEATED_REFUND);
        }
    }

    /** Reports each line whose hash occurs more than {@code allowed} times. Sorts, because a map would need ten times the memory. */
    private static void reportRepeats(long[] rows, long[] hashes, int allowed, LineErrors errors, Kind kind) {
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
                errors.add(rows[i], List.of(kind.with(firstRow[place], allowed)));
            }
        }
    }

    /** 60 bits of SHA-256. With a million lines, about one file in two million is wrongly rejected for a hash collision. */
    private static long hash(String text) {
        return Long.parseLong(Sha256.hex(text), 0, 15, 16);
    }
}
