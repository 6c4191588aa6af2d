package dev.refundfence.app.check;

import java.util.Locale;

/**
 * What the check has seen of one promise.
 *
 * @param text what was seen, and what to do about it; it has no secret
 */
public record Finding(Promise promise, Verdict verdict, String text) {

    /** The promises, in the order of the table. */
    public enum Promise {
        CREDENTIALS("credentials and permissions"),
        PREREQUISITES("prerequisites"),
        AMOUNTS("amounts"),
        KEY("the same key twice"),
        LOST_REPLY("a lost reply is found"),
        DELAY("the delay until it shows"),
        BY_ID("any refund is found by its id"),
        WEBHOOK("the webhook and its signature");

        private final String title;

        Promise(String title) {
            this.title = title;
        }

        /** For people. */
        public String title() {
            return title;
        }
    }

    /** Whether the provider has kept a promise. */
    public enum Verdict {
        HELD,
        BROKEN,
        NOT_CHECKABLE;

        /** As it is printed. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }
}
