/** Amounts, keys and hashes. These classes depend only on the JDK, and use no clock or I/O. */
@NullMarked
package dev.refundfence.core;

import org.jspecify.annotations.NullMarked;
