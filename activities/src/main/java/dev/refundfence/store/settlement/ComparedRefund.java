package dev.refundfence.store.settlement;

import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.SettlementLine.Status;
import dev.refundfence.rules.Outflow;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One refund of a file, and the rules that name its difference from our records. Pure.
 *
 * @param here its lines in this file, in their order; not empty
 * @param everywhere its lines in all files of the account, this one included
 * @param books null if our records do not have it
 * @param counting the outflow with its id; null unless that lowers a payment's balance
 */
record ComparedRefund(
        List<SettlementLine> here,
        List<SettlementLine> everywhere,
        Books.@Nullable Refund books,
        @Nullable Outflow counting) {

    /** Null if file and books agree. */
    @Nullable
    DifferenceKind difference() {
        if (isRepeated(Status.SUCCEEDED) || isRepeated(Status.RETURNED)) {
            return DifferenceKind.TWICE;
        }
        if (books == null) {
            // A return whose payout is in no file still moved money that our records do not know.
            boolean isOnlyReturn = has(everywhere, Status.RETURNED) && !has(everywhere, Status.SUCCEEDED);
            return isOnlyReturn ? DifferenceKind.NOT_IN_BOOKS : withoutBooking();
        }
        if (books.bookedAt() != null && !isBooked()) {
            // Our refund under another id of the provider. It may have failed there, before its key was replaced.
            if (counting == null && has(everywhere, Status.SUCCEEDED) && has(everywhere, Status.RETURNED)) {
                return unlessAmountDiffers(DifferenceKind.CAME_BACK);
            }
            return movedNothing() ? null : DifferenceKind.TWICE;
        }
        return switch (books.shown().state()) {
            case "succeeded" -> isUndone(everywhere) ? DifferenceKind.CAME_BACK : unlessAmountDiffers(null);
            case "returned" -> unlessAmountDiffers(isUndone(here) ? DifferenceKind.CAME_BACK : null);
            case "failed", "cancelled" -> withoutBooking();
            default -> DifferenceKind.NOT_BOOKED_YET;
        };
    }

    /** Whether there is a difference that is not settled. A return is settled unless our records still count the refund. */
    boolean isOpen() {
        DifferenceKind difference = difference();
        return difference == DifferenceKind.CAME_BACK ? counting != null : difference != null;
    }

    /** Whether our records have a booking under this very id. */
    boolean isBooked() {
        return books != null
                && books.bookedAt() != null
                && here.getFirst().providerRefundId().equals(books.providerRefundId());
    }

    /**
     * The lines to store as evidence, payouts first. A payout that our records lack is always among them, whatever another
     * line says: anybody with the role can write a line, so only a look-up may show that the money came back.
     */
    List<SettlementLine> evidence() {
        DifferenceKind difference = difference();
        if (difference == null) {
            // Operators may have booked an unproven id on another payment than its line names.
            boolean isUnproven = counting != null && counting.status().proven() == null;
            // The file may be older than the return. Or the provider has paid after all, and that webhook was lost.
            boolean lacksReturn = books != null && books.shown().state().equals("returned") && !isUndone(everywhere);
            return here.stream()
                    .filter(line -> (isUnproven || lacksReturn) && line.status() == Status.SUCCEEDED)
                    .toList();
        }
        if (difference == DifferenceKind.CAME_BACK && isBooked()) {
            return here.stream()
                    .filter(line -> isOpen() && line.status() != Status.SUCCEEDED)
                    .toList();
        }
        return here.stream()
                .sorted(Comparator.comparing(SettlementLine::status))
                .toList();
    }

    /** The line that a statement shows: one with another amount, else the first. */
    SettlementLine shown() {
        return here.stream().filter(this::hasOtherAmount).findFirst().orElse(here.getFirst());
    }

    /** Overlapping files, and a provider's different reports, repeat the same entry. */
    private boolean isRepeated(Status status) {
        return has(here, status)
                && everywhere.stream()
                                .filter(line ->
                                        line.status() == status && !line.entry().isEmpty())
                                .map(SettlementLine::entry)
                                .distinct()
                                .count()
                        > 1;
    }

    /** A line that says "failed" does not undo a payout: it contradicts it. */
    private @Nullable DifferenceKind withoutBooking() {
        if (movedNothing()) {
            return null;
        }
        return has(everywhere, Status.RETURNED)
                ? unlessAmountDiffers(DifferenceKind.CAME_BACK)
                : DifferenceKind.NOT_IN_BOOKS;
    }

    private boolean movedNothing() {
        return everywhere.stream().allMatch(line -> line.status() == Status.FAILED);
    }

    private @Nullable DifferenceKind unlessAmountDiffers(@Nullable DifferenceKind otherwise) {
        return here.stream().anyMatch(this::hasOtherAmount) ? DifferenceKind.OTHER_AMOUNT : otherwise;
    }

    /** Than our records have; without books, than another line in its currency has. */
    private boolean hasOtherAmount(SettlementLine line) {
        if (books != null) {
            return line.differsFrom(books.shown().amount());
        }
        return everywhere.stream()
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
