/** Amounts, keys and hashes, which use only the JDK and no clock or I/O. */
@NullMarked
package dev.refundfence.core;

import org.jspecify.annotations.NullMarked;
