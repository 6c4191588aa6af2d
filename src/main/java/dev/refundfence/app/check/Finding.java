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
        KEY("idempotency key"),
        LOST_RESPONSE("recovery from a lost response"),
        DELAY("lookup delay"),
        BY_ID("lookup by refund ID"),
        WEBHOOK("webhook and signature");

        private final String title;

        Promise(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    /** Whether the provider kept the guarantee, broke it, or could not be tested. */
    public enum Verdict {
        KEPT,
        BROKEN,
        NOT_CHECKABLE;

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }
}
