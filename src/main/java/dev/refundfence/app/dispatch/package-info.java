/** The dispatcher, which starts and wakes workflows at the pace of the providers, and the sweep, which does the housekeeping. */
@NullMarked
package dev.refundfence.app.dispatch;

import org.jspecify.annotations.NullMarked;
