package dev.refundfence.engine.model;

/** The provider's records for our one refund, and the requests in flight to it. */
final class Provider {

    /** The refund under our key. */
    enum Refund {
        NONE,
        PENDING,
        DONE,
        /** Was accepted and ended without moving money. */
        FAILED,
        /** The money moved and was returned. */
        RETURNED
    }

    /** What the provider does with a request for which it has no stored response. */
    enum Verdict {
        EXECUTE,
        ACCEPT,
        REJECT
    }

    private static final Refund[] REFUNDS = Refund.values();

    Refund refund = Refund.NONE;
    /** Executed under a second id after the first had failed. */
    boolean anew;
    /** How many times the money was paid out and not returned. */
    int moved;
    /** The key that it remembers; 0 means none. Always 1, unless keys change with the attempt. */
    int key;

    boolean rejected;
    boolean hidden;
    /** Keys of delayed requests; 0 means none. */
    int firstOnWire;

    int secondOnWire;

    void code(Codec codec) {
        refund = codec.constant(refund, REFUNDS);
        anew = codec.flag(anew);
        moved = codec.bits(moved, 2);
        key = codec.bits(key, 3);
        rejected = codec.flag(rejected);
        hidden = codec.flag(hidden);
        firstOnWire = codec.bits(firstOnWire, 3);
        secondOnWire = codec.bits(secondOnWire, 3);
    }

    Provider copy() {
        Provider copy = new Provider();
        copy.refund = refund;
        copy.anew = anew;
        copy.moved = moved;
        copy.key = key;
        copy.rejected = rejected;
        copy.hidden = hidden;
        copy.firstOnWire = firstOnWire;
        copy.secondOnWire = secondOnWire;
        return copy;
    }

    boolean wireIsEmpty() {
        return firstOnWire == 0;
    }

    /** Three claims can leave at most two delayed requests; a third slot would add no new case. */
    boolean wireIsFull() {
        return secondOnWire != 0;
    }

    void delay(int requestKey) {
        int first = firstOnWire;
        if (first == 0) {
            firstOnWire = requestKey;
        } else {
            firstOnWire = Math.min(first, requestKey);
            secondOnWire = Math.max(first, requestKey);
        }
    }

    int arrival() {
        int arriving = firstOnWire;
        firstOnWire = secondOnWire;
        secondOnWire = 0;
        return arriving;
    }

    /** Whether a request with this key is evaluated rather than given the stored response. */
    boolean evaluates(int requestKey, Contract contract) {
        return key != requestKey || refundMayBeExecutedAgain(contract);
    }

    private boolean refundMayBeExecutedAgain(Contract contract) {
        return contract.executesFailedAgain && refund == Refund.FAILED && !rejected;
    }

    CallOutcome receives(int requestKey, Contract contract, Verdict verdict) {
        if (!evaluates(requestKey, contract)) {
            return rejected ? CallOutcome.DECLINED : replayed();
        }
        if (verdict == Verdict.REJECT) {
            if (contract.storesRejections) {
                key = requestKey;
                rejected = true;
            }
            return CallOutcome.DECLINED;
        }
        key = contract.mayResend ? requestKey : 0;
        rejected = false;
        return execute(verdict);
    }

    private CallOutcome execute(Verdict verdict) {
        switch (refund) {
            case NONE -> {
                refund = verdict == Verdict.ACCEPT ? Refund.PENDING : Refund.DONE;
                moved += verdict == Verdict.ACCEPT ? 0 : 1;
            }
            case FAILED, RETURNED -> {
                refund = Refund.DONE;
                anew = true;
                moved++;
            }
            // A second refund in addition to the first: both move money.
            case PENDING, DONE -> {
                refund = Refund.DONE;
                moved = 2;
            }
        }
        return refund == Refund.PENDING ? CallOutcome.PENDING : done();
    }

    /** A replay gives the stored response, even if the refund was returned since. */
    private CallOutcome replayed() {
        return switch (refund) {
            case PENDING -> CallOutcome.PENDING;
            case FAILED -> CallOutcome.FAILED;
            case NONE, DONE, RETURNED -> done();
        };
    }

    private CallOutcome done() {
        return anew ? CallOutcome.SUCCEEDED_ANEW : CallOutcome.SUCCEEDED;
    }

    CallOutcome lookedUp() {
        if (hidden) {
            return CallOutcome.NOT_FOUND;
        }
        return switch (refund) {
            case NONE -> CallOutcome.NOT_FOUND;
            case PENDING -> CallOutcome.PENDING;
            case DONE -> done();
            case FAILED, RETURNED -> CallOutcome.FAILED;
        };
    }

    void forgetKey() {
        key = 0;
        rejected = false;
    }
}
