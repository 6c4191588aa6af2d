/** The states, causes and results that several features share. jOOQ converts the stored ones to and from their columns. */
@NullMarked
package dev.refundfence.engine.types;

import org.jspecify.annotations.NullMarked;
