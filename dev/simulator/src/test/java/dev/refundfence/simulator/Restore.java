package dev.refundfence.simulator;

import dev.refundfence.provider.ReviewReason;
import dev.refundfence.simulator.Desk.Command;
import dev.refundfence.simulator.Desk.Verb;
import dev.refundfence.simulator.Product.Acceptance;
import dev.refundfence.simulator.Product.Cancellation;
import dev.refundfence.simulator.Product.Open;
import dev.refundfence.simulator.Truth.Call;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One database restore, followed by the steps of docs/how-to/restore.md. Other moves can happen between the steps. The ordinary invariants
 * apply to the result, because the {@link Truth} still has every payout and cancel that the database has lost.
 */
final class Restore {

    private enum Step {
        BACK_UP,
        RESTORE,
        END_RECOVERY_MODE,
        REPEAT_CALLS,
        REPLAY_WEBHOOKS,
        RESUME,
        DECIDE_REVIEWS,
        DONE
    }

    private final Truth truth;
    private final Provider provider;
    private final Workers workers;
    private final Product product;
    private final Shop shop;
    private final Registrar registrar;
    private final Desk desk;
    private final Operators operators;
    private final Uploads uploads;
    private final Violations violations;
    private final List<Call> lostCalls = new ArrayList<>();
    private Step next = Step.BACK_UP;
    private int callsInBackup;
    private List<Truth.Payout> knownInBackup;
    private boolean areCancelsLate;

    Restore(
            Truth truth,
            Provider provider,
            Workers workers,
            Shop shop,
            Registrar registrar,
            Desk desk,
            Operators operators,
            Uploads uploads,
            Violations violations) {
        this.uploads = uploads;
        this.truth = truth;
        this.provider = provider;
        this.workers = workers;
        this.shop = shop;
        this.registrar = registrar;
        this.desk = desk;
        this.operators = operators;
        this.violations = violations;
        product = workers.product;
    }

    /** Recovery mode rejects approvals, and only the guide's own step resumes sends. */
    boolean allows(Move move) {
        return switch (move.kind()) {
            // Replacing a newly cancelled refund is safe only if operators search the provider's dashboard. Ours do
            // not.
            case CANCEL, CANCEL_FIRST -> !truth.isRestored || next == Step.DONE;
            case APPROVE_REQUEST -> next != Step.END_RECOVERY_MODE;
            case RESUME -> !truth.isRestored || next.compareTo(Step.RESUME) > 0;
            // At Adyen, the guide must be finished within seven days of the backup.
            case WAIT ->
                next == Step.BACK_UP
                        || next == Step.DONE
                        || !product.scenario.isAt(Brand.ADYEN)
                        || !move.how().endsWith("d");
            default -> true;
        };
    }

    boolean backUp() {
        if (next != Step.BACK_UP) {
            return false;
        }
        next = Step.RESTORE;
        product.backUp();
        callsInBackup = truth.calls.size();
        knownInBackup = truth.payouts(Truth.Payout::isKnown);
        provider.replayable.retainAll(provider.late);
        return truth.fault("The database is backed up.");
    }

    /** The guide stops all instances first, so no stalled worker survives this. */
    boolean restore(Move move) {
        if (next != Step.RESTORE || truth.workerIsStalled) {
            return false;
        }
        next = Step.END_RECOVERY_MODE;
        areCancelsLate = move.how().equals("late_cancels");
        shop.listen();
        lostCalls.addAll(truth.calls.subList(callsInBackup, truth.calls.size()));
        lostCalls.stream().filter(call -> !call.isCancel()).forEach(call -> {
            call.request().isLost = true;
            call.request().acceptedAt = 0;
        });
        // A restore takes longer than a request can hang in the network.
        provider.passTimeUntil(
                truth.now.plus(product.scenario.contract().timeLimits().maxInFlight()));
        product.restore();
        truth.payouts.forEach(payout -> payout.isForgotten = !knownInBackup.contains(payout));
        registrar.forgetRegistrations();
        truth.isRestored = true;
        truth.paused = true;
        IntStream.range(0, Truth.PAYMENTS)
                .forEach(payment -> truth.events(payment).add("restore"));
        return truth.say("The backup is restored, and recovery mode starts.");
    }

    /** Takes the guide's next step. Returns false if there is none. */
    boolean recover() {
        switch (next) {
            case BACK_UP, RESTORE, DONE -> {
                return false;
            }
            case END_RECOVERY_MODE -> {
                truth.say("An approver ends recovery mode: data may be lost.");
                product.endRecoveryWithDataLoss();
            }
            case REPEAT_CALLS -> {
                truth.paymentsInUse().forEach(registrar::register);
                // A late caller still keeps the order, so only cancels at the end can be late.
                while (lostCalls.stream().anyMatch(call -> !areCancelsLate || !isInBackup(call.request()))) {
                    repeat(lostCalls.removeFirst());
                }
            }
            case REPLAY_WEBHOOKS -> replayWebhooks();
            case RESUME -> {
                truth.say("An operator resumes sends.");
                truth.paused = false;
                desk.setPause(false, "the checklist is complete");
            }
            case DECIDE_REVIEWS -> {
                lostCalls.forEach(this::repeat);
                sendReviewedRefunds();
            }
        }
        next = Step.values()[next.ordinal() + 1];
        return true;
    }

    private boolean isInBackup(Request request) {
        return truth.calls.subList(0, callsInBackup).contains(new Call(request, false));
    }

    private void repeat(Call call) {
        Request request = call.request();
        if (!call.isCancel()) {
            repeatRequest(request);
        } else {
            Cancellation answer = product.cancel(request);
            truth.say("The shop repeats its cancel of %s: %s.".formatted(request.key, answer));
        }
    }

    /** A rejection that is not final leaves the request lost, and the shop tries again at the end. */
    private void repeatRequest(Request request) {
        Acceptance answer = registrar.ask(request);
        truth.say("The shop repeats %s: %s.".formatted(request.key, answer));
        if (answer == Acceptance.ACCEPTED) {
            request.isLost = false;
            request.acceptedAt = truth.lines.size();
            if (request.sends == 0) {
                request.cents = product.centsOf(request);
                request.needsApproval = request.cents > Truth.THRESHOLD;
            }
        } else if (answer == Acceptance.TOO_LARGE || answer == Acceptance.BALANCE_CHANGED) {
            request.isLost = false;
            request.wasTooLarge = true;

            request.heard = request.heard == Heard.CANCELLED ? Heard.CANCELLED : Heard.REJECTED;
            if (!truth.sentFor(request).isEmpty()) {
                violations.inTiers1And2(
                        request.payment(), "a refund that was paid before a restore is rejected for good", request.key);
            }
        }
    }

    /** Adyen cannot replay webhooks, so operators upload its report. */
    private void replayWebhooks() {
        if (product.scenario.isAt(Brand.ADYEN)) {
            uploads.uploadTrueFile();
        } else {
            truth.say("The provider replays its webhooks since the backup.");
            provider.prompt.addAll(provider.replayable);
        }
    }

    /** As in a bulk decision, the operators do not search the provider's dashboard. They only leave out what the shop has cancelled. */
    private void sendReviewedRefunds() {
        for (Desk.Case review : workers.plan().cases()) {
            if (review.reason().equals(ReviewReason.DATA_LOSS.word())
                    && truth.request(review.key()).heard != Heard.CANCELLED) {
                operators.submit(
                        desk.open(truth.request(review.key())), new Command(Verb.SEND_AGAIN), true, review.reason());
            }
        }
    }

    /** Approves the held refunds, including those whose approval was lost. Returns whether there were any. */
    boolean approveHeldRefunds() {
        boolean any = false;
        for (Open open : workers.plan().refunds()) {
            Request request = truth.request(open.key());
            if (truth.isRestored && open.awaitsApproval() && desk.answerRequest(request, true)) {
                request.approved = true;
                any = truth.say("An operator approves " + request.key + ".");
            }
        }
        return any;
    }

    /** Repeats the requests that are still lost and wanted. Returns whether there were any. */
    boolean repeatLostRequests() {
        List<Request> lost = lostAndWanted();
        lost.forEach(this::repeatRequest);
        return !lost.isEmpty();
    }

    void atEnd() {
        lostAndWanted()
                .forEach(request -> violations.inTiers1And2(
                        request.payment(), "a lost request never gets a final answer", request.key));
    }

    private List<Request> lostAndWanted() {
        return truth.requests(request -> request.isLost && request.heard != Heard.CANCELLED);
    }
}
