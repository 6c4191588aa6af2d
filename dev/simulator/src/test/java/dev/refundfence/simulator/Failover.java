package dev.refundfence.simulator;

import dev.refundfence.simulator.Provider.Webhook;
import dev.refundfence.simulator.Truth.Decision;
import dev.refundfence.simulator.Truth.Doubt;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Status;
import dev.refundfence.simulator.Truth.Way;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One loss of commits: a replica stops, the story goes on, and then the replica is promoted and adopted. */
final class Failover {

    private record Known(int toldAt, Status toldStatus, int revivals) {}

    private final Truth truth;
    private final Story story;
    private final Provider provider;
    private final Workers workers;
    private final Shop shop;
    private final Desk desk;
    private final Registrar registrar;
    private final ChangeOver changeOver;
    private final BatchFiles batches;
    private final Map<Payout, Known> knownToReplica = new HashMap<>();
    private boolean replicaIsBehind;
    private int replicasLastLine;
    private int replicasWebhooks;
    private List<Webhook> lostWebhooks = List.of();
    private List<Integer> lostDeclarations = List.of();

    Failover(
            Truth truth,
            Story story,
            Provider provider,
            Workers workers,
            Shop shop,
            Desk desk,
            Registrar registrar,
            ChangeOver changeOver,
            BatchFiles batches) {
        this.batches = batches;
        this.registrar = registrar;
        this.changeOver = changeOver;
        this.truth = truth;
        this.story = story;
        this.provider = provider;
        this.workers = workers;
        this.shop = shop;
        this.desk = desk;
    }

    /** While commits are being lost, operators only start and cancel batches, and only hours pass. */
    boolean allows(Move move) {
        return !replicaIsBehind
                || switch (move.kind()) {
                    case ASK, CANCEL, OTHER_PAYMENT, NEXT_SEND, COMPLETE, RETURN, TAKE_BACK, DASHBOARD -> true;
                    case WEBHOOKS, DELIVER, LOOK_UPS, STALL, WAKE, CRASH, FAILOVER -> true;
                    case OLD_REFUND, DECLARE, REPLAY, CARRY, CAPTURE_MORE, REPEAT_FIRST_PARCEL -> true;
                    case START_BATCH, RUN_BATCH, CANCEL_BATCH, ASK_FOR_ALL, ASK_AS_SEEN, CLICK_AGAIN -> true;
                    case DISPUTE, END_DISPUTE, REOPEN -> true;
                    case WAIT -> !move.how().endsWith("d");
                    default -> false;
                };
    }

    boolean stopReplica() {
        if (story.isArchetype() || truth.workerIsStalled || truth.failedOverAt != null) {
            return false;
        }
        shop.listen();
        workers.product.stopReplica();
        batches.stopReplica();
        replicaIsBehind = true;
        replicasWebhooks = workers.delivered.size();
        truth.requests.forEach(request -> request.isOnReplica = !request.heard.isUnpaid());
        truth.payouts.forEach(payout -> knownToReplica.put(
                payout, new Known(payout.toldAt, payout.statusIsTold ? payout.status : null, payout.revivals)));
        truth.fault("The replica stops, and gets no further commit.");
        replicasLastLine = truth.lines.size();
        return true;
    }

    boolean failOver() {
        if (!replicaIsBehind || truth.workerIsStalled) {
            return false;
        }
        replicaIsBehind = false;
        shop.listen();
        lostDeclarations = changeOver.loseDeclarationsAfter(replicasLastLine);
        List<Request> lost = truth.requests(request -> request.acceptedAt > replicasLastLine);
        lostWebhooks = List.copyOf(workers.delivered.subList(replicasWebhooks, workers.delivered.size()));
        truth.say("The primary dies. The replica is promoted, and an operator adopts it.");
        workers.product.failOver();
        truth.failedOverAt = truth.now;
        truth.doubtAllPayments(Doubt.LOST_COMMITS);
        if (!story.isAt(Brand.ADYEN)) {
            forgetWhatWasLost();
        }
        truth.now = truth.now.plus(Duration.ofMinutes(1));
        lost.forEach(request -> request.acceptedAt = 0);
        registrar.registerAgain();
        batches.loseCommits();
        shop.repeatAfterFailover(
                lost.stream().filter(request -> !request.isLine).toList());
        truth.hasGap = desk.hasGap();
        workers.product.sweep();
        return true;
    }

    /**
     * Where payments can be read, a lost report is like one that never came, and those about disputes come again in the end. At Adyen
     * the product is held to all that it was told: it knows that it has lost something, and must not go on as if it had not.
     */
    private void forgetWhatWasLost() {
        truth.requests.forEach(request -> request.unpaidEndIsLost = request.isOnReplica && request.heard.isUnpaid());
        for (Payout payout : truth.payouts) {
            Known known = knownToReplica.get(payout);
            boolean isSame = known != null && known.revivals() == payout.revivals;
            payout.toldAt = isSame ? known.toldAt() : 0;
            payout.statusIsTold = isSame && known.toldStatus() == payout.status;
        }
        lostWebhooks.stream()
                .filter(webhook -> webhook.about().payout().way == Way.DISPUTE)
                .forEach(provider.late::add);
    }

    /**
     * If the product asks for it, operators have the provider repeat the lost webhooks and the shop its lost declarations, have the
     * shop read its failed refunds again, and then accept the gap. Until then the shop replays its old keys as it likes.
     */
    boolean coverGap() {
        boolean hasPast = !truth.payouts(payout -> payout.oldKey != null).isEmpty()
                || !truth.requests(request -> request.isOnReplica).isEmpty();
        if (!truth.hasGap || !(story.gapHoldsAllSends() || hasPast)) {
            return false;
        }
        truth.say("Operators have the provider repeat its webhooks since the loss.");
        provider.prompt.addAll(lostWebhooks);
        workers.work();
        lostDeclarations.forEach(changeOver::declareAgain);
        shop.readLostFailuresAgain();
        if (desk.hasGap()) {
            truth.say("Two operators accept the gap.");
            truth.decisions.add(new Decision(0, Desk.Verb.ACCEPT_GAP, "gap"));
            desk.acceptGap();
        }
        truth.hasGap = false;
        workers.product.sweep();
        return true;
    }
}
