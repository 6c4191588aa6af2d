/** A finite model of the protocol in docs/explanation/fencing.md, searched exhaustively to check the invariants and show what each guard prevents. */
@NullMarked
package dev.refundfence.engine.model;

import org.jspecify.annotations.NullMarked;
