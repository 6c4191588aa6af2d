package dev.refundfence.provider.report;

import dev.refundfence.core.Bounded;
import dev.refundfence.csv.Columns;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.LineFaults;
import dev.refundfence.provider.SettlementLine;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One pass over a settlement file of one format. A row that is wrong throws {@link IllegalArgumentException} with the
 * column and the fix. Not thread-safe.
 */
public abstract class Report {

    private static final Pattern TOTALS = Pattern.compile("(?i)totals?:?");
    private static final int LONGEST_FAULT = 300;

    protected final CsvFile csv;
    private final String account;
    private long rows;
    private @Nullable Instant first;
    private @Nullable Instant last;

    /** {@code account}: as the provider names it; empty if it is not configured. */
    protected Report(CsvFile csv, String account) {
        this.csv = csv;
        this.account = account;
    }

    /** Null if the row is about neither a refund nor a chargeback. */
    protected abstract @Nullable SettlementLine read(CsvRow row);

    /** Throws if a totals row contradicts the rows above it. It may have fewer columns than the header. */
    protected void checkTotals(CsvRow row) {}

    /** Called after the last row. Throws if the file is certainly incomplete; returns why it may be, or null. */
    @Nullable
    public String end() {
        return null;
    }

    /** Passes on the refund lines in their order, and returns what is wrong with the other rows. */
    public final LineFaults readAll(Consumer<SettlementLine> action) {
        LineFaults faults = new LineFaults();
        for (CsvRow row = csv.next(); row != null; row = csv.next()) {
            rows++;
            SettlementLine line = null;
            try {
                if (TOTALS.matcher(row.cell(0)).matches()) {
                    checkTotals(row);
                } else {
                    line = read(row);
                }
            } catch (IllegalArgumentException wrong) {
                faults.add(row.number(), Bounded.text("" + wrong.getMessage(), LONGEST_FAULT));
            }
            if (line != null) {
                action.accept(line);
            }
        }
        return faults;
    }

    public final long rows() {
        return rows;
    }

    /** Extends the time that the file covers. */
    protected final void covers(Instant time) {
        first = first == null || time.isBefore(first) ? time : first;
        last = last == null || time.isAfter(last) ? time : last;
    }

    public final @Nullable Instant from() {
        return first;
    }

    public final @Nullable Instant until() {
        return last;
    }

    protected final void requireAccount(String named) {
        if (!account.isEmpty() && !named.isEmpty() && !named.equals(account)) {
            throw new IllegalArgumentException("it is of the account " + Fields.quoted(named)
                    + ", and this provider's is '" + account + "'; download the report of that account alone");
        }
    }

    /** A provider may add columns, so others are ignored. */
    protected final void requireColumns(Columns read, String fix) {
        csv.allowUndecodable();
        List<String> faults = read.faults(csv.header().stream()
                .filter(name ->
                        read.required().contains(name) || read.optional().contains(name))
                .toList());
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", faults) + ". " + fix);
        }
    }
}
