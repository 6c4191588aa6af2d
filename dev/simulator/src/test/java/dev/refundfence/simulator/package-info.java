/** Plays random scenarios against the real engine, and checks the failure model from the customer's side (docs/how-to/test.md). */
package dev.refundfence.simulator;
