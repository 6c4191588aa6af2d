/** Runs background tasks, and tells whether they still work. */
@NullMarked
package dev.refundfence.http.task;

import org.jspecify.annotations.NullMarked;
