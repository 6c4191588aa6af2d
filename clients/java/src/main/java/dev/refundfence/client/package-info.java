/** The Java client for requesting refunds. Start with {@link RefundClient} and its HTTP implementation, {@link HttpRefundClient}. */
@NullMarked
package dev.refundfence.client;

import org.jspecify.annotations.NullMarked;
