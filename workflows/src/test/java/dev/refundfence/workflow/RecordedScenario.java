package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.DAY;
import static dev.refundfence.workflow.ActivityResults.accepted;
import static dev.refundfence.workflow.ActivityResults.conflict;
import static dev.refundfence.workflow.ActivityResults.databaseDown;
import static dev.refundfence.workflow.ActivityResults.due;
import static dev.refundfence.workflow.ActivityResults.queued;
import static dev.refundfence.workflow.ActivityResults.refused;
import static dev.refundfence.workflow.ActivityResults.report;
import static dev.refundfence.workflow.ActivityResults.running;
import static dev.refundfence.workflow.ActivityResults.unclaimed;
import static dev.refundfence.workflow.ActivityResults.waiting;

import dev.refundfence.core.NextAction;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.ClaimAnswer.Result;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.WriteAnswer;
import java.time.Duration;
import java.util.Locale;

/** The scenarios whose recorded histories must replay with every later version. The constants name the history files. */
enum RecordedScenario {
    PAID_AT_ONCE("succeeded"),
    REQUESTED("succeeded"),
    LOST_REPLY("succeeded"),
    DECLINED("failed"),
    REFUSED("failed"),
    REVIEWED("succeeded"),
    QUEUED("succeeded"),
    TAKEN_OVER("succeeded"),
    SUPERSEDED("succeeded"),
    CANCELLED("cancelled"),
    UPDATED_BETWEEN_STEPS("succeeded");

    /** How the run ends. */
    final String state;

    RecordedScenario(String state) {
        this.state = state;
    }

    /** Starts the run and drives it through this scenario. */
    void walk(Script script, WorkflowFixture fixture) {
        write(script);
        switch (this) {
            case REQUESTED, REFUSED, UPDATED_BETWEEN_STEPS -> fixture.request();
            default -> {
                script.stored(due());
                fixture.startEagerly();
            }
        }
        switch (this) {
            case LOST_REPLY, QUEUED, TAKEN_OVER -> fixture.wakeWhenIdle();
            case REVIEWED -> {
                fixture.wakeWhenIdle();
                fixture.awaitIdle();
                script.stored(waiting(Duration.ZERO));
                fixture.wake();
            }
            case CANCELLED -> {
                fixture.awaitIdle();
                fixture.cancel();
            }
            case UPDATED_BETWEEN_STEPS -> {
                script.awaitStep("claim");
                fixture.refunds.request(fixture.refund(999));
                script.release("claim");
                script.awaitStep("complete");
                fixture.cancel();
            }
            default -> {}
        }
    }

    private void write(Script script) {
        switch (this) {
            case PAID_AT_ONCE, REQUESTED -> {}
            case LOST_REPLY -> script.on("send", report(Verdict.RESCHEDULE));
            case DECLINED -> script.on("send", new CallReport(Verdict.FAIL, "declined: no_such_debit"));
            case REFUSED -> script.on("accept", refused(RefusalCode.EXCEEDS_REFUNDABLE));
            case REVIEWED -> script.on("send", databaseDown(DAY)).on("reconcile", report(Verdict.MANUAL_REVIEW));
            case QUEUED -> script.on("claim", queued());
            case TAKEN_OVER -> script.on("claim", unclaimed(Result.BUSY, running(NextAction.SEND, 1)));
            case SUPERSEDED -> script.on("send", report(Verdict.SUPERSEDED)).on("complete", WriteAnswer.SUPERSEDED);
            case CANCELLED ->
                script.on("claim", unclaimed(Result.PAUSED, due().waitingFor("paused", "paused: credentials_refused")));
            case UPDATED_BETWEEN_STEPS ->
                script.block("claim")
                        .on("accept", accepted(), conflict())
                        .on("complete", databaseDown(Duration.ofMillis(600)));
        }
    }

    /** The name of the recorded history. */
    String file() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-') + ".json";
    }
}
