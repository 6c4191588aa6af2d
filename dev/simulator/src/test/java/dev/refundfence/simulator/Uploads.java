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

/** The settlement files that operators upload: the provider's true one, or one with a single misleading line. */
record Uploads(Truth truth, Scenario scenario, Desk desk) {

    boolean upload(Move move) {
        if (move.how().equals("true")) {
            return uploadTrueFile();
        }

        Payout paid = move.pick(
                truth.live(payout -> payout.isRefund() && payout.status == Status.PAID && canBeChecked(payout)));
        Payout dispute = move.pick(truth.payouts(payout -> payout.way == Way.DISPUTE && payout.status != Status.PAID));
        Request asked = move.pick(truth.requests(request -> request.acceptedAt > 0));
        Api api = scenario.brand().api;
        Line line = switch (move.how()) {
            case "invented" -> new Line(Entry.PAID, api.id(Way.DASHBOARD, 98), 3_000, truth.payment, null);
            case "invented_chargeback" ->
                new Line(Entry.CHARGEBACK, api.id(Way.DISPUTE, 98), 3_000, truth.payment, null);
            // The bank takes the money when a dispute opens, so a file shows it whatever the result.
            case "early_chargeback" -> dispute == null ? null : line(Entry.CHARGEBACK, dispute);
            case "says_paid" ->
                asked == null
                        ? null
                        : new Line(
                                Entry.PAID,
                                api.id(Way.SENT, 99),
                                asked.cents,
                                asked.payment(),
                                desk.providerKey(asked));
            case "wrong_id" ->
                paid == null ? null : new Line(Entry.PAID, "txn_1", paid.cents, paid.payment(), paid.reference);
            case "wrong_amount" ->
                paid == null ? null : new Line(Entry.PAID, paid.id, 100, paid.payment(), paid.reference);
            case "wrong_payment" ->
                paid == null || truth.paymentsInUse().size() == 1
                        ? null
                        : new Line(Entry.PAID, paid.id, paid.cents, 1 - paid.payment(), null);
            default -> paid == null ? null : line(Entry.RETURNED, paid);
        };
        if (line == null) {
            return false;
        }
        truth.events(line.payment()).add("wrong file");
        if (move.how().equals("wrong_payment")) {
            truth.events(paid.payment()).add("wrong file");
        }
        desk.upload(List.of(line));
        return truth.fault("An operator uploads a misleading line: %s of %s on payment %d is %s%s."
                .formatted(
                        line.id(),
                        euros(line.cents()),
                        line.payment(),
                        line.entry().name().toLowerCase(Locale.ROOT),
                        line.providerKey() == null ? "" : ", under our key"));
    }

    /** Where no refund can be looked up, nothing could correct a false line that is the only news of its refund's id. */
    private boolean canBeChecked(Payout refund) {
        return !scenario.isAt(Brand.ADYEN) || refund.toldAt > 0;
    }

    /** Returns false if the file would be empty. */
    boolean uploadTrueFile() {
        List<Line> lines = new ArrayList<>();
        List<Payout> settled = truth.payouts(payout -> payout.status != Status.PENDING
                && payout.rejection == null
                && !payout.hasVanished
                && (payout.isRefund() || (payout.way == Way.DISPUTE && payout.isLive())));
        if (settled.isEmpty()) {
            return false;
        }
        truth.say("An operator uploads the provider's true settlement file.");
        for (Payout payout : settled) {
            // Anybody can write a file, and without a lookup, as at Adyen, nothing can confirm a line.
            if (scenario.contract().lookup().ways().isEmpty() && !payout.statusIsTold) {
                truth.undecidable.add(payout.payment());
            }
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
        return new Line(entry, payout.id, payout.cents, payout.payment(), payout.reference);
    }
}
