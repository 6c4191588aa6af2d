package dev.refundfence.engine.model;

import dev.refundfence.engine.books.rules.DifferenceRules;
import dev.refundfence.engine.fence.rules.ClaimFacts;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.RefundedTotal;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Models two refunds of one unit each at a provider without keys (docs/explanation/providers-without-keys.md). Requests are lost or delayed without
 * limit, replies are lost, and a read may be of any age. Somebody may refund one unit in the dashboard, or cancel a pending refund there.
 * The real {@link DifferenceRules} judge each read.
 *
 * @param captured the payment's amount in units
 */
record DifferenceModel(Set<Rule> rules, Declaration declaration, int captured) implements Model<DifferenceModel.State> {

    /** What can be switched off. */
    enum Rule {
        /** One refund of a payment is in flight at a time. */
        TURN,
        /** The total before a send must equal our records. */
        BASELINE_EQUALS_BOOKS,
        /** A send that may have arrived is never repeated. */
        NO_RESEND,
        /** A rise that leaves something of the payment is ours only by the declaration. */
        NEEDS_DECLARATION,
        /** The declaration lapses once a person has closed a send that may still arrive. */
        DECLARATION_LAPSES,
        /** An accepted refund is booked only when a read shows it as settled. */
        WAIT_UNTIL_SETTLED
    }

    /** The setting {@code only-refunder}. */
    enum Declaration {
        OFF,
        TRUE,
        UNTRUE
    }

    enum Row {
        READY,
        SENT,
        REVIEW,
        BOOKED,
        CLOSED
    }

    static final class Refund {
        Row row = Row.READY;
        int baseline;
        boolean accepted;
        int sends;
        int inFlight;
        int pending;
        int paid;

        void code(Codec codec) {
            row = codec.constant(row, Row.values());
            baseline = codec.bits(baseline, 3);
            accepted = codec.flag(accepted);
            sends = codec.bits(sends, 2);
            inFlight = codec.bits(inFlight, 2);
            pending = codec.bits(pending, 2);
            paid = codec.bits(paid, 2);
        }
    }

    static final class State {
        final List<Refund> refunds = List.of(new Refund(), new Refund());
        int byHand;
        boolean dashboardUsed;
        int staleTotal;
        boolean stalePending;
        int booked;
        boolean lapsed;

        /** Whether a refund was booked when the provider had shown the payment as wholly refunded. */
        boolean bookedAsWhole;

        void code(Codec codec) {
            refunds.forEach(refund -> refund.code(codec));
            byHand = codec.bits(byHand, 1);
            dashboardUsed = codec.flag(dashboardUsed);
            staleTotal = codec.bits(staleTotal, 3);
            stalePending = codec.flag(stalePending);
            booked = codec.bits(booked, 3);
            lapsed = codec.flag(lapsed);
            bookedAsWhole = codec.flag(bookedAsWhole);
        }

        int total() {
            return byHand
                    + refunds.stream()
                            .mapToInt(refund -> refund.pending + refund.paid)
                            .sum();
        }

        boolean isPending() {
            return refunds.stream().anyMatch(refund -> refund.pending > 0);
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
        choices.step(() -> "the provider's copy for reads catches up", next -> {
            next.staleTotal = next.total();
            next.stalePending = next.isPending();
        });
        if (mayUseDashboard(state) && state.total() < captured) {
            choices.step(() -> "somebody refunds one in the dashboard", next -> {
                next.byHand = 1;
                next.dashboardUsed = true;
            });
        }
        for (int number = 0; number < state.refunds.size(); number++) {
            provider(state, number, choices);
            person(state, number, choices);
            for (RefundedTotal read :
                    List.of(total(state.total(), state.isPending()), total(state.staleTotal, state.stalePending))) {
                if (state.refunds.get(number).row == Row.READY) {
                    beforeSend(state, number, read, choices);
                } else if (state.refunds.get(number).row == Row.SENT) {
                    afterSend(state, number, read, choices);
                }
            }
        }
    }

    private boolean mayUseDashboard(State state) {
        return !state.dashboardUsed && declaration != Declaration.TRUE;
    }

    private static RefundedTotal total(int units, boolean pending) {
        return new RefundedTotal(Capture.DONE, units, pending, Map.of(), "");
    }

    private void provider(State state, int number, Choices<State> choices) {
        Refund refund = state.refunds.get(number);
        String name = name(number);
        if (refund.inFlight > 0) {
            choices.step(() -> "the request of " + name + " is lost", next -> next.refunds.get(number).inFlight--);
        }
        if (refund.inFlight > 0 && state.total() < captured) {
            for (boolean heard : refund.row == Row.SENT ? List.of(false, true) : List.of(false)) {
                choices.step(
                        () -> "the provider accepts " + name + (heard ? ", and says so" : "; its reply is lost"),
                        next -> {
                            Refund same = next.refunds.get(number);
                            same.inFlight--;
                            same.pending++;
                            same.accepted |= heard;
                            if (heard && !rules.contains(Rule.WAIT_UNTIL_SETTLED)) {
                                book(next, same);
                            }
                        });
            }
        }
        if (refund.pending > 0) {
            choices.step(() -> "the provider pays " + name, next -> {
                next.refunds.get(number).pending--;
                next.refunds.get(number).paid++;
            });
        }
        if (refund.pending > 0 && mayUseDashboard(state)) {
            choices.step(() -> "somebody cancels " + name + " in the dashboard", next -> {
                next.refunds.get(number).pending--;
                next.dashboardUsed = true;
            });
        }
    }

    private void beforeSend(State state, int number, RefundedTotal read, Choices<State> choices) {
        Row other = state.refunds.get(1 - number).row;
        boolean isTaken = other == Row.SENT || other == Row.REVIEW;
        int minor = (int) read.minor();
        if (isTaken && rules.contains(Rule.TURN)) {
            return;
        }
        if (minor > state.booked && !isTaken) {
            choices.step(() -> "a read shows " + minor + ", and the rest is recorded as refunded outside", next -> {
                next.booked = minor;
                next.lapsed = true;
            });
        }
        int books = rules.contains(Rule.BASELINE_EQUALS_BOOKS) ? state.booked : minor;
        if (state.booked < captured && ClaimFacts.stopByTotal(read, books) == null) {
            choices.step(() -> "a read shows " + minor + ", and " + name(number) + " is sent", next -> {
                next.refunds.get(number).baseline = minor;
                send(next.refunds.get(number));
            });
        }
    }

    private static void send(Refund refund) {
        refund.row = Row.SENT;
        refund.sends++;
        refund.inFlight++;
    }

    private void afterSend(State state, int number, RefundedTotal read, Choices<State> choices) {
        Refund refund = state.refunds.get(number);
        boolean isOursAlone =
                !rules.contains(Rule.NEEDS_DECLARATION) || (declaration != Declaration.OFF && !state.lapsed);
        ProviderOutcome outcome = DifferenceRules.inferOutcome(
                new DifferenceRules.Send(
                        refund.baseline,
                        1,
                        refund.accepted ? new ProviderOutcome.Pending(null, "") : null,
                        false,
                        true,
                        "local"),
                new DifferenceRules.PaymentAfterSend(read, captured, Map.of(), isOursAlone));
        String shows = "a read shows " + read.minor() + ", and " + name(number);
        if (outcome instanceof ProviderOutcome.Succeeded) {
            choices.step(() -> shows + " is booked", next -> {
                book(next, next.refunds.get(number));
                next.bookedAsWhole |= read.minor() == captured;
            });
        } else if (outcome instanceof ProviderOutcome.NotFound && !rules.contains(Rule.NO_RESEND) && refund.sends < 2) {
            choices.step(() -> shows + " is sent again", next -> send(next.refunds.get(number)));
        } else if (!(outcome instanceof ProviderOutcome.Pending)) {
            choices.step(() -> shows + " goes to review", next -> next.refunds.get(number).row = Row.REVIEW);
        }
    }

    private static void book(State next, Refund refund) {
        refund.row = Row.BOOKED;
        next.booked++;
    }

    /** A person sees in the dashboard who made each refund, but no request that is still on its way. */
    private void person(State state, int number, Choices<State> choices) {
        Refund refund = state.refunds.get(number);
        if (refund.row == Row.REVIEW && refund.paid > 0) {
            choices.step(() -> "a person books " + name(number), next -> book(next, next.refunds.get(number)));
        } else if (refund.row == Row.REVIEW && refund.pending == 0) {
            choices.step(() -> "a person says that " + name(number) + " has moved nothing", next -> {
                next.refunds.get(number).row = Row.CLOSED;
                next.lapsed |= rules.contains(Rule.DECLARATION_LAPSES);
            });
        }
    }

    private static String name(int number) {
        return number == 0 ? "refund A" : "refund B";
    }

    @Override
    public Violation check(State state) {
        if (state.refunds.stream().anyMatch(refund -> refund.pending + refund.paid > 1)) {
            return Violation.MONEY_TWICE;
        }
        boolean isUnpaid = state.refunds.stream()
                .anyMatch(refund -> refund.row == Row.BOOKED && refund.pending + refund.paid == 0);
        // Our accepted refund was cancelled, and one that a person had called unpaid was paid in its place: the
        // customer is not short.
        boolean isSwapped = state.refunds.stream().anyMatch(refund -> refund.row == Row.BOOKED && refund.accepted)
                && state.refunds.stream().anyMatch(refund -> refund.row == Row.CLOSED && refund.paid > 0);
        boolean isExcused = isSwapped || state.bookedAsWhole || (declaration == Declaration.UNTRUE && state.byHand > 0);
        return isUnpaid && !isExcused ? Violation.BOOKED_WRONG : Violation.NONE;
    }

    @Override
    public boolean isAtRest(State state) {
        return state.refunds.stream().noneMatch(refund -> refund.row == Row.SENT);
    }
}
