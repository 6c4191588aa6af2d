package dev.refundfence.model;

import static dev.refundfence.model.OutsideWorld.OURS;
import static dev.refundfence.model.OutsideWorld.THEIRS;

import dev.refundfence.model.OutsideWorld.Failure;
import dev.refundfence.model.OutsideWorld.Refund;
import dev.refundfence.model.OutsideWorld.Row;
import dev.refundfence.model.OutsideWorld.Stage;
import dev.refundfence.model.OutsideWorld.Truth;
import java.util.List;
import java.util.Set;

/**
 * Models our refund and a dashboard refund of the same amount on one payment (docs/outside-refunds.md). Either may come back.
 * Hints about both arrive any number of times, at any time, and without our key. The provider checks no balance.
 */
final class OutsideModel implements Model<OutsideWorld> {

    /** The rules of the design, each with what goes wrong without it. */
    enum Rule {
        HINT_COUNTS_AT_ONCE(Violation.OVER_CAPTURED),
        ONLY_A_LOOK_UP_OPENS(Violation.OVER_CAPTURED),
        UNCONFIRMED_COUNTS(Violation.OVER_CAPTURED),
        REGISTRATION_COUNTS(Violation.OVER_CAPTURED),
        LISTING_IS_STORED(Violation.OVER_CAPTURED),
        EXCESS_STOPS_A_SEND(Violation.OVER_CAPTURED),
        SAME_AMOUNT_STOPS_A_SEND(Violation.MONEY_TWICE),
        KEY_OF_THE_LOOK_UP_DECIDES(Violation.BOOKED_WRONG),
        NO_MATCH_BY_AMOUNT(Violation.BOOKED_WRONG),
        BOOKING_TAKES_THE_ROW_OVER(Violation.BOOKED_WRONG),
        HINT_FENCES_THE_LOOK_UP(Violation.RETURN_MISSED),
        FAILURE_IS_FOLLOWED_UP(Violation.RETURN_MISSED),
        LATE_MATCH_KEEPS_ITS_MEANING(Violation.RETURN_MISSED);

        final Violation prevents;

        Rule(Violation prevents) {
            this.prevents = prevents;
        }
    }

    private enum Hint {
        SUCCESS("a success"),
        FAILURE("a failure"),
        THIN("a change, without payment or status");

        final String words;

        Hint(String words) {
            this.words = words;
        }
    }

    private final Set<Rule> rules;
    private final int captured;

    /** {@code captured}: how many refunds of this amount the payment covers. */
    OutsideModel(Set<Rule> rules, int captured) {
        this.rules = rules;
        this.captured = captured;
    }

    @Override
    public OutsideWorld initial() {
        return new OutsideWorld();
    }

    @Override
    public boolean write(OutsideWorld world, Codec codec) {
        codec.startWriting();
        world.code(codec);
        return false;
    }

    @Override
    public void read(OutsideWorld world, Codec codec, long[] source, int offset) {
        codec.startReading(source, offset);
        world.code(codec);
    }

    @Override
    public void offer(OutsideWorld world, Choices<OutsideWorld> choices) {
        if (!world.registered) {
            choices.step(() -> "the payment is registered", this::register);
        }
        if (world.refunds[THEIRS].truth == Truth.NONE) {
            choices.step(() -> "somebody refunds in the dashboard", next -> next.refunds[THEIRS].truth = Truth.PAID);
        }
        for (int r : List.of(OURS, THEIRS)) {
            if (world.refunds[r].truth != Truth.NONE) {
                provider(world, r, choices);
                outsideLookUp(world, r, choices);
            }
        }
        switch (world.stage) {
            case NEW -> accept(world, choices);
            case READY -> begin(choices);
            case BEGUN, REPLYING -> send(world, choices);
            case OPEN -> choices.step(() -> "our refund is looked up in the payment's list", this::list);
            case REVIEW -> review(world, choices);
            case SUCCEEDED -> verify(world, choices);
            case ENDED -> {}
        }
    }

    private void register(OutsideWorld world) {
        world.registered = true;
        Refund theirs = world.refunds[THEIRS];
        if (rules.contains(Rule.REGISTRATION_COUNTS)) {
            askAgain(theirs, theirs.namesPayment);
        } else {
            theirs.namesPayment = false;
        }
    }

    private void provider(OutsideWorld world, int r, Choices<OutsideWorld> choices) {
        if (world.refunds[r].truth == Truth.PAID) {
            choices.step(() -> name(r) + " comes back", next -> next.refunds[r].truth = Truth.FAILED);
        }
        // A success may be told late, and a file may tell of a failure that never happened.
        for (Hint hint : Hint.values()) {
            choices.step(() -> "a hint without a key tells of " + name(r) + ": " + hint.words, next -> {
                tell(next.refunds[r], hint);
                store(next, r, hint);
            });
        }
    }

    private static void tell(Refund refund, Hint hint) {
        refund.toldOfPayment |= hint == Hint.SUCCESS;
        if (refund.truth == Truth.FAILED) {
            refund.told = stronger(refund.told, hint);
        }
    }

    private static Failure stronger(Failure before, Hint hint) {
        return switch (hint) {
            case SUCCESS -> before;
            case FAILURE -> Failure.TOLD;
            case THIN -> before == Failure.TOLD ? before : Failure.CHANGE;
        };
    }

    private void store(OutsideWorld world, int r, Hint hint) {
        Refund refund = world.refunds[r];
        boolean blurred = !world.hasBooked(r) && !rules.contains(Rule.LATE_MATCH_KEEPS_ITS_MEANING);
        refund.hints = stronger(refund.hints, blurred ? Hint.THIN : hint);
        if (hint == Hint.SUCCESS && world.stage == Stage.OPEN && !rules.contains(Rule.NO_MATCH_BY_AMOUNT)) {
            book(world, r);
        }
        if (world.hasBooked(r)) {
            return;
        }
        refund.namesPayment |= hint != Hint.THIN;
        refund.failureReported |= hint == Hint.FAILURE;
        if (refund.row == Row.NONE) {
            refund.row = hint == Hint.FAILURE ? Row.REVERSED : Row.REPORTED;
        } else if (refund.row == Row.REVERSED && hint == Hint.SUCCESS) {
            refund.row = Row.REPORTED;
        } else if (hint == Hint.FAILURE && refund.row != Row.OURS && !rules.contains(Rule.ONLY_A_LOOK_UP_OPENS)) {
            refund.row = Row.REVERSED;
        }
        askAgain(refund, world.registered || !refund.namesPayment);
    }

    private void askAgain(Refund refund, boolean due) {
        refund.due |= due;
        refund.newest &= !rules.contains(Rule.HINT_FENCES_THE_LOOK_UP);
    }

    private void outsideLookUp(OutsideWorld world, int r, Choices<OutsideWorld> choices) {
        Refund refund = world.refunds[r];
        if (refund.reply != Truth.NONE) {
            choices.step(() -> "the look-up of " + name(r) + " is written", next -> conclude(next, r));
            choices.step(() -> "the holder of the look-up of " + name(r) + " dies", next -> endCall(next.refunds[r]));
        } else if (refund.due && world.hasBooked(r)) {
            choices.step(() -> name(r) + " is known as ours by its id", next -> {
                next.refunds[r].row = Row.OURS;
                next.refunds[r].due = false;
            });
        } else if (refund.due) {
            choices.step(() -> name(r) + " is looked up by its id", next -> ask(next.refunds[r], refund.truth));
            if (refund.truth == Truth.FAILED) {
                choices.step(() -> name(r) + " is looked up, and a lagging reply shows a success", next -> {
                    lag(next.refunds[r]);
                    ask(next.refunds[r], Truth.PAID);
                });
            }
            choices.step(
                    () -> "the time limit of the look-ups of " + name(r) + " passes", next -> giveUp(next.refunds[r]));
        }
    }

    private static void ask(Refund refund, Truth reply) {
        refund.reply = reply;
        refund.newest = true;
    }

    // After a thin webhook, nothing shows that the reply is stale. No design can find that return.
    private static void lag(Refund refund) {
        refund.told = refund.told == Failure.TOLD ? Failure.TOLD : Failure.UNTOLD;
    }

    private static void endCall(Refund refund) {
        refund.reply = Truth.NONE;
        refund.newest = false;
    }

    private static void giveUp(Refund refund) {
        refund.row = refund.row == Row.REPORTED ? Row.UNCONFIRMED : refund.row;
        refund.due = refund.row == Row.UNCONFIRMED && refund.namesPayment;
        refund.failureReported = false;
        refund.told = Failure.UNTOLD;
    }

    private void conclude(OutsideWorld world, int r) {
        Refund refund = world.refunds[r];
        if (refund.newest) {
            refund.namesPayment = true;
            refund.toldOfPayment = true;
            refund.due = false;
            refund.failureReported |= r == OURS && isClosed(world) && !world.hasBooked(r);
            if (refund.row == Row.OURS
                    || world.hasBooked(r)
                    || (r == OURS && !isClosed(world) && rules.contains(Rule.KEY_OF_THE_LOOK_UP_DECIDES))) {
                refund.row = Row.OURS;
            } else if (refund.reply == Truth.FAILED) {
                refund.row = Row.REVERSED;
                refund.failureReported = true;
            } else {
                refund.row = Row.BOOKED;
                refund.due = world.registered && refund.failureReported && rules.contains(Rule.FAILURE_IS_FOLLOWED_UP);
            }
        }
        endCall(refund);
    }

    private static boolean isClosed(OutsideWorld world) {
        return world.stage == Stage.SUCCEEDED || world.stage == Stage.ENDED;
    }

    private boolean counts(OutsideWorld world, int r) {
        Refund refund = world.refunds[r];
        return world.registered
                && refund.namesPayment
                && switch (refund.row) {
                    case REPORTED -> rules.contains(Rule.HINT_COUNTS_AT_ONCE);
                    case BOOKED -> true;
                    case UNCONFIRMED -> rules.contains(Rule.UNCONFIRMED_COUNTS);
                    case NONE, REVERSED, OURS -> false;
                };
    }

    private int outside(OutsideWorld world) {
        return (counts(world, OURS) ? 1 : 0) + (counts(world, THEIRS) ? 1 : 0);
    }

    private void accept(OutsideWorld world, Choices<OutsideWorld> choices) {
        if (world.registered) {
            boolean fits = outside(world) < captured;
            choices.step(
                    () -> fits ? "our refund is accepted" : "our refund is refused",
                    next -> next.stage = fits ? Stage.READY : Stage.ENDED);
        }
    }

    private void begin(Choices<OutsideWorld> choices) {
        choices.step(() -> "begin-call decides on our send", world -> {
            boolean exceeds = 1 + outside(world) > captured && rules.contains(Rule.EXCESS_STOPS_A_SEND);
            boolean same = outside(world) > 0 && !world.overruled && rules.contains(Rule.SAME_AMOUNT_STOPS_A_SEND);
            world.stage = exceeds || same ? Stage.REVIEW : Stage.BEGUN;
            Refund theirs = world.refunds[THEIRS];
            if (world.stage == Stage.BEGUN && theirs.truth == Truth.PAID && theirs.toldOfPayment) {
                Violation twice = world.overruled ? Violation.NONE : Violation.MONEY_TWICE;
                world.sent = captured < 2 ? Violation.OVER_CAPTURED : twice;
            }
        });
    }

    private void send(OutsideWorld world, Choices<OutsideWorld> choices) {
        if (world.stage == Stage.BEGUN) {
            choices.step(() -> "the provider pays our refund", next -> {
                next.refunds[OURS].truth = Truth.PAID;
                next.stage = Stage.REPLYING;
            });
        } else {
            choices.step(() -> "the reply arrives, and our refund is booked", next -> book(next, OURS));
        }
        choices.step(() -> "the request or its reply is lost", next -> next.stage = Stage.OPEN);
    }

    private void list(OutsideWorld world) {
        Refund theirs = world.refunds[THEIRS];
        if (theirs.truth != Truth.NONE) {
            Hint hint = theirs.truth == Truth.PAID ? Hint.SUCCESS : Hint.FAILURE;
            tell(theirs, hint);
            if (rules.contains(Rule.LISTING_IS_STORED)) {
                store(world, THEIRS, hint);
            }
        }
        if (world.stage == Stage.OPEN) {
            switch (world.refunds[OURS].truth) {
                case PAID -> book(world, OURS);
                case FAILED -> world.stage = Stage.ENDED;
                case NONE -> world.stage = Stage.READY;
            }
        }
    }

    private void review(OutsideWorld world, Choices<OutsideWorld> choices) {
        choices.step(() -> "an operator releases our refund", next -> next.stage = Stage.ENDED);
        choices.step(() -> "an operator orders the send all the same", next -> {
            next.stage = Stage.READY;
            next.overruled = true;
        });
        if (world.refunds[THEIRS].truth != Truth.NONE) {
            choices.step(() -> "an operator confirms our refund with the id of the dashboard's", next -> {
                next.confirmed = true;
                book(next, THEIRS);
            });
        }
    }

    private void book(OutsideWorld world, int r) {
        world.stage = Stage.SUCCEEDED;
        world.booked = r + 1;
        if (world.refunds[r].row != Row.NONE && rules.contains(Rule.BOOKING_TAKES_THE_ROW_OVER)) {
            world.refunds[r].row = Row.OURS;
        }
    }

    private static void verify(OutsideWorld world, Choices<OutsideWorld> choices) {
        int r = world.booked - 1;
        Refund refund = world.refunds[r];
        if (refund.hints == Failure.UNTOLD) {
            return;
        }
        if (refund.truth == Truth.FAILED) {
            choices.step(() -> "a look-up shows that our booked refund came back", next -> next.stage = Stage.ENDED);
        }
        // A reported failure is followed up until its time limit, which raises an alert.
        if (refund.hints == Failure.CHANGE) {
            choices.step(() -> "a look-up, perhaps a lagging one, shows our booked refund as a success", next -> {
                lag(next.refunds[r]);
                next.refunds[r].hints = Failure.UNTOLD;
            });
        }
    }

    @Override
    public Violation check(OutsideWorld world) {
        if (world.sent != Violation.NONE) {
            return world.sent;
        }
        Refund theirs = world.refunds[THEIRS];
        boolean mistaken = (world.refunds[OURS].row == Row.BOOKED && (!isClosed(world) || world.hasBooked(OURS)))
                || (!world.confirmed && (theirs.row == Row.OURS || world.hasBooked(THEIRS)));
        if (mistaken || (world.booked > 0 && counts(world, world.booked - 1))) {
            return Violation.BOOKED_WRONG;
        }
        return world.registered && (isReturnMissed(world, OURS) || isReturnMissed(world, THEIRS))
                ? Violation.RETURN_MISSED
                : Violation.NONE;
    }

    /** Whether we were told that it came back, still count it, and plan no look-up. */
    private boolean isReturnMissed(OutsideWorld world, int r) {
        Refund refund = world.refunds[r];
        boolean asOurs = world.stage == Stage.SUCCEEDED && world.hasBooked(r) && refund.hints == Failure.UNTOLD;
        return refund.told != Failure.UNTOLD && (asOurs || (counts(world, r) && !refund.due));
    }

    @Override
    public boolean isAtRest(OutsideWorld world) {
        return !world.refunds[OURS].due
                && !world.refunds[THEIRS].due
                && (world.taken() == 0 || world.stage == Stage.SUCCEEDED || world.stage == Stage.REVIEW);
    }

    private static String name(int refund) {
        return refund == OURS ? "our refund" : "the dashboard's refund";
    }
}
