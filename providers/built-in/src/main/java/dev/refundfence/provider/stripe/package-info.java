/** The adapter for Stripe, which refunds payment intents and charges. */
@NullMarked
package dev.refundfence.provider.stripe;

import org.jspecify.annotations.NullMarked;
