/** The callers' HTTP API, which registers payments, and requests, shows and cancels refunds. */
@NullMarked
package dev.refundfence.app.intake;

import org.jspecify.annotations.NullMarked;
