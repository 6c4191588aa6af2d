package dev.refundfence.model;

/** From what was heard to the fenced write: store the receipt, then judge and write in one transaction. */
final class WriteSteps {
    private final Setting setting;
    private final Decide decide;
    private final Write write;
    private final EvidenceRule evidence;

    WriteSteps(Setting setting) {
        this.setting = setting;
        decide = new Decide(setting);
        write = new Write(setting);
        evidence = new EvidenceRule(setting);
    }

    void offer(World world, int i, Choices<World> choices) {
        switch (world.workers[i].phase) {
            case HEARD -> store(world, i, choices);
            case TO_WRITE -> judge(world, i, choices);
            case TO_LOCK -> {
                WriteDecision resolve = world.workers[i].resolve;
                choices.step(
                        () -> choices.name(i) + " gets the lock and writes: " + resolve.words,
                        next -> write.commit(next, i, resolve));
            }
            case TO_BOOK ->
                choices.step(() -> choices.name(i) + " books the refund in a second transaction", next -> {
                    Write.book(next.job);
                    next.workers[i].forget();
                });
            case IDLE, UNCERTAIN, HOLDING, CALLING -> {}
        }
    }

    /** Evidence is never fenced: whoever heard it stores it, however late. */
    private void store(World world, int i, Choices<World> choices) {
        CallOutcome answer = world.workers[i].answer;
        boolean late = !world.isNewestHolder(world.workers[i]);
        choices.step(() -> choices.name(i) + " stores what it heard: " + answer.word(), next -> stored(next, i));
        if (late && !setting.keeps(Guard.EVIDENCE_UNFENCED)) {
            loses(i, " finds itself superseded and drops what it heard", choices);
        }
        if (late && !setting.keeps(Guard.RECEIPT_COMMITTED_FIRST)) {
            loses(i, " stores its receipt within its write, which is superseded and rolls back", choices);
        }
        if (!setting.keeps(Guard.OBSERVED_BEFORE_DECIDED)) {
            choices.step(
                    () -> choices.name(i) + " acts on what it heard before storing it",
                    next -> next.workers[i].phase = Worker.Phase.TO_WRITE);
        }
    }

    private static void loses(int i, String how, Choices<World> choices) {
        choices.step(() -> choices.name(i) + how, next -> {
            next.workers[i].forget();
            next.breaches(Breach.EVIDENCE_LOST);
        });
    }

    /** One transaction. A running holder's own answer is not marked unread: the next write judges it, and no send comes before. */
    void stored(World world, int i) {
        Worker worker = world.workers[i];
        Row row = world.rows[worker.attempt];
        boolean late = !world.isNewestHolder(worker);
        String timing = late ? "LATE" : "IN_TIME";
        world.trace.add(
                i,
                () -> new Operation.StoreResult(worker.holder(), worker.answer),
                () -> row.heard.isEvidence() ? "SEEN_BEFORE" : timing);
        if (row.heard == CallOutcome.NONE && worker.answer != CallOutcome.UNKNOWN) {
            row.heard = worker.answer;
            world.noteProof(Evidence.bit(worker.attempt));
            if (row.heard.isEvidence() && (late || world.job.state.isClosed())) {
                evidence.arrived(world, Evidence.bit(worker.attempt));
            }
        }
        worker.goesToWrite();
    }

    private void judge(World world, int i, Choices<World> choices) {
        if (!write.applies(world, world.workers[i])) {
            WriteDecision any =
                    world.workers[i].kind == ClaimKind.VERIFY ? WriteDecision.GIVE_UP : WriteDecision.REVIEW;
            choices.step(() -> choices.name(i) + " asks to write and is refused", next -> write.commit(next, i, any));
            return;
        }
        for (WriteDecision resolve : decide.held(world, world.workers[i])) {
            if (setting.keeps(Guard.LOCK_THEN_READ)) {
                write(i, resolve, choices);
            } else {
                choices.step(() -> choices.name(i) + " reads the evidence and waits for the lock", next -> {
                    next.workers[i].phase = Worker.Phase.TO_LOCK;
                    next.workers[i].resolve = resolve;
                    next.workers[i].judged = next.unread;
                });
            }
        }
    }

    /** After a lost answer the worker writes again, and the fence answers. */
    private void write(int i, WriteDecision resolve, Choices<World> choices) {
        choices.step(
                () -> choices.name(i) + " judges and writes: " + resolve.words, next -> write.commit(next, i, resolve));
        choices.fault(
                Fault.LOST_COMMIT,
                () -> choices.name(i) + " judges and writes: " + resolve.words + ", and the COMMIT's answer is lost",
                next -> {
                    Worker before = new Worker();
                    before.copy(next.workers[i]);
                    write.commit(next, i, resolve);
                    next.workers[i].copy(before);
                });
    }
}
