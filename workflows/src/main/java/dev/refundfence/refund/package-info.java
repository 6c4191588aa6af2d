/** The value types of a refund and its pure rules, which use only the JDK and no clock or I/O. */
@NullMarked
package dev.refundfence.refund;

import org.jspecify.annotations.NullMarked;
