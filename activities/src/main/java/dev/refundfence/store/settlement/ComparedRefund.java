package dev.refundfence.store.settlement;

import dev.refundfence.refund.SettlementLine;
import dev.refundfence.refund.SettlementLine.Status;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One refund of a file, and the rules that name its difference from the books. Pure.
 *
 * @param here its lines in this file, in their order; not empty
 * @param everywhere its lines in all files of the account, this one included
 * @param books null if the books do not have it
 */
record ComparedRefund(List<SettlementLine> here, List<SettlementLine> everywhere, Books.@Nullable Refund books) {

    /** Null if file and books agree. */
    @Nullable
    DifferenceKind difference() {
        if (has(here, Status.SUCCEEDED) && payouts() > 1) {
            return DifferenceKind.TWICE;
        }
        if (books == null) {
            // A return whose payout is in no file still moved money that the books do not know.
            boolean isUnexplained = has(everywhere, Status.RETURNED) && !has(everywhere, Status.SUCCEEDED);
            return isUnexplained ? DifferenceKind.NOT_IN_BOOKS : withoutBooking(DifferenceKind.NOT_IN_BOOKS);
        }
        if (books.bookedAt() != null && !isBooked()) {
            // Our key under another id of the provider.
            return withoutBooking(DifferenceKind.TWICE);
        }
        return switch (books.state()) {
            case "succeeded" -> isUndone(everywhere) ? DifferenceKind.CAME_BACK : amountDifference(books);
            case "returned" -> isUndone(here) ? DifferenceKind.CAME_BACK : amountDifference(books);
            case "failed", "cancelled" -> withoutBooking(DifferenceKind.NOT_IN_BOOKS);
            default -> DifferenceKind.NOT_BOOKED_YET;
        };
    }

    /** Whether there is a difference that is not settled. A return is settled unless the books still count the refund. */
    boolean isOpen() {
        DifferenceKind difference = difference();
        return difference == DifferenceKind.CAME_BACK
                ? isBooked() && books != null && books.state().equals("succeeded")
                : difference != null;
    }

    /** Whether the books have a booking under this very id. */
    boolean isBooked() {
        return books != null
                && books.bookedAt() != null
                && here.getFirst().providerRefundId().equals(books.providerRefundId());
    }

    /** Whether it is a refund that we sent. */
    boolean isOurs() {
        return books != null && books.operationKey() != null;
    }

    /** The line to store as evidence: a return is later than its payout, and a line with our key matches more. */
    SettlementLine lastWord() {
        return everywhere.stream()
                .min(Comparator.comparing((SettlementLine line) -> line.status() == Status.SUCCEEDED)
                        .thenComparing(line -> line.providerKey() == null)
                        .thenComparing(line -> !here.contains(line)))
                .orElseThrow();
    }

    /** Overlapping files, and a provider's different reports, repeat the same entry. */
    private long payouts() {
        return everywhere.stream()
                .filter(line ->
                        line.status() == Status.SUCCEEDED && !line.entry().isEmpty())
                .map(SettlementLine::entry)
                .distinct()
                .count();
    }

    private @Nullable DifferenceKind withoutBooking(DifferenceKind ifPaidOut) {
        if (!isUndone(everywhere)) {
            return ifPaidOut;
        }
        return everywhere.stream().allMatch(line -> line.status() == Status.FAILED) ? null : DifferenceKind.CAME_BACK;
    }

    private @Nullable DifferenceKind amountDifference(Books.Refund booked) {
        return here.stream().anyMatch(line -> line.differsFrom(booked.amount())) ? DifferenceKind.OTHER_AMOUNT : null;
    }

    static boolean has(List<SettlementLine> lines, Status status) {
        return lines.stream().anyMatch(line -> line.status() == status);
    }

    private static boolean isUndone(List<SettlementLine> lines) {
        return has(lines, Status.RETURNED) || has(lines, Status.FAILED);
    }
}
