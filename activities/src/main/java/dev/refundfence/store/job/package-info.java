/** The only writer of {@code refund_jobs}: claims, the start of a call, and fenced state changes. */
@NullMarked
package dev.refundfence.store.job;

import org.jspecify.annotations.NullMarked;
