/** The pages that upload, preview, start and follow batches. */
@NullMarked
package dev.refundfence.app.desk.batch;

import org.jspecify.annotations.NullMarked;
