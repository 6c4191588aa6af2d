package dev.refundfence.workflow;

import static dev.refundfence.workflow.Given.DAY;
import static dev.refundfence.workflow.Given.accepted;
import static dev.refundfence.workflow.Given.applied;
import static dev.refundfence.workflow.Given.away;
import static dev.refundfence.workflow.Given.claimed;
import static dev.refundfence.workflow.Given.conflict;
import static dev.refundfence.workflow.Given.contradicted;
import static dev.refundfence.workflow.Given.due;
import static dev.refundfence.workflow.Given.heard;
import static dev.refundfence.workflow.Given.refused;
import static dev.refundfence.workflow.Given.returned;
import static dev.refundfence.workflow.Given.running;
import static dev.refundfence.workflow.Given.succeeded;
import static dev.refundfence.workflow.Given.unclaimed;
import static dev.refundfence.workflow.Given.waiting;

import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.ClaimAnswer.Result;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.WriteAnswer;
import java.time.Duration;
import java.util.Locale;

/** Ways through the workflow whose histories are recorded and must replay with every later version. */
enum Path {
    PAID_AT_ONCE("succeeded"),
    REQUESTED("succeeded"),
    LOST_REPLY("succeeded"),
    DECLINED("failed"),
    REFUSED("failed"),
    REVIEWED("succeeded"),
    TAKEN_OVER("succeeded"),
    SUPERSEDED("succeeded"),
    TOLD("succeeded"),
    BOUNCED("returned"),
    CANCELLED("cancelled"),
    UPDATED_BETWEEN_STEPS("succeeded");

    /** How the run ends. */
    final String state;

    Path(String state) {
        this.state = state;
    }

    /** Starts the run and does to it what the path needs. */
    void walk(Script script, Stage stage) {
        write(script);
        switch (this) {
            case REQUESTED, REFUSED, UPDATED_BETWEEN_STEPS -> stage.request();
            default -> {
                script.stored(due());
                stage.startEagerly();
            }
        }
        switch (this) {
            case REVIEWED, TOLD, TAKEN_OVER -> {
                stage.awaitRest();
                script.stored(waiting(Duration.ZERO));
                stage.wake();
            }
            case CANCELLED -> {
                stage.awaitRest();
                stage.cancel();
            }
            case UPDATED_BETWEEN_STEPS -> {
                script.awaitStep("claim");
                stage.refunds.request(stage.order(999));
                script.release("claim");
                script.awaitStep("complete");
                stage.cancel();
            }
            default -> {}
        }
    }

    private void write(Script script) {
        switch (this) {
            case PAID_AT_ONCE, REQUESTED -> {}
            case LOST_REPLY ->
                script.on("send", heard(Verdict.RESCHEDULE)).on("reschedule", applied(waiting(Duration.ofMillis(100))));
            case DECLINED -> script.on("send", new CallReport(Verdict.FAIL, "declined: no_such_debit"));
            case REFUSED -> script.on("accept", refused(RefusalCode.EXCEEDS_REFUNDABLE));
            case REVIEWED -> script.on("send", away(DAY)).on("reconcile", heard(Verdict.MANUAL_REVIEW));
            case TAKEN_OVER ->
                script.on(
                        "claim",
                        unclaimed(Result.BUSY, running(NextAction.SEND, 1)),
                        unclaimed(Result.NEEDS_GATE, running(NextAction.SEND, 1)));
            case SUPERSEDED -> script.on("send", heard(Verdict.SUPERSEDED)).on("complete", WriteAnswer.SUPERSEDED);
            case TOLD -> script.on("send", heard(Verdict.RESCHEDULE)).on("reschedule", applied(waiting(DAY)));
            case BOUNCED ->
                script.on("claim", claimed(contradicted(succeeded(2), DAY)))
                        .on("reconcile", new CallReport(Verdict.FAIL, "failed: account_closed"))
                        .on("fail", applied(returned(2)));
            case CANCELLED ->
                script.on("claim", unclaimed(Result.PAUSED, due().delayed(DAY, "paused: credentials_refused")));
            case UPDATED_BETWEEN_STEPS ->
                script.block("claim").on("accept", accepted(), conflict()).on("complete", away(Duration.ofMillis(600)));
        }
    }

    /** The name of the recorded history. */
    String file() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-') + ".json";
    }
}
