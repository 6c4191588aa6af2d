package dev.refundfence.model;

/**
 * One state of everything: the database, two workers, the provider with its wire, the person. Mutable while a step is taken, a few
 * words of bits while it waits to be explored.
 */
final class World {
    /** Rows that a state has room for: the claims of a search, and some more to see whether a refund comes to its end. */
    static final int ATTEMPTS = 5;

    /** Whoever is no worker. */
    static final int OUTSIDE = 2;

    final Job job = new Job();
    final Row[] rows = new Row[ATTEMPTS + 1];
    /** Evidence that waits to be read: a bit for the reply to each attempt, a bit for each event. */
    int unread;
    /** Events that the observations hold. */
    int events;

    final Worker[] workers = {new Worker(), new Worker()};
    final Provider provider = new Provider();
    final Operator operator = new Operator();
    int copies;
    SweepSteps.Run run = SweepSteps.Run.AWAKE;
    /** No failure of the first refund was stored after its success. Only scripts ask, so a packed state does not keep it. */
    boolean successIsNewest;

    Breach breach = Breach.NONE;
    Trace trace = Trace.NONE;

    World() {
        for (int attempt = 0; attempt <= ATTEMPTS; attempt++) {
            rows[attempt] = new Row();
        }
    }

    /** Packs this state. The workers are alike, so the lower one goes first; answers whether they changed places. */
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

    /** Another world that is like this one, with nobody who listens. */
    World copy() {
        Codec codec = new Codec();
        codec.startWriting();
        code(codec);
        World copy = new World();
        copy.read(codec, codec.words().clone(), 0);
        copy.successIsNewest = successIsNewest;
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
        run = codec.word(run, SweepSteps.Run.ALL);
        breach = codec.word(breach, Breach.ALL);
    }

    int openSends() {
        int open = 0;
        for (Row row : rows) {
            open += row.isOpenSend() ? 1 : 0;
        }
        return open;
    }

    /** Whether the refund was refused and may be sent as if for the first time: at once, and whatever the key's age. */
    boolean isRefusedForNow(Setting setting) {
        int refused = 0;
        for (Row row : rows) {
            refused += row.isOpenSend() && row.heard == CallOutcome.DECLINED ? 1 : 0;
        }
        return refused > 0
                && (refused == openSends() || !setting.keeps(Guard.EVERY_SEND_WAS_REFUSED))
                && (!setting.contract().storesRefusals || !setting.keeps(Guard.STORED_REFUSAL_IS_FINAL));
    }

    /** Whether {@code first_sent_at} is set: it stays so whatever the send turns out to have been. */
    boolean everSent() {
        for (Row row : rows) {
            if (row.kind == ClaimKind.SEND && row.called) {
                return true;
            }
        }
        return false;
    }

    /** The truth, whatever a fence says. */
    boolean isNewestHolder(Worker worker) {
        Row row = rows[worker.attempt];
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
            Row row = rows[job.attempt];
            row.ended = true;
            row.endedAs = endedAs;
            row.needsLookUp = false;
            job.claimId = 0;
            job.leaseOver = false;
            job.claimOld = false;
        }
    }

    /** The gravest breach is the one that is told. */
    void breaches(Breach found) {
        if (breach == Breach.NONE || found.compareTo(breach) < 0) {
            breach = found;
        }
    }

    /** An unused number stands for a new random claim id. */
    int freshClaimId() {
        int id = 1;
        while (wasGiven(id) || workers[0].claimId == id || workers[1].claimId == id) {
            id++;
        }
        return id;
    }

    boolean wasGiven(int id) {
        for (Row row : rows) {
            if (row.claimId == id) {
                return true;
            }
        }
        return false;
    }

    /** Notes the order in which proofs about the provider's first refund are stored. */
    void noteProof(int bit) {
        Evidence piece = Evidence.of(this, bit);
        successIsNewest = piece.succeededFirst() || (successIsNewest && !piece.failed());
    }
}
