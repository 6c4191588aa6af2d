/** Measures the packaged application, from outside, against two naive workflows (docs/explanation/benchmark.md). */
@NullMarked
package dev.refundfence.benchmark;

import org.jspecify.annotations.NullMarked;
