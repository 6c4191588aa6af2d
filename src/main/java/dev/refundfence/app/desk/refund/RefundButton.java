package dev.refundfence.app.desk.refund;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.situation.rules.Action;
import dev.refundfence.engine.situation.rules.NextStep;
import dev.refundfence.engine.situation.rules.Situation;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A link from a refund's page to the page on which one of its {@link Action}s is taken. */
public record RefundButton(String label, String link, boolean isPrimary) {

    /** The buttons that this user's roles allow, the one for the next step first. */
    static List<RefundButton> of(RefundViewModel view, CurrentUser user) {
        Situation situation = view.situation();
        return situation.actions().stream()
                .sorted()
                .flatMap(action -> Stream.ofNullable(of(action, view, user)))
                .sorted(Comparator.comparing(button -> !button.isPrimary()))
                .toList();
    }

    /** Null if the user may not take the action, or if its form is on the refund's own page. */
    private static @Nullable RefundButton of(Action action, RefundViewModel view, CurrentUser user) {
        Situation situation = view.situation();
        RefundDetails.Refund refund = view.refund();
        boolean isNext = situation.next().action() == action;
        return switch (action) {
            case DECIDE, APPROVE_DECISION, REJECT_DECISION, CANCEL -> null;
            case APPROVE_REFUND ->
                new RefundButton(
                        message(
                                user.canAct("approver")
                                                && !user.name()
                                                        .equalsIgnoreCase(
                                                                view.details().requestedBy())
                                        ? "refund.check_and_approve"
                                        : "refund.view_request"),
                        "/desk/approval" + view.queryString(),
                        isNext);
            case NEW_REFUND ->
                user.hasRole("reviewer")
                        ? new RefundButton(
                                message(view.missingMinor() == null ? "refund.ask_anew" : "refund.refund_difference"),
                                paymentLink(view, situation.owed().minor(), user),
                                isNext)
                        : null;
            case MARK_HANDLED ->
                user.hasRole("reviewer") || user.hasRole("approver")
                        ? new RefundButton(
                                message("common.mark_handled"),
                                "/desk/many?cause="
                                        + Objects.requireNonNull(situation.cause())
                                                .word() + "&only=" + refund.id(),
                                isNext)
                        : null;
            // The form for a new refund stays empty, because the payment may already have paid this one.
            case OPEN_PAYMENT ->
                new RefundButton(
                        message(isNext ? "refund.clear_up" : "paid_otherwise.see_payment"),
                        paymentLink(view, 0, user),
                        isNext);
            case OPEN_PROVIDERS ->
                user.isLimited()
                        ? null
                        : new RefundButton(
                                message(
                                        situation.next() == NextStep.ADD_FUNDS
                                                ? "low_balance.see"
                                                : "refund.open_providers"),
                                "/desk/providers",
                                isNext);
            case OPEN_NEW_REFUND ->
                new RefundButton(
                        message("refund.open_new_refund"),
                        user.refundLink(refund.caller(), Objects.requireNonNull(situation.replacedBy())),
                        isNext);
        };
    }

    private static String paymentLink(RefundViewModel view, long suggestedMinor, CurrentUser user) {
        RefundDetails.Refund refund = view.refund();
        String page = view.situation().needsFollowUp()
                ? user.refundItemLink(refund.caller(), refund.paymentId(), refund.operationKey())
                : user.paymentLink(refund.caller(), refund.paymentId());
        return page + "&suggest=" + suggestedMinor;
    }
}
