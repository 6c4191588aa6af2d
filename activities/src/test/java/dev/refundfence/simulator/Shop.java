package dev.refundfence.simulator;

import static dev.refundfence.simulator.Truth.euros;

import dev.refundfence.simulator.Product.Acceptance;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Request;
import java.util.List;

/** The callers. The shop has one live request for each debt, and knows only what the product tells it. */
final class Shop {

    private final Truth truth;
    private final Product product;
    private final Judge judge;
    private boolean registered;

    Shop(Truth truth, Product product, Judge judge) {
        this.truth = truth;
        this.product = product;
        this.judge = judge;
    }

    /** Done as late as possible, so that the provider can report things before. */
    void register() {
        registered = registered || product.register(Asker.SHOP, StripeApi.INTENT);
    }

    boolean misstateCurrency() {
        if (registered || truth.currencyMisstated) {
            return false;
        }
        truth.currencyMisstated = true;
        return truth.fault("The shop takes the payment's euros for krónur.");
    }

    boolean ask(Move move) {
        int debt = move.which() % Truth.SHOP_DEBTS;
        if (!truth.requests(request -> request.debt == debt).isEmpty()) {
            listen();
        }
        if (!truth.requests(request -> request.debt == debt && !request.heard.isUnpaid() && request.asker == Asker.SHOP)
                .isEmpty()) {
            return false;
        }
        Request request = truth.request(Asker.SHOP, debt, move.cents());
        truth.say("The shop asks for %s for debt %d as %s.".formatted(move.how(), debt, request.key));
        return submit(request);
    }

    /** An operator's request, or a stranger's, is for a debt of its own. */
    boolean askAs(Asker asker, Move move) {
        if (!truth.requests(request -> request.asker == asker).isEmpty()
                || (asker == Asker.STRANGER && !(registered && product.register(asker, StripeApi.CHARGE)))) {
            return false;
        }
        Request request = truth.request(asker, Truth.SHOP_DEBTS + asker.ordinal(), move.cents());
        String asks = " asks for " + move.how() + " as " + request.key + ".";
        if (asker == Asker.STRANGER) {
            truth.fault("Another caller registers the payment by its charge id, and" + asks);
        } else {
            truth.say("An operator" + asks);
        }
        return submit(request);
    }

    /** An operator asks for a new refund in place of one that has failed. The shop does not know, and may ask again too. */
    Request replace(Request failed) {
        Request request = truth.request(Asker.OPERATOR, failed.debt, failed.cents);
        truth.fault("An operator asks for " + request.key + " in place of " + failed.key + ".");
        submit(request);
        return request;
    }

    /** Repeats each debt's last request under the same key, if it was refused and the debt is still open. */
    void repeatRefused() {
        for (Request refused : truth.requests(request -> request.asker == Asker.SHOP && request.acceptedAt == 0)) {
            List<Request> ofDebt = truth.requests(request -> request.debt == refused.debt);
            if (ofDebt.getLast() == refused && ofDebt.stream().allMatch(request -> request.heard.isUnpaid())) {
                truth.say("The shop repeats " + refused.key + ".");
                submit(refused);
                judge.repeated(refused);
            }
        }
    }

    private boolean submit(Request request) {
        register();
        if (!truth.requests(other -> other.acceptedAt > 0).isEmpty()) {
            listen();
        }
        request.needsApproval = request.asker == Asker.OPERATOR || request.cents + unapprovedCents() > Truth.THRESHOLD;
        Acceptance answer = product.ask(request, request.asker == Asker.OPERATOR ? Desk.FIRST : null);
        if (answer == Acceptance.ACCEPTED) {
            request.heard = Heard.ACCEPTED;
            request.acceptedAt = truth.lines.size();
            return true;
        }
        request.didNotFit |= truth.requests(other -> !other.heard.isUnpaid() && !other.awaitsApproval()).stream()
                                .mapToLong(other -> other.cents)
                                .sum()
                        + request.cents
                > Truth.CAPTURED;
        truth.say("  It is refused" + (answer == Acceptance.REFUSED ? "." : " for the daily limit."));
        if (answer == Acceptance.OVER_DAILY_LIMIT) {
            judge.overDailyLimit(request);
        }
        return true;
    }

    private long unapprovedCents() {
        return truth
                .requests(other ->
                        !other.needsApproval && (other.heard == Heard.ACCEPTED || other.heard == Heard.SUCCEEDED))
                .stream()
                .mapToLong(other -> other.cents)
                .sum();
    }

    boolean cancel(Move move) {
        Request request = move.pick(truth.requests(any -> any.asker == Asker.SHOP && any.heard == Heard.ACCEPTED));
        if (request == null || !product.cancel(request)) {
            return false;
        }
        request.heard = Heard.CANCELLED;
        return truth.say("The shop cancels " + request.key + ".");
    }

    /** Receives the events that are waiting. It is done only when somebody needs to know, because it is slow. */
    void listen() {
        for (Product.Event event : product.events()) {
            Request request = truth.request(event.key());
            if (request.acceptedAt > 0) {
                request.heard = event.heard();
                request.heardCents = event.cents();
                String amount = event.heard() == Heard.SUCCEEDED ? ": " + euros(event.cents()) : "";
                truth.say("  (" + request.key + " " + event.heard().words + amount + ".)");
            }
        }
    }
}
