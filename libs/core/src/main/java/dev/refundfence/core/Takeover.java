package dev.refundfence.core;

/**
 * How a caller learns that operators took its request out of the inbox before it was accepted. The request's key is then cancelled, but
 * the operators may have refunded the customer under another key.
 */
public final class Takeover {

    /** The failure code of the cancelled refund. If no refund is stored, the message of {@code operation_key_cancelled} contains it. */
    public static final String CODE = "taken_over";

    private Takeover() {}
}
