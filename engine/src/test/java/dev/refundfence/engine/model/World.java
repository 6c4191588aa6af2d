package dev.refundfence.engine.model;

/**
 * One state of the model: the database, two workers, the provider and the operator. Mutable while a step is taken, packed into a few words
 * while it waits to be explored.
 */
final class World {
    /** The maximum number of attempts: those of a search, plus some for the progress check. */
    static final int ATTEMPTS = 5;

    /** The session of every actor that is not a worker. */
    static final int OUTSIDE = 2;

    final Job job = new Job();
    final AttemptRow[] rows = new AttemptRow[ATTEMPTS + 1];
    /** Unread evidence: one bit for each attempt's response and one for each event. */
    int unread;
    /** The events that are stored as observations, as bits. */
    int events;

    final Worker[] workers = {new Worker(), new Worker()};
    final Provider provider = new Provider();
    final Operator operator = new Operator();
    int copies;
    DispatcherSteps.Run run = DispatcherSteps.Run.AWAKE;
    Violation violation = Violation.NONE;
    Trace trace = Trace.NONE;

    World() {
        for (int attempt = 0; attempt <= ATTEMPTS; attempt++) {
            rows[attempt] = new AttemptRow();
        }
    }

    /** Packs this state. The workers are interchangeable, so they are sorted first. Returns whether they were swapped. */
    boolean write(Codec codec) {
        boolean swapped = workers[0].rank(codec) > workers[1].rank(codec);
        if (swapped) {
            Worker first = workers[0];
            workers[0] = workers[1];
            workers[1] = first;
        }
        codec.startWriting();
        code(codec);
        return swapped;
    }

    void read(Codec codec, long[] source, int offset) {
        codec.startReading(source, offset);
        code(codec);
    }

    /** A copy of this state, without the trace. */
    World copy() {
        Codec codec = new Codec();
        codec.startWriting();
        code(codec);
        World copy = new World();
        copy.read(codec, codec.words().clone(), 0);

        for (int attempt = 1; attempt <= job.attempt; attempt++) {
            copy.rows[attempt].endedAs = rows[attempt].endedAs;
        }
        return copy;
    }

    private void code(Codec codec) {
        job.code(codec);
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            if (attempt <= job.attempt) {
                rows[attempt].code(codec);
            } else {
                rows[attempt].clear();
            }
        }
        unread = codec.bits(unread, ATTEMPTS + Event.ALL.length);
        events = codec.bits(events, ATTEMPTS + Event.ALL.length);
        workers[0].code(codec);
        workers[1].code(codec);
        provider.code(codec);
        operator.code(codec);
        copies = codec.bits(copies, 2);
        run = codec.constant(run, DispatcherSteps.Run.ALL);
        violation = codec.constant(violation, Violation.ALL);
    }

    int openSends() {
        int open = 0;
        for (AttemptRow row : rows) {
            open += row.isOpenSend() ? 1 : 0;
        }
        return open;
    }

    /** Whether the refund was rejected temporarily, so that it may be sent again at once, whatever the key's age. */
    boolean isRejectedForNow(Setting setting) {
        int rejected = 0;
        for (AttemptRow row : rows) {
            rejected += row.isOpenSend() && row.result == CallOutcome.DECLINED ? 1 : 0;
        }
        return rejected > 0
                && (rejected == openSends() || !setting.keeps(Guard.EVERY_SEND_WAS_REJECTED))
                && (!setting.contract().storesRejections || !setting.keeps(Guard.STORED_REJECTION_IS_FINAL));
    }

    /** Whether a send was begun that was neither turned away nor declined. */
    boolean maySendHavePaid() {
        for (AttemptRow row : rows) {
            if (row.isOpenSend() && row.result != CallOutcome.DECLINED) {
                return true;
            }
        }
        return false;
    }

    /** Whether {@code first_sent_at} is set. It stays set whatever the send's result was. */
    boolean everSent() {
        for (AttemptRow row : rows) {
            if (row.kind == ClaimKind.SEND && row.called) {
                return true;
            }
        }
        return false;
    }

    /** Whether the worker really is the newest holder, independently of the guards. */
    boolean isNewestHolder(Worker worker) {
        AttemptRow row = rows[worker.attempt];
        return job.attempt == worker.attempt && row.claimId == worker.claimId && !row.ended;
    }

    /** The fence, as begin-call and the write check it. */
    boolean fenceHolds(Setting setting, Worker worker) {
        return job.claimId == worker.claimId
                && (job.attempt == worker.attempt || !setting.keeps(Guard.ATTEMPT_BESIDE_CLAIM_ID));
    }

    /** Ends the claim that holds the refund, if one does. */
    void endClaim(String endedAs) {
        if (job.claimId != 0) {
            AttemptRow row = rows[job.attempt];
            row.ended = true;
            row.endedAs = endedAs;
            row.needsLookup = false;
            job.claimId = 0;
            job.leaseOver = false;
            job.claimOld = false;
        }
    }

    /** Records a violation, keeping the most severe one. */
    void recordViolation(Violation found) {
        if (violation == Violation.NONE || found.compareTo(violation) < 0) {
            violation = found;
        }
    }

    /** Returns an unused number, which stands for a new random claim id. */
    int freshClaimId() {
        int id = 1;
        while (wasGranted(id) || workers[0].claimId == id || workers[1].claimId == id) {
            id++;
        }
        return id;
    }

    boolean wasGranted(int id) {
        for (AttemptRow row : rows) {
            if (row.claimId == id) {
                return true;
            }
        }
        return false;
    }

    /** What a decision about the refund must repeat. */
    Operation.Version version() {
        return new Operation.Version(
                job.state, job.attempt, Evidence.stored(this).size(), job.paidAnotherWay);
    }
}
