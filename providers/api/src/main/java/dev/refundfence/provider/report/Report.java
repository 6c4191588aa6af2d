package dev.refundfence.provider.report;

import dev.refundfence.core.Truncate;
import dev.refundfence.csv.Columns;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.FileError;
import dev.refundfence.csv.FileError.Kind;
import dev.refundfence.csv.FileErrorException;
import dev.refundfence.csv.LineErrors;
import dev.refundfence.provider.SettlementLine;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses one settlement file; there is a subclass for each format. An invalid row throws an {@link IllegalArgumentException} that names the
 * column and says how to correct it. Not thread-safe.
 */
public abstract class Report {

    private static final Pattern REFUND_OR_DISPUTE = Pattern.compile("(?i)refund|dispute|chargeback");
    private static final List<String> AMOUNT_COLUMNS = List.of("amount_minor", "gross", "customer_facing_amount");
    private static final int MAX_MESSAGE_LENGTH = 300;
    private static final int MAX_SKIPPED_TYPES = 20;

    protected final CsvFile csv;
    private final String configuredAccount;
    private final Map<String, Long> skippedByType = new TreeMap<>();
    private String accountInFile = "";
    private long rowCount;
    private @Nullable FileError cutOffWarning;
    private @Nullable Instant earliestTime;
    private @Nullable Instant latestTime;

    /** {@code configuredAccount} is the merchant account as the provider's files name it; empty if it is not configured. */
    protected Report(CsvFile csv, String configuredAccount) {
        this.csv = csv;
        this.configuredAccount = configuredAccount;
    }

    /**
     * Parses a row; null if it is about neither a refund nor a chargeback. Call {@link #countSkipped} for a row that is not
     * understood but may be about one.
     */
    protected abstract @Nullable SettlementLine read(CsvRow row);

    /** Throws if a totals row contradicts the rows above it. A totals row may have fewer columns than the header. */
    protected void checkTotals(CsvRow row) {}

    /** Called after the last row. Throws if the file is certainly incomplete; returns why it may be, or null. */
    protected @Nullable String incompletenessWarning() {
        return null;
    }

    /**
     * Why the file may be incomplete or for another account; empty if nothing suggests that. Throws if the file is certainly incomplete.
     * Call it after {@link #readAll}.
     */
    public final List<FileError> warnings() {
        String incomplete = incompletenessWarning();
        boolean isOtherAccount =
                !configuredAccount.isEmpty() && !accountInFile.isEmpty() && !accountInFile.equals(configuredAccount);
        return Stream.of(
                        isOtherAccount
                                ? Kind.OTHER_ACCOUNT.with(
                                        ReportCells.quoted(accountInFile), ReportCells.quoted(configuredAccount))
                                : null,
                        incomplete == null ? cutOffWarning : Kind.NO_CLOSING_ROW.with(incomplete))
                .filter(Objects::nonNull)
                .toList();
    }

    /** The {@link #warnings} in English; null if there are none. */
    public final @Nullable String warning() {
        String text = warnings().stream().map(FileError::text).collect(Collectors.joining("; also, "));
        return text.isEmpty() ? null : Truncate.text(text, MAX_MESSAGE_LENGTH);
    }

    /**
     * After {@link #readAll}: the number and type of skipped rows that may be refunds or chargebacks, such as {@code 2 'RefundNotCleared'};
     * null if none.
     */
    public final @Nullable String skippedRowsSummary() {
        String types = skippedByType.entrySet().stream()
                .map(type -> type.getValue() + " " + type.getKey())
                .collect(Collectors.joining(", "));
        return types.isEmpty() ? null : Truncate.text(types, MAX_MESSAGE_LENGTH);
    }

    /** Counts a skipped row of that type, so that operators are told about it. */
    protected final void countSkipped(String type) {
        String name = ReportCells.quoted(type);
        skippedByType.merge(
                skippedByType.size() < MAX_SKIPPED_TYPES || skippedByType.containsKey(name) ? name : "others",
                1L,
                Long::sum);
    }

    /** Whether the name of a row's type contains "refund", "dispute" or "chargeback". */
    protected static boolean namesRefundOrDispute(String type) {
        return REFUND_OR_DISPUTE.matcher(type).find();
    }

    /** Passes each refund and chargeback to {@code action} in the file's order, and returns the errors of invalid rows. */
    public final LineErrors readAll(Consumer<SettlementLine> action) {
        LineErrors errors = new LineErrors();
        for (CsvRow row = csv.next(); row != null; row = csv.next()) {
            rowCount++;
            SettlementLine line = null;
            try {
                if (row.isTotals()) {
                    checkTotals(row);
                } else {
                    line = read(row);
                }
            } catch (IllegalArgumentException invalid) {
                errors.add(row.number(), FileErrorException.errorsOf(invalid));
            }
            if (line != null) {
                noteIfCutOff(row);
                action.accept(line);
            }
        }
        return errors;
    }

    // Any other value that is cut off is invalid or matches none of our records, and so does not go unnoticed.
    private void noteIfCutOff(CsvRow row) {
        if (AMOUNT_COLUMNS.contains(csv.cutOffColumn(row))) {
            cutOffWarning = Kind.AMOUNT_CUT_OFF.with(csv.cutOffColumn(row), row.number());
        }
    }

    public final long rowCount() {
        return rowCount;
    }

    /** Extends the period that the file covers, {@link #periodStart} to {@link #periodEnd}, to include this time. */
    protected final void extendPeriod(Instant time) {
        earliestTime = earliestTime == null || time.isBefore(earliestTime) ? time : earliestTime;
        latestTime = latestTime == null || time.isAfter(latestTime) ? time : latestTime;
    }

    public final @Nullable Instant periodStart() {
        return earliestTime;
    }

    public final @Nullable Instant periodEnd() {
        return latestTime;
    }

    /** Records the merchant account of a row, if it has one. Throws if an earlier row had a different account. */
    protected final void requireSameAccountInAllRows(String account) {
        if (accountInFile.isEmpty()) {
            accountInFile = account;
        } else if (!account.isEmpty() && !account.equals(accountInFile)) {
            throw Kind.SEVERAL_ACCOUNTS.exception(ReportCells.quoted(account), ReportCells.quoted(accountInFile));
        }
    }

    /**
     * Throws, with the advice {@code fix}, if one of these columns is missing or repeated. Other columns are ignored,
     * because a provider may add some.
     */
    protected final void requireColumns(Columns used, String fix) {
        csv.allowUndecodable();
        List<FileError> errors = used.findErrors(csv.header().stream()
                .filter(name ->
                        used.required().contains(name) || used.optional().contains(name))
                .toList());
        if (!errors.isEmpty()) {
            throw new FileErrorException(Stream.concat(errors.stream(), Stream.of(Kind.REPORT_COLUMNS.with(fix)))
                    .toList());
        }
    }
}
