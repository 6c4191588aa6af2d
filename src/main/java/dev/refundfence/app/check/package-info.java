/** Checks a provider's promises against the user's own test account. */
@NullMarked
package dev.refundfence.app.check;

import org.jspecify.annotations.NullMarked;
