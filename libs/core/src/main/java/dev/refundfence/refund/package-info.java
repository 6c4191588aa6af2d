/** The values that a workflow exchanges with its activities, which use no clock or I/O. */
@NullMarked
package dev.refundfence.refund;

import org.jspecify.annotations.NullMarked;
