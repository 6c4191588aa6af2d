/** Temporal's activities. Each takes the workflow's request or fence, and calls the engine. */
@NullMarked
package dev.refundfence.activity;

import org.jspecify.annotations.NullMarked;
