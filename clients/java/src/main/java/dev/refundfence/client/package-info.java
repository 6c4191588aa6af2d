/** The Java client: {@link RefundClient}, through which a caller requests refunds, and its implementation over HTTP. */
@NullMarked
package dev.refundfence.client;

import org.jspecify.annotations.NullMarked;
