package dev.refundfence.engine.model;

import java.util.function.Supplier;

/** Receives each database operation that a model step performs, with the result that the model expects. */
interface Trace {
    /** Records nothing. Used by searches, which take millions of steps. */
    Trace NONE = (session, operation, result) -> {};

    /** Records an operation. {@code session} is the worker's index, or {@link World#OUTSIDE}. */
    void add(int session, Supplier<Operation> operation, Supplier<String> result);
}
