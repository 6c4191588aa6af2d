/** Parses uploaded files of refunds (batches), writes their outcomes as CSV, and handles callers' API requests for batches. */
@NullMarked
package dev.refundfence.app.batch;

import org.jspecify.annotations.NullMarked;
