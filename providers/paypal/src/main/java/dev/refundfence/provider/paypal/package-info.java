/** The reader of PayPal's settlement report. */
@NullMarked
package dev.refundfence.provider.paypal;

import org.jspecify.annotations.NullMarked;
