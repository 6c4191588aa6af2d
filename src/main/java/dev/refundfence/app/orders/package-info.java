/** The HTTP intake, where callers register payments and request, read and cancel refunds. */
@NullMarked
package dev.refundfence.app.orders;

import org.jspecify.annotations.NullMarked;
