package dev.refundfence.engine.model;

/** Steps after a call: store its result, then decide and write in one transaction. */
final class WriteSteps {
    private final Setting setting;
    private final DecisionTable decisions;
    private final FencedWrite write;
    private final EvidenceRule evidence;

    WriteSteps(Setting setting) {
        this.setting = setting;
        decisions = new DecisionTable(setting);
        write = new FencedWrite(setting);
        evidence = new EvidenceRule(setting);
    }

    void offer(World world, int i, Choices choices) {
        switch (world.workers[i].phase) {
            case HAS_RESULT -> store(world, i, choices);
            case TO_WRITE -> offerDecisions(world, i, choices);
            case TO_LOCK -> {
                WriteDecision decision = world.workers[i].decision;
                choices.step(
                        () -> choices.name(i) + " gets the lock and writes: " + decision.description,
                        next -> write.commit(next, i, decision));
            }
            case TO_BOOK ->
                choices.step(() -> choices.name(i) + " books the refund in a second transaction", next -> {
                    FencedWrite.book(next.job);
                    next.workers[i].forget();
                });
            case IDLE, UNCERTAIN, HOLDING, CALLING -> {}
        }
    }

    /** Evidence is not fenced: a worker stores its call result however late it is. */
    private void store(World world, int i, Choices choices) {
        CallOutcome outcome = world.workers[i].outcome;
        boolean late = !world.isNewestHolder(world.workers[i]);
        choices.step(() -> choices.name(i) + " stores its call result: " + outcome.word(), next -> stored(next, i));
        if (late && !setting.keeps(Guard.EVIDENCE_UNFENCED)) {
            offerLoss(i, " is superseded and discards its call result", choices);
        }
        if (late && !setting.keeps(Guard.RECEIPT_COMMITTED_FIRST)) {
            offerLoss(i, " stores its call result within its write, which is superseded and rolls back", choices);
        }
        if (!setting.keeps(Guard.OBSERVED_BEFORE_DECIDED)) {
            choices.step(
                    () -> choices.name(i) + " acts on its call result before storing it",
                    next -> next.workers[i].phase = Worker.Phase.TO_WRITE);
        }
    }

    private static void offerLoss(int i, String how, Choices choices) {
        choices.step(() -> choices.name(i) + how, next -> {
            next.workers[i].forget();
            next.recordViolation(Violation.EVIDENCE_LOST);
        });
    }

    /**
     * Stores the call result in one transaction. The current holder's response is not marked unread, because the next write
     * evaluates it before any further send.
     */
    void stored(World world, int i) {
        Worker worker = world.workers[i];
        AttemptRow row = world.rows[worker.attempt];
        boolean late = !world.isNewestHolder(worker);
        String timing = late ? "LATE" : "IN_TIME";
        world.trace.add(
                i,
                () -> new Operation.StoreResult(worker.holder(), worker.outcome),
                () -> row.result.isEvidence() ? "DUPLICATE" : timing);
        if (row.result == CallOutcome.NONE && worker.outcome != CallOutcome.UNKNOWN) {
            row.result = worker.outcome;
            if (row.result.isEvidence() && late) {
                evidence.arrived(world, Evidence.bit(worker.attempt));
            }
            // Until the holder's write, the reservation stands for its own success.
            if (late || !Evidence.of(world, Evidence.bit(worker.attempt)).succeeded()) {
                evidence.count(world, row.result, !late);
            }
        }
        worker.goesToWrite();
    }

    private void offerDecisions(World world, int i, Choices choices) {
        if (!write.applies(world, world.workers[i])) {
            choices.step(
                    () -> choices.name(i) + " tries to write and is rejected",
                    next -> write.commit(next, i, WriteDecision.REVIEW));
            return;
        }
        for (WriteDecision decision : decisions.possibleDecisions(world, world.workers[i])) {
            if (setting.keeps(Guard.LOCK_THEN_READ)) {
                write(i, decision, choices);
            } else {
                choices.step(() -> choices.name(i) + " reads the evidence and waits for the lock", next -> {
                    next.workers[i].phase = Worker.Phase.TO_LOCK;
                    next.workers[i].decision = decision;
                    next.workers[i].evaluated = next.unread;
                });
            }
        }
    }

    /** After an unacknowledged COMMIT the worker repeats the write, and the fence rejects it. */
    private void write(int i, WriteDecision decision, Choices choices) {
        choices.step(
                () -> choices.name(i) + " decides and writes: " + decision.description,
                next -> write.commit(next, i, decision));
        choices.fault(
                Fault.LOST_COMMIT,
                () -> choices.name(i) + " decides and writes: " + decision.description
                        + ", and the COMMIT is not acknowledged",
                next -> {
                    Worker before = new Worker();
                    before.copy(next.workers[i]);
                    write.commit(next, i, decision);
                    next.workers[i].copy(before);
                });
    }
}
