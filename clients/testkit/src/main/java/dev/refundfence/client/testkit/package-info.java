/** A refund service in memory, for the tests of an order service. */
@NullMarked
package dev.refundfence.client.testkit;

import org.jspecify.annotations.NullMarked;
