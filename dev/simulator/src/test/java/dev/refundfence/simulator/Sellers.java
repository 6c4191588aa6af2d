package dev.refundfence.simulator;

import java.util.Set;

/** The sellers of a platform, one for each payment. A seller revokes the shop's access, or runs out of money, and later mends that. */
record Sellers(Truth truth, Story story, Registrar registrar, Product product) {

    /** The payment is registered first, because a disconnected seller's payment is simply refused. */
    boolean disconnect() {
        if (!story.hasSellers() || truth.disconnectedSellers.contains(truth.payment)) {
            return false;
        }
        registrar.register(truth.payment);
        truth.disconnectedSellers.add(truth.payment);
        truth.everDisconnectedSellers.add(truth.payment);
        truth.doubt(truth.payment, Truth.Doubt.SILENT_PROVIDER);
        return truth.fault("The seller of payment " + truth.payment + " disconnects.");
    }

    boolean reconnect(Move move) {
        Integer payment = pick(move, truth.disconnectedSellers);
        return truth.disconnectedSellers.remove(payment)
                && truth.say("The seller of payment " + payment + " connects again.");
    }

    boolean emptyBalance() {
        return story.hasSellers()
                && truth.sellersWithoutFunds.add(truth.payment)
                && truth.fault("The seller of payment " + truth.payment + " has no money.");
    }

    boolean topUp(Move move) {
        Integer payment = pick(move, truth.sellersWithoutFunds);
        if (!truth.sellersWithoutFunds.remove(payment)) {
            return false;
        }
        truth.say("The seller of payment " + payment + " has money again, and an approver reports that.");
        product.reportTopUp();
        return true;
    }

    void calmDown() {
        truth.disconnectedSellers.clear();
        truth.sellersWithoutFunds.clear();
    }

    private static Integer pick(Move move, Set<Integer> payments) {
        return move.pick(payments.stream().sorted().toList());
    }
}
