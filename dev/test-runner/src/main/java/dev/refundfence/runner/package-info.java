/** Runs the compiled tests of all modules side by side and sums up the results (docs/how-to/test.md). */
package dev.refundfence.runner;
