/** Runs the checks that turn recovery mode on (docs/how-to/restore.md), and keeps its latest status. All classes are thread-safe. */
@NullMarked
package dev.refundfence.app.recovery;

import org.jspecify.annotations.NullMarked;
