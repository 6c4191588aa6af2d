package dev.refundfence.store.review;

import dev.refundfence.provider.PaymentQuery;
import java.time.Instant;

/** How one transaction of a decision ends: with the answer, or with a question for the provider. */
sealed interface DecisionStep permits ResolutionAnswer, DecisionStep.ReadFirst {

    /** Nothing else stops the decision, but its payment must be read first. {@code at}: the database's time. */
    record ReadFirst(PaymentQuery query, Instant at) implements DecisionStep {}
}
