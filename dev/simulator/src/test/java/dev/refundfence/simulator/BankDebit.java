package dev.refundfence.simulator;

/** The first payment as a bank debit, whose money is still on its way, and then arrives or fails. */
record BankDebit(Truth truth, Scenario scenario, Provider provider, Product product) {

    enum State {
        SETTLING,
        ARRIVED,
        FAILED
    }

    /** Nobody else can refund or dispute money that has not arrived. */
    boolean allows(Move move) {
        return truth.debit == State.ARRIVED
                || switch (move.kind()) {
                    case END_DEBIT, NEXT_SEND, CRASH -> true;
                    default -> Move.Kind.EVERYDAY.contains(move.kind());
                };
    }

    boolean begin() {
        if (!truth.lines.isEmpty() || !scenario.isAt(Brand.STRIPE, Brand.MOLLIE)) {
            return false;
        }
        truth.debit = State.SETTLING;
        truth.debitEndIsTold = false;
        return truth.fault("The payment is a bank debit that is still settling.");
    }

    boolean end(boolean arrives) {
        if (truth.debit != State.SETTLING) {
            return false;
        }
        truth.debit = arrives ? State.ARRIVED : State.FAILED;
        if (!arrives) {
            truth.events(0).add("debit");
        }
        truth.debitEndIsTold = !provider.losesWebhooks();
        if (truth.debitEndIsTold) {
            product.webhook(provider.api().debitWebhook(arrives));
        }
        return truth.say("The debit " + (arrives ? "arrives" : "fails")
                + (truth.debitEndIsTold ? "." : ", and its webhook is lost."));
    }
}
