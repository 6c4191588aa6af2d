package dev.refundfence.engine.settlement;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.settlement.Statement.InBooks;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.SettlementLine.Status;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The chargebacks and reversals of one dispute in a settlement file, and how they differ from our record of the dispute's money, its
 * outflow. Pure.
 *
 * @param linesInFile the dispute's lines in this file, in order; not empty
 * @param linesInAllFiles the dispute's lines in all files of the account, this one included
 * @param outflow the dispute's outflow; null if our records have none
 * @param providerPaymentIds the payment ids that our records have for that outflow
 * @param inBooks that outflow's payment, state and amount, for display; null unless it belongs to a registered payment
 */
record ComparedDispute(
        List<SettlementLine> linesInFile,
        List<SettlementLine> linesInAllFiles,
        @Nullable Outflow outflow,
        List<String> providerPaymentIds,
        @Nullable InBooks inBooks) {

    /** How the files differ from our records; null if they agree, or the payment is not ours. Any such difference needs attention. */
    @Nullable
    DifferenceKind difference() {
        if (hasConflictingChargebacks()) {
            return DifferenceKind.CHARGEBACK;
        }
        if (outflow == null || inBooks == null) {
            boolean mayBeOurs = linesInAllFiles.stream()
                    .allMatch(line -> line.providerPaymentIds().isEmpty());
            // Only dates prove a reversal: an undated one may belong to an earlier chargeback in a file never uploaded.
            Instant chargedBackAt = newestDate(Status.CHARGEBACK);
            Instant back = newestDate(Status.CHARGEBACK_REVERSED);
            boolean isReversed = chargedBackAt != null && back != null && back.isAfter(chargedBackAt);
            return mayBeOurs && (!isReversed || sumMinor(Status.CHARGEBACK) != sumMinor(Status.CHARGEBACK_REVERSED))
                    ? DifferenceKind.CHARGEBACK
                    : null;
        }
        if (outflow.isConfirmed() && matchesNetChargeback(inBooks.amount())) {
            return null;
        }
        if (!doFilesShowNetChargeback()) {
            return outflow.lowersBalance() || isChargedBackAgain() ? DifferenceKind.CHARGEBACK : null;
        }
        if (outflow.isConfirmed()) {
            boolean isTakenTwice =
                    countDistinctBookingIds(Status.CHARGEBACK) - countDistinctBookingIds(Status.CHARGEBACK_REVERSED)
                            > 1;
            return isTakenTwice || linesInFile.stream().anyMatch(line -> line.differsFrom(inBooks.amount()))
                    ? DifferenceKind.OTHER_AMOUNT
                    : null;
        }
        return isConfirmedThatMerchantKeepsMoney() ? null : DifferenceKind.CHARGEBACK;
    }

    /**
     * The lines to record as evidence, which we then check with the provider. Chargebacks come first, so that a chargeback lowers
     * the payment's balance even if the same file reverses it. Lines of unregistered payments are included: they may be registered later.
     */
    List<SettlementLine> linesToStoreAsEvidence() {
        if (repeatsConfirmedChargeback()) {
            return List.of();
        }
        boolean isDismissed = isConfirmedThatMerchantKeepsMoney()
                && outflow != null
                && outflow.status().overruled()
                && !(hasConflictingChargebacks() && hasChargebackUniqueToFile());
        if (isDismissed) {
            // Keep only the reversal. Operators may have dismissed this chargeback as a duplicate of a lost dispute
            // that the caller reported. Storing the reversal makes operators check whether that money came back too.
            return linesInFile.stream()
                    .filter(line -> !doFilesShowNetChargeback() && line.status() != Status.CHARGEBACK)
                    .toList();
        }
        // Drop a reversal if all files together still show a chargeback and the provider never confirmed this dispute.
        boolean isKnownToProvider = outflow != null && outflow.status().proven() != null;
        return linesInFile.stream()
                .filter(line -> isKnownToProvider || line.status() == Status.CHARGEBACK || !doFilesShowNetChargeback())
                .sorted(Comparator.comparing(SettlementLine::status))
                .toList();
    }

    /** Whether the files only repeat a loss that the provider has confirmed: one chargeback, with the same payment and amount. */
    private boolean repeatsConfirmedChargeback() {
        return outflow != null
                && outflow.isConfirmed()
                && outflow.status().proven() == ReportedRefund.Status.SUCCEEDED
                && countDistinctBookingIds(Status.CHARGEBACK) == 1
                && linesInAllFiles.stream()
                        .allMatch(line -> line.status() == Status.CHARGEBACK
                                && line.amount().equals(outflow.amount())
                                && providerPaymentIds.containsAll(line.providerPaymentIds()));
    }

    /**
     * Whether all files together show that the customer has the money. The newest line decides, because a file may be missing; without
     * usable dates, the numbers of chargebacks and reversals do.
     */
    private boolean doFilesShowNetChargeback() {
        Instant chargedBackAt = newestDate(Status.CHARGEBACK);
        Instant back = newestDate(Status.CHARGEBACK_REVERSED);
        if (chargedBackAt != null && back != null && !chargedBackAt.equals(back)) {
            return chargedBackAt.isAfter(back);
        }
        return countDistinctBookingIds(Status.CHARGEBACK) > countDistinctBookingIds(Status.CHARGEBACK_REVERSED);
    }

    /** Whether the files differ about the payment or the amount of a chargeback, and the provider has not said which is right. */
    private boolean hasConflictingChargebacks() {
        long payments = allLinesWith(Status.CHARGEBACK)
                .map(SettlementLine::providerPaymentIds)
                .distinct()
                .count();
        return (payments > 1
                        || chargebackVariants(linesInAllFiles).distinct().count()
                                > countDistinctBookingIds(Status.CHARGEBACK))
                && (outflow == null || outflow.status().proven() == null);
    }

    /** Whether this file has a chargeback whose combination of the provider's booking id, amount and payment is in no other file. */
    private boolean hasChargebackUniqueToFile() {
        List<String> own = chargebackVariants(linesInFile).toList();
        List<String> all = chargebackVariants(linesInAllFiles).toList();
        return own.stream()
                .anyMatch(version -> Collections.frequency(own, version) == Collections.frequency(all, version));
    }

    private static Stream<String> chargebackVariants(List<SettlementLine> lines) {
        return lines.stream()
                .filter(line -> line.status() == Status.CHARGEBACK)
                .map(line -> line.bookingId() + " " + line.amount() + " " + line.providerPaymentIds());
    }

    /** Whether the files show a second chargeback, and the customer still has its money or a part of it. */
    private boolean isChargedBackAgain() {
        return countDistinctBookingIds(Status.CHARGEBACK) > 1
                && (doFilesShowNetChargeback() || sumMinor(Status.CHARGEBACK) > sumMinor(Status.CHARGEBACK_REVERSED));
    }

    /** Whether our amount equals the files' chargebacks minus reversals, such as 30.00 for 50.00 charged back and 20.00 reversed. */
    private boolean matchesNetChargeback(Money booked) {
        long back = sumMinor(Status.CHARGEBACK_REVERSED);
        long unreversed =
                countDistinctBookingIds(Status.CHARGEBACK) - countDistinctBookingIds(Status.CHARGEBACK_REVERSED);
        return (unreversed == 0 || (unreversed == 1 && back > 0))
                && sumMinor(Status.CHARGEBACK) - back == booked.minor()
                && linesInAllFiles.stream()
                        .allMatch(line -> line.amount().currency().equals(booked.currency()));
    }

    /** The date of the newest line with this status; null if there is none, or if one has no date. */
    private @Nullable Instant newestDate(Status status) {
        List<@Nullable Instant> dates = allLinesWith(status)
                .<@Nullable Instant>map(SettlementLine::bookedAt)
                .toList();
        return dates.isEmpty() || dates.contains(null) ? null : Collections.max(dates);
    }

    /** In minor units. Lines with the same provider booking id and amount, as in overlapping files, are added only once. */
    private long sumMinor(Status status) {
        return allLinesWith(status)
                .map(line -> Map.entry(line.bookingId(), line.amount()))
                .distinct()
                .mapToLong(entry -> entry.getValue().minor())
                .sum();
    }

    private long countDistinctBookingIds(Status status) {
        return allLinesWith(status).map(SettlementLine::bookingId).distinct().count();
    }

    private Stream<SettlementLine> allLinesWith(Status status) {
        return linesInAllFiles.stream().filter(other -> other.status() == status);
    }

    /** Whether the provider or two operators have said that the merchant keeps the money, and no second chargeback in a file denies it. */
    private boolean isConfirmedThatMerchantKeepsMoney() {
        return outflow != null
                && !outflow.lowersBalance()
                && !isChargedBackAgain()
                && (outflow.status().overruled() || outflow.status().proven() == ReportedRefund.Status.FAILED);
    }
}
