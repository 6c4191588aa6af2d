package dev.refundfence.app.batch;

import dev.refundfence.core.Sha256;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.provider.ExportFormat.Status;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * What all rows of an export say about each payment, in whatever order they come.
 *
 * <ul>
 *   <li>A row that shows a refund or a chargeback marks its whole payment as refunded.
 *   <li>If the export has a row for each step, one row stands for the payment. Of Received, Authorised and Settled, that is Settled. Of
 *       Received and Rejected, it is Rejected, so the payment is left out. Cancelled is ignored if there is also a Settled row, because
 * then only the
 *       uncaptured rest was cancelled.
 * </ul>
 *
 * <p>Payments are kept as sorted 64-bit hashes. That takes 8 bytes for each refund, and 25 for each payment with steps.
 */
final class PaymentRows {
    private final long[] refunded;
    private final long[] withSteps;
    private final CsvRow lastRow;

    // Indexed by the payment's position in withSteps. Row numbers start at 2, so 0 means none.
    private final int[] bestRow;
    private final byte[] bestRank;
    private final long[] bestAmountMinor;
    private final int[] failedRow;
    private final BitSet wasPaid = new BitSet();
    private final BitSet hasSeveralCaptures = new BitSet();

    /**
     * A row of an export that has one for each step.
     *
     * @param payment equal for all rows that are to become one line
     * @param isWanted whether its status is one to refund
     * @param amountMinor zero if it is unreadable
     */
    record Step(String payment, Status status, boolean isWanted, long amountMinor) {

        @SuppressWarnings("EnumOrdinal") // Status documents its order, and a rank is never stored.
        private int rank() {
            return status.ordinal() + (isWanted ? Status.values().length : 0);
        }
    }

    /**
     * Reads the file once, and again if it has steps. Both functions return null for a row that they do not apply to.
     *
     * @throws InvalidFileException if the file is damaged
     */
    PaymentRows(
            UploadedTable table,
            Function<CsvRow, @Nullable String> refundedPaymentOf,
            Function<CsvRow, @Nullable Step> stepOf)
            throws IOException {
        LongStream.Builder refundedHashes = LongStream.builder();
        LongStream.Builder stepHashes = LongStream.builder();
        var last = new AtomicReference<CsvRow>();
        forEachRow(table, row -> {
            last.set(row);
            String refundedPayment = refundedPaymentOf.apply(row);
            if (refundedPayment != null) {
                refundedHashes.add(hash(refundedPayment));
            }
            Step step = stepOf.apply(row);
            if (step != null) {
                stepHashes.add(hash(step.payment()));
            }
        });
        lastRow = Objects.requireNonNull(last.get());
        refunded = sortedAndDistinct(refundedHashes);
        withSteps = sortedAndDistinct(stepHashes);
        bestRow = new int[withSteps.length];
        bestRank = new byte[withSteps.length];
        bestAmountMinor = new long[withSteps.length];
        failedRow = new int[withSteps.length];
        if (withSteps.length > 0) {
            forEachRow(table, row -> {
                Step step = stepOf.apply(row);
                if (step != null) {
                    add(Math.toIntExact(row.number()), step);
                }
            });
        }
    }

    private static void forEachRow(UploadedTable table, Consumer<CsvRow> action) throws IOException {
        try (CsvFile csv = table.openCsv()) {
            BatchFileParser.forEachExportRow(csv, action);
        }
    }

    private void add(int row, Step step) {
        int payment = indexOf(step);
        switch (step.status()) {
            case CAPTURED, SETTLED, REFUNDED, PARTLY_REFUNDED -> wasPaid.set(payment);
            case NEVER_PAID -> {
                if (!step.isWanted()) {
                    failedRow[payment] = row;
                }
            }
            case NOT_A_PAYMENT, UNKNOWN, PENDING -> {}
        }
        boolean hasHigherRank = bestRow[payment] == 0 || step.rank() > bestRank[payment];
        if (!hasHigherRank && step.rank() < bestRank[payment]) {
            return;
        }
        boolean isCapture = step.status() == Status.CAPTURED || step.status() == Status.SETTLED;
        hasSeveralCaptures.set(payment, isCapture && !hasHigherRank);
        if (hasHigherRank || step.amountMinor() > bestAmountMinor[payment]) {
            bestRow[payment] = row;
            bestRank[payment] = (byte) step.rank();
            bestAmountMinor[payment] = step.amountMinor();
        }
    }

    CsvRow lastRow() {
        return lastRow;
    }

    boolean hasRefunds() {
        return refunded.length > 0;
    }

    boolean isRefunded(String payment) {
        return Arrays.binarySearch(refunded, hash(payment)) >= 0;
    }

    /** The number of the row that stands for this step's payment. */
    long rowOfPayment(Step step) {
        int payment = indexOf(step);
        return failedRow[payment] != 0 && !wasPaid.get(payment) ? failedRow[payment] : bestRow[payment];
    }

    /** Whether the payment was captured in parts. Its row then shows only the largest part. */
    boolean hasSeveralCaptures(Step step) {
        return hasSeveralCaptures.get(indexOf(step));
    }

    private int indexOf(Step step) {
        return Arrays.binarySearch(withSteps, hash(step.payment()));
    }

    private static long hash(String payment) {
        return ByteBuffer.wrap(Sha256.digest(payment.getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }

    // LongStream.distinct() would box every value.
    private static long[] sortedAndDistinct(LongStream.Builder hashes) {
        long[] sorted = hashes.build().toArray();
        Arrays.sort(sorted);
        return IntStream.range(0, sorted.length)
                .filter(i -> i == 0 || sorted[i] != sorted[i - 1])
                .mapToLong(i -> sorted[i])
                .toArray();
    }
}
