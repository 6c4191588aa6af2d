package dev.refundfence.client;

import dev.refundfence.core.Money;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a batch, which is an uploaded file of refunds. docs/how-to/submit-files.md explains the states, verdicts and outcomes.
 * Immutable.
 *
 * @param state {@code checking}, {@code checked}, {@code running}, {@code paused}, {@code finished} or {@code cancelled}
 * @param pauseReason why the batch is paused; null if it is not
 * @param needsApproval true if an approver must start the batch, false if the caller may
 * @param digest a hash that identifies the checked batch; pass it to {@link BatchClient#start} to confirm its totals; null until the batch
 *     is checked
 * @param totals what the batch will pay; empty until it is checked
 * @param linesByVerdict the number of lines by their validation result, such as {@code ready} or {@code refused}; empty until the batch is
 *     checked
 * @param linesByOutcome how many lines have each outcome, such as {@code paid} or {@code waiting}
 * @param hasEnded whether every line of the file has its final outcome
 */
public record Batch(
        long id,
        String state,
        @Nullable String pauseReason,
        boolean needsApproval,
        @Nullable String digest,
        List<Total> totals,
        Map<String, Long> linesByVerdict,
        Map<String, Long> linesByOutcome,
        boolean hasEnded) {

    /**
     * The number and the sum of the payable lines of one provider and currency.
     *
     * @param payments how many payments the checked lines are for
     * @param repeatedLines how many of {@code lines} look repeated, and are paid only by {@link BatchClient#startWithRepeats}
     * @param repeatedAmount their part of {@code amount}
     */
    public record Total(
            String provider, long lines, Money amount, long payments, long repeatedLines, Money repeatedAmount) {}

    static Batch fromJson(String json) {
        JsonFields fields = JsonFields.parse(json);
        JsonFields preview = fields.object("preview");
        return new Batch(
                fields.integer("id"),
                fields.text("state"),
                fields.optionalText("pause"),
                fields.isTrue("needs_approval"),
                fields.optionalText("digest"),
                preview.objects("totals").stream()
                        .map(total -> new Total(
                                total.text("provider"),
                                total.integer("lines"),
                                new Money(total.integer("amount_minor"), total.text("currency")),
                                total.integer("payments"),
                                total.integer("repeated_lines"),
                                new Money(total.integer("repeated_minor"), total.text("currency"))))
                        .toList(),
                preview.object("verdicts").integerMap(),
                fields.object("progress").object("outcomes").integerMap(),
                fields.optionalText("ended_at") != null);
    }
}
