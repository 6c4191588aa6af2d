package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;

/** What an operator's decision does to an amount of money. The word is the verb in the text that the approver confirms. */
public enum MoneyEffect implements LowerCaseEnum {
    NONE,
    SEND,
    /** Declares that the refund is still owed although other money has left the payment. Does not send the refund. */
    OWE,
    /** Records the refund as paid by the provider. */
    BOOK,
    /** Finishes the refund as unpaid, so that its amount is refundable again. */
    RELEASE,
    /** Finishes the refund as paid another way. */
    CLOSE,
    CONFIRM,
    DISMISS,
    ACCEPT,
    WIN,
    LOSE,
    RECORD,
    /** Moves the payment to another caller. */
    MOVE;

    /** The text that an approval must repeat, such as {@code book 15.00 EUR}. */
    public String text(Money amount) {
        return this == NONE ? word() : word() + " " + amount;
    }
}
