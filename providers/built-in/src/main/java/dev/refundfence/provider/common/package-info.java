/** Base classes of the built-in adapters. They are not part of the provider interface. */
@NullMarked
package dev.refundfence.provider.common;

import org.jspecify.annotations.NullMarked;
