package dev.refundfence.simulator;

import static dev.refundfence.simulator.Truth.euros;

import dev.refundfence.simulator.Product.Acceptance;
import dev.refundfence.simulator.Product.Cancellation;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Request;
import java.util.List;
import java.util.stream.IntStream;

/** The callers. The shop has one live request for each item, and knows only what the product tells it. */
final class Shop {

    private final Truth truth;
    private final Product product;
    private final Checker checker;
    private final Registrar registrar;

    Shop(Truth truth, Product product, Registrar registrar, Checker checker) {
        this.registrar = registrar;
        this.truth = truth;
        this.product = product;
        this.checker = checker;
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
        IntStream.range(0, Truth.PAYMENTS)
                .forEach(payment -> truth.events(payment).add("wrong registration"));
        truth.hasUnverifiableRegistration = true;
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
        truth.interventions.add(payment);
        if (disputed) {
            truth.marked.add(payment);
        } else {
            truth.marked.remove(payment);
        }
        product.markDisputed(payment, disputed);
    }

    boolean ask(Move move) {
        return askFor(truth.item(move.which() % Truth.SHOP_ITEMS), move.cents());
    }

    /** The shop cancels a slow request, and the cancel arrives first. */
    boolean cancelBeforeRequest(Move move) {
        int item = truth.item(move.which() % Truth.SHOP_ITEMS);
        if (isAskedFor(item)) {
            return false;
        }
        Request request = newRequest(item, move.cents());
        truth.say("  Its cancel overtakes it.");
        // Whatever the response, the shop no longer wants the refund.
        product.cancel(request);
        request.isWithdrawn = true;
        truth.calls.add(new Truth.Call(request, true));
        return submit(request);
    }

    boolean askFor(int item, long cents) {
        return !isAskedFor(item) && submit(newRequest(item, cents));
    }

    /** The shop reads the payment's balance, and names that in its request. */
    boolean askAsSeen(Move move) {
        int item = truth.item(move.which() % Truth.SHOP_ITEMS);
        return !isAskedFor(item) && !looksRefunded(item) && submitAsSeen(newRequest(item, move.cents()));
    }

    boolean askForAll(Move move) {
        int item = truth.item(Truth.REST_ITEM);
        if (isAskedFor(item)) {
            return false;
        }
        Request request = truth.request(Asker.SHOP, item, Truth.CAPTURED);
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
        Request second = truth.request(Asker.SHOP, first.item, first.cents);
        second.isForAll = first.isForAll;
        second.seenCents = first.seenCents;
        second.firstClick = first;
        truth.say("A clerk clicks again, and repeats %s as %s.".formatted(first.key, second.key));
        return submit(second);
    }

    private boolean isAskedFor(int item) {
        listen();
        return !truth.requests(
                        request -> request.item == item && !request.heard.isUnpaid() && request.asker == Asker.SHOP)
                .isEmpty();
    }

    /** Whether a person who reads the payment's page finds that the item is refunded, or that a refund for it is under way. */
    private boolean looksRefunded(int item) {
        listen();
        return !truth.payouts(payout -> payout.item == item && payout.toldAt > 0 && payout.mayCount())
                        .isEmpty()
                || !truth.requests(request -> request.item == item && !request.heard.isUnpaid())
                        .isEmpty();
    }

    private Request newRequest(int item, long cents) {
        Request request = truth.request(Asker.SHOP, item, cents);
        truth.say("The shop asks for %s for item %d as %s.".formatted(euros(cents), item, request.key));
        return request;
    }

    private boolean submitAsSeen(Request request) {
        registrar.register(request.payment());
        request.seenCents = product.refundable(request.payment()).orElseThrow();
        truth.say("  It has seen a balance of " + euros(request.seenCents) + ".");
        return submit(request);
    }

    /** Another caller claims the payment, and requests a refund for an item of its own. */
    boolean askAsStranger(Move move) {
        if (!truth.requests(request -> request.asker == Asker.STRANGER).isEmpty() || !strangerRegisters()) {
            return false;
        }
        Request request = truth.request(Asker.STRANGER, truth.item(Truth.STRANGER_ITEM), move.cents());
        truth.falseStatements.add(truth.payment);
        truth.fault("Another caller registers the payment by its charge id, and requests %s as %s."
                .formatted(move.how(), request.key));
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

    /** An operator reads the payment's page, and requests a refund. The shop does not know. Null if the page shows the item as refunded. */
    Request askAtDesk(int item, long cents) {
        return looksRefunded(item) ? null : submitAtDesk(item, cents, null);
    }

    /** The desk's form sends the balance that its page showed. */
    Request submitAtDesk(int item, long cents, Request madeFrom) {
        Request request = truth.request(Asker.OPERATOR, item, cents);
        request.madeFrom = madeFrom;
        truth.say("An operator requests %s for item %d as %s.".formatted(euros(cents), item, request.key));
        submitAsSeen(request);
        return request;
    }

    /** Repeats each item's last request under the same key, if it was rejected and the item is still owed. Returns whether there were any. */
    boolean repeatRejected() {
        listen();
        List<Request> rejected = truth.requests(request -> request.asker == Asker.SHOP
                && request.heard == Heard.REJECTED
                && !request.isLine
                && !request.isWithdrawn
                && !truth.isWithdrawn(request.key)
                && request.seenCents == null);
        for (Request request : rejected) {
            List<Request> ofItem = truth.requests(other -> other.item == request.item);
            if (ofItem.getLast() == request && ofItem.stream().allMatch(other -> other.heard.isUnpaid())) {
                truth.say("The shop repeats " + request.key + ".");
                submit(request);
                if (request.acceptedAt == 0 && request.mayBeRepeated) {
                    checker.rejected(request);
                }
            }
        }
        return !rejected.isEmpty();
    }

    boolean submit(Request request) {
        listen();
        long unapproved = unapproved(request.payment());
        Acceptance answer = registrar.ask(request);
        if (answer != Acceptance.ACCEPTED) {
            request.heard = Heard.REJECTED;
            truth.say("  It is rejected: " + answer + ".");
            if (answer == Acceptance.TOO_LARGE && !request.wasTooLarge) {
                request.wasTooLarge = true;
                checker.rejected(request);
            }
            request.mayBeRepeated = answer == Acceptance.REJECTED;
            return true;
        }
        request.heard = Heard.ACCEPTED;
        request.acceptedAt = truth.lines.size();
        truth.calls.add(new Truth.Call(request, false));
        if (request.isForAll) {
            request.cents = product.centsOf(request);
            truth.say("  That is " + euros(request.cents) + ".");
            checker.allIsResolved(request.payment(), request.cents);
        }
        request.needsApproval = request.asker == Asker.OPERATOR || request.cents + unapproved > Truth.THRESHOLD;
        listen();
        checker.accepted(request);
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
        listen();
        Request request = move.pick(truth.requests(Shop::isCancellable));
        return request != null && cancel(request);
    }

    private static boolean isCancellable(Request request) {
        return request.asker == Asker.SHOP
                && request.heard == Heard.ACCEPTED
                && !request.isWithdrawn
                && !request.isLost;
    }

    private boolean cancel(Request request) {
        if (product.cancel(request) != Cancellation.CANCELLED) {
            checker.cancelRejected(request);
            return truth.say("The shop is too late to cancel " + request.key + ".");
        }
        truth.calls.add(new Truth.Call(request, true));
        truth.say("The shop cancels " + request.key + ".");
        return cancelled(request);
    }

    boolean cancelled(Request request) {
        request.heard = Heard.CANCELLED;
        request.isWithdrawn = true;
        if (request.isLine) {
            truth.withdrawnKeys.add(Truth.firstKey(request.key));
        }
        checker.cancelled(request);
        return true;
    }

    /** Receives the events that are waiting. */
    void listen() {
        for (Product.Event event : product.events()) {
            // A withdrawn line that its batch still submits is stored as cancelled at once.
            if (event.heard() == Heard.CANCELLED
                    && truth.isWithdrawn(event.key())
                    && truth.requests(known -> known.key.equals(event.key())).isEmpty()) {
                continue;
            }
            Request request = truth.request(event.key());
            if (request.acceptedAt > 0) {
                request.heard = event.heard();
                request.heardCents = event.cents();
                request.events.add(event.heard());
                if (event.heard() == Heard.CANCELLED
                        && (request.isOfCancelledBatch || truth.isWithdrawn(request.key))) {
                    request.isWithdrawn = true;
                    checker.cancelled(request);
                }

                String amount = event.heard() == Heard.SUCCEEDED ? ": " + euros(event.cents()) : "";
                truth.say("  (" + request.key + " " + event.heard().words + amount + ".)");
            }
        }
    }
}
