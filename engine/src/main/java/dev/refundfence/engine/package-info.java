/** The engine's wiring, and the one entry for requesting and cancelling refunds. See docs/explanation/architecture.md for its packages. */
@NullMarked
package dev.refundfence.engine;

import org.jspecify.annotations.NullMarked;
