package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/** What is known about the money. */
public enum OutflowState implements LowerCaseEnum {
    /** Only a webhook, a file or one operator says that the money is gone. It already lowers what is refundable. */
    REPORTED,
    /** The provider or two operators have confirmed that the money is gone or on its way. It lowers what is refundable. */
    CONFIRMED,
    /** The money failed or came back, lookups found none, or operators dismissed it. It no longer lowers what is refundable. */
    REVERSED
}
