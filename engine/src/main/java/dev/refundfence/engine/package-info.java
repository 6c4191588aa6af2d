/** The engine's wiring. See docs/explanation/architecture.md for its packages. */
@NullMarked
package dev.refundfence.engine;

import org.jspecify.annotations.NullMarked;
