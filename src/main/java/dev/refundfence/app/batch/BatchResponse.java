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
 * @param id The batch ID.
 * @param caller The caller that owns the batch.
 * @param name The name of the uploaded file.
 * @param sourceId The ID of the original batch, if this batch was created from its unpaid lines.
 * @param occasion For an export: the name that its uploader gave these refunds.
 * @param correctsId The ID of the batch that this one replaces when it is approved, if an operator uploaded it as a corrected file.
 * @param replacedBy The ID of the corrected file that has replaced this batch. This batch submits no more lines.
 * @param outdatedBy The ID of a newer batch that has some of the same operation keys, and that started first. This batch cannot be started.
 * @param state One of checking, checked, running, paused, finished or cancelled.
 * @param pause Why the batch is paused: {@code operator}, {@code caller}, {@code many_failures}, {@code low_balance} or
 *     {@code daily_limit}.
 * @param note An explanation of why the batch was paused automatically, or why its validation is delayed.
 * @param lines The number of lines in the file, excluding the header.
 * @param checkedLines The number of lines validated so far.
 * @param needsApproval Whether an approver must start the batch. The value is final once all lines are validated.
 * @param digest A hash of the file and its totals, which you must include when you start the batch. Present once the batch is validated.
 * @param createdAt When the file was uploaded.
 * @param startedAt When the batch was started.
 * @param endedAt When the last line got its outcome. For a cancelled batch, when it no longer had any open refunds.
 * @param preview What the batch will pay. Present once all lines are validated. Omitted when you list batches.
 * @param progress The number of lines with each outcome so far. Omitted when you list batches.
 */
public record BatchResponse(
        long id,
        String caller,
        String name,
        @Nullable Long sourceId,
        @Nullable String occasion,
        @Nullable Long correctsId,
        @Nullable Long replacedBy,
        @Nullable Long outdatedBy,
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
     * @param totals The totals of the payable lines, by provider and currency.
     * @param verdicts The number of lines with each validation result: {@code ready}, {@code needs_confirmation}, {@code known},
     *     {@code duplicate}, {@code already_refunded}, {@code left_out}, {@code withdrawn} and {@code rejected}. Lines that are
     *     {@code ready} will be paid. Lines with {@code needs_confirmation} will be paid if you confirm their warnings when you start the
     *     batch.
     * @param seconds The minimum time needed to send the refunds, given the providers' rate limits.
     * @param dailyLimitLeftMinor For each currency, the daily limit that would remain for batches if this batch started now. Batches can
     *     use 90% of the caller's daily limit. A negative amount is the part of this batch that would wait for the next day. Empty if there
     *     is no limit, or after the batch has started.
     */
    public record BatchPreview(
            List<BatchTotal> totals,
            Map<String, Integer> verdicts,
            long seconds,
            Map<String, Long> dailyLimitLeftMinor) {
        public static BatchPreview of(BatchReports.Preview preview) {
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
     * @param lines The number of lines, including lines with warnings. Once the batch starts, lines with unconfirmed warnings are excluded.
     * @param amountMinor The total of the lines, in minor units.
     * @param payments The number of payments that the validated lines refer to.
     * @param warnings The lines with warnings, grouped by their combination of warnings.
     * @param paymentsWereRead Whether each payment was checked with the provider. If false, the preview includes only earlier refunds that
     *     were reported to us.
     * @param balanceCovers Whether your balance at the provider covered the total when the lines were validated. Absent if the provider
     *     does not report balances.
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
     * @param warnings The warnings that you must confirm when you start the batch, for these lines to be paid.
     * @param lines The number of lines.
     * @param amountMinor The total of the lines, in minor units.
     */
    public record WarnedLines(List<String> warnings, int lines, long amountMinor) {

        static WarnedLines of(BatchReports.WarnedLines group) {
            return new WarnedLines(WarningNames.of(group.warnings()), group.lines(), group.minor());
        }
    }

    /**
     * A batch's progress.
     *
     * @param outcomes The number of lines with each outcome: {@code paid}, {@code waiting}, {@code needs_person}, {@code failed},
     *     {@code cancelled}, {@code withdrawn}, {@code rejected} and {@code skipped}.
     * @param needsPerson The number of lines that need an operator's decision, by cause.
     * @param expectedEnd The estimated time when validation will finish, or when the lines will have been sent, except those on hold.
     *     Present only while lines are being validated or sent.
     * @param openRefunds The number of lines that were submitted and have not finished. After you pause or cancel the batch, only these can
     *     still be paid.
     */
    public record BatchProgress(
            Map<String, Integer> outcomes,
            Map<String, Integer> needsPerson,
            @Nullable Instant expectedEnd,
            int openRefunds) {

        public static BatchProgress of(BatchReports.Progress progress, int openRefunds) {
            Map<String, Integer> causes = new LinkedHashMap<>();
            progress.needsPerson().forEach(group -> causes.put(group.cause(), group.lines()));
            return new BatchProgress(countsByName(progress.lines()), causes, progress.expectedEnd(), openRefunds);
        }
    }

    /**
     * A page of batches.
     *
     * @param items The batches, newest first.
     * @param nextCursor The {@code cursor} for the next page. Absent on the last page.
     */
    public record BatchPage(
            List<BatchResponse> items, @Nullable String nextCursor) {}

    /**
     * A page of a batch's lines.
     *
     * @param items The lines, in the file's order.
     * @param nextCursor The {@code cursor} for the next page. Absent on the last page.
     */
    public record LinePage(
            List<LineResponse> items, @Nullable String nextCursor) {}

    /**
     * A validated line of a batch.
     *
     * @param line The line number, as a spreadsheet shows it. The header is line 1.
     * @param operationKey The operation key of the line's refund, if the line has a valid key. Cancel this key to cancel the line. If the
     *     key in the file was already used up, this is a new key such as {@code ticket-7:again}.
     * @param paymentId The ID under which the line's payment is or will be registered.
     * @param orderNumber The order number from the file, if any.
     * @param customer The customer's name or email address, if the upload stored it.
     * @param amountMinor The refund amount in minor units. If the file says {@code all}, this is the calculated amount.
     * @param currency The amount's currency.
     * @param verdict The result of validating the line before the batch starts, such as {@code ready} or {@code rejected}.
     * @param warnings The warnings that you must confirm for the line to be paid, such as {@code may_be_paid}.
     * @param outcome The line's current outcome, such as {@code paid} or {@code waiting}.
     * @param code Why the line was rejected, failed or needs review.
     * @param detail A human-readable message that identifies the invalid column and how to fix it.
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
        public static LineResponse of(LineResult line) {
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

    public static BatchResponse of(Batch batch, @Nullable BatchPreview preview, @Nullable BatchProgress progress) {
        boolean mayQuoteOperator = batch.state() == BatchState.CANCELLED;
        return new BatchResponse(
                batch.id(),
                batch.caller().value(),
                batch.name(),
                batch.sourceId(),
                batch.occasion(),
                batch.correctsId(),
                batch.replacedBy(),
                batch.outdatedBy(),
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
