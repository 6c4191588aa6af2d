package dev.refundfence.engine.types;

import java.util.Optional;

/** What an operator's new refund takes over from the inbox: an item, or a part of one. Immutable. */
public sealed interface Debt permits UnpaidItem, Debt.Part {

    UnpaidItem item();

    /** The form for links and checkboxes. */
    String text();

    /** A refund that is made from this takes over only its own amount, and leaves the item in the inbox for the rest. */
    record Part(UnpaidItem.OfKey item) implements Debt {

        private static final String SUFFIX = "/part";

        @Override
        public String text() {
            return item.text() + SUFFIX;
        }
    }

    /** Empty if this is no debt's {@link #text}. */
    static Optional<Debt> parse(String text) {
        boolean isPart = text.endsWith(Part.SUFFIX);
        return UnpaidItem.parse(isPart ? text.substring(0, text.length() - Part.SUFFIX.length()) : text)
                .map(item -> isPart && item instanceof UnpaidItem.OfKey ofKey ? new Part(ofKey) : item);
    }
}
