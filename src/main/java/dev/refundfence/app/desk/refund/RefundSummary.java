package dev.refundfence.app.desk.refund;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Labels;
import dev.refundfence.app.desk.page.Messages;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundDetails.Refund;
import dev.refundfence.engine.situation.rules.Action;
import dev.refundfence.engine.situation.rules.InboxCause;
import dev.refundfence.engine.situation.rules.MoneyStatus;
import dev.refundfence.engine.situation.rules.NextStep;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.provider.BankDetailsWait;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A refund's {@link Situation} in words, in the current user's language.
 *
 * @param where the answer to the customer's "Where is my money?"
 * @param when the answer to the customer's "When do I get it?"
 */
public record RefundSummary(MoneyStatus status, String where, String when, String nextStep) {

    public static RefundSummary of(RefundViewModel view, CurrentUser user) {
        Situation situation = view.situation();
        MoneyStatus status = situation.status();
        Refund refund = view.refund();
        String where = message(
                "where." + status.word(),
                user.money(situation.amount().minor(), situation.amount().currency()),
                user.day(Objects.requireNonNullElse(refund.closedAt(), refund.updatedAt()))
                        .replace(' ', '\u00a0'),
                Labels.whyFailed(refund, user));
        String when = Messages.joinSentences(message("when." + status.word()), timeOrReferenceText(status, view, user));
        return new RefundSummary(status, where, when, nextStep(situation, user));
    }

    private static String nextStep(Situation situation, CurrentUser user) {
        InboxCause cause = situation.cause();
        boolean followsAdviceOfCause = switch (situation.next()) {
            case DECIDE, RESOLVE_CASE, ADD_FUNDS, ASK_SELLER, AWAIT_DISPUTE -> true;
            case CHECK_OTHER_MONEY -> cause == InboxCause.FollowUp.BALANCE_CHANGED;
            default -> false;
        };
        return Messages.joinSentences(
                cause != null && followsAdviceOfCause
                        ? message("advice." + cause.word())
                        : message(
                                "next." + situation.next().word(),
                                user.money(
                                        situation.owed().minor(),
                                        situation.owed().currency())),
                // The advice for a review, such as "mark the refund as failed", does not know that this refund may be
                // paid.
                situation.next() == NextStep.DECIDE && situation.status() == MoneyStatus.IN_REVIEW_UNKNOWN
                        ? message("next.may_be_paid")
                        : "",
                situation.offers(Action.MARK_HANDLED)
                                && cause != InboxCause.FollowUp.BALANCE_CHANGED
                                && situation.next() != NextStep.END_RECOVERY_MODE
                        ? message("next.or_handled")
                        : "");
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
            case REFUNDED_ANEW ->
                view.situation().amount().minor() < view.refund().amountMinor() ? message("summary.rest_settled") : "";
            case DELAYED -> messageIfInFuture("summary.next_try", due, user);
            case PENDING, OUTCOME_UNKNOWN ->
                messageIfInFuture("summary.next_check", user.inRecoveryMode() ? null : due, user);
            case AWAITING_BANK_DETAILS ->
                messageIfInFuture("summary.deadline", deadlineForBankDetails(view.details()), user);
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

    private static @Nullable Instant deadlineForBankDetails(RefundDetails details) {
        return details.evidence().reversed().stream()
                .filter(seen -> seen.isProof() && seen.outcome() == OutcomeKind.PENDING)
                .findFirst()
                .map(RefundDetails.Observation::detail)
                .map(BankDetailsWait::parse)
                .map(BankDetailsWait::until)
                .orElse(null);
    }

    private static String messageIfInFuture(String key, @Nullable Instant time, CurrentUser user) {
        return time == null || !time.isAfter(user.now()) ? "" : message(key, user.time(time));
    }
}
