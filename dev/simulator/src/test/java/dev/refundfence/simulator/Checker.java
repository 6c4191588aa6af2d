package dev.refundfence.simulator;

import static dev.refundfence.simulator.Truth.euros;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.simulator.Desk.Case;
import dev.refundfence.simulator.Product.Books;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Status;
import dev.refundfence.simulator.Truth.Way;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Checks the failure model from the customer's side (docs/how-to/test.md). It compares the {@link Truth} with what the product shows to
 * people: its responses, events, balances and inbox. Unlike the product, it knows which item each payout was for.
 */
final class Checker {
    /** Longer than every poll and backoff before a routine send. */
    private static final Duration LONGEST_WAIT = Duration.ofHours(12);
    /** The simulated workers run only now and then, so they can notice a result this much too late. */
    private static final Duration WORKER_DELAY = Duration.ofHours(3);

    /** A bank debit that takes longer is an exceptional event. */
    private static final Duration LONGEST_DEBIT = Duration.ofDays(21);

    private final Truth truth;
    private final Scenario scenario;
    private final ProviderContract contract;
    private final Violations violations;
    private final Map<Request, Instant> sendableSince = new HashMap<>();
    private Duration outage = Duration.ZERO;

    Checker(Truth truth, Scenario scenario, Violations violations) {
        this.truth = truth;
        this.scenario = scenario;
        this.violations = violations;
        contract = scenario.contract();
    }

    // When money moves

    /** {@code cents}: the amount that the provider reads in the request. */
    void sendStarts(Request request, long cents) {
        int payment = request.payment();
        require(request, cents == request.cents && !request.inKronur, "a send has the wrong amount or currency");
        require(request, !truth.paused, "a send starts during a pause");
        require(request, !request.awaitsApproval(), "a send starts without its approval");
        require(request, truth.debit(payment) == BankDebit.State.ARRIVED, "a send precedes the payment's own money");
        if (!truth.sentFor(request).isEmpty()) {
            // Resending a paid refund moves nothing more, or pays its key twice.
            return;
        }
        if (truth.gone(old -> old.request == request && old.keyedAt > 0 && old.revivals == 0) > 0) {
            violations.inAnyTier("a send starts for a key that the shop has declared as paid", request.key);
        }
        require(request, !request.isWithdrawn, "a send starts after its cancel");
        require(request, !truth.isWithdrawn(request.key), "a withdrawn line is paid");
        require(request, !isKnownAsDisputed(payment), "a send starts while the payment is disputed");
        requireNoKnownDuplicate(request, "a send");
        long gone = truth.payoutsOf(payment, Payout::isLive).stream()
                .mapToLong(Checker::knownCents)
                .sum();
        if (gone + cents > Math.max(truth.captured[payment], truth.stated[payment])) {
            violations.inAnyTier("a send exceeds what is left of the payment", request.key + " after " + euros(gone));
        }
    }

    void paid(Request request) {
        if (truth.sentFor(request).size() > 1) {
            violations.inAnyTier("a key is paid twice", request.key);
        }
    }

    void manualPayoutStarts(Request request) {
        require(request, !request.isWithdrawn, "a manual payout starts after its cancel");
        require(request, !truth.isWithdrawn(request.key), "a withdrawn line is paid by a manual payout");
        require(request, !truth.hanging.contains(request), "a manual payout starts while a send may still arrive");
        requireNoKnownDuplicate(request, "a manual payout");
    }

    /** The desk offers to pay this much for the request's item. An open dispute has paid nothing yet, and holds a new refund. */
    void paymentIsOffered(Request request, long cents, String offer) {
        long known = truth.gone(payout -> payout.item == request.item && payout.isKnown() && !payout.isOpenDispute());
        require(
                request,
                known == 0 || isWithinBound(known + cents - owed(request.item), request.cents),
                "an item that is known to be refunded offers " + offer);
    }

    private void requireNoKnownDuplicate(Request request, String what) {
        require(
                request,
                truth.hanging.stream().noneMatch(other -> other != request && other.item == request.item),
                what + " starts while another send for its item may still arrive");
        long excess = truth.paidFor(request.item) + request.cents - owed(request.item);
        long unknown = truth.gone(payout -> payout.item == request.item && !couldBeKnown(payout));
        require(
                request,
                isWithinBound(excess, request.cents)
                        || violations.exemptIf(
                                unknown > 0 && 2 * (excess - unknown) < request.cents, Exemption.UNKNOWN_AT_SEND),
                what + " pays for an item that is known to be refunded");
    }

    /** The most that anybody has requested or paid for the item. A jacket is owed 34.90 if support paid 30.00 and the shop wants 34.90. */
    private long owed(int item) {
        return LongStream.concat(
                        truth.requests(request -> request.item == item).stream()
                                .mapToLong(request -> request.isForAll ? Truth.CAPTURED : request.cents),
                        truth.payouts(payout -> payout.item == item).stream().mapToLong(payout -> payout.cents))
                .max()
                .orElse(0);
    }

    /** The documented bound: less than half of a refund may be overpaid without a case. */
    private boolean isWithinBound(long excess, long refundCents) {
        return excess <= 0 || violations.exemptIf(2 * excess < refundCents, Exemption.BELOW_THRESHOLD);
    }

    /** The product knows what it was told and what it has sent. Where the provider can show the payment, the product must ask. */
    private boolean couldBeKnown(Payout payout) {
        if (knownCents(payout) > 0) {
            return true;
        }
        // PayPal has no refunded total, and its list is behind.
        Instant listedAt = payout.madeAt.plus(contract.lookup().visibilityDelay());
        boolean isUnlisted = payout.isRefund()
                && listedAt.isAfter(truth.now.minusSeconds(10))
                && (scenario.isAt(Brand.PAYPAL) || hasUnreportedReturn(payout.payment()));
        return contract.capabilities().readsPayment() && !isUnlisted;
    }

    /** Such a return can hide a new refund in the payment's refunded total. */
    private boolean hasUnreportedReturn(int payment) {
        return truth.hasPayout(payment, payout -> payout.status == Status.FAILED && !payout.statusIsTold);
    }

    /** The product must count its own unanswered send, as it sent it, until operators decide about it. */
    static long knownCents(Payout payout) {
        if (payout.toldAt > 0) {
            return payout.cents;
        }
        boolean isOpenSend = payout.way == Way.SENT && !payout.request.closedByHand && payout.revivals == 0;
        return isOpenSend ? Math.min(payout.cents, payout.request.cents) : 0;
    }

    /** The shop's mark may have been about a dispute that has ended, so it counts only on a payment without one. */
    private boolean isKnownAsDisputed(int payment) {
        List<Payout> disputes = truth.payoutsOf(payment, payout -> payout.way == Way.DISPUTE);
        return disputes.isEmpty()
                ? truth.marked.contains(payment)
                : disputes.stream().anyMatch(dispute -> dispute.isOpenDispute() && dispute.toldAt > 0);
    }

    // When a requester gets a response

    void accepted(Request request) {
        require(request, request.firstClick == null, "a second click is accepted");
        Instant today = truth.now.truncatedTo(ChronoUnit.DAYS);
        long used = truth
                .requests(other -> other.asker == Asker.SHOP
                        && !other.isLost
                        && !other.isHistory
                        && !other.inKronur
                        && (other.heard == Heard.ACCEPTED || other.heard == Heard.SUCCEEDED)
                        && !other.askedAt.isBefore(today))
                .stream()
                .mapToLong(other -> other.cents)
                .sum();
        require(request, used <= Truth.DAILY_LIMIT, "a refund is accepted beyond the daily limit");
    }

    /** {@code cents}: what the product has made of "all", together with the other lines of its file. */
    void allIsResolved(int payment, long cents) {
        long mayBeGone = truth.payoutsOf(payment, Payout::mayCount).stream()
                .mapToLong(payout -> payout.cents)
                .sum();
        if (mayBeGone + cents < truth.captured[payment]) {
            violations.inTiers1And2(payment, "a request for all leaves money behind", euros(cents));
        }
    }

    /** A request may be rejected only if it does not fit beside all that was ever requested or paid. */
    void rejected(Request request) {
        int payment = request.payment();
        long mayBeTaken = truth.asked(payment, other -> other != request)
                + truth.payoutsOf(payment, payout -> payout.way != Way.RELEASE).stream()
                        .mapToLong(payout -> payout.cents
                                - (payout.way == Way.SENT ? Math.min(payout.cents, payout.request.cents) : 0))
                        .sum();
        require(
                request,
                request.inKronur
                        || mayBeTaken + request.cents > Math.min(truth.captured[payment], truth.stated[payment]),
                "a refund that fits is rejected");
    }

    void cancelRejected(Request request) {
        require(
                request,
                request.sends > 0
                        || truth.hasAbandonedClaim
                        || truth.hasPayout(request.payment(), payout -> payout.request == request)
                        || truth.events(request.payment()).contains("wrong file"),
                "a refund that was never sent cannot be cancelled");
    }

    void cancelled(Request request) {
        require(
                request,
                truth.sentFor(request).isEmpty() && !truth.hanging.contains(request),
                "a refund is cancelled although its send may pay it");
    }

    /** The product has confirmed that the line with this key is withdrawn. */
    void lineWithdrawn(String key) {
        for (Request request : truth.acceptedUnder(key)) {
            require(request, request.heard != Heard.ACCEPTED, "a withdrawn line has an open refund");
        }
    }

    void withdrawalRejected(String key, int payment) {
        List<Request> refunds = truth.acceptedUnder(key);
        if (refunds.stream().allMatch(request -> request.heard == Heard.CANCELLED)) {
            violations.inTiers1And2(payment, "a line without a refund cannot be withdrawn", key);
        }
        refunds.stream().filter(request -> request.heard == Heard.ACCEPTED).forEach(this::cancelRejected);
    }

    // Tier 1: no needless wait, and no needless person

    /** Before the clock moves to {@code then}. The workers have done all that is due. */
    void timePasses(Instant then) {
        if (truth.silent || truth.workerIsStalled) {
            outage = outage.plus(Duration.between(truth.now, then));
        }
        if (truth.debit == BankDebit.State.SETTLING && then.isAfter(Truth.START.plus(LONGEST_DEBIT))) {
            truth.events(0).add("debit");
        }
        Instant overdue = then.minus(contract.timeLimits().pendingFor()).plus(WORKER_DELAY);
        truth.payouts(payout ->
                        payout.way == Way.SENT && payout.request.sentTime.isBefore(overdue) && lacksResult(payout))
                .forEach(payout -> truth.undecidable.add(payout.payment()));
        for (Request request : truth.requests) {
            if (isSendable(request)) {
                Instant since = sendableSince.computeIfAbsent(request, any -> truth.now);
                require(request, truth.now.isBefore(since.plus(LONGEST_WAIT)), "a routine refund waits for no reason");
            } else {
                sendableSince.remove(request);
            }
        }
    }

    /** Without lookups, as at Adyen, only a webhook that counts as proof can report the result. */
    private boolean lacksResult(Payout payout) {
        boolean isProvenByWebhook =
                payout.statusIsTold && contract.capabilities().webhookIsProof();
        return payout.status == Status.PENDING || (contract.lookup().ways().isEmpty() && !isProvenByWebhook);
    }

    private boolean isSendable(Request request) {
        return request.heard == Heard.ACCEPTED
                && request.sends == 0
                && !request.awaitsApproval()
                && !request.isWithdrawn
                && !truth.paused
                && outage.isZero()
                && truth.debitEndIsTold
                && Tier.of(truth, request.payment()) == Tier.ROUTINE
                && !contractCannotDecide(request.payment());
    }

    /** {@code cases}: the reviews and cases that are open while the workers are idle. */
    void casesAreOpen(List<Case> cases) {
        for (Case open : cases) {
            if (Tier.of(truth, open.payment()) == Tier.ROUTINE
                    && !violations.exemptIf(contractCannotDecide(open.payment()), Exemption.CONTRACT_CANNOT_DECIDE)
                    && !violations.exemptIf(outage.compareTo(Duration.ofHours(1)) > 0, Exemption.LONG_OUTAGE)) {
                violations.inAnyTier("a routine refund needs a person: " + open.reason(), String.valueOf(open.key()));
            }
        }
    }

    private boolean contractCannotDecide(int payment) {
        return truth.undecidable.contains(payment)
                || truth.requestsOf(payment).stream()
                        .anyMatch(request -> request.wasUnanswered && !canBeSettled(request));
    }

    /** Whether a lookup or a resend settles an unanswered send, if nothing else has gone wrong with it or delayed it. */
    private boolean canBeSettled(Request request) {
        if (request.sendFaults > 1 || truth.wasHeldUp) {
            return false;
        }
        boolean wasPaidAtOnce = truth.sentFor(request).stream()
                .anyMatch(payout -> payout.madeAt.isBefore(request.sentTime.plusSeconds(60)));
        return scenario.isAt(Brand.STRIPE, Brand.ADYEN, Brand.PAYPAL) || (scenario.isAt(Brand.MOLLIE) && wasPaidAtOnce);
    }

    // When the faults have stopped, and the workers have nothing left to do

    /** The inbox is slow to read, so these checks ask for it only if they need it. */
    void requireOpenRefundsInInbox(Supplier<List<Case>> inbox) {
        for (Request request : truth.requests(any -> any.acceptedAt > 0 && any.heard == Heard.ACCEPTED)) {
            require(
                    request,
                    withoutFailures(inbox).get().stream().anyMatch(entry -> entry.payment() == request.payment()),
                    "a refund is open, and neither a worker nor a person has it");
        }
    }

    /** After the provider's true file: each amount owed is paid once in full, or was withdrawn, or is in front of a person. */
    void requirePaidOnceOrInInbox(Supplier<List<Case>> inbox) {
        requireOpenRefundsInInbox(inbox);
        for (Request request : truth.requests(any -> any.acceptedAt > 0)) {
            String problem = problem(request);
            if (problem != null && !isPaidByAmbiguousHistory(request)) {
                require(request, isInInbox(request.item, inbox), problem + ", and nobody is told");
            }
        }
        truth.requests.stream()
                .map(request -> request.item)
                .distinct()
                .forEach(item -> requireNotOverpaid(item, withoutFailures(inbox)));
    }

    /** Every failed refund is in the inbox. That tells nobody that another refund is stuck, or was paid twice. */
    private static Supplier<List<Case>> withoutFailures(Supplier<List<Case>> inbox) {
        return () -> inbox.get().stream()
                .filter(entry -> !entry.reason().matches("unpaid|balance_changed"))
                .toList();
    }

    /** The shop has declared that its old system paid this key, but so vaguely that the product has recorded that refund twice. */
    private boolean isPaidByAmbiguousHistory(Request request) {
        boolean isDeclaredPaid = !truth.live(payout -> payout.request == request && payout.keyedAt > 0)
                .isEmpty();
        return violations.exemptIf(
                isDeclaredPaid && truth.hasUnverifiableRegistration, Exemption.UNVERIFIABLE_REGISTRATION);
    }

    private void requireNotOverpaid(int item, Supplier<List<Case>> inbox) {
        List<Payout> payouts = truth.live(payout -> payout.item == item);
        payouts.stream()
                .filter(payout -> !payout.isExternal())
                .max(Comparator.comparingLong(payout -> payout.cents))
                .ifPresent(largestOfOurs -> require(
                        largestOfOurs.request,
                        payouts.size() == 1
                                || payouts.stream().allMatch(payout -> payout.wasInAcceptedCase)
                                || hasCaseOfOverpayment(Truth.paymentOf(item), inbox)
                                || isInInbox(item, inbox)
                                || isWithinBound(truth.paidFor(item) - owed(item), largestOfOurs.cents),
                        "an item is refunded twice, and nobody is told"));
    }

    /** A payment has one such case, and the inbox may list it under any of its refunds. */
    private static boolean hasCaseOfOverpayment(int payment, Supplier<List<Case>> inbox) {
        return inbox.get().stream().anyMatch(entry -> entry.payment() == payment && Desk.isOverpayment(entry.reason()));
    }

    /** Null if the request's last event is true, and leaves nobody unpaid without its requester's knowledge. */
    private String problem(Request request) {
        long paid = truth.gone(payout -> payout.request == request
                && (payout.isRefund() || payout.isHistory)
                // If the old system has paid the key as well, the event is about our own payout.
                && (payout.keyedAt == 0 || truth.sentFor(request).isEmpty()));
        if (request.heard.isUnpaid() && truth.gone(payout -> payout.request == request) > 0) {
            return "a refund that " + request.heard.words + " is paid";
        }
        return switch (request.heard) {
            case ACCEPTED, REJECTED -> null;
            case SUCCEEDED -> paid == request.heardCents ? null : "a refund that was reported as paid is not";
            case CANCELLED -> request.isWithdrawn ? null : "a refund is cancelled for no reason";
            case PAID_ANOTHER_WAY -> isCovered(request) ? null : "a refund that was paid another way is not";
            case RETURNED ->
                isCovered(request) || truth.isWithdrawn(request.key) ? null : "a returned refund is unpaid";
            case FAILED -> problemOfFailure(request);
        };
    }

    /** The shop learns of a failure from its event. An operator gets no events, and {@link BatchFiles} checks the lines of a file. */
    private String problemOfFailure(Request request) {
        boolean hasCause = request.rejection != null
                || request.closedByHand
                || request.inKronur
                || truth.debit(request.payment()) == BankDebit.State.FAILED
                || truth.hasPayout(request.payment(), payout -> payout.request == request);
        if (!hasCause) {
            return "a refund fails that nobody has declined";
        }
        boolean isKnown = request.asker != Asker.OPERATOR || request.isLine || request.closedByHand;
        return isKnown || isCovered(request) ? null : "a desk refund has failed";
    }

    /** Whether the customer has the amount or the whole payment, or another request has taken the item over. */
    private boolean isCovered(Request request) {
        return truth.paidFor(request.item) >= request.cents
                || truth.gone(request.payment(), any -> true) >= truth.captured[request.payment()]
                || !truth.requests(other -> other.item == request.item
                                && (other.acceptedAt > request.acceptedAt || other.heard == Heard.ACCEPTED))
                        .isEmpty();
    }

    private boolean isInInbox(int item, Supplier<List<Case>> inbox) {
        return inbox.get().stream()
                .anyMatch(entry -> entry.key() == null
                        ? entry.payment() == Truth.paymentOf(item)
                        : truth.request(entry.key()).item == item);
    }

    /** After the provider's true file, for a payment without an open case. */
    void requireRecorded(int payment, Books books, long movedCents) {
        long gone = truth.gone(payment, any -> true);
        String detail = "the records say " + euros(books.gone()) + ", and the truth is " + euros(gone);
        if (books.reserved() != 0) {
            violations.inTiers1And2(payment, "money stays reserved", euros(books.reserved()));
        }
        long pending = truth.gone(payment, payout -> payout.status == Status.PENDING);
        // Where refunds cannot be looked up, a pending one counts once operators have booked it.
        if (books.gone() == gone && books.reserved() == 0 && movedCents != gone - pending && movedCents != gone) {
            violations.inTiers1And2(payment, "the movements differ from what was paid", euros(movedCents));
        }
        if (books.gone() == gone
                || violations.exemptIf(truth.hasUnverifiableRegistration, Exemption.UNVERIFIABLE_REGISTRATION)) {
            return;
        }
        if (books.gone() < gone) {
            violations.inAnyTier("money that has left is not recorded", detail);
        } else {
            violations.inTiers1And2(payment, "the records count money that has not left", detail);
        }
    }

    /** {@code announced}: the ids of the external money that the shop's events have announced, and have not taken back. */
    void requireAnnounced(Supplier<Set<String>> announced) {
        for (Payout payout : truth.payouts(
                any -> any.isExternal() && any.way != Way.TRANSFER && any.request == null && any.declaredAt == 0)) {
            if (announced.get().contains(payout.id) != payout.isLive()
                    && !violations.exemptIf(truth.hasUnverifiableRegistration, Exemption.UNVERIFIABLE_REGISTRATION)) {
                violations.inTiers1And2(payout.payment(), "no event tells the shop of external money", payout.id);
            }
        }
    }

    private void require(Request request, boolean holds, String otherwise) {
        if (!holds) {
            violations.inTiers1And2(request.payment(), otherwise, request.key);
        }
    }
}
