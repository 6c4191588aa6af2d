/** Fakes for the providers, for tests and the demo, which share no code with the adapters. */
@NullMarked
package dev.refundfence.fake;

import org.jspecify.annotations.NullMarked;
