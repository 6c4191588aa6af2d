package dev.refundfence.app.desk.batch;

import static java.util.Objects.requireNonNullElse;

import dev.refundfence.app.batch.ExportMapping;
import dev.refundfence.app.batch.ExportSummary;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The form in which an uploader says which column of an export is which. It works without JavaScript, so it sends the fields of every choice.
 *
 * @param provider a provider's name, or {@link #REGISTERED}
 * @param amountKind {@code all}, {@code fixed} or {@code column}
 * @param shownStatusColumn the column whose values the page has offered as {@code statuses}
 */
record ColumnsForm(
        @Nullable String occasion,
        @Nullable String provider,
        @Nullable String idColumn,
        @Nullable String amountKind,
        @Nullable String amount,
        @Nullable String amountColumn,
        @Nullable String currency,
        @Nullable String currencyColumn,
        @Nullable String capturedColumn,
        @Nullable String itemColumn,
        @Nullable String statusColumn,
        @Nullable String shownStatusColumn,
        @Nullable List<String> statuses,
        @Nullable String reason,
        @Nullable String seller,
        @Nullable String sellerColumn,
        @Nullable String orderNumberColumn,
        @Nullable String customerColumn) {

    /** In place of a provider, whose name never has an underscore: the ids are the caller's own. */
    static final String REGISTERED = "_registered";

    /** What the file looks like. {@code needsCaptured}: whether its provider cannot be asked what the customer paid. */
    static ColumnsForm preselect(ExportSummary export, boolean needsCaptured) {
        ExportSummary.Guess guess = export.guess();
        return new ColumnsForm(
                null,
                guess.provider(),
                guess.idColumn(),
                "all",
                null,
                guess.amountColumn(),
                guess.currency(),
                guess.currencyColumn(),
                needsCaptured ? guess.amountColumn() : null,
                null,
                export.statusColumn(),
                null,
                null,
                null,
                null,
                null,
                guess.orderNumberColumn(),
                null);
    }

    /** The choices that were made for an earlier batch. What that upload left to its default is detected in this file. */
    static ColumnsForm of(ExportMapping earlier, ExportSummary export) {
        boolean isRegistered = earlier.provider() == null || earlier.provider().isBlank();
        String amount = requireNonNullElse(earlier.amount(), "");
        boolean isAll = amount.equalsIgnoreCase("all");
        String kindOfOtherAmount = amount.isBlank() ? "column" : "fixed";
        List<String> statuses =
                earlier.statuses() == null ? null : List.of(earlier.statuses().split(",", -1));
        return new ColumnsForm(
                earlier.occasion(),
                isRegistered ? REGISTERED : earlier.provider(),
                isRegistered ? earlier.paymentIdColumn() : earlier.providerPaymentIdColumn(),
                isAll ? "all" : kindOfOtherAmount,
                isAll ? null : amount,
                earlier.amountColumn(),
                earlier.currency(),
                earlier.currencyColumn(),
                earlier.capturedColumn(),
                earlier.itemColumn(),
                export.statusColumn(),
                statuses == null ? null : export.statusColumn(),
                statuses,
                earlier.reason(),
                earlier.seller(),
                earlier.sellerColumn(),
                requireNonNullElse(earlier.orderNumberColumn(), export.guess().orderNumberColumn()),
                earlier.customerColumn());
    }

    /** Whether the ticked statuses are those of the chosen column. If not, the uploader has yet to see that column's values. */
    boolean hasSeenStatuses() {
        return !hasStatusColumn() || requireNonNullElse(statusColumn, "").equals(shownStatusColumn);
    }

    boolean lacksStatuses() {
        return hasStatusColumn() && (statuses == null || statuses.isEmpty());
    }

    private boolean hasStatusColumn() {
        return statusColumn != null && !statusColumn.isEmpty();
    }

    public boolean isTicked(ExportSummary.Status status) {
        return hasSeenStatuses()
                ? statuses != null && (statuses.contains(status.word()) || statuses.contains(status.asWritten()))
                : !status.isLeftOutByDefault();
    }

    /** {@code keptOccasion} replaces the form's, unless it is null. */
    ExportMapping toMapping(@Nullable String keptOccasion) {
        boolean isRegistered = REGISTERED.equals(provider);
        String fixedAmount = "fixed".equals(amountKind) ? amount : null;
        return new ExportMapping(
                keptOccasion == null ? requireNonNullElse(occasion, "") : keptOccasion,
                isRegistered ? null : provider,
                isRegistered ? null : idColumn,
                isRegistered ? idColumn : null,
                "all".equals(amountKind) ? "all" : fixedAmount,
                "column".equals(amountKind) ? amountColumn : null,
                currency,
                currencyColumn,
                isRegistered ? null : capturedColumn,
                itemColumn,
                requireNonNullElse(statusColumn, ""),
                hasStatusColumn() && statuses != null ? String.join(",", statuses) : null,
                reason,
                isRegistered ? null : seller,
                isRegistered ? null : sellerColumn,
                orderNumberColumn,
                customerColumn);
    }
}
