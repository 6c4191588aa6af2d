/** Stand-ins for the providers, for tests and the demo, which share no code with the adapters. */
@NullMarked
package dev.refundfence.standin;

import org.jspecify.annotations.NullMarked;
