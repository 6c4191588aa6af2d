/** The values that the refund workflow exchanges with its activities. These classes use no clock or I/O. */
@NullMarked
package dev.refundfence.refund;

import org.jspecify.annotations.NullMarked;
