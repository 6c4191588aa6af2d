/** The tests that every provider must pass. */
@NullMarked
package dev.refundfence.provider.testkit;

import org.jspecify.annotations.NullMarked;
