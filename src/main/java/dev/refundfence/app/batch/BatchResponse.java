package dev.refundfence.app.batch;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.BatchReports;
import dev.refundfence.engine.batch.LineResult;
import dev.refundfence.engine.types.BatchState;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A batch: one uploaded file of refunds.
 *
 * @param id The batch's number.
 * @param caller The caller whose refunds these are.
 * @param name The file's name, as it was uploaded.
 * @param sourceId The batch whose unpaid lines this one checks again. An uploaded file has none.
 * @param state One of checking, checked, running, paused, finished and cancelled.
 * @param pause Why it is paused: {@code operator}, {@code caller}, {@code many_failures}, {@code low_balance} or
 *     {@code daily_limit}.
 * @param note A text that explains why the batch has paused itself, or why its check waits.
 * @param lines How many lines the file has, without its header.
 * @param checkedLines How many lines have been validated so far.
 * @param needsApproval Whether an approver must start the batch. The value is final once all lines are checked.
 * @param digest A hash of the file and its sums, which the request to start the batch must quote. It is present once
 *     the batch is checked.
 * @param createdAt When it was uploaded.
 * @param startedAt When it was started.
 * @param endedAt When its last line got an outcome. A cancelled batch ends when it has no open refund.
 * @param preview What the batch will pay. It is present once all lines are checked, but not in the list of batches.
 * @param progress How many lines have each outcome so far. It is left out in the list of batches.
 */
public record BatchResponse(
        long id,
        String caller,
        String name,
        @Nullable Long sourceId,
        String state,
        @Nullable String pause,
        @Nullable String note,
        int lines,
        int checkedLines,
        boolean needsApproval,
        @Nullable String digest,
        Instant createdAt,
        @Nullable Instant startedAt,
        @Nullable Instant endedAt,
        @Nullable BatchPreview preview,
        @Nullable BatchProgress progress) {

    /**
     * What a batch will pay.
     *
     * @param totals The payable lines, by provider and currency.
     * @param verdicts How many lines are {@code ready}, {@code needs_confirmation}, {@code known}, {@code duplicate},
     *     {@code already_refunded}, {@code left_out}, {@code withdrawn} and {@code rejected}. The first are paid, and the second if the start
     *     confirms their warnings.
     * @param seconds The least time that sending takes at the providers' rate limits.
     * @param dailyLimitLeftMinor By currency, what the caller's batches could still refund today if this one started now. Batches may
     *     use nine tenths of the caller's daily limit. A negative amount means that so much of the batch would wait for the next day.
     *     Empty without a limit, and after the start.
     */
    public record BatchPreview(
            List<BatchTotal> totals,
            Map<String, Integer> verdicts,
            long seconds,
            Map<String, Long> dailyLimitLeftMinor) {
        static BatchPreview of(BatchReports.Preview preview) {
            return new BatchPreview(
                    preview.totals().stream().map(BatchTotal::of).toList(),
                    countsByName(preview.lines()),
                    preview.duration().toSeconds(),
                    preview.dailyLimitLeft());
        }
    }

    /**
     * The payable lines of one provider and currency.
     *
     * @param provider The provider's name.
     * @param currency The currency.
     * @param lines How many lines, including those with warnings. The start takes out the lines whose warnings it does not confirm.
     * @param amountMinor The sum of their amounts, in minor units.
     * @param payments How many payments the checked lines are for.
     * @param warnings The lines with warnings, with an entry for each combination of warnings.
     * @param paymentsWereRead Whether the provider was asked about each payment. If not, the preview knows only the refunds that were reported to us.
     * @param balanceCovers Whether our balance at the provider covered the sum when the lines were checked, if the provider shows balances.
     */
    public record BatchTotal(
            String provider,
            String currency,
            int lines,
            long amountMinor,
            int payments,
            List<WarnedLines> warnings,
            boolean paymentsWereRead,
            @Nullable Boolean balanceCovers) {
        static BatchTotal of(BatchReports.Total total) {
            Long balance = total.balanceMinor();
            long sum = total.amount().minor();
            return new BatchTotal(
                    total.provider(),
                    total.amount().currency(),
                    total.lines(),
                    sum,
                    total.payments(),
                    total.warned().stream().map(WarnedLines::of).toList(),
                    total.paymentsWereRead(),
                    balance == null ? null : balance >= sum);
        }
    }

    /**
     * The lines that have exactly these warnings.
     *
     * @param warnings The warnings that the start must confirm for these lines to be paid.
     * @param lines How many lines.
     * @param amountMinor The sum of their amounts, in minor units.
     */
    public record WarnedLines(List<String> warnings, int lines, long amountMinor) {

        static WarnedLines of(BatchReports.WarnedLines group) {
            return new WarnedLines(WarningNames.of(group.warnings()), group.lines(), group.minor());
        }
    }

    /**
     * How far a batch has come.
     *
     * @param outcomes How many lines are {@code paid}, {@code waiting}, {@code needs_person}, {@code failed}, {@code cancelled}, {@code withdrawn}, {@code rejected} and {@code skipped}.
     * @param needsPerson How many lines wait for an operator's decision, by cause.
     * @param expectedEnd An estimate of when no line will be {@code waiting} any more, or of when the check ends. It is present only
     *     while lines are being checked or sent.
     * @param openRefunds How many lines are submitted and have not ended. After a pause or a cancel, at most these can still be paid.
     */
    public record BatchProgress(
            Map<String, Integer> outcomes,
            Map<String, Integer> needsPerson,
            @Nullable Instant expectedEnd,
            int openRefunds) {

        static BatchProgress of(BatchReports.Progress progress, int openRefunds) {
            Map<String, Integer> causes = new LinkedHashMap<>();
            progress.needsPerson().forEach(group -> causes.put(group.cause(), group.lines()));
            return new BatchProgress(countsByName(progress.lines()), causes, progress.expectedEnd(), openRefunds);
        }
    }

    /**
     * A page of batches.
     *
     * @param items The batches, the newest first.
     * @param nextCursor The {@code cursor} of the next page. The last page has none.
     */
    public record BatchPage(
            List<BatchResponse> items, @Nullable String nextCursor) {}

    /**
     * A page of a batch's lines.
     *
     * @param items The lines, in the file's order.
     * @param nextCursor The {@code cursor} of the next page. The last page has none.
     */
    public record LinePage(
            List<LineResponse> items, @Nullable String nextCursor) {}

    /**
     * A checked line of a batch.
     *
     * @param line Its number as a spreadsheet shows it; the header is line 1.
     * @param operationKey The key of the line's refund, if the line has a valid one. Cancel this key to withdraw the line. It is a
     *     successor, such as {@code ticket-7:again}, if the file's key was used up.
     * @param paymentId The id under which its payment is registered, or will be.
     * @param orderNumber The order number in the file, if it has one.
     * @param customer The customer's name or email address in the file, if the upload has kept it.
     * @param amountMinor The refund's amount in minor units, as a number even if the file says {@code all}.
     * @param currency The amount's currency.
     * @param verdict The result of validating the line before the batch starts, such as {@code ready} or {@code rejected}.
     * @param warnings What the start must confirm for the line to be paid, such as {@code may_be_paid}.
     * @param outcome What has become of it so far, such as {@code paid} or {@code waiting}.
     * @param code Why it is rejected, has failed or is in review.
     * @param detail A message for people that names the wrong column and how to fix it.
     */
    public record LineResponse(
            long line,
            @Nullable String operationKey,
            @Nullable String paymentId,
            @Nullable String orderNumber,
            @Nullable String customer,
            @Nullable Long amountMinor,
            @Nullable String currency,
            String verdict,
            List<String> warnings,
            String outcome,
            @Nullable String code,
            @Nullable String detail) {
        static LineResponse of(LineResult line) {
            return new LineResponse(
                    line.number(),
                    line.key(),
                    line.paymentId(),
                    line.orderNumber(),
                    line.customer(),
                    line.amount() == null ? null : line.amount().minor(),
                    line.amount() == null ? null : line.amount().currency(),
                    line.verdict().word(),
                    WarningNames.of(line.warnings()),
                    line.outcome().word(),
                    line.code(),
                    line.message());
        }
    }

    static BatchResponse of(Batch batch, @Nullable BatchPreview preview, @Nullable BatchProgress progress) {
        boolean mayQuoteOperator = batch.state() == BatchState.CANCELLED;
        return new BatchResponse(
                batch.id(),
                batch.caller().value(),
                batch.name(),
                batch.sourceId(),
                batch.state().word(),
                batch.pause() == null ? null : batch.pause().word(),
                mayQuoteOperator ? null : batch.note(),
                batch.lines(),
                batch.checkedLines(),
                batch.needsApproval(),
                batch.digest(),
                batch.createdAt(),
                batch.startedAt(),
                batch.endedAt(),
                preview,
                progress);
    }

    private static Map<String, Integer> countsByName(Map<? extends LowerCaseEnum, Integer> counts) {
        Map<String, Integer> byWord = new LinkedHashMap<>();
        counts.forEach((kind, count) -> byWord.put(kind.word(), count));
        return byWord;
    }
}
