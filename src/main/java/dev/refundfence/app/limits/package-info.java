/** Bounds how many requests one sender makes, and how many it has open at once. */
@NullMarked
package dev.refundfence.app.limits;

import org.jspecify.annotations.NullMarked;
