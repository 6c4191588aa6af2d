package dev.refundfence.store.review;

import dev.refundfence.provider.PaymentQuery;
import java.time.Instant;

/** How one transaction of a decision ends: with the answer, or with the need to read the payment at its provider and try again. */
sealed interface DecisionStep permits ResolutionAnswer, DecisionStep.ReadFirst {

    /** The decision is allowed so far, but the payment must be read first. {@code at}: the database's time before that read. */
    record ReadFirst(PaymentQuery query, Instant requestedAt) implements DecisionStep {}
}
