package dev.refundfence.simulator;

import static dev.refundfence.simulator.Truth.euros;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.simulator.Desk.Case;
import dev.refundfence.simulator.Desk.Command;
import dev.refundfence.simulator.Desk.Page;
import dev.refundfence.simulator.Desk.Topic;
import dev.refundfence.simulator.Desk.Verb;
import dev.refundfence.simulator.Product.Books;
import dev.refundfence.simulator.Product.Plan;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Doubt;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Status;
import dev.refundfence.simulator.Truth.Way;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.IntFunction;

/** Checks the invariants M1 to M8, M13 and M15 (docs/how-to/test.md) against the {@link Truth}. A story ends at its first violation of them. */
final class MoneyJudge {

    /** A payout that the provider made this long before a request was not made because of it. */
    private static final Duration LONG_BEFORE = Duration.ofDays(1);

    private final Truth truth;
    private final Story story;
    private final ProviderContract contract;
    private final Violations violations;
    private final Runnable callersListen;
    private final Knowledge knowledge;

    MoneyJudge(Truth truth, Story story, Violations violations, Runnable callersListen) {
        this.truth = truth;
        this.story = story;
        this.violations = violations;
        this.callersListen = callersListen;
        contract = story.contract();
        knowledge = new Knowledge(truth, story);
    }

    void paid(Request request) {
        if (truth.sentFor(request).size() > 1) {
            broken("M1 a key is paid twice", request.key);
        }
    }

    /** {@code cents}: what the provider will understand. */
    void sendBegins(Request request, long cents) {
        String send = request.key + " of " + euros(cents);
        if (request.inKronur) {
            broken("M2 a send begins in another currency than was requested", send + " euros, requested in krónur");
        }
        if (cents != request.cents) {
            broken("M2 a send begins with another amount than was requested", send);
        }
        if (truth.paused) {
            broken("M2 a send begins during a pause", send);
        }
        if (request.awaitsApproval()) {
            broken("M2 a send begins without its approval", send);
        }
        if (truth.debit(request.payment()) != BankDebit.State.ARRIVED) {
            broken("M2 a send begins although the payment's money has not arrived", send);
        }
        if (request.isOfCancelledBatch && story.isAt(Brand.STRIPE)) {
            broken("M2 a send begins after its batch's cancel, although a look-up can decide", send);
        }
        // A resend of a refund that is paid moves nothing more, or breaks M1.
        if (!truth.sentFor(request).isEmpty()) {
            return;
        }
        if (request.heard == Heard.CANCELLED || request.cancelIsRemembered) {
            broken("M2 a send begins after its caller's cancel", send);
        }
        if (request.firstClick != null && !request.firstClick.heard.isUnpaid()) {
            broken("M15 a second click is sent", send);
        }
        if (isKnownAsDisputed(request.payment())) {
            broken("M2 a send begins while the payment is disputed", send);
        }
        if (truth.hanging.stream().anyMatch(other -> other != request && other.debt == request.debt)) {
            broken("M3 a send begins while another for its debt may still arrive", send);
        }
        for (Payout old :
                truth.live(payout -> payout.debt == request.debt && payout.keyedAt > 0 && payout.revivals == 0)) {
            broken("M8 a send begins for a debt that was declared with its key", send + " after " + name(old));
        }
        for (Payout earlier : knownToHavePaid(request)) {
            broken(
                    "M3 a send begins for a debt that is paid by " + describe(earlier),
                    send + " after " + name(earlier));
        }
        long gone = truth.payoutsOf(request.payment(), Payout::isLive).stream()
                .mapToLong(MoneyJudge::knownPart)
                .sum();
        if (gone + cents > Math.max(truth.captured[request.payment()], truth.stated[request.payment()])) {
            broken("M2 a send begins that exceeds the captured amount", send + " after " + euros(gone));
        }
    }

    /** The shop's mark may have been about a dispute that has ended, so it counts only on a payment without one. */
    private boolean isKnownAsDisputed(int payment) {
        List<Payout> disputes = truth.payoutsOf(payment, payout -> payout.way == Way.DISPUTE);
        return disputes.isEmpty()
                ? truth.marked.contains(payment)
                : disputes.stream().anyMatch(dispute -> dispute.isOpenDispute() && dispute.toldAt > 0);
    }

    // The product must also count its own unanswered sends, as it sent them, until a person decides on them.
    private static long knownPart(Payout payout) {
        if (payout.toldAt > 0) {
            return payout.cents;
        }
        return isOpenSend(payout) ? Math.min(payout.cents, payout.request.cents) : 0;
    }

    private static boolean isOpenSend(Payout payout) {
        return payout.way == Way.SENT && !payout.request.closedByHand && payout.revivals == 0;
    }

    void transferAccepted(Request request, boolean warned) {
        if (truth.hanging.contains(request)) {
            broken("M3 a transfer is accepted while its refund's send may still arrive", request.key);
        }
        if (request.cancelIsRemembered) {
            broken("M3 a transfer is accepted unwarned for a refund that its caller has cancelled", request.key);
        }
        for (Payout earlier : knownToHavePaid(request)) {
            if (!violations.excuseIf(warned, Excuse.OPERATORS_WERE_WARNED)) {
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
        if (payout.way == Way.SENT && payout.revivals == 0) {
            return payout.request != request && !violations.excuseIf(!isOpenSend(payout), Excuse.NEVER_REPORTED);
        }
        // A return that nobody has reported can hide a refund in the payment's total.
        boolean mayBeHidden = !truth.payoutsOf(
                        payout.payment(),
                        other -> other.isRefund()
                                && (other.status == Status.FAILED
                                        ? other.toldAt > 0 && !other.statusIsTold
                                        : other.revivals > 0)
                                && other != payout)
                .isEmpty();
        // PayPal has no total, and its list is behind.
        Instant listedAt = payout.madeAt.plus(contract.lookup().visibilityDelay());
        boolean isUnlisted =
                story.isAt(Brand.PAYPAL) && payout.isRefund() && listedAt.isAfter(truth.now.minusSeconds(10));
        return !violations.excuseIf(!contract.capabilities().readsPayment(), Excuse.NEVER_REPORTED)
                && !violations.excuseIf(mayBeHidden, Excuse.HIDDEN_IN_TOTAL)
                && !violations.excuseIf(isUnlisted, Excuse.NOT_LISTED_YET);
    }

    /** Nothing connects a debt with outside money of another amount that was known, or had long left, before its first request. */
    private boolean isKnownGap(Payout payout, Request request) {
        if (violations.excuseIf(payout.isHistory && payout.keyedAt == 0, Excuse.DECLARED_WITHOUT_KEY)) {
            return true;
        }
        if (violations.excuseIf(isOperatorsLineOfOtherAmountPaidBefore(payout, request), Excuse.OTHER_AMOUNT)) {
            return true;
        }
        if (payout.cents == request.cents
                || !(payout.way == Way.DASHBOARD || (payout.way == Way.DISPUTE && payout.status == Status.PAID))) {
            return false;
        }
        List<Request> accepted = truth.requests(other -> other.debt == request.debt && other.acceptedAt > 0);
        boolean wasKnown = payout.toldAt > 0 && accepted.stream().noneMatch(other -> other.acceptedAt < payout.toldAt);
        boolean isOld = payout.way == Way.DASHBOARD
                && accepted.stream().allMatch(other -> !other.askedAt.isBefore(payout.madeAt.plus(LONG_BEFORE)));
        return violations.excuseIf(wasKnown || isOld, Excuse.OTHER_AMOUNT);
    }

    /** Operators have paid 25.00 from a file, and the shop, which was told so, then asks for 30.00. Two debts would look the same. */
    private boolean isOperatorsLineOfOtherAmountPaidBefore(Payout payout, Request request) {
        Request line = payout.request;
        return line != null
                && line.isLine
                && line.asker == Asker.OPERATOR
                && line.heard == Heard.SUCCEEDED
                && payout.cents != request.cents
                && truth.requests(other -> other.debt == request.debt && other != line && other.acceptedAt > 0).stream()
                        .allMatch(other -> other.acceptedAt > Math.max(payout.changedAt, payout.toldAt));
    }

    /** A decision has taken effect without a second operator. */
    void appliedWithoutApproval(Page page, Command command) {
        long cents = page.request() != null
                ? page.request().cents
                : page.outflows().stream()
                        .filter(outflow ->
                                command.verb() == Verb.ACCEPT ? outflow.counts() : outflow.id() == command.number())
                        .mapToLong(Desk.Listed::cents)
                        .max()
                        .orElse(Long.MAX_VALUE);
        if (command.verb() != Verb.LOOK_AGAIN && cents > Truth.ALONE_LIMIT) {
            violations.add(
                    "M6 one operator makes a decision that needs two",
                    command.verb().name());
        }
    }

    void overDailyLimit(Request request) {
        long used =
                truth.requests(other -> other.acceptedAt > 0 && (other.asker == Asker.SHOP || other.approved)).stream()
                        .mapToLong(other -> other.cents)
                        .sum();
        if (used + request.cents <= Truth.DAILY_LIMIT
                && !violations.excuseIf(
                        truth.mistake != null || truth.hasDoubt(0, Doubt.FALSE_INPUT), Excuse.FALSE_INPUT)) {
            broken("M7 a refund within the daily limit is refused", request.key + " after " + euros(used));
        }
    }

    /** A request is refused for another cause than the daily limit, and not by a stored refusal. */
    void refused(Request request, Plan plan) {
        int payment = request.payment();
        if (request.isForAll) {
            refusedAll(request, plan);
            return;
        }
        long taken = knowledge.mostTaken(payment, plan);
        if (taken + request.cents <= truth.stated[payment]
                && !violations.excuse(knowledge.excuse(payment, plan))
                && !violations.excuseIf(truth.isSilentAbout(payment), Excuse.SILENT_PROVIDER)) {
            violations.add(
                    "M7 a refund that fits is refused" + (truth.mayLookDisputed(payment) ? " during a dispute" : ""),
                    request.key + " after " + euros(taken));
        }
    }

    /** "All" may be refused only if nothing is left, or other money may still come back. */
    private void refusedAll(Request request, Plan plan) {
        int payment = request.payment();
        boolean isUndecided = truth.requestsOf(payment).stream().anyMatch(plan::isOpen)
                || truth.hasPayout(
                        payment,
                        payout -> payout.mayCount()
                                && (payout.status != Status.PAID || !payout.statusIsTold)
                                && (payout.toldAt > 0 || payout.status != Status.PAID));
        if (!isUndecided
                && knowledge.mostGone(payment) < truth.captured[payment]
                && !violations.excuse(knowledge.excuse(payment, plan))
                && !violations.excuseIf(truth.isSilentAbout(payment), Excuse.SILENT_PROVIDER)) {
            violations.add("M13 a request for all is refused although money is left", request.key);
        }
    }

    /** Money that is only reserved, or is known to be pending, may still come back, so it is no reason to pay less. */
    private void acceptedAll(Request request, Plan plan) {
        int payment = request.payment();
        // Where the payment can be read, the product must have asked whether a refund has come back.
        long gone = story.showsCapture()
                ? truth.gone(payment, payout -> payout.status == Status.PAID || !payout.isRefund())
                : truth.payoutsOf(payment, payout -> payout.mayCount() && payout.status != Status.PENDING).stream()
                        .mapToLong(payout -> payout.cents)
                        .sum();
        long left = truth.captured[payment] - gone - request.cents;
        if (left > 0 && !violations.excuse(knowledge.excuse(payment, plan))) {
            violations.add("M13 a request for all that is left leaves money behind", euros(left));
        }
    }

    /** {@code balance}: what the shop could read just before. */
    void refusedForItsBalance(Request request, long balance) {
        if (balance == request.seenCents && !request.didNotFit && !request.isForAll) {
            violations.add("M15 a request is refused although it has seen the true balance", request.key);
        }
        requireUnpaid(request);
    }

    /** The request is refused for another balance than the seen one, or for too little. */
    void requireUnpaid(Request request) {
        if (!truth.sentFor(request).isEmpty()) {
            broken("M15 a request that was paid is refused for its balance", request.key);
        }
    }

    void accepted(Request request, Plan plan) {
        int payment = request.payment();
        if (request.firstClick != null) {
            broken("M15 a second click is accepted", request.key);
        }
        if (request.isForAll) {
            acceptedAll(request, plan);
        }
        long taken = knowledge.leastTaken(payment, plan);
        if (taken > truth.captured[payment] && !violations.excuse(knowledge.excuse(payment, plan))) {
            violations.add(
                    "M2 a refund is accepted that exceeds the captured amount", request.key + " makes " + euros(taken));
        }
        Instant today = truth.now.truncatedTo(ChronoUnit.DAYS);
        long used = truth
                .requests(other -> other.asker == Asker.SHOP
                        && other.acceptedAt > 0
                        && !other.isHistory
                        && !other.inKronur
                        && !other.heard.isUnpaid()
                        && !other.askedAt.isBefore(today))
                .stream()
                .mapToLong(other -> other.cents)
                .sum();
        if (used > Truth.DAILY_LIMIT) {
            violations.add("M2 a refund is accepted beyond the daily limit", request.key + " makes " + euros(used));
        }
    }

    /** Whenever the workers have done all that is due. */
    void idle(Plan plan) {
        plan.taken().forEach((payment, taken) -> {
            if (taken > knowledge.mostTaken(payment, plan) && !violations.excuse(knowledge.excuse(payment, plan))) {
                violations.add("M4 the balance counts money that is neither reserved nor gone", euros(taken));
            }
            if (taken < knowledge.leastTaken(payment, plan) && !violations.excuse(knowledge.excuse(payment, plan))) {
                violations.add("M4 the balance lacks money that the product was shown", euros(taken));
            }
        });
    }

    /** A caller hears that a refund has failed. */
    void reportedAsFailed(Request request) {
        boolean hasCause = request.refusal != null
                || request.closedByHand
                || request.isOfCancelledBatch
                || request.inKronur
                || truth.debit(request.payment()) == BankDebit.State.FAILED
                || truth.hasPayout(
                        request.payment(),
                        payout -> payout.way == Way.DISPUTE
                                ? payout.wasEverPaid
                                : payout.request == request
                                        && (!payout.isLive() || payout.revivals > 0 || payout.keyedAt > 0));
        if (!hasCause
                && !violations.excuseIf(
                        truth.hasDoubt(request.payment(), Doubt.FALSE_INPUT, Doubt.FALSE_LINE), Excuse.FALSE_INPUT)) {
            violations.add("M7 a refund fails that nobody has refused", request.key);
        }
    }

    /** How much of the payment the product can know to be captured. */
    long knownCapture(int payment) {
        return story.showsCapture() && truth.mistake == null ? truth.captured[payment] : truth.stated[payment];
    }

    /** A request is refused for good. All that was ever asked for or paid is taken to count, so this holds with most faults too. */
    void tooLarge(Request request) {
        int payment = request.payment();
        long taken = truth.asked(payment, other -> other != request)
                + truth.payoutsOf(payment, payout -> payout.way != Way.SENT && payout.keyedAt == 0).stream()
                        .mapToLong(payout -> payout.cents)
                        .sum();
        if (truth.doubts(payment).isEmpty()
                && !request.didNotFit
                && truth.mistake == null
                && truth.payoutsOf(payment, payout -> payout.keyedAt > 0 && !payout.isHistory)
                        .isEmpty()
                && taken + request.cents <= knownCapture(payment)) {
            broken("M7 a refund that the capture covers is refused for good", request.key + " after " + euros(taken));
        }
    }

    /** After the shop has repeated a refused request, when nothing else is under way. */
    void repeated(Request request) {
        long taken = truth.asked(request.payment(), other -> other != request && !other.heard.isUnpaid());
        if (!truth.hasFault()
                && request.acceptedAt == 0
                && !request.isOverDailyLimit
                && taken + request.cents <= Truth.CAPTURED
                && !violations.excuseIf(request.didNotFit, Excuse.STORED_REFUSAL)) {
            broken("M7 a refund that fits is refused for good", request.key + " after " + euros(taken));
        }
    }

    /** When all work has ended, before the last file can put anything right. */
    void beforeFile(IntFunction<Books> books, List<Case> cases) {
        for (int payment : truth.paymentsInUse()) {
            if (truth.currencyMisstated
                    || !about(payment, cases).isEmpty()
                    || truth.payoutsOf(
                                    payment,
                                    payout -> payout.statusIsTold
                                            && (payout.status == Status.FAILED || payout.revivals > 0))
                            .isEmpty()) {
                continue;
            }
            long counted = books.apply(payment).gone();
            long most =
                    truth.payoutsOf(payment, payout -> payout.way != Way.RELEASE && !payout.failureIsTold()).stream()
                            .mapToLong(payout -> payout.cents)
                            .sum();
            if (counted > most) {
                broken("M4 money counts after the product was shown that it came back", euros(counted));
            }
            if (counted < truth.gone(payment, payout -> payout.revivals > 0 && payout.statusIsTold)) {
                broken("M4 money does not count after the product was shown that it left after all", euros(counted));
            }
        }
    }

    /** The product was shown how each of this payment's payouts ended, so its callers must know that without any file. */
    void upToDate(int payment) {
        for (Request request : truth.requests(any -> any.payment() == payment && any.acceptedAt > 0)) {
            String difference = difference(request);
            if (difference != null) {
                broken("M4 until a file comes, a refund " + request.heard.words + ", but " + difference, request.key);
            }
        }
    }

    /** When all work has ended and the true file is uploaded, before its cases are closed. */
    void atRest(IntFunction<Books> books, List<Case> cases) {
        if (!truth.hasFault()) {
            truth.requests(request -> request.heard == Heard.FAILED && !request.isOfCancelledBatch)
                    .forEach(request -> broken("M7 a refund fails without a fault", request.key));
        }
        compare("M4 ", books, cases);
    }

    /** When two operators who know the truth have done what they can. */
    void afterClosing(IntFunction<Books> books, List<Case> cases) {
        cases.forEach(open -> broken("M5 nobody can close the case " + open.reason(), "" + open.key()));
        compare("M5 after the cases are closed, ", books, cases);
    }

    void miscounted(String difference) {
        broken("M4 the stored sums or cases are not those of a recount", difference);
    }

    private void compare(String rule, IntFunction<Books> books, List<Case> cases) {
        for (Request request : truth.requests(any -> any.acceptedAt > 0)) {
            String difference = difference(request);
            if (difference != null
                    && !violations.excuseIf(
                            cases.stream().anyMatch(open -> isAbout(open, request)), Excuse.CASE_IS_OPEN)) {
                broken(rule + "a refund " + request.heard.words + ", but " + difference, request.key);
            }
        }
        for (int payment : truth.paymentsInUse()) {
            if (!violations.excuseIf(truth.currencyMisstated, Excuse.WRONG_REGISTRATION_STAYS)
                    && !violations.excuseIf(!about(payment, cases).isEmpty(), Excuse.CASE_IS_OPEN)) {
                compare(rule, books.apply(payment), truth.gone(payment, any -> true));
            }
        }
    }

    private void compare(String rule, Books books, long gone) {
        if (books.gone() != gone) {
            broken(
                    rule + "our records "
                            + (books.gone() < gone ? "lack money that left" : "count money that did not leave"),
                    "our records say " + euros(books.gone()) + ", the truth is " + euros(gone));
        }
        if (books.reserved() != 0) {
            broken(rule + "money stays reserved", euros(books.reserved()));
        }
    }

    private static List<Case> about(int payment, List<Case> cases) {
        return cases.stream().filter(open -> open.payment() == payment).toList();
    }

    // The doubt about an outflow that has paid it another way is listed with that outflow's own refund, or with the
    // payment. So is the case that an open refund waits for.
    private static boolean isAbout(Case open, Request request) {
        return request.key.equals(open.key())
                || (open.payment() == request.payment()
                        && (request.heard == Heard.ACCEPTED
                                || (request.heard == Heard.PAID_ANOTHER_WAY && open.topic() == Topic.UNPROVEN)));
    }

    /** How the truth differs from what the caller heard last; null if it does not. */
    private String difference(Request request) {
        // If both systems have paid its key, the caller has heard of one payout.
        boolean wasSent = !truth.sentFor(request).isEmpty();
        long refunded = truth.gone(payout -> payout.request == request
                && (payout.isRefund() || payout.isHistory)
                && !(wasSent && payout.keyedAt > 0));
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
        violations.addLast(symptom, detail);
    }
}
