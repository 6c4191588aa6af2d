/** The states, causes and answers that several features share. jOOQ converts the stored ones at their columns. */
@NullMarked
package dev.refundfence.engine.types;

import org.jspecify.annotations.NullMarked;
