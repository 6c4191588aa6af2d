package dev.refundfence.core;

/** The permanent, unique identity of a refund: the caller's scope and its operation key. */
public record RefundKey(Scope scope, OperationKey operationKey) {

    @Override
    public String toString() {
        return scope + "/" + operationKey;
    }
}
