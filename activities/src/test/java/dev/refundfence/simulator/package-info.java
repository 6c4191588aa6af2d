/** Plays random stories of one payment against the real store, and judges them by its own truth (docs/simulator.md). */
package dev.refundfence.simulator;
