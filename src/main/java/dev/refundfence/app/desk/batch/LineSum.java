package dev.refundfence.app.desk.batch;

import dev.refundfence.core.Money;
import dev.refundfence.engine.batch.BatchReports.Total;
import dev.refundfence.engine.batch.BatchReports.WarnedLines;
import dev.refundfence.engine.batch.LineWarning;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Some of a preview's lines, over all providers and currencies.
 *
 * @param amounts what these lines add up to; a currency can occur more than once. Empty if there are no lines
 */
record LineSum(int lines, List<Money> amounts) {

    private static final LineSum NONE = new LineSum(0, List.of());

    /** The lines that are paid if the approver confirms exactly these warnings. */
    static LineSum paid(List<Total> totals, Set<LineWarning> confirmed) {
        LineSum sum = NONE;
        for (Total total : totals) {
            Total paid = total.confirming(confirmed);
            sum = sum.plus(paid.lines(), paid.amount().minor(), total);
        }
        return sum;
    }

    /** The lines that go to the inbox if the approver confirms exactly these warnings. */
    static LineSum unconfirmed(List<Total> totals, Set<LineWarning> confirmed) {
        LineSum sum = NONE;
        for (Total total : totals) {
            Total paid = total.confirming(confirmed);
            sum = sum.plus(
                    total.lines() - paid.lines(),
                    total.amount().minor() - paid.amount().minor(),
                    total);
        }
        return sum;
    }

    /** Has an entry for each warning that occurs. A line with two warnings is counted under both. */
    static Map<LineWarning, LineSum> byWarning(List<Total> totals) {
        Map<LineWarning, LineSum> sums = new EnumMap<>(LineWarning.class);
        for (LineWarning warning : LineWarning.values()) {
            LineSum sum = NONE;
            for (Total total : totals) {
                WarnedLines warned = total.withWarning(warning);
                sum = sum.plus(warned.lines(), warned.minor(), total);
            }
            if (sum.lines() > 0) {
                sums.put(warning, sum);
            }
        }
        return sums;
    }

    private LineSum plus(int moreLines, long minor, Total total) {
        if (moreLines == 0) {
            return this;
        }
        List<Money> more = new ArrayList<>(amounts);
        more.add(new Money(minor, total.amount().currency()));
        return new LineSum(lines + moreLines, more);
    }
}
