package dev.refundfence.engine.model;

import java.util.Set;

/**
 * Models one refund across a failover that loses commits (docs/explanation/failover.md). The provider ignores keys, executes late and shows late. The
 * old primary may go on with an instance of its own. Server 0 is the old one, and server 1 its replica or its backup.
 */
record FailoverModel(Set<Rule> rules) implements Model<FailoverModel.State> {

    /** What can be switched off. */
    enum Rule {
        /** A rewound server is noticed, although its name is the same. */
        WITNESS,
        /** An acceptance is a witness too, although its loss alone pays nothing twice. */
        WITNESS_ACCEPTANCE,
        /** After a long gap in the heartbeats, or any gap that Temporal has no witness for, sends wait until an operator says whether the database was restored. */
        ASK_AFTER_GAP,
        /** What is accepted while that question is open has a witness in Temporal, because the answer covers only the gap. */
        WITNESS_WHILE_QUESTIONED,
        /** That answer is true. This is an assumption: without it the search shows what a wrong "no" costs. */
        TRUE_ANSWER,
        /** The old server's instance answers the new server's challenge before it renews its lease. */
        ANSWER_CHALLENGE,
        /** Before its adoption, the new server acknowledges a webhook only once Temporal's record names it. */
        COMMIT_ONLY_ON_RECORD,
        /** The record names the new server only after the old server's instance has been silent for a lease. */
        WAIT_FOR_SILENCE,
        /** The record then holds a heartbeat that the old server lacks, so that server sends no more. */
        RECORD_NEW_HEARTBEAT,
        /** An instance stops when it reads a newer epoch. */
        EPOCH,
        /** An instance neither sends nor cancels without a recent read of the epoch. */
        LEASE,
        /** Lost sends may have begun until the last such lease has ended. */
        WAIT_FOR_LEASE,
        WAIT_FOR_ARRIVAL,
        WAIT_FOR_VISIBILITY,
        /** One not-found may be false. */
        CONFIRM_ABSENCE,
        /** A refund that is accepted after the loss is in doubt too. */
        DOUBT_NEW_REFUNDS,
        /** One that is older is sent only after operators have asked its caller. */
        REVIEW_OLD_REFUNDS,
        NO_CANCEL_IN_DOUBT
    }

    enum Row {
        NONE,
        READY,
        SENT,
        CANCELLED,
        REVIEW
    }

    /** The stages of the new server, in their order. The last four follow from time alone. */
    enum Stage {
        REPLICA,
        /** No loss is suspected, rightly or not. */
        TRUSTED,
        QUESTIONED,
        UNADOPTED,
        ADOPTED,
        LEASES_ENDED,
        ARRIVED,
        VISIBLE;

        boolean isAtLeast(Stage other) {
            return compareTo(other) >= 0;
        }
    }

    static final class State {
        final Row[] row = {Row.NONE, Row.NONE};
        Stage stage = Stage.REPLICA;
        boolean oldIsAlive = true;
        boolean oldHasLease = true;
        boolean newIsOnRecord;
        boolean onlyNewKnowsChargeback;
        boolean sentDespiteChargeback;
        boolean hasLostCommits;
        /** About the refund on the new server. */
        boolean predates;

        boolean cleared;
        int notFounds;
        boolean lookUpHasLied;
        int inFlight;
        int hidden;
        int visible;
        boolean cancelConfirmed;

        void code(Codec codec) {
            row[0] = codec.constant(row[0], Row.values());
            row[1] = codec.constant(row[1], Row.values());
            stage = codec.constant(stage, Stage.values());
            oldIsAlive = codec.flag(oldIsAlive);
            oldHasLease = codec.flag(oldHasLease);
            newIsOnRecord = codec.flag(newIsOnRecord);
            onlyNewKnowsChargeback = codec.flag(onlyNewKnowsChargeback);
            sentDespiteChargeback = codec.flag(sentDespiteChargeback);
            hasLostCommits = codec.flag(hasLostCommits);
            predates = codec.flag(predates);
            cleared = codec.flag(cleared);
            notFounds = codec.bits(notFounds, 2);
            lookUpHasLied = codec.flag(lookUpHasLied);
            inFlight = codec.bits(inFlight, 2);
            hidden = codec.bits(hidden, 2);
            visible = codec.bits(visible, 2);
            cancelConfirmed = codec.flag(cancelConfirmed);
        }
    }

    @Override
    public State initial() {
        return new State();
    }

    @Override
    public boolean write(State state, Codec codec) {
        codec.startWriting();
        state.code(codec);
        return false;
    }

    @Override
    public void read(State state, Codec codec, long[] source, int offset) {
        codec.startReading(source, offset);
        state.code(codec);
    }

    @Override
    public void offer(State state, Choices<State> choices) {
        if (state.oldIsAlive) {
            oldServer(state, choices);
        }
        if (state.stage == Stage.REPLICA) {
            failover(choices);
        } else {
            newServer(state, choices);
            time(state, choices);
        }
        if (state.stage == Stage.UNADOPTED && state.oldIsAlive) {
            copyBesideTheOriginal(state, choices);
        }
        if (state.inFlight > 0) {
            choices.step(() -> "the provider pays, and does not show it yet", next -> {
                next.inFlight--;
                next.hidden++;
            });
        }
        if (state.hidden > 0) {
            choices.step(() -> "the provider shows the refund", next -> {
                next.hidden--;
                next.visible++;
            });
        }
    }

    private void oldServer(State state, Choices<State> choices) {
        accept(state, 0, choices);
        if (state.row[0] == Row.READY && (state.oldHasLease || !rules.contains(Rule.LEASE))) {
            send(0, choices);
            cancel(0, choices);
        }
        choices.step(() -> "the lease of the old server's instance ends", next -> next.oldHasLease = false);
        if (state.stage.isAtLeast(Stage.ADOPTED) && rules.contains(Rule.EPOCH)) {
            choices.step(() -> "that instance reads the new epoch and stops", next -> next.oldIsAlive = false);
        } else if (!state.newIsOnRecord || !rules.contains(Rule.RECORD_NEW_HEARTBEAT)) {
            choices.step(() -> "the old server's instance renews its lease", next -> {
                next.oldHasLease = true;
                next.predates |= rules.contains(Rule.ANSWER_CHALLENGE) && next.row[1] != Row.NONE;
            });
        }
    }

    private void copyBesideTheOriginal(State state, Choices<State> choices) {
        if (!state.oldHasLease || !rules.contains(Rule.WAIT_FOR_SILENCE)) {
            choices.step(() -> "Temporal records the new server", next -> next.newIsOnRecord = true);
        }
        if (state.newIsOnRecord || !rules.contains(Rule.COMMIT_ONLY_ON_RECORD)) {
            choices.step(
                    () -> "the new server acknowledges the webhook of a chargeback",
                    next -> next.onlyNewKnowsChargeback = true);
        }
    }

    private void failover(Choices<State> choices) {
        choices.step(() -> "the old server's commits are copied", next -> next.row[1] = next.row[0]);
        choices.step(() -> "the copy is promoted; the old server may come back", next -> notice(next, Stage.UNADOPTED));
        choices.step(() -> "the copy is restored in the old server's place", next -> {
            next.oldIsAlive = false;
            next.oldHasLease = false;
            boolean lacksWitness = next.row[0] != next.row[1]
                    && rules.contains(next.row[0] == Row.READY ? Rule.WITNESS_ACCEPTANCE : Rule.WITNESS);
            notice(next, lacksWitness ? Stage.UNADOPTED : Stage.TRUSTED);
        });
        choices.step(() -> "everything is off for a night, and starts on the copy and Temporal's backup", next -> {
            next.oldIsAlive = false;
            next.oldHasLease = false;
            notice(next, rules.contains(Rule.ASK_AFTER_GAP) ? Stage.QUESTIONED : Stage.TRUSTED);
        });
    }

    private static void notice(State next, Stage stage) {
        next.stage = stage;
        next.hasLostCommits = next.row[0] != next.row[1];
        next.predates = next.row[1] != Row.NONE;
    }

    private void newServer(State state, Choices<State> choices) {
        accept(state, 1, choices);
        if (state.stage == Stage.QUESTIONED && (!state.hasLostCommits || !rules.contains(Rule.TRUE_ANSWER))) {
            choices.step(() -> "an operator says that nothing was restored", next -> next.stage = Stage.TRUSTED);
        }
        if (state.stage == Stage.QUESTIONED && state.row[0] == Row.NONE && state.row[1] == Row.READY) {
            choices.step(() -> "a snapshot from after the gap is restored, and lacks the refund", next -> {
                next.row[0] = Row.READY;
                next.row[1] = Row.NONE;
                next.stage = rules.contains(Rule.WITNESS_WHILE_QUESTIONED) ? Stage.UNADOPTED : Stage.QUESTIONED;
            });
        }
        if (state.stage == Stage.UNADOPTED || state.stage == Stage.QUESTIONED) {
            choices.step(() -> "an operator adopts the new server", next -> next.stage = Stage.ADOPTED);
        }
        if (state.row[1] == Row.REVIEW && !state.cancelConfirmed) {
            choices.step(() -> "the caller still wants it, and operators have it sent", next -> {
                next.row[1] = Row.READY;
                next.cleared = true;
            });
        }
        if (state.row[1] != Row.READY) {
            return;
        }
        boolean inDoubt = state.stage != Stage.TRUSTED
                && !state.cleared
                && (!state.stage.isAtLeast(Stage.ADOPTED) || state.predates || rules.contains(Rule.DOUBT_NEW_REFUNDS));
        if (!inDoubt) {
            send(1, choices);
        } else if (state.stage.isAtLeast(Stage.ADOPTED)) {
            lookUp(state, choices);
        }
        if (!inDoubt || !rules.contains(Rule.NO_CANCEL_IN_DOUBT)) {
            cancel(1, choices);
        }
    }

    private void lookUp(State state, Choices<State> choices) {
        if (state.visible > 0) {
            choices.step(() -> "a look-up finds the refund", next -> next.row[1] = Row.SENT);
        }
        if (state.stage != Stage.VISIBLE || (state.visible > 0 && state.lookUpHasLied)) {
            return;
        }
        choices.step(() -> "a look-up finds nothing", next -> {
            next.lookUpHasLied |= next.visible > 0;
            next.notFounds++;
            if (next.notFounds < (rules.contains(Rule.CONFIRM_ABSENCE) ? 2 : 1)) {
                return;
            }
            if (next.predates && rules.contains(Rule.REVIEW_OLD_REFUNDS)) {
                next.row[1] = Row.REVIEW;
            } else {
                next.cleared = true;
            }
        });
    }

    /** A wait that is kept ends only when what it waits for has happened. */
    private void time(State state, Choices<State> choices) {
        if (state.stage == Stage.ADOPTED && (!state.oldHasLease || !rules.contains(Rule.WAIT_FOR_LEASE))) {
            choices.step(() -> "the wait for leases ends", next -> next.stage = Stage.LEASES_ENDED);
        }
        if (state.stage == Stage.LEASES_ENDED && (state.inFlight == 0 || !rules.contains(Rule.WAIT_FOR_ARRIVAL))) {
            choices.step(() -> "the wait for requests in flight ends", next -> next.stage = Stage.ARRIVED);
        }
        if (state.stage == Stage.ARRIVED && (state.hidden == 0 || !rules.contains(Rule.WAIT_FOR_VISIBILITY))) {
            choices.step(() -> "the wait for visibility ends", next -> next.stage = Stage.VISIBLE);
        }
    }

    /** A caller repeats its request until it has cancelled. */
    private static void accept(State state, int server, Choices<State> choices) {
        if (state.row[server] == Row.NONE && !state.cancelConfirmed) {
            choices.step(() -> name(server) + " accepts the refund", next -> {
                next.row[server] = Row.READY;
                next.predates |= server == 1 && next.oldHasLease;
            });
        }
    }

    private static void send(int server, Choices<State> choices) {
        choices.step(() -> name(server) + " sends it", next -> {
            next.row[server] = Row.SENT;
            next.inFlight++;
            next.sentDespiteChargeback |= server == 0 && next.onlyNewKnowsChargeback;
        });
    }

    private static void cancel(int server, Choices<State> choices) {
        choices.step(() -> name(server) + " confirms its cancel", next -> {
            next.row[server] = Row.CANCELLED;
            next.cancelConfirmed = true;
        });
    }

    private static String name(int server) {
        return server == 0 ? "the old server" : "the new server";
    }

    @Override
    public Violation check(State state) {
        int paid = state.hidden + state.visible;
        if (paid > 1 || state.sentDespiteChargeback) {
            return Violation.MONEY_TWICE;
        }
        // A refund that was accepted and has vanished unnoticed has ended as wrongly as a cancelled one that is paid.
        boolean hasVanished = state.stage == Stage.TRUSTED && state.row[0] == Row.READY && state.row[1] == Row.NONE;
        return hasVanished || (paid > 0 && state.cancelConfirmed) ? Violation.CLOSED_WRONG : Violation.NONE;
    }

    @Override
    public boolean isAtRest(State state) {
        return state.row[1] != Row.READY;
    }
}
