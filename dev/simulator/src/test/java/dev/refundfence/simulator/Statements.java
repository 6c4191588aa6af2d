package dev.refundfence.simulator;

import static dev.refundfence.simulator.Truth.euros;

import dev.refundfence.engine.situation.rules.Action;
import dev.refundfence.engine.situation.rules.MoneyStatus;
import dev.refundfence.engine.situation.rules.NextStep;
import dev.refundfence.engine.situation.rules.OfferedDecision;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.simulator.Desk.Case;
import dev.refundfence.simulator.Desk.Verb;
import dev.refundfence.simulator.Product.Movement;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Status;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks after every step what the product tells people: the customer's text, the next step, the offers to pay, and the list of money
 * movements. The product is blamed only for what the {@link Truth} says that it was told, or has sent itself.
 */
final class Statements {

    /** These leave open whether the customer has the money, but say that this refund has not paid it. */
    private static final Set<MoneyStatus> DID_NOT_GO_THROUGH = EnumSet.of(
            MoneyStatus.ENDED_AND_DISPUTED,
            MoneyStatus.MAYBE_PAID_OTHERWISE,
            MoneyStatus.REPLACED,
            MoneyStatus.PARTLY_REPLACED,
            MoneyStatus.HANDLED,
            MoneyStatus.REFUNDED_ANEW);

    private final Truth truth;
    private final Product product;
    private final Desk desk;
    private final Checker checker;
    private final Violations violations;

    private Map<Request, Situation> situations = Map.of();
    private List<Movement> movements = List.of();

    private long commits;
    private boolean wasRestored;

    Statements(Truth truth, Product product, Desk desk, Checker checker, Violations violations) {
        this.truth = truth;
        this.product = product;
        this.desk = desk;
        this.checker = checker;
        this.violations = violations;
    }

    /** The truth can change without a commit, as when a hanging send arrives, so the last statements are checked again. */
    void check() {
        if (commits != product.commits()) {
            commits = product.commits();
            situations = product.situations(truth.requests);
            situations.forEach(this::requireOfferedStep);
            requireStepsInInbox();
            requireMovementsAddUp();
        }
        situations.forEach(this::requireTrueText);
        situations.forEach(this::requireNoSecondPayment);
    }

    private void requireTrueText(Request request, Situation told) {
        MoneyStatus status = told.status();
        long cents = told.amount().minor();
        if (status.received() == MoneyStatus.Received.NO || DID_NOT_GO_THROUGH.contains(status)) {
            boolean isPaid = hasOwn(request, own -> Checker.knownCents(own) > 0);
            require(request, !isPaid, "a paid refund is shown as " + status);
        }
        boolean isTrue = switch (status) {
            case REFUNDED, REFUNDED_EARLIER, REPORTED_PAID, TRANSFERRED -> seemsPaid(request, cents);
            case REFUNDED_ANEW -> seemsPaid(truth.request(told.replacedBy()), cents);
            case PENDING, AWAITING_BANK_DETAILS, IN_REVIEW_PENDING ->
                mayCount(request, own -> own.request == request) > 0;
            case ALREADY_PAID, CHARGED_BACK ->
                mayCount(request, other -> !other.isOpenDispute())
                        >= Math.min(cents, truth.captured[request.payment()]);
            case PARTLY_PAID -> mayCount(request, any -> true) > 0;
            default ->
                request.inKronur
                        || request.heard == Truth.Heard.REJECTED
                        || cents == request.cents
                        || truth.hasPayout(request.payment(), own -> own.request == request && own.cents == cents);
        };
        require(request, isTrue, "the customer's text is false: " + status);
    }

    /** A file's line cannot show that a returned refund was paid after all, because it may be about the first payout. */
    private boolean hasOwn(Request request, Predicate<Payout> isKnown) {
        return truth.gone(isKnown.and(own -> own.request == request && (own.revivals == 0 || own.statusIsTold))) > 0;
    }

    /** Whether that amount was paid for the request, or the shop or operators say so, and the product has not heard that it came back. */
    private boolean seemsPaid(Request request, long cents) {
        boolean canLookUp = !product.scenario.contract().lookup().ways().isEmpty();
        Predicate<Payout> wasPaid = payout -> payout.status == Status.PAID
                || payout.cameBack
                || (payout.declaredAt > 0 && !(payout.statusIsTold && canLookUp))
                || (payout.status == Status.PENDING && request.closedByHand);
        return mayCount(request, wasPaid.and(own -> own.request == request && own.cents == cents)) > 0;
    }

    private long mayCount(Request request, Predicate<Payout> which) {
        return truth.payoutsOf(request.payment(), which.and(Payout::mayCount)).stream()
                .mapToLong(payout -> payout.cents)
                .sum();
    }

    /** Only operators can find out whether an unanswered send has paid, so they may be offered to pay after one. */
    private void requireNoSecondPayment(Request request, Situation told) {
        List<Resolution> paying = told.decisions().stream()
                .filter(OfferedDecision::pays)
                .map(OfferedDecision::resolution)
                // A restore can lose which refund a payout was for, and the product must then ask.
                .filter(resolution -> !truth.isRestored || resolution != Resolution.BOTH_OWED)
                .toList();
        boolean offersRefund = told.offers(Action.NEW_REFUND);
        if (paying.isEmpty() && !offersRefund) {
            return;
        }
        String offer = offersRefund ? told.next().name() : paying.getFirst().name();
        require(request, !hasOwn(request, Payout::isKnown), "a paid refund offers " + offer);
        // The product does not know items. So it may ask whether both are owed, and it stops a resend by itself.
        // Operators can also take "already paid" back, and so tell it that the other money was for something else.
        boolean isTakenBack =
                told.status() == MoneyStatus.FAILED && request.events.contains(Truth.Heard.PAID_ANOTHER_WAY);
        if (!isTakenBack && (offersRefund || paying.contains(Resolution.PAID_ANOTHER_WAY))) {
            checker.paymentIsOffered(
                    request, offersRefund ? told.owed().minor() : request.cents, offersRefund ? offer : "TRANSFER");
        }
    }

    private void requireOfferedStep(Request request, Situation told) {
        NextStep next = told.next();
        boolean isOffered = switch (next) {
            case DECIDE, DECIDE_AGAIN, DECIDE_LATER, RECORD_AS_REFUNDED, RECORD_AS_PAID_OUT ->
                told.decisions().stream().anyMatch(OfferedDecision::isAnswer);
            case SETTLE_PAYOUT, CONFIRM_OTHER_MONEY -> paymentOffers(request, Verb.CONFIRM);
            case RESOLVE_CASE -> paymentOffers(request, Verb.CONFIRM, Verb.DISMISS, Verb.ACCEPT);
            case CHECK_OTHER_MONEY, NOTHING_LEFT -> told.offers(Action.MARK_HANDLED) || request.isLine;
            case AWAIT_DISPUTE -> told.review().disputed() || told.cause() == null;
            // After a wrong currency, operators must enter the amount themselves.
            case REFUND_ANEW, REFUND_AFTER_RETURN, REFUND_AFTER_DISPUTE, REFUND_DIFFERENCE, REFUND_REST ->
                (told.owed().minor() > 0 || request.inKronur)
                        && (told.review().disputed() || told.owed().minor() <= desk.refundable(request.payment()));
            case APPROVE_REFUND, APPROVE_DECISION -> told.review().proposal() != null;
            case RESUME_SENDS -> truth.paused;
            // Every simulated provider is configured.
            case CONFIGURE_PROVIDER -> false;
            default -> true;
        };
        if (!isOffered || (next.action() != null && !told.offers(next.action()))) {
            violations.inAnyTier("the next step is not offered: " + next, request.key);
        }
    }

    private boolean paymentOffers(Request request, Verb... verbs) {
        return !Collections.disjoint(desk.open(request.payment()).offers(), List.of(verbs));
    }

    private void requireStepsInInbox() {
        List<Case> inbox = desk.inbox();
        situations.forEach((request, told) -> {
            List<Case> own = inbox.stream()
                    .filter(entry -> request.key.equals(entry.key()))
                    .toList();
            if (!own.isEmpty() && told.next() == NextStep.NONE) {
                violations.inAnyTier("a refund in the inbox has no step: " + told.status(), request.key);
            }
            // Two different cases of one refund are two things.
            long things = own.stream()
                    .filter(Case::isCase)
                    .map(Case::reason)
                    .distinct()
                    .count();
            if (own.size() > Math.max(1, things)) {
                violations.inAnyTier("a refund is in the inbox twice", own.toString());
            }
        });
    }

    private void requireMovementsAddUp() {
        List<Movement> before = wasRestored == truth.isRestored ? movements : List.of();
        wasRestored = truth.isRestored;
        movements = product.movements();
        if (!movements.containsAll(before)) {
            violations.inAnyTier("a movement has changed or vanished", before + " became " + movements);
        }
        product.unlistedCents()
                .forEach(cents -> violations.inAnyTier("the movements differ from the confirmed money", euros(cents)));
    }

    /** A statement about a refund's own money must be true in every tier, unless somebody has misled the product. */
    private void require(Request request, boolean holds, String otherwise) {
        if (!holds
                && !violations.exemptIf(truth.falseStatements.contains(request.payment()), Exemption.TIER_3)
                && !violations.exemptIf(truth.hasUnverifiableRegistration, Exemption.UNVERIFIABLE_REGISTRATION)) {
            violations.inAnyTier(otherwise, request.key);
        }
    }
}
