package dev.refundfence.store.settlement;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.SettlementLine.Status;
import dev.refundfence.rules.Outflow;
import dev.refundfence.store.settlement.Statement.InBooks;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The chargebacks and reversals of one dispute in a file, and the rules that name their difference from our records. Pure.
 *
 * @param here its lines in this file, in their order; not empty
 * @param everywhere its lines in all files of the account, this one included
 * @param outflow null if our records have never heard of it
 * @param providerPaymentIds those that our records have for that outflow
 * @param inBooks null unless that outflow is of a registered payment
 */
record ComparedDispute(
        List<SettlementLine> here,
        List<SettlementLine> everywhere,
        @Nullable Outflow outflow,
        List<String> providerPaymentIds,
        @Nullable InBooks inBooks) {

    /** Null if file and books agree, or the payment is not ours. Each difference is open. */
    @Nullable
    DifferenceKind difference() {
        if (isContradicted()) {
            return DifferenceKind.CHARGEBACK;
        }
        if (outflow == null || inBooks == null) {
            boolean mayBeOurs = everywhere.stream()
                    .allMatch(line -> line.providerPaymentIds().isEmpty());
            // Without dates, the reversal may be that of an earlier chargeback in a file that is missing.
            Instant taken = last(Status.CHARGEBACK);
            Instant back = last(Status.CHARGEBACK_REVERSED);
            boolean isBack = taken != null && back != null && back.isAfter(taken);
            return mayBeOurs && (!isBack || sum(Status.CHARGEBACK) != sum(Status.CHARGEBACK_REVERSED))
                    ? DifferenceKind.CHARGEBACK
                    : null;
        }
        if (outflow.isConfirmed() && isPartlyBack(inBooks.amount())) {
            return null;
        }
        if (!isTaken()) {
            return outflow.counts() || isTakenAgain() ? DifferenceKind.CHARGEBACK : null;
        }
        if (outflow.isConfirmed()) {
            boolean isTakenTwice = entries(Status.CHARGEBACK) - entries(Status.CHARGEBACK_REVERSED) > 1;
            return isTakenTwice || here.stream().anyMatch(line -> line.differsFrom(inBooks.amount()))
                    ? DifferenceKind.OTHER_AMOUNT
                    : null;
        }
        return isSettledAsReversed() ? null : DifferenceKind.CHARGEBACK;
    }

    /**
     * The lines to store as hints, chargebacks first: a reversal in a file must not keep its chargeback from counting.
     * Those of other payments are among them, because their payment may be registered later.
     */
    List<SettlementLine> evidence() {
        if (repeatsProvenLoss()) {
            return List.of();
        }
        boolean isDismissed = isSettledAsReversed()
                && outflow != null
                && outflow.status().overruled()
                && !(isContradicted() && hasNewVersion());
        if (isDismissed) {
            // It may have been dismissed as a copy of a loss that the caller has reported, which a reversal puts in
            // doubt.
            return here.stream()
                    .filter(line -> !isTaken() && line.status() != Status.CHARGEBACK)
                    .toList();
        }
        // The files decide only where the provider has never answered.
        boolean canBeAsked = outflow != null && outflow.status().proven() != null;
        return here.stream()
                .filter(line -> canBeAsked || line.status() == Status.CHARGEBACK || !isTaken())
                .sorted(Comparator.comparing(SettlementLine::status))
                .toList();
    }

    /** Whether all files together have one line, with the payment and the amount of a loss that the provider has reported. */
    private boolean repeatsProvenLoss() {
        return outflow != null
                && outflow.isConfirmed()
                && outflow.status().proven() == ReportedRefund.Status.SUCCEEDED
                && entries(Status.CHARGEBACK) == 1
                && everywhere.stream()
                        .allMatch(line -> line.status() == Status.CHARGEBACK
                                && line.amount().equals(outflow.amount())
                                && providerPaymentIds.containsAll(line.providerPaymentIds()));
    }

    /** Whether all files together say that the customer has the money. A file may be missing, so dates count for more than the number of lines. */
    private boolean isTaken() {
        Instant taken = last(Status.CHARGEBACK);
        Instant back = last(Status.CHARGEBACK_REVERSED);
        if (taken != null && back != null && !taken.equals(back)) {
            return taken.isAfter(back);
        }
        return entries(Status.CHARGEBACK) > entries(Status.CHARGEBACK_REVERSED);
    }

    /** Whether the files differ about the payment or the amount of a chargeback, and the provider has not said which is right. */
    private boolean isContradicted() {
        long payments = everywhere.stream()
                .filter(line -> line.status() == Status.CHARGEBACK)
                .map(SettlementLine::providerPaymentIds)
                .distinct()
                .count();
        return (payments > 1 || versions(everywhere).distinct().count() > entries(Status.CHARGEBACK))
                && (outflow == null || outflow.status().proven() == null);
    }

    /** Whether this file describes a chargeback as no other does. */
    private boolean hasNewVersion() {
        List<String> own = versions(here).toList();
        List<String> all = versions(everywhere).toList();
        return own.stream()
                .anyMatch(version -> Collections.frequency(own, version) == Collections.frequency(all, version));
    }

    private static Stream<String> versions(List<SettlementLine> lines) {
        return lines.stream()
                .filter(line -> line.status() == Status.CHARGEBACK)
                .map(line -> line.entry() + " " + line.amount() + " " + line.providerPaymentIds());
    }

    /** Whether the files show a second chargeback, and the customer still has its money or a part of it. */
    private boolean isTakenAgain() {
        return entries(Status.CHARGEBACK) > 1
                && (isTaken() || sum(Status.CHARGEBACK) > sum(Status.CHARGEBACK_REVERSED));
    }

    /** Whether the files show a reversal for each chargeback but perhaps a later one, and that just the booked amount is still gone. */
    private boolean isPartlyBack(Money booked) {
        long back = sum(Status.CHARGEBACK_REVERSED);
        long unreversed = entries(Status.CHARGEBACK) - entries(Status.CHARGEBACK_REVERSED);
        return (unreversed == 0 || (unreversed == 1 && back > 0))
                && sum(Status.CHARGEBACK) - back == booked.minor()
                && everywhere.stream().allMatch(line -> line.amount().currency().equals(booked.currency()));
    }

    /** Null if there is no such line, or one has no date. */
    private @Nullable Instant last(Status status) {
        List<@Nullable Instant> dates = everywhere.stream()
                .filter(line -> line.status() == status)
                .<@Nullable Instant>map(SettlementLine::at)
                .toList();
        return dates.isEmpty() || dates.contains(null) ? null : Collections.max(dates);
    }

    /** In minor units, with each entry once. A reversal may be for a part only. */
    private long sum(Status status) {
        return everywhere.stream()
                .filter(line -> line.status() == status)
                .map(line -> Map.entry(line.entry(), line.amount()))
                .distinct()
                .mapToLong(entry -> entry.getValue().minor())
                .sum();
    }

    private long entries(Status status) {
        return everywhere.stream()
                .filter(line -> line.status() == status)
                .map(SettlementLine::entry)
                .distinct()
                .count();
    }

    /** Whether the provider, or two operators, have said that we keep the money. That may have been before a second chargeback. */
    private boolean isSettledAsReversed() {
        return outflow != null
                && !outflow.counts()
                && !isTakenAgain()
                && (outflow.status().overruled() || outflow.status().proven() == ReportedRefund.Status.FAILED);
    }
}
