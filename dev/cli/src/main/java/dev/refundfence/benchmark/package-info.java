/** Measures the packaged application, from outside, against three simpler designs (docs/explanation/benchmark.md). */
@NullMarked
package dev.refundfence.benchmark;

import org.jspecify.annotations.NullMarked;
