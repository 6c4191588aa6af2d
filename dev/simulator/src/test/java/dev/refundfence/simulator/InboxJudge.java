package dev.refundfence.simulator;

import dev.refundfence.simulator.Desk.Case;
import dev.refundfence.simulator.Desk.Topic;
import dev.refundfence.simulator.Product.Plan;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Doubt;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Status;
import dev.refundfence.simulator.Truth.Way;
import java.util.Optional;

/** Checks that people are asked only with a cause, and only while it lasts: the invariants P1, P2, P5 and P7 (docs/how-to/test.md). */
final class InboxJudge {

    private final Truth truth;
    private final Story story;
    private final Violations violations;
    private final ProgressJudge progress;
    private final Knowledge knowledge;

    InboxJudge(Truth truth, Story story, Violations violations, ProgressJudge progress) {
        this.truth = truth;
        this.story = story;
        this.violations = violations;
        this.progress = progress;
        knowledge = new Knowledge(truth, story);
    }

    /** Whenever the workers have done all that is due. */
    void idle(Plan plan) {
        for (Case open : plan.cases()) {
            Request request = open.key() == null ? null : truth.request(open.key());
            String detail = request == null ? "payment " + open.payment() : request.key;
            Optional<Doubt> doubt = progress.doubts(open.payment()).stream()
                    .filter(any -> canExplain(any, open))
                    .findFirst();
            if (doubt.isEmpty()) {
                if (!violations.excuseIf(story.isArchetype() && truth.hasTrouble, Excuse.BARE_CONTRACT)
                        && !violations.excuseIf(awaitsCheckOfReturn(open, plan), Excuse.REPORT_UNCHECKED)
                        && !violations.excuseIf(awaitsCheckOfHistory(open, plan), Excuse.REPORT_UNCHECKED)) {
                    violations.add("P1 a person is asked without a doubt that explains it: " + open.reason(), detail);
                }
            } else if (hasCause(open, request, plan)) {
                violations.explainBy(doubt.get());
            } else if (!violations.excuse(knowledge.excuse(open.payment(), plan))
                    && !violations.excuseIf(mayHaveDismissedVanishedRefund(open.payment()), Excuse.UNCERTAIN_FAILURE)
                    && !violations.excuseIf(mayHaveDismissedUncheckedReturn(open.payment()), Excuse.SILENT_PROVIDER)
                    && !violations.excuseIf(isOverdueAndUnconfirmed(open, request), Excuse.SILENT_PROVIDER)
                    && !violations.excuseIf(isWithOperators(request, plan), Excuse.OPERATORS_AT_WORK)) {
                violations.add("P7 a person is asked although the cause is gone: " + open.reason(), detail);
            }
            if (request != null) {
                requireTrueReason(request, open);
            }
        }
        truth.paymentsInUse().forEach(payment -> requireOneCaseForOneDoubt(payment, plan));
    }

    /** The provider's last word about that refund is "pending", so the next send on its payment still needs an answer. */
    private boolean mayHaveDismissedVanishedRefund(int payment) {
        return truth.hasDoubt(payment, Doubt.OPERATORS_ACT) && truth.hasPayout(payment, payout -> payout.hasVanished);
    }

    /** The provider's last answer about that refund is "paid", and the look-ups that could confirm the return's webhook got no answer. */
    private boolean mayHaveDismissedUncheckedReturn(int payment) {
        return truth.wasSilentAbout(payment) && truth.hasReturn && truth.hasDoubt(payment, Doubt.OPERATORS_ACT);
    }

    /** A refund was pending beyond its time limit, and the look-ups that could confirm the webhook of its success got no answer. */
    private static boolean isOverdueAndUnconfirmed(Case open, Request request) {
        return open.reason().equals("pending_too_long") && request.metSilence;
    }

    /** For example, PayPal's reply to our 30 gives a refunded total of 60, before its list has shown the other 30. */
    private boolean isBetrayedByReply(int payment) {
        return story.isAt(Brand.PAYPAL)
                && truth.hasPayout(payment, own -> own.way == Way.SENT)
                && truth.hasPayout(payment, other -> other.isRefund() && other.way != Way.SENT && !other.statusIsTold);
    }

    private boolean isWithOperators(Request request, Plan plan) {
        return request != null && plan.isOpen(request) && (request.hasProposal || mayHaveReplacement(request, plan));
    }

    /** For example, 30 did not fit beside old refunds of 100, and the webhook that 70 of them came back is not looked up yet. */
    private boolean awaitsCheckOfReturn(Case open, Plan plan) {
        return open.reason().equals("exceeds_refundable")
                && truth.hasReturn
                && (plan.unchecked().contains(open.payment()) || truth.workerIsStalled);
    }

    /**
     * For example, the shop declares the old refund that has sent 30 to review, while the read that a second old refund has asked for is
     * still due. No send may precede that read, and it ends the review.
     */
    private boolean awaitsCheckOfHistory(Case open, Plan plan) {
        return open.reason().equals("refunded_outside")
                && truth.hasPayout(open.payment(), payout -> payout.isHistory)
                && plan.unchecked().contains(open.payment());
    }

    /** For example, a dispute can explain {@code paid_twice}, but not {@code pending_too_long}. */
    private boolean canExplain(Doubt doubt, Case open) {
        boolean misleads = doubt == Doubt.FALSE_INPUT || doubt == Doubt.FALSE_LINE;
        return switch (open.reason()) {
            case "data_loss" -> doubt == Doubt.DATA_LOSS;
            case "provider_unreachable" -> doubt == Doubt.SILENT_PROVIDER;
            case "insufficient_balance" -> doubt == Doubt.ODD_ANSWER && !story.hasSellers();
            case "seller_balance_low" -> doubt == Doubt.ODD_ANSWER && story.hasSellers();
            case "seller_disconnected" ->
                doubt == Doubt.SILENT_PROVIDER && truth.everDisconnectedSellers.contains(open.payment());
            case "transfer_unapproved" -> doubt == Doubt.OTHER_MONEY;
            case "captured_less" -> doubt == Doubt.FALSE_INPUT;
            case "amount_mismatch", "refused_for_now", "refusal_unclear" -> doubt == Doubt.ODD_ANSWER || misleads;
            case "payment_disputed" -> doubt == Doubt.DISPUTE || doubt == Doubt.ODD_ANSWER || misleads;
            case "pending_too_long" ->
                doubt == Doubt.MISSING_RESULT
                        || doubt == Doubt.SILENT_PROVIDER
                        || doubt == Doubt.UNCERTAIN_FAILURE
                        || doubt == Doubt.DATA_LOSS
                        || misleads;
            case "hint_unproven", "payment_unread" ->
                !story.looksUpAnyRefund()
                        || (doubt != Doubt.OTHER_MONEY && doubt != Doubt.UNANSWERED_SEND)
                        || isBetrayedByReply(open.payment());
            case "request_altered", "payment_unsupported", "internal_error" -> false;
            case "not_captured" -> doubt == Doubt.UNCOLLECTED;
            // Any doubt can hold up a resend or leave money unexplained, so these depend on their cause alone.
            default -> true;
        };
    }

    /** Whether what the reason says is true of this refund now, as far as the product has been shown. */
    private boolean hasCause(Case open, Request request, Plan plan) {
        int payment = open.payment();
        return switch (open.reason()) {
            case "outcome_unknown", "no_resend_guarantee", "declined_after_unknown", "ambiguous_lookup" ->
                (request.wasUnanswered
                                || request.metSilence
                                || truth.hasPayout(payment, own -> own.request == request && own.hasVanished))
                        && !isShownAsPaid(request);
            case "pending_too_long" -> request.sends > 0 && !isShownAsPaid(request);
            case "amount_mismatch" ->
                truth.hasPayout(payment, own -> own.request == request && own.cents != request.cents);
            case "insufficient_balance", "seller_balance_low", "refused_for_now", "refusal_unclear" ->
                request.refusal != null;
            case "payment_disputed" ->
                truth.mayLookDisputed(payment)
                        || truth.hasPayout(payment, payout -> payout.way == Way.DISPUTE && payout.mayCount());
            case "exceeds_refundable" ->
                request.refusal != null || knowledge.mostTaken(payment, plan) > truth.stated[payment];
            case "refunded_outside" -> request.refusal != null || hasOtherMoney(request, plan);
            case "transfer_unapproved" -> truth.hasPayout(payment, payout -> payout.way == Way.TRANSFER);
            case "paid_twice" ->
                truth.payoutsOf(payment, Payout::mayCount).size() > 1
                        && truth.hasPayout(payment, payout -> payout.mayCount() && isUnexpected(payout));
            case "not_captured" -> truth.debit != BankDebit.State.ARRIVED || !truth.debitEndIsTold;
            case "exceeds_captured" -> knowledge.mostGone(payment) > truth.stated[payment];
            case "succeeded_after_failed" ->
                truth.hasPayout(payment, payout -> payout.mayCount() && payout.request == request);
            case "booking_differs", "not_paid_after_all" ->
                request.closedByHand || truth.hasPayout(payment, own -> own.request == request && isUnexpected(own));

            case "hint_unproven", "payment_unread" -> plan.unchecked().contains(payment);
            default -> true;
        };
    }

    private boolean isShownAsPaid(Request request) {
        return truth.sentFor(request).stream()
                .anyMatch(own -> own.status == Status.PAID && own.statusIsTold && own.cents == request.cents);
    }

    private boolean hasOtherMoney(Request request, Plan plan) {
        int payment = request.payment();
        return truth.hasPayout(payment, payout -> payout.mayCount() && (isUnexpected(payout) || !payout.statusIsTold))
                || mayHaveReplacement(request, plan);
    }

    private boolean mayHaveReplacement(Request request, Plan plan) {
        return truth.requestsOf(request.payment()).stream()
                .anyMatch(other -> other != request
                        && (other.asker == Asker.OPERATOR || request.asker == Asker.OPERATOR)
                        && (plan.isOpen(other) || !other.heard.isUnpaid()));
    }

    /** Whether it is anything but a refund that the product sent, and that was paid as asked. */
    private static boolean isUnexpected(Payout payout) {
        return payout.way != Way.SENT
                || payout.cents != payout.request.cents
                || payout.revivals > 0
                || payout.request.closedByHand
                || payout.request.everEndedUnpaid();
    }

    private void requireTrueReason(Request request, Case review) {

        if (review.topic() == Topic.MAY_BE_SENT
                && request.sends == 0
                && !violations.excuseIf(
                        truth.hasDoubt(request.payment(), Doubt.FALSE_INPUT, Doubt.FALSE_LINE), Excuse.FALSE_INPUT)) {
            violations.add("P5 a refund that was never sent is listed as " + review.reason(), request.key);
        }
        boolean neverAnswers =
                story.isArchetype() && story.contract().lookup().ways().isEmpty();
        if (review.topic() == Topic.UNREACHABLE && !request.metSilence && !neverAnswers) {
            violations.add("P5 a provider that answers is listed as unreachable", request.key);
        }
    }

    /** For example, three dashboard refunds beside one refund of 30 are one question: has the customer got that 30 twice? */
    private void requireOneCaseForOneDoubt(int payment, Plan plan) {
        long cases = plan.cases().stream()
                .filter(open -> open.payment() == payment && open.reason().equals("paid_twice"))
                .count();
        int questions = Math.max(1, truth.requestsOf(payment).size())
                + truth.payoutsOf(
                                payment,
                                payout -> payout.way == Way.TRANSFER
                                        || payout.way == Way.DISPUTE
                                        || (payout.request != null && isUnexpected(payout)))
                        .size();
        if (cases > questions && !violations.excuse(knowledge.excuse(payment, plan))) {
            violations.add("P2 one doubt opens several cases", cases + " on payment " + payment);
        }
    }
}
