/** Parses uploaded files of refunds (batches), writes their outcomes as CSV, and has the API's records for batches. */
@NullMarked
package dev.refundfence.app.batch;

import org.jspecify.annotations.NullMarked;
