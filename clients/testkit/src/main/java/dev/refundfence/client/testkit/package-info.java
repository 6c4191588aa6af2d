/** An in-memory Refund Fence for a caller's tests. */
@NullMarked
package dev.refundfence.client.testkit;

import org.jspecify.annotations.NullMarked;
