package dev.refundfence.simulator;

import static dev.refundfence.simulator.Brand.ADYEN;
import static dev.refundfence.simulator.Brand.MOLLIE;
import static dev.refundfence.simulator.Brand.PAYPAL;
import static dev.refundfence.simulator.Brand.STRIPE;
import static dev.refundfence.simulator.Truth.euros;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Status;
import dev.refundfence.simulator.Truth.Way;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The provider, with the customer and the banks behind it. An archetype keeps its contract and no more. A brand also behaves as its
 * page in docs/providers says.
 */
final class Provider {

    enum Rejection {
        DISPUTED,
        ALREADY_REFUNDED,
        TOO_LARGE,
        NO_FUNDS,
        DECLINED,
        RATE_LIMITED,
        /** Mollie takes an equal refund of one payment only after an hour. */
        DUPLICATE
    }

    /** The response to a send. One of the two is null. */
    record ResponseMode(Shown refund, Rejection rejection) {}

    /** A payout as it was at some moment. {@code refundedSoFar}: the payment's total without later refunds, as PayPal shows it. */
    record Shown(Payout payout, Status status, int revivals, long refundedSoFar) {}

    /**
     * What the responses to one call of the adapter have shown. They reach the product unless {@code isLost}.
     *
     * @param isOvertaken whether the call's webhooks arrive before its response
     */
    record Call(List<Shown> shown, boolean isLost, boolean isOvertaken) {}

    enum Form {
        WHOLE,
        /** It names only the refund. */
        THIN,
        /** It has only the payment's refunded total. */
        TOTAL
    }

    record Webhook(int number, Shown about, Form form, long refundedCents, Instant at) {}

    private record Kept(ResponseMode response, Instant since) {}

    private record Arrival(Instant at, Runnable execution) {}

    private static final Duration EQUAL_REFUNDS_APART = Duration.ofHours(1);

    /** Events are dated to the second, and a bank takes longer than that. */
    private static final Duration BETWEEN_EVENTS = Duration.ofSeconds(2);

    final List<Webhook> late = new ArrayList<>();
    final List<Webhook> prompt = new ArrayList<>();

    /** The webhooks that a replay sends again, whether or not they have arrived. */
    final List<Webhook> replayable = new ArrayList<>();

    /** The request whose send the adapter is making. Most brands' requests do not name it. */
    volatile Request sending;
    /** The seller for which the present request acts; null if it names none. */
    volatile String accountHeader;

    private final Truth truth;
    private final Scenario scenario;
    private final ProviderContract contract;
    private final Checker checker;
    private final Map<String, Kept> keys = new HashMap<>();
    private final List<Arrival> inFlight = new ArrayList<>();
    private final Set<String> nextSend = new HashSet<>();
    private final List<Shown> shownInCall = new ArrayList<>();
    private boolean callIsLost;
    private boolean isOvertaken;
    private String webhookMode = "prompt";
    private int webhooks;

    Provider(Truth truth, Scenario scenario, Checker checker) {
        this.truth = truth;
        this.scenario = scenario;
        this.checker = checker;
        contract = scenario.contract();
    }

    Api api() {
        return scenario.hasSellers() ? StripeApi.CONNECT : scenario.brand().api;
    }

    // What the provider's API calls

    /** Null if no response comes. {@code reference} is the idempotency key. */
    ResponseMode send(String reference, long cents) {
        Request request = sending;
        checker.sendStarts(request, cents);
        if (request.sends++ == 0) {
            request.sentTime = truth.now;
        }
        Set<String> faults = Set.copyOf(nextSend);
        nextSend.clear();
        request.sendFaults += faults.size();
        if (faults.contains("rate_limited")) {
            truth.say("  " + request.key + " is sent, and gets HTTP 429.");
            return new ResponseMode(null, Rejection.RATE_LIMITED);
        }
        if (faults.contains("request_lost")) {
            return noResponse(request, "  " + request.key + " is sent, and the request is lost.");
        }
        if (faults.contains("request_late")) {
            Instant last = truth.now.plus(contract.timeLimits().maxInFlight()).minusSeconds(60);
            truth.hanging.add(request);
            inFlight.add(new Arrival(last, () -> {
                truth.hanging.remove(request);
                execute(request, reference, cents, faults);
            }));
            return noResponse(request, "  " + request.key + " is sent, and the request hangs in the network.");
        }
        ResponseMode response = execute(request, reference, cents, faults);
        if (faults.contains("overtaken")) {
            isOvertaken = true;
            truth.sentFor(request).stream()
                    .filter(own -> own.status == Status.PENDING)
                    .forEach(this::complete);
        }
        if (faults.contains("response_lost")) {
            return noResponse(request, "  The response is lost.");
        }
        shownInCall.addAll(impliedBy(response, request.payment()));
        return response;
    }

    private ResponseMode noResponse(Request request, String line) {
        request.wasUnanswered = true;
        callIsLost = true;
        truth.say(line);
        return null;
    }

    private List<Shown> impliedBy(ResponseMode response, int payment) {
        if (response.rejection() == null) {
            return List.of(response.refund());
        }
        return show(truth.payoutsOf(
                payment,
                payout -> payout.isLive()
                        && (response.rejection() == Rejection.DISPUTED
                                ? payout.way == Way.DISPUTE
                                : response.rejection() == Rejection.ALREADY_REFUNDED && payout.isRefund())));
    }

    private ResponseMode execute(Request request, String reference, long cents, Set<String> faults) {
        Resend resend = contract.key().resend();
        Kept kept = keys.get(reference);
        if (kept != null && kept.since().plus(contract.key().life()).isAfter(truth.now)) {
            Shown earlier = kept.response().refund();
            if (resend == Resend.EXECUTES_FAILED_AGAIN
                    && earlier != null
                    && !earlier.payout().isLive()) {
                revive(earlier.payout(), Status.PAID, "  The provider executes " + earlier.payout().id + " again.");
                return new ResponseMode(show(earlier.payout()), null);
            }
            truth.say("  The provider repeats its answer to " + request.key + ".");
            return kept.response();
        }
        Rejection rejection = rejection(request.payment(), cents, faults);
        request.rejection = rejection == null ? request.rejection : rejection;
        request.wasDeclined |= rejection == Rejection.DECLINED || rejection == Rejection.NO_FUNDS;
        ResponseMode response;
        if (rejection == null || scenario.isAt(ADYEN)) {
            response = new ResponseMode(accepted(refund(request, reference, cents, faults, rejection)), null);
        } else {
            truth.say("  The provider rejects " + request.key + ": " + words(rejection) + ".");
            response = new ResponseMode(null, rejection);
        }
        if (resend.isAllowed() && (response.rejection() == null || resend.storesRejections())) {
            keys.put(reference, new Kept(response, truth.now));
            truth.hanging.removeIf(copy -> copy == request && resend.keepsFailedRefundsFailed());
        }
        return response;
    }

    /** Adyen and Mollie never give the result in their response. */
    private Shown accepted(Payout refund) {
        return scenario.isAt(ADYEN, MOLLIE) ? new Shown(refund, Status.PENDING, 0, 0) : show(refund);
    }

    private Rejection rejection(int payment, long cents, Set<String> faults) {
        long left = captured(payment) - refunded(payment);
        if (declinesForDispute(payment, left - cents)) {
            return Rejection.DISPUTED;
        }
        if (!scenario.isArchetype() && left < cents) {
            return left <= 0 ? Rejection.ALREADY_REFUNDED : Rejection.TOO_LARGE;
        }
        Instant recently = truth.now.minus(EQUAL_REFUNDS_APART);
        if (scenario.isAt(MOLLIE)
                && truth.gone(
                                payment,
                                other -> other.isRefund() && other.cents == cents && other.madeAt.isAfter(recently))
                        > 0) {
            return Rejection.DUPLICATE;
        }
        return faults.contains("no_funds") || truth.sellersWithoutFunds.contains(payment)
                ? Rejection.NO_FUNDS
                : faults.contains("declined") ? Rejection.DECLINED : null;
    }

    /** Stripe and Adyen refund what a lost dispute has left of the payment. PayPal refunds nothing after a chargeback. */
    private boolean declinesForDispute(int payment, long leftAfterRefund) {
        long lost = chargedBack(payment);
        return (scenario.isAt(STRIPE, PAYPAL) && truth.hasPayout(payment, Payout::isOpenDispute))
                || (lost > 0 && (scenario.isAt(PAYPAL) || (scenario.isAt(STRIPE, ADYEN) && lost > leftAfterRefund)));
    }

    private Payout refund(Request request, String reference, long requested, Set<String> faults, Rejection rejection) {
        long cents = requested + (faults.contains("pays_more") ? 2_500 : faults.contains("pays_less") ? -500 : 0);
        Status status = rejection != null || faults.contains("fails")
                ? Status.FAILED
                : faults.contains("pending") || faults.contains("overtaken") ? Status.PENDING : Status.PAID;
        Payout payout = pay(Way.SENT, request.item, cents, status);
        payout.request = request;
        payout.reference = reference;
        payout.rejection = rejection;

        String verb = switch (status) {
            case PAID -> "pays";
            case PENDING -> "accepts as pending";
            case FAILED -> rejection == null ? "fails" : "receives, and rejects (" + words(rejection) + ")";
        };
        change(
                payout,
                status,
                "  The provider %s %s for %s as %s.".formatted(verb, euros(cents), request.key, payout.id));
        return payout;
    }

    /** Whether this lookup gets no response. */
    boolean isSilent() {
        callIsLost |= truth.silent || contract.lookup().ways().isEmpty();
        return callIsLost;
    }

    boolean isDisconnected(int payment) {
        return truth.disconnectedSellers.contains(payment);
    }

    /** Empty if there is no such refund. */
    Optional<Integer> paymentOfRefund(String id) {
        return truth.payouts(payout -> payout.id.equals(id)).stream()
                .map(Payout::payment)
                .findFirst();
    }

    Optional<Shown> refund(String id) {
        return showInCall(truth.payouts(payout -> isListed(payout) && payout.id.equals(id))).stream()
                .findFirst();
    }

    /** Those that the list shows by now, the oldest first. */
    List<Shown> refunds(int payment) {
        Instant visible = truth.now.minus(contract.lookup().visibilityDelay());
        return showInCall(truth.payoutsOf(payment, payout -> isListed(payout) && !payout.madeAt.isAfter(visible)));
    }

    private static boolean isListed(Payout payout) {
        return (payout.isRefund() && !payout.hasVanished) || payout.way == Way.RELEASE;
    }

    List<Shown> disputes(int payment) {
        return showInCall(truth.payoutsOf(payment, payout -> payout.way == Way.DISPUTE));
    }

    Shown dispute(String id) {
        return show(truth.payouts(payout -> payout.id.equals(id)).getFirst());
    }

    BankDebit.State debit(int payment) {
        return truth.debit(payment);
    }

    boolean losesWebhooks() {
        return webhookMode.equals("lost");
    }

    long captured(int payment) {
        return truth.captured[payment];
    }

    /** Including refunds that the list does not show yet. */
    long refunded(int payment) {
        return truth.gone(payment, Payout::isRefund);
    }

    long chargedBack(int payment) {
        return truth.gone(payment, payout -> payout.way == Way.DISPUTE && payout.status == Status.PAID);
    }

    /** The cents that were authorised and not captured. */
    long released(int payment) {
        return truth.payoutsOf(payment, payout -> payout.way == Way.RELEASE).stream()
                .mapToLong(payout -> payout.cents)
                .sum();
    }

    boolean wasDisputed(int payment) {
        return !truth.payoutsOf(payment, payout -> payout.way == Way.DISPUTE).isEmpty();
    }

    // What the network calls

    Call endCall() {
        Call call = new Call(List.copyOf(shownInCall), callIsLost, isOvertaken || webhookMode.equals("early"));
        isOvertaken = false;
        shownInCall.clear();
        callIsLost = false;
        return call;
    }

    /** Records that the product has received this. A report from before a revival says nothing about the money that left since. */
    void received(Shown shown) {
        Payout payout = shown.payout();
        if (shown.revivals() == payout.revivals) {
            payout.statusIsTold |= shown.status() == payout.status;
            if (shown.status() != Status.FAILED) {
                truth.tell(payout);
            }
        }
    }

    /** When the next hanging request is executed; empty if none hangs. */
    Optional<Instant> nextArrival() {
        return inFlight.stream().map(Arrival::at).findFirst();
    }

    /** Moves the clock, and on the way executes each hanging request at its last moment. */
    void passTimeUntil(Instant then) {
        while (!inFlight.isEmpty() && !inFlight.getFirst().at().isAfter(then)) {
            Arrival arrival = inFlight.removeFirst();
            truth.now = arrival.at();
            arrival.execution().run();
        }
        truth.now = then;
    }

    // The moves

    boolean spoilNextSend(Move move) {
        // Adyen's adapter takes HTTP 429 for a lost response.
        boolean possible = !(move.how().equals("rate_limited") && scenario.isAt(ADYEN));
        return possible && nextSend.add(move.how()) && truth.fault("The next send will go wrong: " + move.how() + ".");
    }

    boolean switchLookups(Move move) {
        boolean before = truth.silent;
        truth.silent = move.how().equals("silent") && !scenario.isAt(ADYEN);

        return truth.silent != before && truth.fault("From now on lookups are " + move.how() + ".");
    }

    boolean switchWebhooks(Move move) {
        boolean possible = switch (move.how()) {
            case "thin" -> scenario.isArchetype() || (scenario.isAt(STRIPE, MOLLIE) && !scenario.hasSellers());
            case "totals" -> scenario.isAt(STRIPE);
            default -> true;
        };
        if (!possible || webhookMode.equals(move.how())) {
            return false;
        }
        webhookMode = move.how();
        return truth.say("From now on webhooks are " + webhookMode + ".");
    }

    boolean complete(Move move) {
        Payout payout = move.pick(pendingRefunds());
        return payout != null && complete(payout);
    }

    private List<Payout> pendingRefunds() {
        return truth.live(payout -> payout.isRefund() && payout.status == Status.PENDING);
    }

    private boolean complete(Payout payout) {
        return change(payout, Status.PAID, "The provider completes " + payout.id + ".");
    }

    boolean giveBack(Move move) {
        Payout payout =
                move.pick(truth.live(refund -> refund.isRefund() && !refund.id.endsWith(AdyenApi.PAID_AFTER_ALL)));
        if (payout == null) {
            return false;
        }

        truth.hasFault = true;
        payout.cameBack = payout.status == Status.PAID;
        payout.reversed = payout.cameBack && move.how().equals("reversed");
        return change(payout, Status.FAILED, "The bank " + (payout.cameBack ? "returns " : "fails ") + payout.id + ".");
    }

    /** Somebody cancels our pending refund in Mollie's dashboard. No webhook says so. */
    boolean vanish(Move move) {
        Payout payout = move.pick(truth.live(own -> own.way == Way.SENT && own.status == Status.PENDING));
        if (payout == null || !scenario.isAt(MOLLIE)) {
            return false;
        }
        payout.hasVanished = true;
        payout.status = Status.FAILED;
        payout.statusIsTold = false;

        return truth.fault("Somebody cancels " + payout.id + ", and the provider forgets it.");
    }

    /** The provider pays a refund that it has shown as failed. */
    boolean takeFailureBack(Move move) {
        Payout failed = move.pick(truth.payouts(payout -> payout.isRefund()
                && payout.status == Status.FAILED
                && payout.rejection == null
                && !payout.reversed
                && !payout.hasVanished
                && payout.revivals == 0
                && refunded(payout.payment()) + payout.cents <= captured(payout.payment())
                && (payout.request == null || truth.sentFor(payout.request).isEmpty())));
        if (failed == null || scenario.isArchetype() || isPaidAgain(failed)) {
            return false;
        }
        truth.hasFault = true;

        Payout paid = failed;
        if (scenario.isAt(ADYEN)) {
            paid = truth.pay(failed.id + AdyenApi.PAID_AFTER_ALL, failed.way, failed.item, failed.cents, Status.FAILED);
            paid.request = failed.request;
            paid.reference = failed.reference;
        }
        return revive(paid, Status.PAID, "The provider takes the failure back, and pays " + failed.id + " after all.");
    }

    private boolean isPaidAgain(Payout failed) {
        return !truth.payouts(payout -> payout.id.equals(failed.id + AdyenApi.PAID_AFTER_ALL))
                .isEmpty();
    }

    boolean refundInDashboard(int item, long cents) {
        if (!hasRoomFor(cents)) {
            return false;
        }
        truth.hasFault = true;
        Payout payout = pay(Way.DASHBOARD, truth.item(item), cents, Status.PAID);
        return change(
                payout,
                Status.PAID,
                "Somebody refunds %s for item %d in the dashboard, as %s."
                        .formatted(euros(cents), payout.item, payout.id));
    }

    private boolean hasRoomFor(long cents) {
        return truth.gone(truth.payment, payout -> payout.way != Way.TRANSFER) + cents <= captured(truth.payment);
    }

    /** A refund that the shop's old system made {@code age} ago; null if too little is left. */
    Payout refundByOldSystem(int item, long cents, Duration age, Status status, boolean withWebhook) {
        if (!hasRoomFor(cents)) {
            return null;
        }
        Instant now = truth.now;
        String mode = webhookMode;
        truth.now = now.minus(age);
        webhookMode = withWebhook ? mode : "lost";
        Payout payout = pay(Way.DASHBOARD, item, cents, status);
        change(
                payout,
                status,
                "The old system refunds %s for item %d as %s, %s, %s ago."
                        .formatted(euros(cents), item, payout.id, status, age));
        truth.now = now;
        webhookMode = mode;
        return payout;
    }

    /** At Mollie a chargeback is lost from the start, until it is reversed. */
    boolean openDispute(Move move) {
        if (wasDisputed(truth.payment)) {
            return false;
        }
        truth.hasFault = true;

        Payout dispute = pay(
                Way.DISPUTE,
                truth.item(move.which()),
                move.cents(),
                scenario.isAt(MOLLIE) ? Status.PAID : Status.PENDING);
        return change(
                dispute, dispute.status, "The customer disputes %s for item %d.".formatted(move.how(), dispute.item));
    }

    boolean endDispute(Move move) {
        boolean won = move.how().equals("won");
        Payout dispute = move.pick(truth.live(
                payout -> payout.isOpenDispute() || (payout.way == Way.DISPUTE && won && scenario.isAt(MOLLIE))));
        return dispute != null && endDispute(dispute, won);
    }

    private boolean endDispute(Payout dispute, boolean won) {
        return change(dispute, won ? Status.FAILED : Status.PAID, "The dispute is " + (won ? "won." : "lost."));
    }

    boolean reopenDispute(Move move) {
        Payout won = move.pick(truth.payouts(payout -> payout.way == Way.DISPUTE && payout.status == Status.FAILED));
        return won != null
                && scenario.isAt(STRIPE, ADYEN, PAYPAL)
                && revive(won, Status.PENDING, "The customer's bank reopens the dispute.");
    }

    boolean captureAPart() {
        return scenario.isAt(STRIPE)
                && truth.requests.isEmpty()
                && captured(truth.payment) == Truth.CAPTURED
                && truth.payouts.isEmpty()
                && change(
                        pay(Way.RELEASE, truth.item(9), 16_000, Status.PAID),
                        Status.PAID,
                        "260 were authorised and 100 captured. The provider shows the released 160 as a refund.");
    }

    /** Everything that is pending ends, and nothing more goes wrong but a planned 429, which must never cost more than a delay. */
    void calmDown() {
        nextSend.retainAll(Set.of("rate_limited"));
        truth.silent = false;
        webhookMode = "prompt";
        prompt.addAll(late);
        late.clear();
        pendingRefunds().forEach(this::complete);
        truth.live(Payout::isOpenDispute).forEach(dispute -> endDispute(dispute, true));
    }

    private Payout pay(Way way, int item, long cents, Status status) {
        return truth.pay(api().id(way, truth.payouts.size() + 1), way, item, cents, status);
    }

    private boolean revive(Payout payout, Status status, String line) {
        payout.revivals++;
        payout.toldAt = 0;
        return change(payout, status, line);
    }

    private boolean change(Payout payout, Status status, String line) {
        boolean isDispute = payout.way == Way.DISPUTE;
        if (isDispute || payout.status != status) {
            truth.now = truth.now.plus(BETWEEN_EVENTS);
        }
        payout.status = status;
        payout.statusIsTold = false;

        truth.say(line);
        if (payout.way == Way.SENT) {
            checker.paid(payout.request);
        }
        boolean thin = webhookMode.equals("thin") && !isDispute && canLookUp();
        boolean total = webhookMode.equals("totals") && payout.isRefund() && status != Status.FAILED;
        Webhook webhook = new Webhook(
                ++webhooks,
                show(payout),
                total ? Form.TOTAL : thin ? Form.THIN : Form.WHOLE,
                refunded(payout.payment()) + released(payout.payment()),
                truth.now);
        replayable.add(webhook);
        if (webhookMode.equals("late") || (webhookMode.equals("lost") && isIrreplaceable(payout))) {
            late.add(webhook);
        } else if (webhookMode.equals("lost") || isDisconnected(payout.payment())) {
            truth.say("  Its webhook is lost.");
        } else {
            prompt.add(webhook);
        }
        return true;
    }

    /**
     * Whether this change's webhook is only ever late, because nothing could lead the product to ask. No file shows that a dispute is
     * won, and Mollie's chargebacks are never open.
     */
    private boolean isIrreplaceable(Payout payout) {
        boolean won = payout.status == Status.FAILED;
        return payout.way == Way.DISPUTE
                && (scenario.isArchetype() ? won || payout.toldAt > 0 : won && scenario.isAt(MOLLIE));
    }

    private boolean canLookUp() {
        return !contract.lookup().ways().isEmpty();
    }

    private Shown show(Payout payout) {
        int position = truth.payouts.indexOf(payout);
        long soFar =
                truth.gone(payout.payment(), other -> other.isRefund() && truth.payouts.indexOf(other) <= position);
        return new Shown(payout, payout.status, payout.revivals, soFar);
    }

    private List<Shown> show(List<Payout> payouts) {
        return payouts.stream().map(this::show).toList();
    }

    private List<Shown> showInCall(List<Payout> payouts) {
        List<Shown> shown = show(payouts);
        shownInCall.addAll(shown);
        return shown;
    }

    private static String words(Rejection rejection) {
        return rejection.name().toLowerCase(Locale.ROOT);
    }
}
