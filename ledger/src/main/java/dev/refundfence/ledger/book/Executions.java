package dev.refundfence.ledger.book;

/** Chooses how each order is executed. Without such a bean, all are executed at once. Must be thread-safe. */
@FunctionalInterface
public interface Executions {

    /** Called for every request; the result is ignored for replays. */
    Execution of(Order order);
}
