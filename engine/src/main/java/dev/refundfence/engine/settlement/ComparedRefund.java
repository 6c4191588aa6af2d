package dev.refundfence.engine.settlement;

import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.SettlementLine.Status;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One refund in a settlement file, and how it differs from our records. "Booked" means recorded as paid. Pure.
 *
 * @param linesInFile the refund's lines in this file, in order; not empty
 * @param linesInAllFiles the refund's lines in all files of the account, this one included
 * @param recorded the refund in our records; null if they do not have it
 * @param unreversedOutflow our record of the money paid under this refund id; null unless it lowers a payment's balance
 */
record ComparedRefund(
        List<SettlementLine> linesInFile,
        List<SettlementLine> linesInAllFiles,
        RecordMatcher.@Nullable Refund recorded,
        @Nullable Outflow unreversedOutflow) {

    /** Null if the files agree with our records. */
    @Nullable
    DifferenceKind difference() {
        if (hasSeveralBookingIds(Status.SUCCEEDED) || hasSeveralBookingIds(Status.RETURNED)) {
            return DifferenceKind.TWICE;
        }
        if (recorded == null) {
            // A line says that the refund came back, but neither a file nor our records show it paid. Report it as
            // unknown to us.
            boolean isOnlyReturn = hasLineWithStatus(linesInAllFiles, Status.RETURNED)
                    && !hasLineWithStatus(linesInAllFiles, Status.SUCCEEDED);
            return isOnlyReturn ? DifferenceKind.NOT_IN_BOOKS : differenceIfNotRecordedPaid();
        }
        if (recorded.bookedAt() != null && !isRecordedPaidUnderSameId()) {
            // We booked this refund under another provider id. The line's id may be an earlier attempt that came back.
            if (unreversedOutflow == null
                    && hasLineWithStatus(linesInAllFiles, Status.SUCCEEDED)
                    && hasLineWithStatus(linesInAllFiles, Status.RETURNED)) {
                return amountDifferenceOr(DifferenceKind.CAME_BACK);
            }
            return areAllLinesFailed() ? null : DifferenceKind.TWICE;
        }
        if (recorded.hasReturned()) {
            return amountDifferenceOr(showsFailureOrReturn(linesInFile) ? DifferenceKind.CAME_BACK : null);
        }
        return switch (recorded.inBooks().state()) {
            case "succeeded" ->
                showsFailureOrReturn(linesInAllFiles) ? DifferenceKind.CAME_BACK : amountDifferenceOr(null);

            case "failed", "cancelled", "paid_another_way" -> differenceIfNotRecordedPaid();
            default -> DifferenceKind.NOT_BOOKED_YET;
        };
    }

    /** Whether there is a difference that needs attention. A returned refund needs none once it no longer lowers the payment's balance. */
    boolean needsAttention() {
        DifferenceKind difference = difference();
        return difference == DifferenceKind.CAME_BACK ? unreversedOutflow != null : difference != null;
    }

    String providerRefundId() {
        return linesInFile.getFirst().providerRefundId();
    }

    boolean isRecordedPaidUnderSameId() {
        return recorded != null
                && recorded.bookedAt() != null
                && providerRefundId().equals(recorded.providerRefundId());
    }

    /**
     * The lines to record as evidence about the refund, "succeeded" first. A paid line that our records lack is included even if another
     * line reverses it: an operator can edit a file before uploading it, so only the provider itself may show that the money came back.
     */
    List<SettlementLine> linesToStoreAsEvidence() {
        DifferenceKind difference = difference();
        if (difference == null) {
            // Store even an agreeing line if the provider has not confirmed this refund id: operators may have booked
            // it on another payment than the line names.
            boolean isUnproven =
                    unreversedOutflow != null && unreversedOutflow.status().proven() == null;
            // Also store a paid line if only our records show that the money came back: the file may predate the
            // return, or the provider paid anyway.
            boolean lacksReturn = recorded != null && recorded.hasReturned() && !showsFailureOrReturn(linesInAllFiles);
            return linesInFile.stream()
                    .filter(line -> (isUnproven || lacksReturn) && line.status() == Status.SUCCEEDED)
                    .toList();
        }
        if (difference == DifferenceKind.CAME_BACK && isRecordedPaidUnderSameId()) {
            return linesInFile.stream()
                    .filter(line -> needsAttention() && line.status() != Status.SUCCEEDED)
                    .toList();
        }
        return linesInFile.stream()
                .sorted(Comparator.comparing(SettlementLine::status))
                .toList();
    }

    /** The line to show operators for this refund: the first whose amount differs from the expected one, or else the very first. */
    SettlementLine lineToShow() {
        return linesInFile.stream()
                .filter(this::hasMismatchedAmount)
                .findFirst()
                .orElse(linesInFile.getFirst());
    }

    /** Whether the files have this status under several of the provider's booking ids. Overlapping files harmlessly repeat the same id. */
    private boolean hasSeveralBookingIds(Status status) {
        return hasLineWithStatus(linesInFile, status)
                && linesInAllFiles.stream()
                                .filter(line -> line.status() == status
                                        && !line.bookingId().isEmpty())
                                .map(SettlementLine::bookingId)
                                .distinct()
                                .count()
                        > 1;
    }

    /** The difference for a refund that we have not booked. If one line says "succeeded", another that says "failed" does not cancel it. */
    private @Nullable DifferenceKind differenceIfNotRecordedPaid() {
        if (areAllLinesFailed()) {
            return null;
        }
        return hasLineWithStatus(linesInAllFiles, Status.RETURNED)
                ? amountDifferenceOr(DifferenceKind.CAME_BACK)
                : DifferenceKind.NOT_IN_BOOKS;
    }

    private boolean areAllLinesFailed() {
        return linesInAllFiles.stream().allMatch(line -> line.status() == Status.FAILED);
    }

    private @Nullable DifferenceKind amountDifferenceOr(@Nullable DifferenceKind otherwise) {
        return linesInFile.stream().anyMatch(this::hasMismatchedAmount) ? DifferenceKind.OTHER_AMOUNT : otherwise;
    }

    /** Whether the line's amount differs from our records, or, if they lack the refund, from another line in the same currency. */
    private boolean hasMismatchedAmount(SettlementLine line) {
        if (recorded != null) {
            return line.differsFrom(recorded.inBooks().amount());
        }
        return linesInAllFiles.stream()
                .map(SettlementLine::amount)
                .anyMatch(other -> other.currency().equals(line.amount().currency()) && !other.equals(line.amount()));
    }

    static boolean hasLineWithStatus(List<SettlementLine> lines, Status status) {
        return lines.stream().anyMatch(line -> line.status() == status);
    }

    private static boolean showsFailureOrReturn(List<SettlementLine> lines) {
        return hasLineWithStatus(lines, Status.RETURNED) || hasLineWithStatus(lines, Status.FAILED);
    }
}
