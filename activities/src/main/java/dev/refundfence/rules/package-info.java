/** The pure rules that decide about a refund and about the money of its payment, without clock or I/O. */
@NullMarked
package dev.refundfence.rules;

import org.jspecify.annotations.NullMarked;
