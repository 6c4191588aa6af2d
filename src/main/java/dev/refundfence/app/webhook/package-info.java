/** Receives providers' webhooks and stores them as evidence, and delivers our own events to callers. */
@NullMarked
package dev.refundfence.app.webhook;

import org.jspecify.annotations.NullMarked;
