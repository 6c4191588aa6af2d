/** Receives providers' webhooks and stores them as evidence. */
@NullMarked
package dev.refundfence.app.webhook;

import org.jspecify.annotations.NullMarked;
