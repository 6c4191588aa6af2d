/** Receives providers' webhooks and stores them as evidence, and delivers our own from the outbox. */
@NullMarked
package dev.refundfence.app.webhook;

import org.jspecify.annotations.NullMarked;
