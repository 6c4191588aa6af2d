/** Parses batch files, writes their result files, and holds the batch endpoints that both HTTP APIs share. */
@NullMarked
package dev.refundfence.app.batch;

import org.jspecify.annotations.NullMarked;
