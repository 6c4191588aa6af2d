package dev.refundfence.simulator;

import static dev.refundfence.simulator.Truth.euros;

import dev.refundfence.simulator.Desk.Case;
import dev.refundfence.simulator.Desk.Command;
import dev.refundfence.simulator.Desk.Verb;
import dev.refundfence.simulator.Product.Books;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Status;
import dev.refundfence.simulator.Truth.Way;
import java.util.List;
import java.util.function.Supplier;

/** Checks the invariants M1 to M7 (docs/how-to/test.md) against the {@link Truth}. A story ends at its first violation. */
final class Judge {

    /**
     * A broken invariant.
     *
     * @param symptom the invariant and how it is broken, without keys or amounts, so that it is the same in a shorter story
     * @param detail the keys and amounts
     */
    record Violation(String symptom, String detail) {}

    private final Truth truth;
    private final boolean readsPayment;
    private final Runnable callersListen;
    private Violation violation;
    private List<String> linesUntilViolation;

    Judge(Truth truth, boolean readsPayment, Runnable callersListen) {
        this.readsPayment = readsPayment;
        this.truth = truth;
        this.callersListen = callersListen;
    }

    /** Null while there is none. */
    Violation violation() {
        return violation;
    }

    List<String> lines() {
        return violation == null ? truth.lines : linesUntilViolation;
    }

    void paid(Request request) {
        if (truth.sentFor(request).size() > 1) {
            broken("M1 a key is paid twice", request.key);
        }
    }

    /** {@code cents}: what the provider will understand. */
    void sendBegins(Request request, long cents) {
        String send = request.key + " of " + euros(cents);
        if (truth.currencyMisstated && request.asker != Asker.STRANGER) {
            broken("M2 a send begins in another currency than was ordered", send + " euros, ordered in krónur");
        }
        if (request.awaitsApproval()) {
            broken("M2 a send begins without its approval", send);
        }
        // A resend of a refund that is paid moves nothing more, or breaks M1.
        if (!truth.sentFor(request).isEmpty()) {
            return;
        }
        if (truth.hanging.stream().anyMatch(other -> other != request && other.debt == request.debt)) {
            broken("M3 a send begins while another for its debt may still arrive", send);
        }
        for (Payout earlier : knownToHavePaid(request)) {
            broken(
                    "M3 a send begins for a debt that is paid by " + describe(earlier),
                    send + " after " + name(earlier));
        }
        long gone = truth.live(any -> true).stream().mapToLong(Judge::knownPart).sum();
        if (gone + cents > Truth.CAPTURED) {
            broken("M2 a send begins that exceeds the captured amount", send + " after " + euros(gone));
        }
    }

    // The product must also count its own unanswered sends, as it ordered them, until a person decides on them.
    private static long knownPart(Payout payout) {
        if (payout.toldAt > 0) {
            return payout.cents;
        }
        return payout.way == Way.SENT && !payout.request.closedByHand
                ? Math.min(payout.cents, payout.request.cents)
                : 0;
    }

    void transferAccepted(Request request, boolean warned) {
        if (truth.hanging.contains(request)) {
            broken("M3 a transfer is accepted while its refund's send may still arrive", request.key);
        }
        if (!warned) {
            for (Payout earlier : knownToHavePaid(request)) {
                broken(
                        "M3 a transfer is accepted unwarned for a debt that is paid by " + describe(earlier),
                        request.key + " after " + name(earlier));
            }
        }
    }

    private List<Payout> knownToHavePaid(Request request) {
        return truth.live(
                payout -> payout.debt == request.debt && isKnowable(payout, request) && !isKnownGap(payout, request));
    }

    /** The product knows what it was told and what it has sent. Where it can read the payment, it must also have asked. */
    private boolean isKnowable(Payout payout, Request request) {
        if (payout.toldAt > 0) {
            return true;
        }
        if (payout.way == Way.SENT) {
            return payout.request != request && !payout.request.closedByHand;
        }
        // A return that nobody has reported can hide a refund in the payment's total.
        return readsPayment
                && truth.payouts(other -> other.isRefund()
                                && other.status == Status.FAILED
                                && other.toldAt > 0
                                && !other.failureTold)
                        .isEmpty();
    }

    // Nothing connects a debt with an outside payment of another amount that was known before its first request.
    private boolean isKnownGap(Payout payout, Request request) {
        return (payout.way == Way.DASHBOARD || (payout.way == Way.DISPUTE && payout.status == Status.PAID))
                && payout.cents != request.cents
                && payout.toldAt > 0
                && truth.requests(other ->
                                other.debt == request.debt && other.acceptedAt > 0 && other.acceptedAt < payout.toldAt)
                        .isEmpty();
    }

    void decidedAlone(Request request, Command command) {
        if (command.verb() == Verb.BOOK && truth.gone(payout -> payout.id.equals(command.id())) < command.number()) {
            broken(
                    "M6 one operator books money that was never paid"
                            + (request.awaitsApproval() ? " or approved" : ""),
                    request.key + " as " + command.id());
        }
        long hidden = truth.gone(payout -> payout.way == Way.SENT && payout.request == request && payout.toldAt > 0)
                - command.number();
        if (hidden > Truth.THRESHOLD) {
            broken("M6 one operator hides more than the threshold", euros(hidden) + " of " + request.key);
        }
    }

    void overDailyLimit(Request request) {
        long used =
                truth.requests(other -> other.acceptedAt > 0 && (other.asker == Asker.SHOP || other.approved)).stream()
                        .mapToLong(other -> other.cents)
                        .sum();
        if (!truth.hasFault() && used + request.cents <= Truth.DAILY_LIMIT) {
            broken("M7 a refund within the daily limit is refused", request.key + " after " + euros(used));
        }
    }

    /** After the shop has repeated a refused request, when nothing else is under way. */
    void repeated(Request request) {
        long taken = truth.requests(other -> other != request && !other.heard.isUnpaid()).stream()
                .mapToLong(other -> other.cents)
                .sum();
        if (!truth.hasFault()
                && request.acceptedAt == 0
                && !request.didNotFit
                && taken + request.cents <= Truth.CAPTURED) {
            broken("M7 a refund that fits is refused for good", request.key + " after " + euros(taken));
        }
    }

    /** When all work has ended, before the last file can put anything right. The cases are read only if something is wrong. */
    void beforeFile(Supplier<Books> books, Supplier<List<Case>> cases) {
        if (truth.currencyMisstated
                || truth.payouts(payout -> payout.failureTold).isEmpty()) {
            return;
        }
        long most = truth.payouts(payout -> payout.way != Way.RELEASE && !payout.failureTold).stream()
                .mapToLong(payout -> payout.cents)
                .sum();
        if (books.get().gone() > most && cases.get().isEmpty() && books.get().gone() > most) {
            broken(
                    "M4 money counts after the product was shown that it came back",
                    euros(books.get().gone()));
        }
    }

    /** When all work has ended, before any case is closed. */
    void atRest(Books books, List<Case> cases) {
        if (!truth.mayNeedPeople && !mayBeReplacement()) {
            String cause = truth.hasReturn ? "for a mere return: " : "without a fault: ";
            cases.forEach(open -> broken("M7 a case opens " + cause + open.reason(), open.key()));
        }
        if (!truth.hasFault()) {
            truth.requests(request -> request.heard == Heard.FAILED)
                    .forEach(request -> broken("M7 a refund fails without a fault", request.key));
        }
        compare("M4 ", books, cases);
    }

    // The product cannot tell an operator's request for a new debt from one for the debt of a later, unpaid or equal
    // refund.
    private boolean mayBeReplacement() {
        return truth.requests(request -> request.asker == Asker.OPERATOR).stream()
                .anyMatch(operators -> !truth.requests(request -> request.acceptedAt > operators.acceptedAt
                                || (request.asker == Asker.SHOP
                                        && (request.heard != Heard.SUCCEEDED || request.cents == operators.cents)))
                        .isEmpty());
    }

    /** When two operators who know the truth have done what they can. */
    void afterClosing(Books books, List<Case> cases) {
        cases.forEach(open -> broken("M5 nobody can close the case " + open.reason(), open.key()));
        compare("M5 after the cases are closed, ", books, cases);
    }

    void miscounted(Object difference) {
        broken("M4 the stored sums or cases are not those of a recount", difference.toString());
    }

    void neverRests() {
        broken("M4 the workers never come to rest", "");
    }

    private void compare(String rule, Books books, List<Case> cases) {
        for (Request request : truth.requests(any -> any.acceptedAt > 0)) {
            String difference = cases.stream().anyMatch(open -> isAbout(open, request)) ? null : difference(request);
            if (difference != null) {
                broken(rule + "a refund " + request.heard.words + ", but " + difference, request.key);
            }
        }
        if (!cases.isEmpty() || truth.currencyMisstated) {
            return;
        }
        long gone = truth.gone(any -> true);
        String sums = "our records say " + euros(books.gone()) + ", the truth is " + euros(gone);
        if (books.gone() != gone) {
            broken(
                    rule + "our records "
                            + (books.gone() < gone ? "lack money that left" : "count money that did not leave"),
                    sums);
        }
        if (books.reserved() != 0) {
            broken(rule + "money stays reserved", euros(books.reserved()));
        }
    }

    // The doubt about an outflow that has paid it another way is listed with that outflow's own refund, or with the
    // payment.
    private static boolean isAbout(Case open, Request request) {
        return request.key.equals(open.key())
                || (request.heard == Heard.PAID_ANOTHER_WAY && open.reason().equals("hint_unproven"));
    }

    /** How the truth differs from what the caller heard last; null if it does not. */
    private String difference(Request request) {
        long refunded = truth.gone(payout -> payout.request == request && payout.isRefund());
        long transferred = truth.gone(payout -> payout.request == request && payout.way == Way.TRANSFER);
        return switch (request.heard) {
            case ACCEPTED -> "nobody works on it";
            case SUCCEEDED ->
                refunded == 0
                        ? "the customer does not have it"
                        : refunded == request.heardCents ? null : "another amount was paid";
            case PAID_ANOTHER_WAY ->
                truth.gone(payout -> payout.debt == request.debt) > 0 ? null : "its debt is unpaid";
            case REFUSED, FAILED, RETURNED, CANCELLED ->
                refunded > 0 ? "the provider paid it" : transferred > 0 ? "a transfer paid it" : null;
        };
    }

    private String describe(Payout payout) {
        callersListen.run();
        return switch (payout.way) {
            case SENT -> "a refund that " + payout.request.heard.words;
            case DASHBOARD -> "a dashboard refund";
            case DISPUTE -> payout.status == Status.PENDING ? "an open dispute" : "a lost dispute";
            case TRANSFER -> "a transfer";
            case RELEASE -> throw new IllegalArgumentException("a release pays no debt");
        };
    }

    private static String name(Payout payout) {
        return payout.id + " of " + euros(payout.cents);
    }

    private void broken(String symptom, String detail) {
        if (violation == null) {
            violation = new Violation(symptom, detail);
            linesUntilViolation = List.copyOf(truth.lines);
        }
    }
}
