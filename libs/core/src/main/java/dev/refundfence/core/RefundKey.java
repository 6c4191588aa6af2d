package dev.refundfence.core;

/** The permanent, unique identity of a refund: the caller's name and its operation key. */
public record RefundKey(Caller caller, OperationKey operationKey) {

    @Override
    public String toString() {
        return caller + "/" + operationKey;
    }
}
