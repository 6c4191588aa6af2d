package dev.refundfence.simulator;

/** The operator who pauses and resumes sends. */
final class Pauses {

    private final Truth truth;
    private final Desk desk;

    Pauses(Truth truth, Desk desk) {
        this.truth = truth;
        this.desk = desk;
    }

    boolean pause() {
        if (truth.paused) {
            return false;
        }
        truth.paused = true;
        truth.wasHeldUp = true;
        desk.setPause(true, "maintenance");
        return truth.say("An operator pauses sends.");
    }

    boolean resume() {
        if (!truth.paused) {
            return false;
        }
        truth.paused = false;
        desk.setPause(false, "over");
        return truth.say("An operator resumes sends.");
    }
}
