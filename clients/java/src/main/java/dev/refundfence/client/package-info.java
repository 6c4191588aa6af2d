/** The interface through which an order service requests refunds, its values, and its implementation over HTTP. */
@NullMarked
package dev.refundfence.client;

import org.jspecify.annotations.NullMarked;
