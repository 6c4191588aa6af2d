package dev.refundfence.simulator;

import static dev.refundfence.simulator.Truth.euros;

import dev.refundfence.simulator.Desk.Entry;
import dev.refundfence.simulator.Desk.Line;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Status;
import dev.refundfence.simulator.Truth.Way;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The settlement files that operators bring: the provider's true one, or one with a false line. */
record Uploads(Truth truth, Desk desk) {

    boolean upload(Move move) {
        if (move.how().equals("true")) {
            return uploadTrueFile();
        }
        Payout paid = move.pick(truth.live(payout -> payout.isRefund() && payout.status == Status.PAID));
        Request asked = move.pick(truth.requests(request -> request.acceptedAt > 0));
        Line line = switch (move.how()) {
            case "invented" -> new Line(Entry.PAID, "re_other", 3_000, null);
            case "says_paid" -> asked == null ? null : new Line(Entry.PAID, "re_invented", asked.cents, asked);
            case "wrong_id" -> paid == null ? null : new Line(Entry.PAID, "txn_1", paid.cents, keyOf(paid));
            case "wrong_amount" -> paid == null ? null : new Line(Entry.PAID, paid.id, 100, keyOf(paid));
            default -> paid == null ? null : line(Entry.RETURNED, paid);
        };
        if (line == null) {
            return false;
        }
        desk.upload(List.of(line));
        return truth.fault("An operator uploads a false line: %s of %s is %s%s."
                .formatted(
                        line.id(),
                        euros(line.cents()),
                        line.entry().name().toLowerCase(Locale.ROOT),
                        line.request() == null ? "" : ", under the key of " + line.request().key));
    }

    /** Returns false if the file would be empty. */
    boolean uploadTrueFile() {
        List<Line> lines = new ArrayList<>();
        List<Payout> settled = truth.payouts(payout -> payout.status != Status.PENDING
                && (payout.isRefund() || (payout.way == Way.DISPUTE && payout.isLive())));
        if (settled.isEmpty()) {
            return false;
        }
        truth.say("An operator uploads the provider's true settlement file.");
        for (Payout payout : settled) {
            if (payout.isLive()) {
                lines.add(line(payout.way == Way.DISPUTE ? Entry.CHARGEBACK : Entry.PAID, payout));
                truth.tell(payout);
            } else if (payout.cameBack) {
                lines.addAll(List.of(line(Entry.PAID, payout), line(Entry.RETURNED, payout)));
            } else {
                lines.add(line(Entry.FAILED, payout));
            }
        }
        desk.upload(lines);
        return true;
    }

    private static Line line(Entry entry, Payout payout) {
        return new Line(entry, payout.id, payout.cents, keyOf(payout));
    }

    private static Request keyOf(Payout payout) {
        return payout.way == Way.SENT ? payout.request : null;
    }
}
