package dev.refundfence.engine.settlement;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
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
    private @Nullable Instant earliestRecordedPaidAt;

    void addToColumn(Column column, Money amount) {
        sumsByCurrency
                .computeIfAbsent(amount.currency(), first -> new EnumMap<>(Column.class))
                .merge(column, new Sum(1, amount.minor()), Sum::plus);
    }

    void addToTotals(ComparedRefund refund) {
        for (SettlementLine line : refund.linesInFile()) {
            if (line.status() != Status.FAILED) {
                addToColumn(
                        line.status() == Status.SUCCEEDED ? Column.REFUNDED_IN_FILE : Column.CAME_BACK_IN_FILE,
                        line.amount());
            }
        }
        RecordMatcher.Refund books = refund.recorded();
        if (books == null || books.bookedAt() == null || !refund.isRecordedPaidUnderSameId()) {
            return;
        }
        if (ComparedRefund.hasLineWithStatus(refund.linesInFile(), Status.SUCCEEDED)) {
            addToColumn(Column.REFUNDED_IN_BOOKS, books.inBooks().amount());
        }
        if (ComparedRefund.hasLineWithStatus(refund.linesInFile(), Status.RETURNED) && books.hasReturned()) {
            addToColumn(Column.CAME_BACK_IN_BOOKS, books.inBooks().amount());
        }
        if (!refund.linesInFile().getFirst().isComparableTo(books.inBooks().amount())) {
            amountsNotCompared++;
        }
        if (earliestRecordedPaidAt == null || books.bookedAt().isBefore(earliestRecordedPaidAt)) {
            earliestRecordedPaidAt = books.bookedAt();
        }
    }

    void addDifference(Difference difference) {
        DifferenceTally kind = talliesByKind.computeIfAbsent(
                LowerCaseEnum.parse(DifferenceKind.class, difference.name()), first -> new DifferenceTally());
        kind.count++;
        kind.openCount += difference.open() ? 1 : 0;
        List<Difference> listed = difference.open() ? kind.open : kind.closed;
        if (listed.size() < MAX_LISTED) {
            listed.add(difference);
        }
    }

    void countPaidAfterFilePeriod(int refunds) {
        bookedAfterLastRow += refunds;
    }

    void countSkippedAsTooOld() {
        refundsBeforeSince++;
    }

    /** The earliest time at which we recorded one of the file's refunds as paid; null if we recorded none. */
    @Nullable
    Instant earliestRecordedPaidAt() {
        return earliestRecordedPaidAt;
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
            counts.add(new Count(name.word(), name.title(), name.advice(), kind.count, kind.openCount, notListed));
            differences.addAll(kind.open);
            differences.addAll(kind.closed);
        });
        long open = counts.stream().mapToLong(Count::open).sum();
        return new Statement(
                file,
                now,
                since,
                until,
                open,
                totals,
                counts,
                differences,
                refundsBeforeSince,
                bookedAfterLastRow,
                amountsNotCompared);
    }
}
