/** Starts the application and wires the store, the providers and the Temporal workers. */
@NullMarked
package dev.refundfence.app;

import org.jspecify.annotations.NullMarked;
