package dev.refundfence.simulator;

import static dev.refundfence.simulator.Truth.euros;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Status;
import dev.refundfence.simulator.Truth.Way;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The provider, with the customer and the banks behind it. It keeps its contract and no more. Only Stripe checks the balance. */
final class Provider {

    /** What a reply says: these payouts, or a refusal. A refusal's payouts are the ones that it implies. */
    record Reply(List<Shown> shown, String refusal) {}

    /** A payout as it was at some moment. {@code reference} is null unless the product sent it. */
    record Shown(Payout payout, Status status, String reference) {}

    enum Form {
        WHOLE,
        /** It names only the refund. */
        THIN,
        /** It has only the payment's refunded total. */
        TOTAL
    }

    record Webhook(int number, Shown about, Form form, long refundedCents, Instant at) {}

    private record Kept(Reply reply, Instant since) {}

    private record Arrival(Instant at, Runnable execution) {}

    final ProviderContract contract;
    final List<Webhook> late = new ArrayList<>();
    final List<Webhook> prompt = new ArrayList<>();

    private final Truth truth;
    private final boolean isStripe;
    private final Judge judge;
    private final Map<String, Kept> keys = new HashMap<>();
    private final Map<Request, String> references = new HashMap<>();
    private final List<Arrival> inFlight = new ArrayList<>();
    private final Set<String> nextSend = new HashSet<>();
    private String webhookMode = "prompt";
    private boolean silent;
    private int webhooks;

    Provider(Truth truth, Story story, Judge judge) {
        this.truth = truth;
        this.judge = judge;
        contract = story.contract();
        isStripe = story.provider().equals(Story.STRIPE);
    }

    /** Null if no reply comes. {@code reference} is the idempotency key. */
    Reply send(String operationKey, String reference, long cents) {
        Request request = truth.request(operationKey);
        references.put(request, reference);
        judge.sendBegins(request, cents);
        Set<String> faults = Set.copyOf(nextSend);
        nextSend.clear();
        if (faults.contains("request_lost")) {
            truth.say("  " + request.key + " is sent, and the request is lost.");
            return null;
        }
        if (faults.contains("request_late")) {
            truth.say("  " + request.key + " is sent, and the request hangs in the network.");
            Instant last = truth.now.plus(contract.timeLimits().maxInFlight()).minusSeconds(60);
            truth.hanging.add(request);
            inFlight.add(new Arrival(last, () -> {
                truth.hanging.remove(request);
                execute(request, cents, faults);
            }));
            return null;
        }
        Reply reply = execute(request, cents, faults);
        return faults.contains("reply_lost") && truth.say("  The reply is lost.") ? null : reply;
    }

    private Reply execute(Request request, long cents, Set<String> faults) {
        Resend resend = contract.key().resend();
        Kept kept = keys.get(request.key);
        if (kept != null && kept.since().plus(contract.key().life()).isAfter(truth.now)) {
            Payout earlier = kept.reply().refusal() == null
                    ? kept.reply().shown().getFirst().payout()
                    : null;
            if (resend == Resend.EXECUTES_FAILED_AGAIN && earlier != null && !earlier.isLive()) {
                earlier.toldAt = 0;
                earlier.failureTold = false;
                change(earlier, Status.PAID, "  The provider executes " + earlier.id + " again, and pays it.");
                return new Reply(List.of(show(earlier)), null);
            }
            truth.say("  The provider repeats its answer to " + request.key + ".");
            return kept.reply();
        }
        Reply reply = refusal(cents, faults);
        if (reply == null) {
            reply = new Reply(List.of(show(refund(request, cents, faults))), null);
        } else {
            truth.say("  The provider refuses " + request.key + ": " + reply.refusal() + ".");
        }
        if (resend.isAllowed() && (reply.refusal() == null || resend.storesRefusals())) {
            keys.put(request.key, new Kept(reply, truth.now));
            truth.hanging.removeIf(copy -> copy == request && resend.leavesFailedAlone());
        }
        return reply;
    }

    private Reply refusal(long cents, Set<String> faults) {
        List<Payout> disputes = truth.live(payout -> payout.way == Way.DISPUTE);
        long left = Truth.CAPTURED - truth.gone(Payout::isRefund);
        if (isStripe && !disputes.isEmpty()) {
            return new Reply(show(disputes), "charge_disputed");
        }
        if (isStripe && left <= 0) {
            return new Reply(show(truth.live(Payout::isRefund)), "charge_already_refunded");
        }
        if (isStripe && left < cents) {
            return new Reply(List.of(), "amount_too_large");
        }
        if (faults.contains("no_funds")) {
            return new Reply(List.of(), "balance_insufficient");
        }
        return faults.contains("declined") ? new Reply(List.of(), "expired_or_canceled_card") : null;
    }

    private Payout refund(Request request, long ordered, Set<String> faults) {
        long cents = ordered + (faults.contains("pays_more") ? 2_500 : faults.contains("pays_less") ? -500 : 0);
        Status status =
                faults.contains("fails") ? Status.FAILED : faults.contains("pending") ? Status.PENDING : Status.PAID;
        Payout payout = truth.pay(Way.SENT, request.debt, cents, status);
        payout.request = request;
        String verb = status == Status.PAID ? "pays" : status == Status.PENDING ? "accepts as pending" : "fails";
        change(
                payout,
                status,
                "  The provider %s %s for %s as %s.".formatted(verb, euros(cents), request.key, payout.id));
        return payout;
    }

    /** The refund of that id, or with a null id those that the list shows by now. Null if no reply comes. */
    Reply lookUp(String id) {
        if (silent || contract.lookup().ways().isEmpty()) {
            return null;
        }
        Instant visible = truth.now.minus(contract.lookup().visibilityDelay());
        return new Reply(
                show(truth.payouts(payout -> (payout.isRefund() || payout.way == Way.RELEASE)
                        && (id == null ? !payout.madeAt.isAfter(visible) : payout.id.equals(id)))),
                null);
    }

    /** In cents, including refunds that the list does not show yet. */
    long refunded() {
        return truth.gone(Payout::isRefund);
    }

    /** The cents that were authorised and not captured. */
    long released() {
        return truth.payouts(payout -> payout.way == Way.RELEASE).stream()
                .mapToLong(payout -> payout.cents)
                .sum();
    }

    List<Shown> disputes() {
        return show(truth.payouts(payout -> payout.way == Way.DISPUTE));
    }

    /** Records that the product has received this. */
    void received(Shown shown) {
        if (shown.status() == Status.FAILED) {
            shown.payout().failureTold = true;
        } else {
            truth.tell(shown.payout());
        }
    }

    /** Moves the clock, and on the way executes each hanging request at its last moment. */
    void passTimeUntil(Instant then) {
        while (!inFlight.isEmpty() && inFlight.getFirst().at().isBefore(then)) {
            Arrival arrival = inFlight.removeFirst();
            truth.now = arrival.at();
            arrival.execution().run();
        }
        truth.now = then;
    }

    boolean hasRequestInFlight() {
        return !inFlight.isEmpty();
    }

    boolean spoilNextSend(Move move) {
        return nextSend.add(move.how()) && truth.fault("The next send will go wrong: " + move.how() + ".");
    }

    boolean switchLookUps(Move move) {
        boolean before = silent;
        silent = move.how().equals("silent");
        return silent != before && truth.fault("From now on look-ups are " + move.how() + ".");
    }

    boolean switchWebhooks(Move move) {
        String before = webhookMode;
        webhookMode = move.how();
        return !before.equals(webhookMode) && truth.say("From now on webhooks are " + webhookMode + ".");
    }

    boolean complete(Move move) {
        return with(
                move.pick(truth.live(payout -> payout.isRefund() && payout.status == Status.PENDING)), this::complete);
    }

    private void complete(Payout payout) {
        change(payout, Status.PAID, "The provider completes " + payout.id + ".");
    }

    boolean giveBack(Move move) {
        return with(move.pick(truth.live(Payout::isRefund)), payout -> {
            truth.hasReturn = true;
            truth.mayNeedPeople |= contract.lookup().ways().isEmpty();
            payout.cameBack = payout.status == Status.PAID;
            change(payout, Status.FAILED, "The bank " + (payout.cameBack ? "returns " : "fails ") + payout.id + ".");
        });
    }

    boolean refundInDashboard(Move move) {
        if (truth.gone(payout -> payout.way != Way.TRANSFER) + move.cents() > Truth.CAPTURED) {
            return false;
        }
        truth.mayNeedPeople = true;
        Payout payout = truth.pay(Way.DASHBOARD, move.which(), move.cents(), Status.PAID);
        return change(
                payout,
                Status.PAID,
                "Somebody refunds %s for debt %d in the dashboard, as %s."
                        .formatted(move.how(), payout.debt, payout.id));
    }

    boolean openDispute(Move move) {
        if (!truth.payouts(payout -> payout.way == Way.DISPUTE).isEmpty()) {
            return false;
        }
        truth.mayNeedPeople = true;
        Payout dispute = truth.pay(Way.DISPUTE, move.which(), move.cents(), Status.PENDING);
        return change(
                dispute, Status.PENDING, "The customer disputes %s for debt %d.".formatted(move.how(), dispute.debt));
    }

    boolean endDispute(Move move) {
        return with(
                move.pick(truth.live(payout -> payout.way == Way.DISPUTE && payout.status == Status.PENDING)),
                dispute -> change(
                        dispute,
                        move.how().equals("lost") ? Status.PAID : Status.FAILED,
                        "The dispute is " + move.how() + "."));
    }

    boolean captureAPart() {
        return isStripe
                && truth.requests.isEmpty()
                && truth.payouts.isEmpty()
                && change(
                        truth.pay(Way.RELEASE, -1, 16_000, Status.PAID),
                        Status.PAID,
                        "260 were authorised and 100 captured. The provider shows the released 160 as a refund.");
    }

    /** Whether a send names the payment and the amount, but no currency. */
    boolean ignoresCurrency() {
        return isStripe;
    }

    /** From now on nothing goes wrong, and everything that is pending ends. */
    void calmDown() {
        nextSend.clear();
        silent = false;
        webhookMode = "prompt";
        prompt.addAll(late);
        late.clear();
        truth.live(payout -> payout.isRefund() && payout.status == Status.PENDING)
                .forEach(this::complete);
        endDispute(new Move(Move.Kind.END_DISPUTE, "won", 0));
    }

    private boolean change(Payout payout, Status status, String line) {
        payout.status = status;
        truth.say(line);
        if (payout.way == Way.SENT) {
            judge.paid(payout.request);
        }
        boolean isDispute = payout.way == Way.DISPUTE;
        boolean thin = webhookMode.equals("thin")
                && !isDispute
                && !contract.lookup().ways().isEmpty();
        boolean total = webhookMode.equals("totals") && isStripe && payout.isRefund() && status != Status.FAILED;
        Webhook webhook = new Webhook(
                ++webhooks,
                show(payout),
                total ? Form.TOTAL : thin ? Form.THIN : Form.WHOLE,
                refunded() + released(),
                truth.now);
        // No file shows that a dispute is over. So a win is only ever late, and so is a loss that no read can find.
        boolean irreplaceable = isDispute && (status == Status.FAILED || (!isStripe && payout.toldAt > 0));
        if (webhookMode.equals("late") || (webhookMode.equals("lost") && irreplaceable)) {
            late.add(webhook);
        } else if (!webhookMode.equals("lost")) {
            prompt.add(webhook);
        }
        return true;
    }

    private Shown show(Payout payout) {
        return new Shown(payout, payout.status, payout.way == Way.SENT ? references.get(payout.request) : null);
    }

    private List<Shown> show(List<Payout> payouts) {
        return payouts.stream().map(this::show).toList();
    }

    private static boolean with(Payout payout, Consumer<Payout> action) {
        if (payout != null) {
            action.accept(payout);
        }
        return payout != null;
    }
}
