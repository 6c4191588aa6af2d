package dev.refundfence.engine.review.rules;

import dev.refundfence.provider.PaymentQuery;
import java.time.Instant;

/** What one transaction of an operator's decision returns: the result, or a request to fetch the payment first and try again. */
public sealed interface DecisionStep permits ResolutionResult, DecisionStep.ReadFirst {

    /** The decision needs the payment's current state from its provider. {@code requestedAt}: the database's time before that call. */
    record ReadFirst(PaymentQuery query, Instant requestedAt) implements DecisionStep {}
}
