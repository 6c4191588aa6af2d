/** LINE Pay as a provider, by the rules whose sources its README gives. */
@NullMarked
package dev.refundfence.provider.linepay;

import org.jspecify.annotations.NullMarked;
