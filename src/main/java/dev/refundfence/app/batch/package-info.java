/** The file format of batches, and what both HTTP APIs say about a batch. */
@NullMarked
package dev.refundfence.app.batch;

import org.jspecify.annotations.NullMarked;
