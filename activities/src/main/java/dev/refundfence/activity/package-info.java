/** The Temporal activities of the refund workflow. Each activity is a thin wrapper around the engine. */
@NullMarked
package dev.refundfence.activity;

import org.jspecify.annotations.NullMarked;
