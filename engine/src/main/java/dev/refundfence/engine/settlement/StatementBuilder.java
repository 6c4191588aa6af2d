package dev.refundfence.engine.settlement;

import dev.refundfence.core.Money;
import dev.refundfence.engine.settlement.RefundMovements.Moved;
import dev.refundfence.engine.settlement.Statement.Count;
import dev.refundfence.engine.settlement.Statement.Difference;
import dev.refundfence.engine.settlement.Statement.Sum;
import dev.refundfence.engine.settlement.Statement.Total;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.SettlementLine.Status;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Collects the totals and differences of a settlement file's comparison with our records, in bounded memory. Not thread-safe. */
final class StatementBuilder {

    /** For each kind of difference, up to this many open ones and this many closed ones are listed. The rest are only counted. */
    private static final int MAX_LISTED = 2_000;

    enum Column {
        REFUNDED_IN_FILE,
        REFUNDED_IN_BOOKS,
        CAME_BACK_IN_FILE,
        CAME_BACK_IN_BOOKS,
        CARRIED_OVER
    }

    private static final class DifferenceTally {
        final List<Difference> open = new ArrayList<>();
        final List<Difference> closed = new ArrayList<>();
        long count;
        long openCount;
    }

    private final Map<String, Map<Column, Sum>> sumsByCurrency = new TreeMap<>();
    private final Map<DifferenceKind, DifferenceTally> talliesByKind = new EnumMap<>(DifferenceKind.class);
    private long refundsBeforeSince;
    private long amountsNotCompared;
    private long bookedAfterLastRow;
    private @Nullable Instant earliestMovement;
    private @Nullable Instant latestMovement;

    void addToColumn(Column column, Money amount) {
        sumsByCurrency
                .computeIfAbsent(amount.currency(), first -> new EnumMap<>(Column.class))
                .merge(column, new Sum(1, amount.minor()), Sum::plus);
    }

    /** Each line of the file is set against one of the refund's {@code movements}. Its other movements belong to other files. */
    void addToTotals(ComparedRefund refund, List<Moved> movements) {
        List<Moved> unmatched = new ArrayList<>(movements);
        for (SettlementLine line : refund.linesInFile()) {
            if (line.status() == Status.FAILED) {
                continue;
            }
            boolean isReturn = line.status() == Status.RETURNED;
            addToColumn(isReturn ? Column.CAME_BACK_IN_FILE : Column.REFUNDED_IN_FILE, line.amount());
            unmatched.stream()
                    .filter(moved -> moved.isReturn() == isReturn)
                    .findFirst()
                    .ifPresent(moved -> {
                        unmatched.remove(moved);
                        extendPeriod(moved.occurredAt());
                        addToColumn(isReturn ? Column.CAME_BACK_IN_BOOKS : Column.REFUNDED_IN_BOOKS, moved.amount());
                    });
        }
        if (movements.isEmpty()) {
            return;
        }
        Moved first = movements.getFirst();
        if (!refund.linesInFile().getFirst().isComparableTo(first.amount())) {
            amountsNotCompared++;
        }
    }

    void addToTotals(AgreeingLines.Agreeing line) {
        Money paid = line.payout().amount();
        addToColumn(Column.REFUNDED_IN_FILE, line.inFile());
        addToColumn(Column.REFUNDED_IN_BOOKS, paid);
        extendPeriod(line.payout().occurredAt());
        if (!line.inFile().currency().equals(paid.currency())) {
            amountsNotCompared++;
        }
    }

    private void extendPeriod(Instant time) {
        earliestMovement = earliestMovement == null || time.isBefore(earliestMovement) ? time : earliestMovement;
        latestMovement = latestMovement == null || time.isAfter(latestMovement) ? time : latestMovement;
    }

    void addDifference(Difference difference) {
        DifferenceTally kind = talliesByKind.computeIfAbsent(difference.name(), first -> new DifferenceTally());
        kind.count++;
        kind.openCount += difference.open() ? 1 : 0;
        List<Difference> listed = difference.open() ? kind.open : kind.closed;
        if (listed.size() < MAX_LISTED) {
            listed.add(difference);
        }
    }

    void countPaidAfterFilePeriod(long refunds) {
        bookedAfterLastRow += refunds;
    }

    void countSkippedAsTooOld() {
        refundsBeforeSince++;
    }

    /** When we recorded the earliest of the file's lines; null if we recorded none. */
    @Nullable
    Instant earliestMovement() {
        return earliestMovement;
    }

    Statement build(SettlementFile file, Instant now, Instant since, Instant until) {
        List<Total> totals = new ArrayList<>();
        sumsByCurrency.forEach((currency, sum) -> totals.add(new Total(
                currency,
                sum.getOrDefault(Column.REFUNDED_IN_FILE, Sum.ZERO),
                sum.getOrDefault(Column.REFUNDED_IN_BOOKS, Sum.ZERO),
                sum.getOrDefault(Column.CAME_BACK_IN_FILE, Sum.ZERO),
                sum.getOrDefault(Column.CAME_BACK_IN_BOOKS, Sum.ZERO),
                sum.getOrDefault(Column.CARRIED_OVER, Sum.ZERO))));
        List<Count> counts = new ArrayList<>();
        List<Difference> differences = new ArrayList<>();
        talliesByKind.forEach((name, kind) -> {
            long notListed = kind.count - kind.open.size() - kind.closed.size();
            counts.add(new Count(name, name.title(), name.advice(), kind.count, kind.openCount, notListed));
            differences.addAll(kind.open);
            differences.addAll(kind.closed);
        });
        long open = counts.stream().mapToLong(Count::open).sum();
        boolean hasDates = file.content().periodFrom() != null;
        return new Statement(
                file,
                now,
                since,
                until,
                hasDates ? file.content().periodFrom() : earliestMovement,
                hasDates ? file.content().periodUntil() : latestMovement,
                open,
                totals,
                counts,
                differences,
                refundsBeforeSince,
                bookedAfterLastRow,
                amountsNotCompared);
    }
}
