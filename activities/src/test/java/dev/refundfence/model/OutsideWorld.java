package dev.refundfence.model;

/** The state of {@link OutsideModel}: one payment, our refund, and the provider's two refunds of that same amount. */
final class OutsideWorld {
    static final int OURS = 0;
    static final int THEIRS = 1;

    /** The progress of our refund. */
    enum Stage {
        NEW,
        READY,
        /** Begin-call is committed, and the request is on its way. */
        BEGUN,
        /** The provider has paid, and its reply is on its way. */
        REPLYING,
        /** A send was begun, and no reply came. */
        OPEN,
        REVIEW,
        SUCCEEDED,
        /** Refused, failed or returned. */
        ENDED
    }

    /** A refund at the provider, or what a reply says about it. */
    enum Truth {
        NONE,
        PAID,
        FAILED
    }

    /** The state of a row of {@code reported_refunds}. */
    enum Row {
        NONE,
        REPORTED,
        BOOKED,
        UNCONFIRMED,
        REVERSED,
        OURS
    }

    /** How much the stored hints say about a failure. */
    enum Failure {
        UNTOLD,
        /** A thin webhook said that something changed. */
        CHANGE,
        TOLD
    }

    private static final Stage[] STAGES = Stage.values();
    private static final Truth[] TRUTHS = Truth.values();
    private static final Row[] ROWS = Row.values();
    private static final Failure[] FAILURES = Failure.values();

    /** One refund at the provider, and what we store about it. */
    static final class Refund {
        Truth truth = Truth.NONE;
        Row row = Row.NONE;
        boolean namesPayment;
        boolean failureReported;
        boolean due;
        /** The reply of a look-up that is under way. */
        Truth reply = Truth.NONE;
        /** Whether no hint has come since that look-up was claimed. */
        boolean newest;
        /** What its observations mean to our refund once they are matched to it. */
        Failure hints = Failure.UNTOLD;

        // Only the checks read these two. They record what the provider has told us, whatever we made of it.
        boolean toldOfPayment;
        Failure told = Failure.UNTOLD;

        void code(Codec codec) {
            truth = codec.constant(truth, TRUTHS);
            row = codec.constant(row, ROWS);
            namesPayment = codec.flag(namesPayment);
            failureReported = codec.flag(failureReported);
            due = codec.flag(due);
            reply = codec.constant(reply, TRUTHS);
            newest = codec.flag(newest);
            hints = codec.constant(hints, FAILURES);
            toldOfPayment = codec.flag(toldOfPayment);
            told = codec.constant(told, FAILURES);
        }
    }

    final Refund[] refunds = {new Refund(), new Refund()};
    boolean registered;
    Stage stage = Stage.NEW;
    /** Which of the two our refund has booked, plus one; 0 for none. */
    int booked;
    /** An operator has said that the dashboard's refund is ours. */
    boolean confirmed;
    /** An operator has seen the dashboard's refund and ordered ours all the same. */
    boolean overruled;
    /** What a send has violated at its begin-call. */
    Violation sent = Violation.NONE;

    void code(Codec codec) {
        refunds[OURS].code(codec);
        refunds[THEIRS].code(codec);
        registered = codec.flag(registered);
        stage = codec.constant(stage, STAGES);
        booked = codec.bits(booked, 2);
        confirmed = codec.flag(confirmed);
        overruled = codec.flag(overruled);
        sent = codec.constant(sent, Violation.ALL);
    }

    boolean hasBooked(int refund) {
        return booked == refund + 1;
    }

    /** What our refund has reserved or booked. */
    int taken() {
        return stage == Stage.NEW || stage == Stage.ENDED ? 0 : 1;
    }
}
