package dev.refundfence.engine.model;

import java.util.Set;

/**
 * Models one refund across a move to another server that leaves nothing in doubt: under a seal, or unannounced with all witnesses present
 * (docs/explanation/failover.md). The provider ignores keys. Server 0 is the old one, and server 1 its copy. Every other way to go on is an
 * adoption, which {@link FailoverModel} has.
 *
 * <p>Webhooks and requests need no lease. They are modelled only where a copy acknowledges one after the seal. {@code PlannedMoveTest} and
 * {@code UnannouncedMoveTest} cover the other rules that protect them. Those only refuse more, so the model allows every move that the code does.
 */
record PlannedMoveModel(Set<Rule> rules) implements Model<PlannedMoveModel.State> {

    /** What can be switched off. */
    enum Rule {
        /** Each write checks the seal. */
        SEAL_STOPS_WRITES,
        /** That check holds a shared lock until the commit, and the seal waits for the lock. */
        CHECK_UNDER_LOCK,
        /** Only a server that shows the token is unsealed. */
        SHOWS_TOKEN,
        /** Temporal lets one server use the token. */
        ONE_SERVER_USES_TOKEN,
        /** The token leaves Temporal before the next send, so that a backup cannot be unsealed on the server that has used it. */
        TOKEN_LEAVES_TEMPORAL,
        /** An instance commits only on a server that it has checked against Temporal. */
        ONLY_CHECKED_SERVER_COMMITS,
        /** Temporal counts each unsealing, so that this check knows a copy without the seal after the token has left. */
        UNSEALING_IS_COUNTED,
        /** Unsealing a copy as restored voids the seal in Temporal, even if the token has left. */
        RESTORED_COPY_VOIDS_SEAL,
        /** A check that finds the seal void asks for an adoption, even on a database that is unsealed already. */
        VOID_SEAL_NEEDS_ADOPTION,
        /** A copy that has a commit has all earlier ones. This is an assumption. */
        COPY_KEEPS_ORDER,
        /** Without a seal, each instance looks for its commits on the new server. */
        WITNESS,
        /** And no instance may have died without doing so. */
        ALL_INSTANCES_CHECK,
        /** Without a seal, the operator has stopped the old server. This is an assumption. */
        OLD_SERVER_IS_STOPPED
    }

    enum Row {
        READY,
        SENT,
        CANCELLED
    }

    static final class Server {
        Row row = Row.READY;
        /** A write that has passed its check of the seal and is not committed; {@code READY} if there is none. */
        Row uncommitted = Row.READY;

        boolean showsToken;
        boolean hasUsedToken;
        /** Whether instances work on it, unless it is sealed. */
        boolean isTrusted;

        boolean hasLease;

        void code(Codec codec) {
            row = codec.constant(row, Row.values());
            uncommitted = codec.constant(uncommitted, Row.values());
            showsToken = codec.flag(showsToken);
            hasUsedToken = codec.flag(hasUsedToken);
            isTrusted = codec.flag(isTrusted);
            hasLease = codec.flag(hasLease);
        }
    }

    static final class State {
        final Server[] servers = {new Server(), new Server()};
        boolean wasSealed;
        /** The refund in a backup of the sealed database. */
        Row backup = Row.READY;

        boolean temporalHasToken;
        boolean instanceHasDied;
        int paid;
        boolean cancelConfirmed;
        boolean isSealVoid;
        /** Whether a copy that is not the database has acknowledged a webhook. */
        boolean copyHasWebhook;
        /** Whether a check has let the database go on without that webhook. */
        boolean webhookIsLost;

        void code(Codec codec) {
            servers[0].code(codec);
            servers[1].code(codec);
            wasSealed = codec.flag(wasSealed);
            backup = codec.constant(backup, Row.values());
            temporalHasToken = codec.flag(temporalHasToken);
            instanceHasDied = codec.flag(instanceHasDied);
            paid = codec.bits(paid, 2);
            cancelConfirmed = codec.flag(cancelConfirmed);
            isSealVoid = codec.flag(isSealVoid);
            copyHasWebhook = codec.flag(copyHasWebhook);
            webhookIsLost = codec.flag(webhookIsLost);
        }
    }

    @Override
    public State initial() {
        State state = new State();
        state.servers[0].isTrusted = true;
        state.servers[0].hasLease = true;
        return state;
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
        for (int server = 0; server < 2; server++) {
            work(state, server, choices);
            unseal(state, server, choices);
        }
        if (state.wasSealed && !state.copyHasWebhook) {
            acknowledgeOnCopy(state, choices);
        }
        if (!state.servers[1].isTrusted) {
            copy(choices);
            if (!state.wasSealed) {
                seal(state, choices);
                moveUnannounced(state, choices);
            }
        }
    }

    private void work(State state, int at, Choices<State> choices) {
        Server server = state.servers[at];
        if (server.uncommitted != Row.READY) {
            choices.step(() -> name(at) + " commits that", next -> {
                Server same = next.servers[at];
                same.row = same.uncommitted;
                same.uncommitted = Row.READY;
                next.paid += same.row == Row.SENT ? 1 : 0;
                next.cancelConfirmed |= same.row == Row.CANCELLED;
            });
            return;
        }
        if (!server.isTrusted || (server.showsToken && rules.contains(Rule.SEAL_STOPS_WRITES))) {
            return;
        }
        if (server.hasLease && server.row == Row.READY) {
            choices.step(() -> name(at) + " may send", next -> next.servers[at].uncommitted = Row.SENT);
            choices.step(() -> name(at) + " may cancel", next -> next.servers[at].uncommitted = Row.CANCELLED);
        }
        if (!state.isSealVoid || !rules.contains(Rule.VOID_SEAL_NEEDS_ADOPTION)) {
            choices.step(() -> "an instance checks " + name(at), next -> {
                next.webhookIsLost |= next.copyHasWebhook;
                next.servers[at].hasLease = true;
                next.temporalHasToken &= !rules.contains(Rule.TOKEN_LEAVES_TEMPORAL);
            });
        }
    }

    private void acknowledgeOnCopy(State state, Choices<State> choices) {
        boolean passesCheck = !state.temporalHasToken && !rules.contains(Rule.UNSEALING_IS_COUNTED);
        if (passesCheck || !rules.contains(Rule.ONLY_CHECKED_SERVER_COMMITS)) {
            choices.step(
                    () -> "an instance that has missed the seal acknowledges a webhook on a copy without it",
                    next -> next.copyHasWebhook = true);
        }
        choices.step(() -> "a copy is unsealed as restored, and acknowledges a webhook", next -> {
            next.copyHasWebhook = true;
            next.isSealVoid = next.temporalHasToken || rules.contains(Rule.RESTORED_COPY_VOIDS_SEAL);
        });
    }

    private void seal(State state, Choices<State> choices) {
        if (state.servers[0].uncommitted == Row.READY || !rules.contains(Rule.CHECK_UNDER_LOCK)) {
            choices.step(() -> "an operator seals the old server, and backs it up", next -> {
                next.wasSealed = true;
                next.temporalHasToken = true;
                next.servers[0].showsToken = true;
                next.backup = next.servers[0].row;
            });
        }
    }

    private void copy(Choices<State> choices) {
        choices.step(() -> "the old server's commits are copied", next -> {
            next.servers[1].row = next.servers[0].row;
            next.servers[1].showsToken = next.servers[0].showsToken;
        });
        if (!rules.contains(Rule.COPY_KEEPS_ORDER)) {
            choices.step(
                    () -> "only the seal is copied", next -> next.servers[1].showsToken = next.servers[0].showsToken);
        }
    }

    private void unseal(State state, int at, Choices<State> choices) {
        Server server = state.servers[at];
        boolean mayBeUnsealed = state.temporalHasToken
                && (server.showsToken || (!server.isTrusted && !rules.contains(Rule.SHOWS_TOKEN)));
        if (mayBeUnsealed && (!state.servers[1 - at].hasUsedToken || !rules.contains(Rule.ONE_SERVER_USES_TOKEN))) {
            choices.step(() -> "Temporal lets " + name(at) + " use the token", next -> {
                next.servers[at].hasUsedToken = true;
            });
        }
        if (mayBeUnsealed && server.hasUsedToken) {
            choices.step(() -> name(at) + " is unsealed", next -> {
                next.servers[at].showsToken = false;
                next.servers[at].isTrusted = true;
                next.servers[at].hasLease = false;
            });
        }
        if (state.wasSealed) {
            choices.step(() -> "the backup is restored on " + name(at), next -> {
                next.servers[at].row = next.backup;
                next.servers[at].uncommitted = Row.READY;
                next.servers[at].showsToken = true;
            });
        }
    }

    private void moveUnannounced(State state, Choices<State> choices) {
        choices.step(() -> "the instance dies, and another starts", next -> next.instanceHasDied = true);
        boolean missesCommit = !state.instanceHasDied && state.servers[0].row != state.servers[1].row;
        if ((missesCommit && rules.contains(Rule.WITNESS))
                || (state.instanceHasDied && rules.contains(Rule.ALL_INSTANCES_CHECK))) {
            return;
        }
        choices.step(() -> "an operator adopts the new server as complete", next -> {
            next.servers[1].isTrusted = true;
            if (rules.contains(Rule.OLD_SERVER_IS_STOPPED)) {
                next.servers[0].isTrusted = false;
                next.servers[0].uncommitted = Row.READY;
            }
        });
    }

    private static String name(int server) {
        return server == 0 ? "the old server" : "the new server";
    }

    @Override
    public Violation check(State state) {
        if (state.paid > 1) {
            return Violation.MONEY_TWICE;
        }
        if (state.webhookIsLost) {
            return Violation.EVIDENCE_LOST;
        }
        return state.paid > 0 && state.cancelConfirmed ? Violation.CLOSED_WRONG : Violation.NONE;
    }

    @Override
    public boolean isAtRest(State state) {
        return state.paid > 0 || state.cancelConfirmed;
    }
}
