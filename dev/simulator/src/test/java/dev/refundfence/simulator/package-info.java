/** Plays random scenarios of one payment against the real store, and judges them by its own truth (docs/how-to/test.md). */
package dev.refundfence.simulator;
