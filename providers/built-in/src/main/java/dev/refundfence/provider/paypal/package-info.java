/** PayPal as a provider, by the rules whose sources its README gives. */
@NullMarked
package dev.refundfence.provider.paypal;

import org.jspecify.annotations.NullMarked;
