/** Stores providers' settlement files and compares them with our records. */
@NullMarked
package dev.refundfence.store.settlement;

import org.jspecify.annotations.NullMarked;
