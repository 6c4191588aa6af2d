/** Parses uploaded files of refunds (batches), writes their outcomes as CSV, and holds the batch endpoints that both APIs share. */
@NullMarked
package dev.refundfence.app.batch;

import org.jspecify.annotations.NullMarked;
