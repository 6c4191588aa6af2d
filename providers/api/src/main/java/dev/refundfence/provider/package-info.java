/** The interface that a provider's adapter implements, and the HTTP and matching code that adapters share. */
@NullMarked
package dev.refundfence.provider;

import org.jspecify.annotations.NullMarked;
