package dev.refundfence.core;

/** The kind of provider call that a worker makes next for a refund. */
public enum NextAction implements LowerCaseEnum {
    /** Send the refund to the provider. */
    SEND,
    /** Look the refund up at the provider. */
    RECONCILE
}
