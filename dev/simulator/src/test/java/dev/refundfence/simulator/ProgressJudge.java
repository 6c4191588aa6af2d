package dev.refundfence.simulator;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.RefundState;
import dev.refundfence.simulator.Desk.Case;
import dev.refundfence.simulator.Product.Open;
import dev.refundfence.simulator.Product.Plan;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Decision;
import dev.refundfence.simulator.Truth.Doubt;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Status;
import dev.refundfence.simulator.Truth.Way;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the invariants P1 to P4 (docs/how-to/test.md) against the {@link Truth}. It demands only what is certainly possible: wherever a
 * careful engineer might hesitate, there is a {@link Doubt}.
 */
final class ProgressJudge {

    /** Covers every poll and backoff of a plain refund, and PayPal's three look-ups. */
    private static final Duration LONGEST_WAIT = Duration.ofHours(3);

    /** A report that nothing confirms may stop sends for a day, and the simulator's workers then run only every few days. */
    private static final Duration LONGEST_WAIT_IN_DOUBT = Duration.ofDays(5);

    /** No bank debit takes longer. */
    private static final Duration LONGEST_DEBIT = Duration.ofDays(21);

    /** Whatever a refund waits for, it asks again within this time unless it is held. */
    private static final Duration LONGEST_POLL = Duration.ofDays(2);

    /** How soon after news the product must act. No poll is this frequent. */
    private static final Duration AT_ONCE = Duration.ofSeconds(5);

    /** The product judges a payout's date with a day's margin. */
    private static final Duration OLD = Duration.ofHours(36);

    private final Truth truth;
    private final Story story;
    private final ProviderContract contract;
    private final Violations violations;
    private final Runnable callersListen;
    private final Map<Request, Instant> waitsWithoutCauseSince = new HashMap<>();

    private final Knowledge knowledge;

    ProgressJudge(Truth truth, Story story, Violations violations, Runnable callersListen) {
        this.truth = truth;
        this.story = story;
        this.violations = violations;
        this.callersListen = callersListen;
        contract = story.contract();
        knowledge = new Knowledge(truth, story);
    }

    /** All that has justified a person on this payment so far. */
    Set<Doubt> doubts(int payment) {
        callersListen.run();
        Set<Doubt> doubts = EnumSet.noneOf(Doubt.class);
        doubts.addAll(truth.doubts(payment));
        if (truth.mistake != null) {
            doubts.add(Doubt.FALSE_INPUT);
        }
        List<Request> requests = truth.requestsOf(payment);
        if (!outsideMoney(payment).stream().allMatch(this::isOldGoodwill) || mayBeReplacement(requests)) {
            doubts.add(Doubt.OTHER_MONEY);
        }
        if (requests.stream().anyMatch(request -> request.wasUnanswered && !canBeFoundOut(request))) {
            doubts.add(Doubt.UNANSWERED_SEND);
        }
        return doubts;
    }

    private List<Payout> outsideMoney(int payment) {
        return truth.payoutsOf(
                payment, payout -> (payout.way == Way.DASHBOARD || payout.way == Way.TRANSFER) && !isExplained(payout));
    }

    /** Whether the shop has declared it as history, has not asked for its debt here, and all that is asked for fits beside it. */
    private boolean isExplained(Payout old) {
        return old.isHistory
                && truth.requests(request -> request.debt == old.debt && !request.isHistory)
                        .isEmpty()
                && truth.requestsFitBesideOutsideMoney(old.payment());
    }

    /** For example, support gave 5 a month before the shop first asked for 30. The provider says when it made that refund. */
    private boolean isOldGoodwill(Payout payout) {
        int payment = payout.payment();
        return payout.way == Way.DASHBOARD
                && payout.status == Status.PAID
                && canProveOutsideRefund()
                && truth.asked(payment, any -> true) + truth.gone(payment, other -> other.way != Way.SENT)
                        <= truth.stated[payment]
                && truth.requestsOf(payment).stream()
                        .allMatch(request -> request.cents != payout.cents
                                && request.askedAt.isAfter(payout.madeAt.plus(OLD))
                                && !request.wasRefused
                                && request.events.stream().noneMatch(Heard::isUnpaid));
    }

    /** Whether the product can confirm somebody else's refund without a person. The webhook must be a proof, or a lookup must confirm it. */
    private boolean canProveOutsideRefund() {
        return contract.capabilities().webhookIsProof()
                || !contract.lookup().ways().isEmpty();
    }

    /** The product cannot tell an operator's request for a new debt from one for the debt of a later, unpaid or equal refund. */
    private static boolean mayBeReplacement(List<Request> requests) {
        return requests.stream()
                .filter(request -> request.asker == Asker.OPERATOR)
                .anyMatch(operators -> requests.stream()
                        .anyMatch(request -> request.acceptedAt > operators.acceptedAt
                                || (request.asker == Asker.SHOP
                                        && (request.heard != Heard.SUCCEEDED
                                                || request.wasRefused
                                                || request.cents == operators.cents
                                                || request.sendFaults > 0))));
    }

    /** Whether a look-up or a resend settles an unanswered send, when nothing else has gone wrong with it or held it up. */
    private boolean canBeFoundOut(Request request) {
        List<Payout> made = truth.payouts(payout -> payout.way == Way.SENT && payout.request == request);
        if (request.sendFaults > 1 || truth.wasHeldUp || made.stream().anyMatch(payout -> !payout.isLive())) {
            return false;
        }
        // The key can expire while people decide about other money.
        if (made.isEmpty()
                && !outsideMoney(request.payment()).stream().allMatch(this::isOldGoodwill)
                && truth.now.isAfter(request.sentTime.plus(contract.resendWindow()))) {
            return false;
        }
        boolean wasMadeAtOnce =
                made.stream().anyMatch(payout -> payout.madeAt.isBefore(request.sentTime.plusSeconds(60)));
        return story.isAt(Brand.STRIPE, Brand.ADYEN, Brand.PAYPAL) || (story.isAt(Brand.MOLLIE) && wasMadeAtOnce);
    }

    /** Before the clock moves to {@code then}, with the work that the product has planned. */
    void timePasses(Instant then, Plan plan) {
        if (truth.silent) {
            truth.doubtAllPayments(Doubt.SILENT_PROVIDER);
            truth.requests.forEach(request -> request.metSilence = true);
        }
        for (int payment : truth.disconnectedSellers) {
            truth.doubt(payment, Doubt.SILENT_PROVIDER);
            truth.requestsOf(payment).forEach(request -> request.metSilence = true);
        }
        if (truth.debit == BankDebit.State.SETTLING && then.isAfter(Truth.START.plus(LONGEST_DEBIT))) {
            truth.doubt(0, Doubt.UNCOLLECTED);
        }
        Instant overdue = then.minus(contract.timeLimits().pendingFor()).plus(LONGEST_WAIT);
        truth.payouts(payout ->
                        payout.way == Way.SENT && payout.request.sentTime.isBefore(overdue) && lacksResult(payout))
                .forEach(payout -> truth.doubt(payout.payment(), Doubt.MISSING_RESULT));
        Instant nextWork = plan.nextWork().filter(then::isAfter).orElse(then);
        for (Request request : truth.requests) {
            if (!plan.waitsForWorkers(request) || hasCauseToWait(request)) {
                waitsWithoutCauseSince.remove(request);
                continue;
            }
            Duration waited =
                    Duration.between(waitsWithoutCauseSince.computeIfAbsent(request, any -> truth.now), nextWork);
            // Two ids are reported under one key, and only operators can find out which is true.
            boolean awaitsOperators = contract.lookup().ways().isEmpty()
                    && plan.cases().stream()
                            .anyMatch(open -> open.payment() == request.payment()
                                    && open.reason().equals("hint_unproven"));
            if (waited.compareTo(longestWait()) > 0
                    && !violations.excuseIf(awaitsOperators, Excuse.REPORT_UNCHECKED)
                    && !violations.excuseIf(
                            waited.compareTo(LONGEST_WAIT_IN_DOUBT) <= 0 && !isPlain(request), Excuse.SLOW_ROUNDS)) {
                violations.add(
                        "P4 a refund waits without a cause "
                                + (request.sends == 0 ? "for its send" : "for its booking"),
                        request.key + " for " + waited);
            }
        }
    }

    private boolean lacksResult(Payout payout) {
        return payout.status == Status.PENDING || (story.isAt(Brand.ADYEN) && !payout.statusIsTold);
    }

    private Duration longestWait() {
        return LONGEST_WAIT.plus(contract.lookup().visibilityDelay());
    }

    private boolean isPlain(Request request) {
        Set<Doubt> doubts = doubts(request.payment());
        doubts.remove(Doubt.DISPUTE);
        return doubts.isEmpty() && !(story.isArchetype() && truth.hasFault());
    }

    private boolean hasCauseToWait(Request request) {
        int payment = request.payment();
        if (truth.isSilentAbout(payment) || truth.workerIsStalled || (truth.isRestored && truth.paused)) {
            return true;
        }
        if (request.sends > 0) {
            return truth.sentFor(request).stream()
                    .noneMatch(payout -> payout.status == Status.PAID && payout.statusIsTold);
        }

        return truth.paused
                || (payment == 0 && !truth.debitEndIsTold)
                || request.awaitsApproval()
                || truth.mayLookDisputed(payment);
    }

    /** Whenever the workers have done all that is due. */
    void idle(Plan plan) {
        if (!plan.unchecked().isEmpty()
                && plan.lookUps().isEmpty()
                && plan.cases().isEmpty()) {
            violations.add(
                    "P3 a report is unchecked, and has neither a look-up nor a case", "payments " + plan.unchecked());
        }
        for (Open open : plan.refunds()) {
            Request request = truth.request(open.key());
            if (isDueWithin(open.dueAt(), AT_ONCE) || !plan.isIn(request, RefundState.READY)) {
                continue;
            }
            if (hasEndedByWebhook(request)) {
                requireLookUp(request, open, plan);
            } else if (sleepsWithoutCause(request, open, plan)
                    && !violations.excuse(knowledge.excuse(request.payment(), plan))) {
                violations.add(
                        "P4 a refund sleeps although its cause is gone: " + open.waitsFor(),
                        request.key + " until " + open.dueAt());
            }
        }
    }

    private boolean isDueWithin(Instant dueAt, Duration time) {
        return dueAt != null && !dueAt.isAfter(truth.now.plus(time));
    }

    /** A failure ends a refund only if no other send of it can have paid, and another amount ends none. */
    private boolean hasEndedByWebhook(Request request) {
        return truth.hasPayout(
                request.payment(),
                own -> own.way == Way.SENT
                        && own.request == request
                        && own.webhookHasArrived
                        && own.revivals == 0
                        && own.cents == request.cents
                        && (own.status == Status.PAID
                                || (own.status == Status.FAILED
                                        && own.refusal == null
                                        && request.sends == 1
                                        && !request.wasUnanswered)));
    }

    private void requireLookUp(Request request, Open open, Plan plan) {
        Excuse excuse = knowledge.excuse(request.payment(), plan);
        Instant allowedAt =
                request.lookedUpAt.plus(contract.timeLimits().polling().getFirst());
        // The unchecked report is this webhook, so it excuses nothing.
        if (plan.lookUps().stream().noneMatch(lookUp -> isDueWithin(lookUp.dueAt(), AT_ONCE))
                && !violations.excuseIf(open.dueAt() != null && !open.dueAt().isAfter(allowedAt), Excuse.JUST_LOOKED_UP)
                && !violations.excuseIf(truth.wasSilentAbout(request.payment()), Excuse.SILENT_PROVIDER)
                && !violations.excuseIf(excuse != Excuse.REPORT_UNCHECKED, excuse)) {
            violations.add("P4 a refund sleeps after the webhook of its end", request.key + " until " + open.dueAt());
        }
    }

    private boolean sleepsWithoutCause(Request request, Open open, Plan plan) {
        List<Request> others = truth.requests(other -> other != request && other.payment() == request.payment());
        return switch (open.waitsFor()) {
            case "held_approval" -> !request.awaitsApproval();
            case "held_disputed", "disputed" -> !truth.mayLookDisputed(request.payment());
            case "not_captured" -> truth.debitEndIsTold && request.sends == 0 && !truth.wasSilent;
            case "other_money_unconfirmed" ->
                request.sends == 0
                        && !hasCauseToWait(request)
                        && others.stream()
                                .noneMatch(other ->
                                        other.wasUnanswered || (other.asker == Asker.OPERATOR && plan.isOpen(other)));
            // No event says that a seller is back.
            case "seller_disconnected" ->
                !truth.everDisconnectedSellers.contains(request.payment()) || !isDueWithin(open.dueAt(), LONGEST_POLL);

            default -> !isDueWithin(open.dueAt(), hasCauseToWait(request) ? LONGEST_POLL : longestWait());
        };
    }

    /** Judges a cancel that was not carried out, and returns whether it should have been. */
    boolean isWronglyRefusedCancel(Request request, Plan plan) {
        if (request.sends == 0
                && plan.isOpen(request)
                && !truth.hasPayout(request.payment(), payout -> payout.request == request)
                && !violations.excuse(knowledge.excuse(request.payment(), plan))
                && !violations.excuseIf(request.hasProposal, Excuse.OPERATORS_AT_WORK)
                && !violations.excuseIf(truth.hasDoubt(request.payment(), Doubt.FALSE_LINE), Excuse.FALSE_INPUT)) {
            violations.add("P6 a refund that was never sent cannot be cancelled", request.key);
            return true;
        }
        return false;
    }

    /** When all work has ended, before the last file. A webhook that only names our refund must have led to its look-up. */
    void beforeFile(Plan plan) {
        for (Payout own :
                truth.payouts(payout -> payout.way == Way.SENT && payout.webhookHasArrived && !payout.statusIsTold)) {
            if (!violations.excuse(knowledge.excuse(own.payment(), plan))) {
                violations.add("P4 a webhook is never followed up", own.id);
            }
        }
    }

    /** Whether the provider itself has told the product how each payout ended, and nothing has misled it or waits for a person. */
    boolean isUpToDate(int payment, Plan plan) {
        return !story.isArchetype()
                && EnumSet.of(Doubt.DISPUTE).containsAll(truth.doubts(payment))
                && truth.payoutsOf(payment, payout -> !payout.statusIsTold).isEmpty()
                && plan.cases().stream().noneMatch(open -> open.payment() == payment);
    }

    void afterFileWithoutNews(List<Integer> upToDate, List<Case> cases) {
        cases.stream()
                .filter(open -> upToDate.contains(open.payment()))
                .forEach(open -> violations.add(
                        "P1 a file that tells nothing new opens a case: " + open.reason(),
                        "payment " + open.payment()));
    }

    /** The product has refused a decision until somebody asks for a look-up. */
    void lookUpIsDemanded(Request request) {
        if (!violations.excuseIf(request.metSilence, Excuse.SILENT_PROVIDER)
                && !violations.excuseIf(truth.isRestored, Excuse.DATA_LOSS)) {
            violations.add("P2 people must ask for a look-up that the product could make", request.key);
        }
    }

    /** The truth's disputes have ended, and nothing that people can do lets this payment be refunded again. */
    void staysDisputed(int payment) {
        violations.addLast("P3 a dispute has ended, and nobody can close it", "payment " + payment);
    }

    void neverRests() {
        violations.addLast("P3 the workers never come to rest", "");
    }

    /** When all cases are closed. Only a payment with one kind of doubt is counted, because doubts can multiply. */
    void atEnd() {
        for (int payment : truth.paymentsInUse()) {
            List<Decision> made = truth.decisions.stream()
                    .filter(decision -> decision.payment() == payment)
                    .toList();
            long refunds = truth.requestsOf(payment).stream()
                    .filter(request -> request.acceptedAt > 0)
                    .count();
            if (made.size() > Math.max(1, refunds)
                    && !violations.excuseIf(story.isArchetype(), Excuse.BARE_CONTRACT)
                    && !violations.excuseIf(!hasOneSimpleDoubt(payment), Excuse.SEVERAL_DOUBTS)) {
                violations.add(
                        "P2 one doubt costs several decisions: "
                                + doubts(payment).iterator().next().word(),
                        made.stream().map(Decision::verb).toList().toString());
            }
        }
    }

    private boolean hasOneSimpleDoubt(int payment) {
        Set<Doubt> doubts = doubts(payment);
        if (doubts.size() != 1 || truth.hasReturn) {
            return false;
        }
        List<Payout> outside = outsideMoney(payment);
        return switch (doubts.iterator().next()) {
            case UNANSWERED_SEND, MISSING_RESULT, UNCOLLECTED -> true;
            // At Adyen, whether the money has left and which debt it paid can be two doubts.
            case OTHER_MONEY ->
                outside.size() == 1
                        && !story.isAt(Brand.ADYEN)
                        && truth.requestsOf(payment).size() == 1
                        && truth.asked(payment, any -> true) + outside.getFirst().cents <= Truth.CAPTURED;
            default -> false;
        };
    }
}
