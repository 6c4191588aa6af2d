/** Delivers signed webhooks at least once, with exponential backoff and a time limit. */
@NullMarked
package dev.refundfence.http.webhook;

import org.jspecify.annotations.NullMarked;
