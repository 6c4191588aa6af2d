/** TapPay as a provider, by the rules whose sources its README gives. */
@NullMarked
package dev.refundfence.provider.tappay;

import org.jspecify.annotations.NullMarked;
