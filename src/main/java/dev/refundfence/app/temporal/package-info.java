/** Connects to Temporal, checks its namespace and runs the workers. */
@NullMarked
package dev.refundfence.app.temporal;

import org.jspecify.annotations.NullMarked;
