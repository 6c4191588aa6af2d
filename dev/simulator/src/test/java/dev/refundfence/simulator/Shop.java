package dev.refundfence.simulator;

import static dev.refundfence.simulator.Truth.euros;

import dev.refundfence.simulator.Product.Acceptance;
import dev.refundfence.simulator.Product.Cancellation;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Doubt;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Request;
import java.util.List;

/** The callers. The shop has one live request for each debt, and knows only what the product tells it. */
final class Shop {

    private final Truth truth;
    private final Product product;
    private final MoneyJudge judge;
    private final Registrar registrar;
    private final ProgressJudge progress;

    Shop(Truth truth, Product product, Registrar registrar, MoneyJudge judge, ProgressJudge progress) {
        this.progress = progress;
        this.registrar = registrar;
        this.truth = truth;
        this.product = product;
        this.judge = judge;
    }

    boolean turnToOtherPayment() {
        if (truth.mistake != null) {
            return false;
        }
        truth.payment = (truth.payment + 1) % Truth.PAYMENTS;
        return truth.say("The next moves are about payment " + truth.payment + ".");
    }

    boolean misstateCurrency() {
        if (registrar.hasRegistered() || truth.currencyMisstated) {
            return false;
        }
        truth.currencyMisstated = true;
        truth.doubtAllPayments(Doubt.FALSE_INPUT);
        return truth.fault("The shop takes the payment's euros for krónur.");
    }

    /** The shop begins or ends a check of its own. */
    boolean mark(Move move) {
        boolean disputed = move.how().equals("set");
        if (disputed == truth.marked.contains(truth.payment)) {
            return false;
        }
        setMark(truth.payment, disputed);
        return truth.fault("The shop " + (disputed ? "marks the payment as disputed." : "clears its mark."));
    }

    void clearMarks() {
        List.copyOf(truth.marked).forEach(payment -> setMark(payment, false));
    }

    private void setMark(int payment, boolean disputed) {
        registrar.register(payment);
        truth.wasHeldUp = true;
        if (disputed) {
            truth.marked.add(payment);
        } else {
            truth.marked.remove(payment);
        }
        product.markDisputed(payment, disputed);
    }

    boolean ask(Move move) {
        return askFor(truth.debt(move.which() % Truth.SHOP_DEBTS), move.cents());
    }

    boolean askFor(int debt, long cents) {
        return !isAskedFor(debt) && submit(newRequest(debt, cents));
    }

    /** The shop reads the payment's balance, and names that in its request. */
    boolean askAsSeen(Move move) {
        int debt = truth.debt(move.which() % Truth.SHOP_DEBTS);
        return !isAskedFor(debt) && submitAsSeen(newRequest(debt, move.cents()));
    }

    boolean askForAll(Move move) {
        int debt = truth.debt(Truth.REST_DEBT);
        if (isAskedFor(debt)) {
            return false;
        }
        Request request = truth.request(Asker.SHOP, debt, Truth.CAPTURED);
        request.isForAll = true;
        truth.say("The shop asks for all that is left as " + request.key + ".");
        return move.how().equals("seen") ? submitAsSeen(request) : submit(request);
    }

    /**
     * A clerk repeats a request under a new key, from the page with the old balance. A seen balance is a sum (docs/explanation/limits.md),
     * so this is played only while nothing has come back to the payment.
     */
    boolean clickAgain(Move move) {
        listen();
        Request first = move.pick(truth.requests(request -> request.seenCents != null
                && request.acceptedAt > 0
                && request.seenCents > 0
                && !truth.hasPayout(request.payment(), payout -> !payout.isLive())
                && truth.requestsOf(request.payment()).stream()
                        .noneMatch(other ->
                                other.firstClick == request || (other.acceptedAt > 0 && other.heard.isUnpaid()))));

        if (first == null) {
            return false;
        }
        Request second = truth.request(Asker.SHOP, first.debt, first.cents);
        second.isForAll = first.isForAll;
        second.seenCents = first.seenCents;
        second.firstClick = first;
        truth.say("A clerk clicks again, and repeats %s as %s.".formatted(first.key, second.key));
        return submit(second);
    }

    private boolean isAskedFor(int debt) {
        if (!truth.requests(request -> request.debt == debt).isEmpty()) {
            listen();
        }
        return !truth.requests(
                        request -> request.debt == debt && !request.heard.isUnpaid() && request.asker == Asker.SHOP)
                .isEmpty();
    }

    private Request newRequest(int debt, long cents) {
        Request request = truth.request(Asker.SHOP, debt, cents);
        truth.say("The shop asks for %s for debt %d as %s.".formatted(euros(cents), debt, request.key));
        return request;
    }

    private boolean submitAsSeen(Request request) {
        registrar.register(request.payment());
        request.seenCents = product.refundable(request.payment()).orElseThrow();
        truth.say("  It has seen a balance of " + euros(request.seenCents) + ".");
        return submit(request);
    }

    /** An operator's request, or a stranger's, is for a debt of its own. */
    boolean askAs(Asker asker, Move move) {
        if (!truth.requests(request -> request.asker == asker).isEmpty()
                || (asker == Asker.STRANGER && !strangerRegisters())) {
            return false;
        }
        Request request = truth.request(asker, truth.debt(Truth.SHOP_DEBTS + asker.ordinal()), move.cents());
        String asks = " asks for " + move.how() + " as " + request.key + ".";
        if (asker == Asker.STRANGER) {
            truth.doubt(truth.payment, Doubt.FALSE_INPUT);
            truth.fault("Another caller registers the payment by its charge id, and" + asks);
        } else {
            truth.say("An operator" + asks);
        }
        return submit(request);
    }

    /** While the shop has registered the wrong id, the right one is free for anybody. */
    private boolean strangerRegisters() {
        String id = product.api.otherFormOfId(truth.payment);
        return registrar.isRegistered(truth.payment)
                && truth.mistake == null
                && product.register(
                                Asker.STRANGER, new Product.Registration(truth.payment, id, Truth.CAPTURED, List.of()))
                        == null;
    }

    /** An operator asks for a new refund in place of one that has failed. The shop does not know, and may ask again too. */
    Request replace(Request failed) {
        Request request = truth.request(Asker.OPERATOR, failed.debt, failed.cents);
        truth.doubt(failed.payment(), Doubt.OPERATORS_ACT);
        truth.fault("An operator asks for " + request.key + " in place of " + failed.key + ".");
        submit(request);
        return request;
    }

    /** Repeats each debt's last request under the same key, if it was refused and the debt is still open. */
    void repeatRefused() {
        for (Request refused : truth.requests(
                request -> request.asker == Asker.SHOP && request.heard == Heard.REFUSED && !request.isLine)) {
            List<Request> ofDebt = truth.requests(request -> request.debt == refused.debt);
            if (ofDebt.getLast() == refused && ofDebt.stream().allMatch(request -> request.heard.isUnpaid())) {
                truth.say("The shop repeats " + refused.key + ".");
                submit(refused);
                judge.repeated(refused);
            }
        }
    }

    boolean submit(Request request) {
        int payment = request.payment();
        truth.hasTrouble |= !truth.payoutsOf(payment, old -> old.oldKey != null && !old.isHistory)
                .isEmpty();
        if (!truth.requests(other -> other.acceptedAt > 0).isEmpty()) {
            listen();
        }
        long unapproved = unapproved(payment);
        Long balance =
                request.seenCents == null ? null : product.refundable(payment).orElseThrow();
        Acceptance answer = registrar.ask(request);
        if (request.isForAll && answer == Acceptance.ACCEPTED) {
            request.cents = product.centsOf(request);
            truth.say("  That is " + euros(request.cents) + ".");
        }
        request.needsApproval = request.asker == Asker.OPERATOR || request.cents + unapproved > Truth.THRESHOLD;

        if (answer == Acceptance.ACCEPTED) {
            request.heard = Heard.ACCEPTED;
            truth.calls.add(new Truth.Call(request, false));
            request.acceptedAt = truth.lines.size();
            judge.accepted(request, product.plan());
            return true;
        }
        if (answer == Acceptance.BALANCE_CHANGED) {
            truth.say("  It is refused, because the balance has changed.");
            judge.refusedForItsBalance(request, balance);
            request.heard = Heard.REFUSED;
            request.didNotFit = true;
            return true;
        }
        request.heard = Heard.REFUSED;
        request.wasRefused = true;
        request.isOverDailyLimit = answer == Acceptance.OVER_DAILY_LIMIT;
        request.didNotFit |= truth.asked(payment, other -> !other.heard.isUnpaid() && !other.awaitsApproval())
                        + request.cents
                        + truth.gone(payment, old -> old.oldKey != null && old.request == null)
                > judge.knownCapture(payment);
        truth.say("  It is refused" + (answer == Acceptance.OVER_DAILY_LIMIT ? " for the daily limit." : "."));
        if (answer != Acceptance.OVER_DAILY_LIMIT && !request.wasTooLarge) {
            judge.refused(request, product.plan());
        }
        if (answer == Acceptance.TOO_LARGE && !request.wasTooLarge) {
            judge.requireUnpaid(request);
            request.wasTooLarge = true;
            judge.tooLarge(request);
        }
        if (answer == Acceptance.OVER_DAILY_LIMIT) {
            judge.overDailyLimit(request);
        }
        return true;
    }

    boolean needsApproval(Asker asker, int payment, long cents) {
        return asker == Asker.OPERATOR || cents + unapproved(payment) > Truth.THRESHOLD;
    }

    /** After a restore, the product may not know of all earlier refunds yet. */
    private long unapproved(int payment) {
        return truth.isRestored ? 0 : truth.asked(payment, Shop::isUnapproved);
    }

    private static boolean isUnapproved(Request request) {
        return !request.needsApproval && (request.heard == Heard.ACCEPTED || request.heard == Heard.SUCCEEDED);
    }

    boolean cancel(Move move) {
        Request request = move.pick(truth.requests(Shop::isCancellable));
        return request != null && cancel(request);
    }

    private static boolean isCancellable(Request request) {
        return request.asker == Asker.SHOP
                && request.heard == Heard.ACCEPTED
                && !request.cancelIsRemembered
                && !request.isLost;
    }

    private boolean cancel(Request request) {
        Cancellation answer = product.cancel(request);
        if (answer == Cancellation.CANCELLED) {
            request.heard = Heard.CANCELLED;
            truth.calls.add(new Truth.Call(request, true));
            return truth.say("The shop cancels " + request.key + ".");
        }

        // The move counts if it has broken an invariant, so that the story's text has it.
        return progress.isWronglyRefusedCancel(request, product.plan());
    }

    /** Receives the events that are waiting. It is done only when somebody needs to know, because it is slow. */
    void listen() {
        for (Product.Event event : product.events()) {
            Request request = truth.request(event.key());
            if (request.acceptedAt > 0) {
                request.heard = event.heard();
                request.heardCents = event.cents();
                request.events.add(event.heard());

                String amount = event.heard() == Heard.SUCCEEDED ? ": " + euros(event.cents()) : "";
                truth.say("  (" + request.key + " " + event.heard().words + amount + ".)");
                if (event.heard() == Heard.FAILED) {
                    judge.reportedAsFailed(request);
                }
            }
        }
    }
}
