package dev.refundfence.simulator;

import java.util.Set;

/** The sellers of a platform, one for each payment. A seller revokes the shop's access, or runs out of money, and later fixes that. */
record Sellers(Truth truth, Scenario scenario, Registrar registrar, Product product) {

    /** The payment is registered first, because a disconnected seller's payment is simply rejected. */
    boolean disconnect() {
        if (!scenario.hasSellers() || truth.disconnectedSellers.contains(truth.payment)) {
            return false;
        }
        registrar.register(truth.payment);
        truth.disconnectedSellers.add(truth.payment);
        truth.events(truth.payment).add("seller disconnected");
        return truth.fault("The seller of payment " + truth.payment + " disconnects.");
    }

    boolean reconnect(Move move) {
        Integer payment = pick(move, truth.disconnectedSellers);
        return truth.disconnectedSellers.remove(payment)
                && truth.say("The seller of payment " + payment + " connects again.");
    }

    boolean emptyBalance() {
        return scenario.hasSellers()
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
