package dev.refundfence.engine.model;

/**
 * A finite state machine that can be searched.
 *
 * @param <W> its state, mutable while a step is taken
 */
interface Model<W> {

    /** Returns a new initial state. */
    W initial();

    /** Packs a state in canonical form. Returns whether the two workers were swapped to get that form. */
    boolean write(W state, Codec codec);

    void read(W state, Codec codec, long[] source, int offset);

    /** Offers every step that is possible. */
    void offer(W state, Choices<W> choices);

    /** The violation in this state; {@link Violation#NONE} if there is none. */
    Violation check(W state);

    /** Whether the refund needs no more work: it is closed or in review, and has no unread evidence. */
    boolean isAtRest(W state);
}
