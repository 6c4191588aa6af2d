package dev.refundfence.store.settlement;

import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.SettlementLine.Status;
import dev.refundfence.rules.Outflow;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One refund of a settlement file, and how it differs from our records. Pure.
 *
 * @param linesInFile the refund's lines in this file, in order; not empty
 * @param linesInAllFiles the refund's lines in all files of the account, this one included
 * @param recorded the refund in our records; null if they do not have it
 * @param countingOutflow the outflow with the refund's id; null unless it lowers a payment's balance
 */
record ComparedRefund(
        List<SettlementLine> linesInFile,
        List<SettlementLine> linesInAllFiles,
        RecordMatcher.@Nullable Refund recorded,
        @Nullable Outflow countingOutflow) {

    /** Null if the files agree with our records. */
    @Nullable
    DifferenceKind difference() {
        if (isRepeated(Status.SUCCEEDED) || isRepeated(Status.RETURNED)) {
            return DifferenceKind.TWICE;
        }
        if (recorded == null) {
            // A return whose payout is in no file still moved money that our records do not know.
            boolean isOnlyReturn = has(linesInAllFiles, Status.RETURNED) && !has(linesInAllFiles, Status.SUCCEEDED);
            return isOnlyReturn ? DifferenceKind.NOT_IN_BOOKS : differenceWithoutBooking();
        }
        if (recorded.bookedAt() != null && !isBooked()) {
            // We booked this refund under another provider id. The line's id may be an earlier attempt that came back.
            if (countingOutflow == null
                    && has(linesInAllFiles, Status.SUCCEEDED)
                    && has(linesInAllFiles, Status.RETURNED)) {
                return unlessAmountDiffers(DifferenceKind.CAME_BACK);
            }
            return movedNothing() ? null : DifferenceKind.TWICE;
        }
        return switch (recorded.inBooks().state()) {
            case "succeeded" -> isUndone(linesInAllFiles) ? DifferenceKind.CAME_BACK : unlessAmountDiffers(null);
            case "returned" -> unlessAmountDiffers(isUndone(linesInFile) ? DifferenceKind.CAME_BACK : null);
            case "failed", "cancelled" -> differenceWithoutBooking();
            default -> DifferenceKind.NOT_BOOKED_YET;
        };
    }

    /** Whether there is a difference that needs attention. A returned refund needs none once our records no longer count it. */
    boolean isOpen() {
        DifferenceKind difference = difference();
        return difference == DifferenceKind.CAME_BACK ? countingOutflow != null : difference != null;
    }

    /** Whether our records have booked the refund under the id that the file has. */
    boolean isBooked() {
        return recorded != null
                && recorded.bookedAt() != null
                && linesInFile.getFirst().providerRefundId().equals(recorded.providerRefundId());
    }

    /**
     * The lines to store as evidence, payouts first. A payout that our records lack is included even if another line reverses it: any
     * reviewer can edit a file, so only a look-up at the provider may show that the money came back.
     */
    List<SettlementLine> evidence() {
        DifferenceKind difference = difference();
        if (difference == null) {
            // Store an agreeing line if the id is unproven: operators may have booked it on another payment than the
            // line's.
            boolean isUnproven =
                    countingOutflow != null && countingOutflow.status().proven() == null;
            // Also if only our records show a return. The file may be older, or the provider has paid after all.
            boolean lacksReturn =
                    recorded != null && recorded.inBooks().state().equals("returned") && !isUndone(linesInAllFiles);
            return linesInFile.stream()
                    .filter(line -> (isUnproven || lacksReturn) && line.status() == Status.SUCCEEDED)
                    .toList();
        }
        if (difference == DifferenceKind.CAME_BACK && isBooked()) {
            return linesInFile.stream()
                    .filter(line -> isOpen() && line.status() != Status.SUCCEEDED)
                    .toList();
        }
        return linesInFile.stream()
                .sorted(Comparator.comparing(SettlementLine::status))
                .toList();
    }

    /** The line that a statement shows: one with another amount, else the first. */
    SettlementLine lineToShow() {
        return linesInFile.stream().filter(this::hasOtherAmount).findFirst().orElse(linesInFile.getFirst());
    }

    /** Whether the files have different entries with this status. The same entry in overlapping files or reports is no repetition. */
    private boolean isRepeated(Status status) {
        return has(linesInFile, status)
                && linesInAllFiles.stream()
                                .filter(line -> line.status() == status
                                        && !line.bookingId().isEmpty())
                                .map(SettlementLine::bookingId)
                                .distinct()
                                .count()
                        > 1;
    }

    /** The difference for a refund that we have not booked. A line "failed" contradicts a payout, but does not undo it. */
    private @Nullable DifferenceKind differenceWithoutBooking() {
        if (movedNothing()) {
            return null;
        }
        return has(linesInAllFiles, Status.RETURNED)
                ? unlessAmountDiffers(DifferenceKind.CAME_BACK)
                : DifferenceKind.NOT_IN_BOOKS;
    }

    private boolean movedNothing() {
        return linesInAllFiles.stream().allMatch(line -> line.status() == Status.FAILED);
    }

    private @Nullable DifferenceKind unlessAmountDiffers(@Nullable DifferenceKind otherwise) {
        return linesInFile.stream().anyMatch(this::hasOtherAmount) ? DifferenceKind.OTHER_AMOUNT : otherwise;
    }

    /** Whether the line's amount differs from our records, or, if they lack the refund, from another line in the same currency. */
    private boolean hasOtherAmount(SettlementLine line) {
        if (recorded != null) {
            return line.differsFrom(recorded.inBooks().amount());
        }
        return linesInAllFiles.stream()
                .map(SettlementLine::amount)
                .anyMatch(other -> other.currency().equals(line.amount().currency()) && !other.equals(line.amount()));
    }

    static boolean has(List<SettlementLine> lines, Status status) {
        return lines.stream().anyMatch(line -> line.status() == status);
    }

    private static boolean isUndone(List<SettlementLine> lines) {
        return has(lines, Status.RETURNED) || has(lines, Status.FAILED);
    }
}
