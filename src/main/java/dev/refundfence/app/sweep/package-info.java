/** Finds overdue refunds and wakes or restarts their workflows, so that a lost workflow only causes a delay. */
@NullMarked
package dev.refundfence.app.sweep;

import org.jspecify.annotations.NullMarked;
