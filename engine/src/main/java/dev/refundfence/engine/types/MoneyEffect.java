package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;

/** What an operator's decision does to an amount of money: the verb in the text that the approving operator confirms. */
public enum MoneyEffect implements LowerCaseEnum {
    NONE,
    SEND,
    /** Declares that other payouts did not settle the refund, but does not send it. */
    OWE,
    /** Records the refund as paid by the provider. */
    BOOK,
    /** Ends the refund as unpaid, so that its amount is refundable again. */
    RELEASE,
    /** Ends the refund as paid another way. */
    CLOSE,
    CONFIRM,
    DISMISS,
    ACCEPT,
    WIN,
    LOSE,
    RECORD,
    /** Gives the payment to another caller. */
    MOVE;

    /** The text that an approval must repeat, such as {@code book 15.00 EUR}. */
    public String text(Money amount) {
        return this == NONE ? word() : word() + " " + amount;
    }
}
