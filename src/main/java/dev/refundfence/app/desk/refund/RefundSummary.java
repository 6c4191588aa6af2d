package dev.refundfence.app.desk.refund;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Labels;
import dev.refundfence.app.desk.page.Messages;
import dev.refundfence.core.Money;
import dev.refundfence.engine.report.RefundDetails.Refund;
import dev.refundfence.engine.review.Reviews.OpenReview;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A refund's {@link MoneyStatus} in words, in the current user's language.
 *
 * @param where the answer to the customer's "Where is my money?"
 * @param when the answer to the customer's "When do I get it?"
 */
public record RefundSummary(MoneyStatus status, String where, String when, String nextStep) {

    public static RefundSummary of(RefundViewModel view, CurrentUser user) {
        MoneyStatus status = MoneyStatus.of(view);
        Refund refund = view.refund();
        Money amount = view.paidAmount();
        String where = message(
                "where." + status.word(),
                user.money(amount.minor(), amount.currency()),
                user.day(Objects.requireNonNullElse(refund.closedAt(), refund.updatedAt()))
                        .replace(' ', '\u00a0'),
                Labels.whyFailed(refund, user));
        String cause = view.cause();
        // The advice for a returned or failed refund is to pay again, which is wrong if the customer was paid in
        // another way. Only the status takes that into account, so such a refund shows the status's next step.
        // After balance_changed, the advice is to check first.
        boolean hasAdvice = cause != null
                && (cause.equals(OpenReview.BALANCE_CHANGED) || !(view.needsFollowUp() && view.isUnpaid()));
        String nextStep = view.awaitsConfirmationOfOtherMoney()
                ? message("next.confirm_other_money")
                : message(hasAdvice ? "advice." + cause : status.nextStep);
        // A review reason's advice, such as "end the refund as failed", ignores that this refund may be paid, so a
        // warning is added.
        if (status == MoneyStatus.IN_REVIEW_UNKNOWN && view.isInReview()) {
            nextStep = Messages.joinSentences(nextStep, message("next.may_be_paid"));
        }
        return new RefundSummary(
                status,
                where,
                Messages.joinSentences(message("when." + status.word()), timeOrReferenceText(status, view, user)),
                nextStep);
    }

    /** What the customer is told beyond the status: a date, or the reference by which their bank can trace the refund. May be empty. */
    private static String timeOrReferenceText(MoneyStatus status, RefundViewModel view, CurrentUser user) {
        Instant due = view.refund().nextRunAt();
        String reference = view.refund().bankReference();
        return switch (status) {
            case SCHEDULED ->
                messageIfInFuture(
                        "summary.send_expected",
                        view.queuePlace() == null ? due : view.queuePlace().expectedSendAt(),
                        user);
            case DELAYED -> messageIfInFuture("summary.next_try", due, user);
            case PENDING, OUTCOME_UNKNOWN -> messageIfInFuture("summary.next_check", due, user);
            case AWAITING_BANK_DETAILS ->
                messageIfInFuture(
                        "summary.deadline",
                        Objects.requireNonNull(view.bankDetailsWait()).until(),
                        user);
            // Another system made this refund, and our timestamps may only say when the caller told us of it. So the
            // day is taken from the payout's own record.
            case REFUNDED_EARLIER ->
                view.standing().outflows().stream()
                        .flatMap(own -> Stream.ofNullable(own.outflow().createdNoLaterThan()))
                        .findFirst()
                        .map(made -> message("summary.declared_on", user.day(made)))
                        .orElse("");
            case REFUNDED, REPORTED_PAID -> reference == null ? "" : message("summary.trace", reference);
            default -> "";
        };
    }

    private static String messageIfInFuture(String key, @Nullable Instant time, CurrentUser user) {
        return time == null || !time.isAfter(user.now()) ? "" : message(key, user.time(time));
    }
}
