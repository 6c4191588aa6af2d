/**
 * Detects that the database may have lost data, and lets an approver recover from that (docs/how-to/restore.md). All classes are
 * thread-safe.
 */
@NullMarked
package dev.refundfence.engine.recovery;

import org.jspecify.annotations.NullMarked;
