package dev.refundfence.client;

import dev.refundfence.core.Money;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An uploaded file of refunds at one moment. The words are those of docs/how-to/submit-files.md. Immutable.
 *
 * @param state {@code checking}, {@code checked}, {@code running}, paused, {@code finished} or {@code cancelled}
 * @param pause why it is paused; null if it is not
 * @param needsApproval whether an approver must start it, in place of its caller
 * @param digest what {@link BatchClient#start} must repeat; null until the batch is checked
 * @param totals what it will pay; empty until it is checked
 * @param verdicts how many lines have each verdict, such as {@code refused} or {@code looks_repeated}; empty until it is checked
 * @param outcomes how many lines have each outcome, such as {@code paid} or {@code waiting}
 * @param hasEnded whether every line has its outcome
 */
public record Batch(
        long id,
        String state,
        @Nullable String pause,
        boolean needsApproval,
        @Nullable String digest,
        List<Total> totals,
        Map<String, Long> verdicts,
        Map<String, Long> outcomes,
        boolean hasEnded) {

    /** The payable lines of one provider and currency. */
    public record Total(String provider, long lines, Money amount) {}

    static Batch fromJson(String json) {
        Fields fields = Fields.parse(json);
        Fields preview = fields.object("preview");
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
                                new Money(total.integer("amount_minor"), total.text("currency"))))
                        .toList(),
                preview.object("verdicts").integerMap(),
                fields.object("progress").object("outcomes").integerMap(),
                fields.optionalText("ended_at") != null);
    }
}
