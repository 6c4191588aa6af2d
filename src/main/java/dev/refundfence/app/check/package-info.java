/** Checks, against the user's own test account, that a payment provider gives the guarantees that we rely on. */
@NullMarked
package dev.refundfence.app.check;

import org.jspecify.annotations.NullMarked;
