package dev.refundfence.app.desk;

import java.util.stream.Stream;
import static dev.refundfence.app.desk.Messages.say;

import dev.refundfence.core.Money;
import dev.refundfence.store.job.WaitingRefunds;
import dev.refundfence.store.query.RefundDetails.Refund;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A refund's {@link RefundStatus} in words, in the current user's language.
 *
 * @param where the answer to the customer's "Where is my money?"
 * @param when the answer to the customer's "When do I get it?"
 * @param nextStep what staff do
 */
record Summary(RefundStatus status, String where, String when, String nextStep) {

    static Summary of(Story story, Reader reader) {
        RefundStatus status = RefundStatus.of(story);
        Refund refund = story.refund();
        Money amount = story.paidAmount();
        String where = say(
                "where." + status.word(),
                reader.money(amount.minor(), amount.currency()),
                reader.day(Objects.requireNonNullElse(refund.closedAt(), refund.updatedAt()))
                        .replace(' ', '\u00a0'),
                Words.failure(refund.failureCode()));
        String cause = story.cause();
        // A return needs a new refund only if no other money has reached the customer, and the status knows that.
        boolean hasAdvice = cause != null && !cause.equals(WaitingRefunds.RETURNED);
        return new Summary(
                status,
                where,
                Messages.sentences(say("when." + status.word()), detail(status, story, reader)),
                say(hasAdvice ? "advice." + cause : status.nextStep));
    }

    /** The time or the reference that the customer can use; empty if there is none. */
    private static String detail(RefundStatus status, Story story, Reader reader) {
        Instant due = story.refund().nextRunAt();
        String reference = story.refund().bankReference();
        return switch (status) {
            case SCHEDULED ->
                future("summary.send_expected", story.place() == null ? due : story.place().expectedSendAt(), reader);
            case DELAYED -> future("summary.next_try", due, reader);
            case PENDING, OUTCOME_UNKNOWN -> future("summary.next_check", due, reader);
            case AWAITING_BANK_DETAILS ->
                future("summary.deadline", Objects.requireNonNull(story.bankDetailsWait()).until(), reader);
            // The refund's own times may be those of the declaration, so only its outflow has the date.
            case REFUNDED_EARLIER ->
                story.standing().outflows().stream()
                        .flatMap(own -> Stream.ofNullable(own.outflow().madeBy()))
                        .findFirst()
                        .map(made -> say("summary.declared_on", reader.day(made)))
                        .orElse("");
            case REFUNDED, REPORTED_PAID -> reference == null ? "" : say("summary.trace", reference);
            default -> "";
        };
    }

    private static String future(String key, @Nullable Instant time, Reader reader) {
        return time == null || !time.isAfter(reader.now()) ? "" : say(key, reader.time(time));
    }
}
