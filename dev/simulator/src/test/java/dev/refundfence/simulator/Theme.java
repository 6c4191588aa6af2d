package dev.refundfence.simulator;

import dev.refundfence.simulator.Move.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;

/**
 * What a random scenario is mostly about. Chance alone seldom makes the four or five moves that lead to a review, so a theme
 * opens with such moves. It then draws from its own kinds of move and from a part of the others (swarm testing).
 */
enum Theme {
    ANYTHING(5, "", ""),
    EVERYDAY(2, "", ""),
    REFUNDED_YESTERDAY(3, "webhooks? dashboard:25 wait:2d ask:30", "decide"),
    PARTIAL_DISPUTE(3, "webhooks? dispute:10@6 ask wait? end_dispute:lost", "wait"),
    CANCEL_OVERTAKES(2, "ask? cancel_first ask?", "ask cancel"),
    CANCEL_IN_FLIGHT(2, "stall? next_send ask wait? cancel", "cancel operator_cancels wake"),
    CANCEL_UNANSWERED(3, "webhooks:late next_send:response_lost next_send:request_late? ask cancel", "ask cancel"),
    VOUCHER(2, "mark:set? pause? dispute? ask operator_cancels", "ask resume end_dispute"),
    ALREADY_PAID(3, "dashboard ask decide:already_paid return?", "ask decide"),
    TWO_REQUESTERS(3, "pause? next_send? desk_refund ask desk_refund? resume", "cancel operator_cancels decide"),
    FAILED_REFUND(2, "next_send? ask return", "take_back ask webhooks"),
    EARLIER_MONEY(2, "webhooks dashboard wait ask", "ask deliver"),
    LOST_MESSAGES(2, "webhooks next_send? ask", "wait"),
    LATE_WEBHOOKS(1, "webhooks:late next_send:pending? ask", "deliver complete return dispute end_dispute"),
    SILENCE(1, "crash? next_send? lookups:silent? ask lookups:silent wait", "decide lookups"),
    PROPOSAL(1, "ask return propose:transfer", "approve ask dashboard dispute"),
    MANUAL_PAYOUT(3, "webhooks? ask return open_page? dashboard? ask? decide:transfer", "decide ask dashboard"),
    DISPUTE(4, "mark? ask? dispute webhooks?", "mark end_dispute reopen ask"),
    TAKEOVER(2, "lose_runs stall? crash ask", "wait wake lookups dashboard mark crash"),
    TIMEOUT(3, "next_send? stall crash? ask wait", "wake wait lookups dashboard cancel"),
    RERUN(3, "next_send? stall? crash? ask reset", "reset wake wait cancel"),
    CANCEL_IN_TEMPORAL(3, "lose_runs? next_send? stall? pause? ask cancel_workflow", "wake wait resume ask"),
    REVIEW(2, "crash? dashboard ask wait next_send crash?", "decide"),
    DESK(
            4,
            "next_send? ask return? dashboard? upload? wait",
            "decide propose approve alone open_page overrule operator_replaces"),
    REGISTRATION(1, "partial_capture? misstate_currency? ask", "stranger_asks"),
    OVERTAKEN(1, "webhooks:early? next_send:overtaken? next_send? ask", "ask return"),
    CAUSE_ENDS(2, "pause ask approve_request dashboard resume wait?", "return cancel"),
    FALSE_REPORT(1, "lookups:silent? upload:invented ask wait", "lookups overrule cancel"),
    OPERATORS_REFUND(1, "next_send:declined? next_send? operator_asks approve_request", "return ask"),
    PAID_TWICE(
            2,
            "next_send? ask return? dashboard dashboard?",
            "dashboard take_back dispute end_dispute transfer_anyway"),
    VANISHING(5, "next_send:pending ask approve_request wait? vanish", "wait ask"),
    SETTLING(3, "debit stall? ask wait?", "end_debit"),
    PENDING(1, "next_send:pending ask wait?", "vanish complete return"),
    TWO_PAYMENTS(1, "dashboard ask other_payment next_send ask dashboard?", "dashboard other_payment"),
    // A shop with a past
    MOVES_IN(4, "old_refund old_refund? webhooks? declare carry?", "ask replay declare return complete"),
    DECLARES_LATE(3, "old_refund declare? pause? ask? replay? old_refund?", "declare resume ask"),
    ADDS_THE_KEY(1, "old_refund declare:no_key pause? stall? replay:key declare:whole", "resume wake"),
    BOTH_SYSTEMS(2, "pause? stall? next_send? ask old_refund:same_key_unreported? old_refund:same_key?", "declare"),
    TWO_PASTS(1, "old_refund declare? other_payment old_refund? declare:other_payment", "declare ask other_payment"),
    ODD_HISTORY(2, "ask_in_own_history? old_refund? old_transfer", "replay ask declare"),
    PARCELS(2, "first_parcel old_refund? carry? ask? capture_more", "ask repeat_first_parcel declare"),
    MISTAKE(3, "dashboard? misregister correct? pause? stall:after_claim? ask correct", "correct resume ask"),

    // Batches
    PREVIEW_WAITS(4, "batch ask? dashboard? wait? start_batch run_batch correct_batch?", "ask start_batch"),
    APPROVAL_WAITS(2, "operators_batch ask? dashboard? dispute? start_batch run_batch", "ask correct_batch"),
    MONEY_RETURNS(2, "next_send? ask:25@2 dashboard? batch return? ask? start_batch run_batch", "return correct_batch"),
    WRONG_FILE(3, "pause batch start_batch run_batch cancel_batch batch start_batch? resume?", "correct_batch"),
    LINE_IN_TROUBLE(2, "next_send stall? batch start_batch run_batch cancel_batch?", "wake wait correct_batch"),
    WITHDRAWN_EARLY(2, "batch withdraw_line start_batch? run_batch? correct_batch?", "start_batch correct_batch"),
    PAUSED_BATCH(
            3,
            "pause? batch start_batch run_batch? pause_batch withdraw_line? run_batch wait? resume_batch?",
            "resume_batch cancel_batch correct_batch"),
    WITHDRAWN_LATE(
            3,
            "pause? next_send? stall? batch start_batch run_batch return? withdraw_line correct_batch start_batch",
            "wake resume decide"),
    WITHDRAWN_BEFORE_RECHECK(
            3,
            "pause batch start_batch run_batch? cancel_batch correct_batch? withdraw_line correct_batch? start_batch resume",
            "start_batch correct_batch"),
    HANDLED_THEN_CORRECTED(
            4,
            "pause batch start_batch run_batch? cancel_batch run_batch mark_handled correct_batch start_batch resume?",
            "cancel_batch mark_handled dashboard"),
    TWO_PREVIEWS(
            2,
            "pause? batch correct_batch start_batch@1 cancel_batch@1 run_batch mark_handled? start_batch",
            "cancel_batch mark_handled"),
    REJECTED_KEY(2, "ask:30 ask:100@1 list_used_key start_batch run_batch?", "withdraw_line correct_batch"),
    FAILED_KEY(2, "next_send:declined? ask return? list_used_key start_batch", "withdraw_line correct_batch decide"),
    ALL_THAT_IS_LEFT(3, "webhooks? next_send? ask? dashboard? return? ask_for_all", "return"),
    SECOND_CLICK(2, "next_send? ask_as_seen dashboard? click_again", "cancel"),

    // Sellers. Their scenarios take the themes of batches too.
    SELLER_LEAVES(
            4, "next_send? ask disconnect dashboard? other_payment? ask wait reconnect?", "reconnect wait decide"),
    SELLER_LEAVES_BATCH(
            4,
            "ask? other_payment? batch start_batch? disconnect start_batch run_batch wait? reconnect?",
            "reconnect correct_batch cancel_batch"),
    SELLER_LEAVES_IN_CALL(
            3, "next_send stall:in_call batch start_batch run_batch disconnect wake wait", "reconnect cancel_batch"),
    SELLER_HAS_NO_MONEY(
            4,
            "empty_balance next_send? ask? other_payment? batch start_batch run_batch top_up?",
            "top_up cancel cancel_batch decide"),

    TOP_UP_AFTER_REPLACEMENT(3, "empty_balance ask wait? dashboard top_up", "top_up wait"),

    // A restore. As the guide asks, the shop repeats its lost requests before it makes new ones.
    LOST_REQUEST(3, "ask? * back_up * next_send? ask * restore recover recover * recover * recover *", "ask"),
    LOST_SEND(2, "pause ask * back_up next_send? resume * restore recover recover * recover * recover *", "wait"),
    LOST_CANCEL(2, "pause ask * back_up * cancel ask? * restore recover recover * recover * recover *", "cancel"),
    LOST_RESULT(
            2,
            "lose_runs? crash? stall? next_send ask back_up * wake? * restore recover recover * recover *",
            "complete");

    /** Each has seeds of its own, so that a new theme changes no scenario of the other families. */
    enum Family {
        PLAIN,
        WITH_PAST,
        WITH_BATCHES,
        WITH_SELLERS,
        WITH_RESTORE
    }

    private static final int MOST_TRIES = 80;

    private final int weight;

    /** Kinds of move, or whole moves. One with a question mark is made in half of the scenarios. A star is up to two random moves. */
    private final String opening;

    private final String focus;

    Theme(int weight, String opening, String focus) {
        this.weight = weight;
        this.opening = opening;
        this.focus = focus;
    }

    static Theme any(String provider, Family family, Random random) {
        List<Theme> themes = Stream.of(values())
                .filter(theme -> theme.isIn(family) && theme.isPossibleAt(provider))
                .flatMap(theme -> Collections.nCopies(theme.weight, theme).stream())
                .toList();
        return themes.get(random.nextInt(themes.size()));
    }

    private boolean isPossibleAt(String provider) {
        return switch (this) {
            case VANISHING -> provider.equals("mollie");
            case SETTLING -> provider.equals("mollie") || provider.equals("stripe");
            default -> true;
        };
    }

    private boolean isIn(Family family) {
        return family() == family || (family == Family.WITH_SELLERS && family() == Family.WITH_BATCHES);
    }

    private Family family() {
        if (compareTo(LOST_REQUEST) >= 0) {
            return Family.WITH_RESTORE;
        }
        if (compareTo(SELLER_LEAVES) >= 0) {
            return Family.WITH_SELLERS;
        }
        if (compareTo(PREVIEW_WAITS) >= 0) {
            return Family.WITH_BATCHES;
        }
        return compareTo(MOVES_IN) >= 0 ? Family.WITH_PAST : Family.PLAIN;
    }

    private boolean has(Kind kind) {
        if (family() == Family.WITH_RESTORE) {
            return Kind.ROUTINE.contains(kind);
        }
        if (Kind.OF_SELLERS.contains(kind)) {
            return family() == Family.WITH_SELLERS;
        }
        if (Kind.OF_THE_PAST.contains(kind)) {
            return family() == Family.WITH_PAST;
        }
        // A file states its payments truly.
        return isIn(Family.WITH_SELLERS) ? kind != Kind.MISSTATE_CURRENCY : !Kind.OF_BATCHES.contains(kind);
    }

    List<Move> opening(Random random, String amount) {
        List<Move> moves = new ArrayList<>();
        for (String word : words(opening)) {
            if (word.equals("*")) {
                moves.addAll(tries(random, amount).subList(0, random.nextInt(3)));
            } else if (!word.endsWith("?") || random.nextBoolean()) {
                Move move = Move.parse(word.replace("?", ""));
                moves.add(word.contains(":") || word.contains("@") ? move : draw(move.kind(), random, amount));
            }
        }
        return moves;
    }

    /** The moves to try after the opening. Most are not possible when their time comes. */
    List<Move> tries(Random random, String amount) {
        List<Kind> own = words(focus).stream().map(Theme::kind).toList();
        List<Kind> kinds = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            if (!has(kind)) {
                continue;
            }
            boolean occurs = random.nextInt(100) < share(kind);
            int times = own.contains(kind) ? 3 * Math.max(5, kind.frequency) : occurs ? kind.frequency : 0;
            kinds.addAll(Collections.nCopies(times, kind));
        }
        return Stream.generate(() -> draw(kinds.get(random.nextInt(kinds.size())), random, amount))
                .limit(MOST_TRIES)
                .toList();
    }

    /** A restore is the only exceptional event of its scenario, so the provider pays every refund as requested. */
    private Move draw(Kind kind, Random random, String amount) {
        Move move = kind.any(random, amount);
        return family() == Family.WITH_RESTORE && move.isExceptional() ? draw(kind, random, amount) : move;
    }

    private int share(Kind kind) {
        return switch (this) {
            case ANYTHING, LOST_REQUEST, LOST_SEND, LOST_CANCEL, LOST_RESULT -> kind.share;
            case EVERYDAY -> Kind.EVERYDAY.contains(kind) ? Math.max(50, kind.share) : 0;
            default -> kind.share == 100 ? 100 : kind.share / 2;
        };
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" "));
    }

    private static Kind kind(String word) {
        return Kind.valueOf(word.toUpperCase(Locale.ROOT));
    }
}
