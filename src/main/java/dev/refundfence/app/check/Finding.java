package dev.refundfence.app.check;

import java.util.Locale;

/**
 * What {@code ./refunds provider check} has observed about one guarantee that we expect of a payment provider.
 *
 * @param text what was observed, and what to do about it; it contains no secret
 */
public record Finding(Promise promise, Verdict verdict, String text) {

    /** What we rely on a provider for, in the order of the printed table. */
    public enum Promise {
        CREDENTIALS("credentials and permissions"),
        PREREQUISITES("prerequisites"),
        AMOUNTS("amounts"),
        KEY("the same key twice"),
        LOST_RESPONSE("a lost response is found"),
        DELAY("the delay until it shows"),
        BY_ID("any refund is found by its id"),
        WEBHOOK("the webhook and its signature");

        private final String title;

        Promise(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    /** Whether the provider behaved in the check as we expect, or the check could not tell. */
    public enum Verdict {
        KEPT,
        BROKEN,
        NOT_CHECKABLE;

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }
}
