/** Bounds how many requests one sender has in progress, and gives requests their own connection pools. */
@NullMarked
package dev.refundfence.app.limits;

import org.jspecify.annotations.NullMarked;
