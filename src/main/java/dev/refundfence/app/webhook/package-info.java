/** Receives and stores providers' webhooks, and delivers our own events to the services that request refunds. */
@NullMarked
package dev.refundfence.app.webhook;

import org.jspecify.annotations.NullMarked;
