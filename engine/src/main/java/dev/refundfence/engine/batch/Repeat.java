package dev.refundfence.engine.batch;

import dev.refundfence.core.LowerCaseEnum;

/** Why a line looks repeated: its code in the preview. A line gets the first reason that applies. */
enum Repeat implements LowerCaseEnum {
    MAY_BE_PAID("other money has left the payment, or is about to, and may be for the same thing"),
    IN_OTHER_BATCH("another open batch has a line for this payment and amount"),
    REPEATS_LINE("an earlier line has the same payment and amount"),
    /** Example: lines of 30.00 and "all" ask for 100.00. If the first is not confirmed, the other 70.00 are not all. */
    FOLLOWS_REPEAT("\"all\" was counted after an earlier line of this payment that looks repeated");

    final String message;

    Repeat(String message) {
        this.message = message;
    }
}
