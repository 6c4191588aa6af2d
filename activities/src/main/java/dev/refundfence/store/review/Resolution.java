package dev.refundfence.store.review;

import dev.refundfence.refund.Money;
import java.util.Locale;

/** What an operator may decide about a refund. Stored in {@code review_resolutions.resolution}. */
public enum Resolution {
    /** The money moved: book what really moved. */
    CONFIRM_SUCCEEDED,
    /** No money moved and none will: the refund has failed, and its amount is free again. */
    CONFIRM_NOTHING_MOVED,
    /** Look the refund up again. */
    LOOK_UP_AGAIN,
    /** Send the refund again, under the same key. */
    SEND_AGAIN,
    /** The customer got the money another way: the refund is never sent, and its amount is booked as outside money. */
    PAID_ANOTHER_WAY,
    /** The late evidence behind an alert, or an unapproved transfer, was wrong: the refund stays as it is and leaves the list. */
    DISMISS;

    /** Whether it assumes that no money moved. If so, no send may still be in flight and no evidence may be unread. */
    boolean assumesNothingMoved() {
        return switch (this) {
            case CONFIRM_NOTHING_MOVED, SEND_AGAIN, PAID_ANOTHER_WAY -> true;
            case CONFIRM_SUCCEEDED, LOOK_UP_AGAIN, DISMISS -> false;
        };
    }

    /**
     * Describes the effect on the money, such as {@code book 15.00 EUR}. An approval must repeat this text.
     *
     * @param moved what is said to have moved
     */
    String effect(Money ordered, Money moved) {
        return switch (this) {
            case CONFIRM_SUCCEEDED -> "book " + moved;
            case CONFIRM_NOTHING_MOVED -> "release " + ordered;
            case SEND_AGAIN -> "send " + ordered;
            case PAID_ANOTHER_WAY -> "close " + ordered;
            case DISMISS -> "dismiss " + ordered;
            case LOOK_UP_AGAIN -> "none";
        };
    }

    /** The value that is stored, logged and shown. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Parses a stored value. Throws {@link IllegalArgumentException} for an unknown one. */
    public static Resolution of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
