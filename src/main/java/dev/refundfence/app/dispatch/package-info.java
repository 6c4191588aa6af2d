/** The dispatcher, which starts and wakes workflows within the providers' rate limits, and periodic housekeeping. */
@NullMarked
package dev.refundfence.app.dispatch;

import org.jspecify.annotations.NullMarked;
