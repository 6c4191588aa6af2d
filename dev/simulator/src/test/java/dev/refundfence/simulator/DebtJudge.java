package dev.refundfence.simulator;

import dev.refundfence.refund.RefundState;
import dev.refundfence.simulator.Desk.Case;
import dev.refundfence.simulator.Product.Open;
import dev.refundfence.simulator.Product.Plan;
import dev.refundfence.simulator.Product.Stored;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Way;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/** Checks that no debt is paid twice or left unpaid in silence: the invariants M10 to M12 (docs/how-to/test.md). */
final class DebtJudge {

    private final Truth truth;
    private final Violations violations;
    private final Knowledge knowledge;

    DebtJudge(Truth truth, Story story, Violations violations) {
        this.truth = truth;
        this.violations = violations;
        knowledge = new Knowledge(truth, story);
    }

    /** Whenever the workers have done all that is due. */
    void idle(Plan plan) {
        for (Request request :
                truth.requests(any -> !any.isHistory && plan.stored().containsKey(any.key))) {
            Stored stored = plan.stored().get(request.key);
            if (stored.lastEvent() == null || !eventsOf(stored.state()).contains(stored.lastEvent())) {
                violations.add(
                        "M12 no event says that a refund is " + stored.state().word(),
                        request.key + " after " + stored.lastEvent());
            }
        }
    }

    private static List<String> eventsOf(RefundState state) {
        return switch (state) {
            case READY, RUNNING -> List.of("refund.accepted", "refund.manual_review");
            case FAILED, RETURNED -> List.of("refund." + state.word(), "refund.paid_another_way");
            case SUCCEEDED, CANCELLED, MANUAL_REVIEW -> List.of("refund." + state.word());
        };
    }

    /** All that waits for a person must be in the inbox, which is read only if there is any. */
    void requireInInbox(Plan plan, Supplier<List<Case>> inbox) {
        for (Case open : plan.cases()) {
            if (inbox.get().stream()
                    .noneMatch(item -> item.payment() == open.payment() && Objects.equals(item.key(), open.key()))) {
                violations.add("M11 the inbox lacks " + open.reason(), "payment " + open.payment());
            }
        }
        for (Open open : plan.refunds()) {
            if ((open.awaitsApproval() || "held_disputed".equals(open.waitsFor())) && !lists(inbox, open.key())) {
                violations.add("M11 the inbox lacks " + open.waitsFor(), open.key());
            }
        }
        for (Request request : truth.requests(any -> plan.isIn(any, RefundState.FAILED, RefundState.RETURNED))) {
            // An operator gets no event, and a caller may have closed its order when the refund succeeded.
            // BatchFiles judges failed lines.
            boolean needsPerson = request.heard == Heard.RETURNED
                    || (request.heard == Heard.FAILED && request.asker == Asker.OPERATOR && !request.isLine);
            if (needsPerson
                    && isLeftUnpaid(request)
                    && !lists(inbox, request.key)
                    && !violations.excuseIf(
                            request.heard == Heard.FAILED && request.closedByHand, Excuse.ENDED_BY_OPERATORS)) {
                violations.add("M11 the inbox lacks an unpaid refund that " + request.heard.words, request.key);
            }
        }
    }

    private boolean isLeftUnpaid(Request request) {
        return truth.gone(payout -> payout.debt == request.debt) == 0
                && truth.requests(other -> other.debt == request.debt && other.acceptedAt > request.acceptedAt)
                        .isEmpty();
    }

    private static boolean lists(Supplier<List<Case>> inbox, String key) {
        return inbox.get().stream().anyMatch(item -> key.equals(item.key()));
    }

    /** When no refund has a timer. This holds even if the books are misled. */
    void atRest(Plan plan, Supplier<List<Case>> inbox) {
        requireInInbox(plan, inbox);
        for (Request request : truth.requests(any -> any.acceptedAt > 0 && any.heard == Heard.ACCEPTED)) {
            if (inbox.get().stream().noneMatch(item -> item.payment() == request.payment())) {
                violations.add("M11 a refund is open, and neither a worker nor a person has it", request.key);
            }
        }
    }

    /** When the true file is uploaded, and all cases are closed. */
    void atEnd(Plan plan, Supplier<Set<String>> announced) {
        List<Payout> live = truth.live(any -> true);
        for (int i = 0; i < live.size(); i++) {
            Payout second = live.get(i);
            for (Payout first : live.subList(0, i)) {
                if (first.debt == second.debt
                        && !(first.wasInAcceptedCase && second.wasInAcceptedCase)
                        && !violations.excuse(excuse(first, second))
                        && !violations.excuse(excuse(second, first))) {
                    violations.add(
                            "M10 a debt is paid twice without a case: "
                                    + (first.way + " and " + second.way).toLowerCase(Locale.ROOT),
                            first.id + " and " + second.id);
                }
            }
        }
        requireAnnounced(plan, announced);
    }

    /** Why the product cannot know that {@code payout} has paid the same debt as {@code other}; null if it can. */
    private Excuse excuse(Payout payout, Payout other) {
        List<Request> ofDebt = truth.requests(request -> request.debt == payout.debt);
        if (truth.currencyMisstated) {
            return Excuse.WRONG_REGISTRATION_STAYS;
        }
        if (payout.toldAt == 0) {
            return Excuse.NEVER_REPORTED;
        }
        if (payout.isHistory && payout.keyedAt == 0) {
            return Excuse.DECLARED_WITHOUT_KEY;
        }
        if (other.request != null && other.request.owedBeside.contains(payout)) {
            return Excuse.OPERATORS_WERE_WARNED;
        }
        if (payout.way == Way.SENT
                && other.way == Way.SENT
                && !payout.request.everEndedUnpaid()
                && !other.request.everEndedUnpaid()) {
            return Excuse.TWO_KEYS;
        }
        if (payout.way == Way.DASHBOARD
                && other.way == Way.DASHBOARD
                && ofDebt.stream().noneMatch(Request::everEndedUnpaid)) {
            return Excuse.BOTH_BY_HAND;
        }
        if (payout.way == Way.DASHBOARD
                && other.way == Way.SENT
                && payout.cents != other.cents
                && !leftWhileOwed(payout, other, ofDebt)) {
            return Excuse.OTHER_AMOUNT;
        }
        return null;
    }

    /** Whether the dashboard refund followed the debt's first request, and was reported while ours was open or followed an unpaid one. */
    private static boolean leftWhileOwed(Payout byHand, Payout sent, List<Request> ofDebt) {
        return ofDebt.stream()
                .anyMatch(request -> request.acceptedAt > 0
                        && request.acceptedAt < byHand.changedAt
                        && request.askedAt.isBefore(byHand.madeAt)
                        && (byHand.toldAt < sent.changedAt
                                || (request.asker == Asker.SHOP
                                        && request.everEndedUnpaid()
                                        && request.acceptedAt <= sent.request.acceptedAt)));
    }

    private void requireAnnounced(Plan plan, Supplier<Set<String>> events) {
        List<Payout> outside = truth.payouts(payout -> (payout.way == Way.DASHBOARD || payout.way == Way.DISPUTE)
                && payout.request == null
                && payout.declaredAt == 0);
        if (outside.isEmpty()) {
            return;
        }
        Set<String> announced = events.get();
        for (Payout payout : outside) {
            if (announced.contains(payout.id) != payout.isLive()
                    && !violations.excuse(knowledge.excuse(payout.payment(), plan))) {
                violations.add(
                        "M12 no event says that outside money " + (payout.isLive() ? "has left" : "has come back"),
                        payout.id);
            }
        }
    }
}
