/** Detects that the database has lost commits, and lets an operator adopt it (docs/explanation/failover.md). */
@NullMarked
package dev.refundfence.engine.failover;

import org.jspecify.annotations.NullMarked;
