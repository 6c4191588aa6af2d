package dev.refundfence.simulator;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;

/**
 * One thing that an actor does. As text it is {@code kind:how@which}, such as {@code ask:30@1}.
 *
 * @param how one of the kind's options; empty if it has none
 * @param which picks the item, refund or message, modulo how many there are, so that a move survives the removal of others
 */
record Move(Kind kind, String how, int which) {

    private static final String EUROS = "30 30 30 30 25 25 70 100 100";
    private static final String LINES = "30 30 25 70 all all 30+30 30+all";
    private static final String DECISIONS =
            "nothing_moved book book_dashboard book_mistyped transfer transfer send_again look_again both_owed both_owed already_paid";

    /** What can happen, how often, and in which ways. The first way is the plainest, and a repeated one is likelier. */
    enum Kind {
        // The shop, and another caller
        ASK(100, 10, EUROS),
        CANCEL(15, 2, ""),
        CANCEL_FIRST(10, 2, EUROS),
        OTHER_PAYMENT(12, 3, ""),
        MARK(10, 5, "set clear"),
        MISSTATE_CURRENCY(3, 4, ""),
        STRANGER_ASKS(10, 2, EUROS),
        // The provider, the customer and the bank
        NEXT_SEND(
                65,
                8,
                "pending pending pending overtaken response_lost response_lost request_lost request_lost request_late rate_limited rate_limited declined no_funds fails pays_less pays_more"),
        LOOKUPS(15, 2, "silent silent answered"),
        COMPLETE(70, 10, ""),
        RETURN(50, 8, "failed reversed"),
        TAKE_BACK(15, 10, ""),
        DASHBOARD(40, 5, EUROS),
        GOODWILL(15, 3, "5 15"),
        DISPUTE(25, 5, EUROS + " 10 10"),
        END_DISPUTE(60, 5, "lost won"),
        REOPEN(30, 5, ""),
        PARTIAL_CAPTURE(3, 4, ""),
        VANISH(60, 10, ""),
        DEBIT(0, 0, ""),
        END_DEBIT(0, 5, "arrives arrives fails"),
        WEBHOOKS(35, 3, "lost lost late late thin totals early prompt"),
        DELIVER(70, 10, "once twice forged"),
        // The workers, and time
        STALL(25, 4, "after_claim in_call before_write"),
        WAKE(70, 2, "goes_on dies"),
        CRASH(15, 4, "after_claim after_claim in_call before_write"),
        WAIT(60, 5, "2h 10m 2d 2d 30d 61d"),
        // Temporal and its users
        LOSE_RUNS(30, 6, ""),
        RESET(20, 4, ""),
        CANCEL_WORKFLOW(15, 3, ""),
        // The database
        BACK_UP(0, 0, ""),
        RESTORE(0, 0, "by_the_guide late_cancels"),
        RECOVER(0, 0, ""),
        // The operators
        PAUSE(15, 4, ""),
        RESUME(70, 3, ""),
        OPERATOR_ASKS(15, 5, EUROS),
        DESK_REFUND(15, 5, EUROS),
        OPERATOR_CANCELS(15, 3, ""),
        OPERATOR_REPLACES(15, 10, ""),
        APPROVE_REQUEST(75, 10, ""),
        REJECT_REQUEST(25, 5, ""),
        OPEN_PAGE(25, 6, ""),
        DECIDE(70, 40, DECISIONS),
        PROPOSE(40, 30, DECISIONS),
        APPROVE(70, 15, ""),
        ALONE(50, 25, "nothing_moved nothing_moved book_invented book_too_little book_dashboard dismiss"),
        OVERRULE(30, 6, ""),
        TRANSFER_ANYWAY(10, 10, ""),
        UPLOAD(
                30,
                4,
                "true wrong_id says_paid says_paid says_returned wrong_amount wrong_payment invented invented_chargeback early_chargeback"),
        // A shop with a past
        OLD_REFUND(
                60,
                6,
                "long_ago long_ago recent recent pending pending_unreported late late late_unreported late_pending same_key same_key_unreported"),
        DECLARE(
                80,
                10,
                "whole whole whole whole whole no_id no_date no_key amount_only partly invented wrong_amount other_payment"),
        REPLAY(70, 8, "key key anew"),
        OLD_TRANSFER(30, 6, "30 25 70"),
        ASK_IN_OWN_HISTORY(30, 6, "30 25"),
        CARRY(40, 4, "id other_form alone"),
        FIRST_PARCEL(10, 4, ""),
        CAPTURE_MORE(80, 8, "registered unregistered"),
        REPEAT_FIRST_PARCEL(15, 3, ""),
        MISREGISTER(5, 3, "id id too_much too_little currency"),
        CORRECT(90, 10, "now now in_read"),
        // Batches
        BATCH(100, 5, LINES),
        OPERATORS_BATCH(50, 3, LINES),
        LIST_USED_KEY(60, 6, "same 25 all"),
        START_BATCH(100, 15, "careful careful careful unconfirmed"),
        RUN_BATCH(100, 15, "fully fully step"),
        CANCEL_BATCH(40, 4, ""),
        PAUSE_BATCH(40, 6, "operator shop"),
        RESUME_BATCH(80, 6, ""),
        WITHDRAW_LINE(50, 5, "shop operator page"),
        MARK_HANDLED(60, 10, ""),
        CORRECT_BATCH(80, 10, "same all whole again again"),
        // Single requests that depend on the balance
        ASK_FOR_ALL(50, 6, "unseen seen"),
        ASK_AS_SEEN(50, 6, "30 30 25 70"),
        CLICK_AGAIN(100, 10, ""),
        // The present payment's seller
        DISCONNECT(50, 4, ""),
        RECONNECT(100, 8, ""),
        EMPTY_BALANCE(50, 4, ""),
        TOP_UP(100, 8, "");

        /** These occur only in scenarios with sellers. */
        static final Set<Kind> OF_SELLERS = EnumSet.range(DISCONNECT, TOP_UP);

        /** These occur only in the themes of batches. */
        static final Set<Kind> OF_BATCHES = EnumSet.range(BATCH, CLICK_AGAIN);

        /** These occur only in the themes of a shop with a past. */
        static final Set<Kind> OF_THE_PAST = EnumSet.range(OLD_REFUND, CORRECT);

        /** What may happen in a scenario without a fault. */
        static final Set<Kind> EVERYDAY = EnumSet.of(
                ASK,
                CANCEL,
                CANCEL_FIRST,
                OPERATOR_CANCELS,
                CANCEL_WORKFLOW,
                OTHER_PAYMENT,
                WEBHOOKS,
                DELIVER,
                STALL,
                WAKE,
                WAIT,
                PAUSE,
                RESUME,
                OPERATOR_ASKS,
                APPROVE_REQUEST,
                REJECT_REQUEST);

        /** What may happen beside a restore: tier 1 of the failure model. */
        static final Set<Kind> ROUTINE = EnumSet.of(
                ASK,
                ASK_FOR_ALL,
                ASK_AS_SEEN,
                CANCEL,
                CANCEL_FIRST,
                OTHER_PAYMENT,
                NEXT_SEND,
                LOOKUPS,
                COMPLETE,
                WEBHOOKS,
                DELIVER,
                STALL,
                WAKE,
                CRASH,
                LOSE_RUNS,
                RESET,
                WAIT,
                PAUSE,
                RESUME,
                APPROVE_REQUEST);

        /** These are exceptional events or false statements whenever they are possible. */
        static final Set<Kind> EXCEPTIONAL = EnumSet.of(
                MISSTATE_CURRENCY,
                STRANGER_ASKS,
                RETURN,
                TAKE_BACK,
                DASHBOARD,
                GOODWILL,
                DISPUTE,
                VANISH,
                TRANSFER_ANYWAY,
                OLD_REFUND,
                OLD_TRANSFER,
                MISREGISTER,
                DISCONNECT,
                EMPTY_BALANCE);

        /** In how many of a hundred scenarios it may occur. */
        final int share;

        /** How often it is tried there, compared with the others. Most tries of a decision find nothing to decide. */
        final int frequency;

        private final String options;

        Kind(int share, int frequency, String options) {
            this.share = share;
            this.frequency = frequency;
            this.options = options;
        }

        List<String> options() {
            return List.of(options.split(" "));
        }

        /** {@code favourite}: the way to take if this kind has it; null for none. */
        Move any(Random random, String favourite) {
            List<String> ways = options();
            String way = ways.get(random.nextInt(ways.size()));
            // Most moves pick the first candidate. A dashboard or desk refund is often for another item.
            int which = Math.max(
                    0,
                    this == DASHBOARD || this == DESK_REFUND || this == OPERATOR_ASKS
                            ? random.nextInt(4) - 1
                            : random.nextInt(9) - 6);
            return new Move(this, favourite != null && ways.contains(favourite) ? favourite : way, which);
        }
    }

    Move {
        if (!kind.options().contains(how)) {
            throw new IllegalArgumentException(kind + " takes one of " + kind.options() + ", not '" + how + "'");
        }
    }

    /** Without a way, the move has its kind's plainest. */
    static Move parse(String text) {
        String[] target = text.split("@");
        String[] words = target[0].split(":");
        Kind kind = Kind.valueOf(words[0].toUpperCase(Locale.ROOT));
        return new Move(
                kind,
                words.length > 1 ? words[1] : kind.options().getFirst(),
                target.length > 1 ? Integer.parseInt(target[1]) : 0);
    }

    boolean isExceptional() {
        return switch (kind) {
            case NEXT_SEND ->
                Set.of("declined", "no_funds", "fails", "pays_less", "pays_more")
                        .contains(how);
            case UPLOAD -> !how.equals("true");
            default -> Kind.EXCEPTIONAL.contains(kind);
        };
    }

    /** For a move whose option is an amount in euros. */
    long cents() {
        return Long.parseLong(how) * 100;
    }

    /** Null if there is none. */
    <T> T pick(List<T> candidates) {
        return candidates.isEmpty() ? null : candidates.get(which % candidates.size());
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT)
                + (how.isEmpty() ? "" : ":" + how)
                + (which == 0 ? "" : "@" + which);
    }
}
