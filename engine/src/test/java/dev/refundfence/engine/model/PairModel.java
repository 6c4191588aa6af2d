package dev.refundfence.engine.model;

import dev.refundfence.engine.model.PairModel.Pair.Stage;

/** Models how two refunds of one payment can interfere: by exceeding its amount, or by booking each other's provider refund. */
final class PairModel implements Model<PairModel.Pair> {
    private final Setting setting;
    private final int captured;

    /** Creates the model for a payment that covers {@code captured} refunds of this amount. */
    PairModel(Setting setting, int captured) {
        this.setting = setting;
        this.captured = captured;
    }

    @Override
    public Pair initial() {
        return new Pair();
    }

    @Override
    public boolean write(Pair pair, Codec codec) {
        codec.startWriting();
        pair.code(codec);
        return false;
    }

    @Override
    public void read(Pair pair, Codec codec, long[] source, int offset) {
        codec.startReading(source, offset);
        pair.code(codec);
    }

    @Override
    public void offer(Pair pair, Choices<Pair> choices) {
        for (int j = 0; j < 2; j++) {
            switch (pair.stage[j]) {
                case NEW -> accept(pair, j, choices);
                case SAW_ROOM -> reserve(j, choices);
                case READY -> send(pair, j, choices);
                case OPEN -> lookUp(pair, j, choices);
                case SUCCEEDED, REJECTED, REVIEW -> {}
            }
            event(pair, j, choices);
        }
    }

    private void accept(Pair pair, int j, Choices<Pair> choices) {
        if (pair.taken >= captured) {
            choices.step(
                    () -> refund(j) + " is rejected: nothing is left to refund",
                    next -> next.stage[j] = Stage.REJECTED);
        } else if (setting.keeps(Guard.RESERVED_IN_ONE_STATEMENT)) {
            choices.step(() -> refund(j) + " is accepted and reserves its amount", next -> {
                next.stage[j] = Stage.READY;
                next.taken++;
            });
        } else {
            choices.step(
                    () -> refund(j) + " reads that the payment's balance is sufficient",
                    next -> next.stage[j] = Stage.SAW_ROOM);
        }
    }

    private static void reserve(int j, Choices<Pair> choices) {
        choices.step(() -> refund(j) + " reserves its amount and is accepted", next -> {
            next.stage[j] = Stage.READY;
            next.taken++;
        });
    }

    private static void send(Pair pair, int j, Choices<Pair> choices) {
        int id = pair.refundsMade() + 1;
        choices.step(() -> refund(j) + " is sent and succeeds as provider refund " + id, next -> {
            next.made[j] = id;
            next.booked[j] = id;
            next.stage[j] = Stage.SUCCEEDED;
        });
        choices.fault(
                Fault.LOST_RESPONSE,
                () -> refund(j) + " is sent and succeeds as provider refund " + id + "; the response is lost",
                next -> {
                    next.made[j] = id;
                    next.stage[j] = Stage.OPEN;
                });
        choices.fault(
                Fault.LOST_REQUEST,
                () -> refund(j) + " is sent, and the request is lost",
                next -> next.stage[j] = Stage.OPEN);
    }

    private void lookUp(Pair pair, int j, Choices<Pair> choices) {
        int shown = firstNotOwnedByOther(pair, j);
        boolean couldBeOthers = mayOwnMore(pair, 1 - j) && setting.keeps(Guard.EQUAL_AMOUNTS_ARE_AMBIGUOUS);
        String listing = " lists the payment's refunds and ";
        if (shown == 0 && pair.refundsMade() > 0) {
            // Without the guard, the unique key rejects every try to complete, so there is no step.
            if (setting.keeps(Guard.OWNED_ID_IS_AMBIGUOUS)) {
                choices.step(
                        () -> refund(j) + listing + "finds one that the other has booked: review",
                        next -> next.stage[j] = Stage.REVIEW);
            }
        } else if (shown == 0) {
            choices.step(
                    () -> refund(j) + listing + "finds none of its amount: review",
                    next -> next.stage[j] = Stage.REVIEW);
        } else if (couldBeOthers) {
            choices.step(
                    () -> refund(j) + listing + "finds one that could be the other's: review",
                    next -> next.stage[j] = Stage.REVIEW);
        } else {
            choices.step(
                    () -> refund(j) + listing + "books provider refund " + shown + " of its amount",
                    next -> book(next, j, shown));
        }
    }

    /** Whether its send may have been executed without being booked. That includes a refund in review. */
    private boolean mayOwnMore(Pair pair, int j) {
        return pair.is(j, Stage.OPEN) || (pair.is(j, Stage.REVIEW) && setting.keeps(Guard.REVIEW_COUNTS_AS_OPEN));
    }

    /** The first listed refund that the other has not booked, as the unique key on the provider's refund id enforces; 0 if none. */
    private int firstNotOwnedByOther(Pair pair, int j) {
        for (int id = 1; id <= pair.refundsMade(); id++) {
            if (pair.booked[1 - j] != id || !setting.keeps(Guard.REFUND_ID_IS_UNIQUE)) {
                return id;
            }
        }
        return 0;
    }

    /** A webhook that names only the payment is matched if exactly one of the refunds has an open send. */
    private void event(Pair pair, int j, Choices<Pair> choices) {
        boolean onlyOne = pair.is(j, Stage.OPEN) && !mayOwnMore(pair, 1 - j);
        if (onlyOne && pair.refundsMade() > 0 && !setting.keeps(Guard.PAYMENT_MATCH_IS_A_HINT)) {
            int reported = pair.refundsMade();
            choices.fault(
                    Fault.WEBHOOK,
                    () -> "a webhook about the payment (provider refund " + reported + " succeeded) is matched to "
                            + refund(j) + " and treated as proof",
                    next -> book(next, j, reported));
        }
    }

    private static void book(Pair pair, int j, int id) {
        pair.booked[j] = id;
        pair.stage[j] = Stage.SUCCEEDED;
    }

    @Override
    public Violation check(Pair pair) {
        if (pair.taken > captured || pair.refundsMade() > captured) {
            return Violation.OVER_CAPTURED;
        }
        for (int j = 0; j < 2; j++) {
            if (pair.stage[j] == Stage.SUCCEEDED && pair.booked[j] != pair.made[j]) {
                return Violation.BOOKED_WRONG;
            }
        }
        return Violation.NONE;
    }

    @Override
    public boolean isAtRest(Pair pair) {
        for (Stage stage : pair.stage) {
            if (stage != Stage.SUCCEEDED && stage != Stage.REJECTED && stage != Stage.REVIEW) {
                return false;
            }
        }
        return true;
    }

    private static String refund(int j) {
        return j == 0 ? "refund X" : "refund Y";
    }

    /** State of two equal refunds of one payment, at a provider that stores no reference of ours and lists refunds by payment. */
    static final class Pair {

        /** The progress of one refund. */
        enum Stage {
            NEW,
            /** Has read the balance but not yet reserved. Occurs only without {@link Guard#RESERVED_IN_ONE_STATEMENT}. */
            SAW_ROOM,
            READY,
            /** Its send has begun, and no response came. */
            OPEN,
            SUCCEEDED,
            REJECTED,
            REVIEW
        }

        private static final Stage[] STAGES = Stage.values();

        final Stage[] stage = {Stage.NEW, Stage.NEW};
        /** The provider refund id that each has booked; 0 means none. */
        final int[] booked = {0, 0};
        /** The id of the refund that the provider really made for each; 0 means none. */
        final int[] made = {0, 0};
        /** The reserved plus refunded amount in the payment's row, in refunds. */
        int taken;

        void code(Codec codec) {
            for (int j = 0; j < 2; j++) {
                stage[j] = codec.constant(stage[j], STAGES);
                booked[j] = codec.bits(booked[j], 2);
                made[j] = codec.bits(made[j], 2);
            }
            taken = codec.bits(taken, 2);
        }

        int refundsMade() {
            return (made[0] > 0 ? 1 : 0) + (made[1] > 0 ? 1 : 0);
        }

        boolean is(int j, Stage wanted) {
            return stage[j] == wanted;
        }
    }
}
