/** The reader of Adyen's settlement details report. */
@NullMarked
package dev.refundfence.provider.adyen;

import org.jspecify.annotations.NullMarked;
