/** Stores providers' settlement files and compares them with the books. */
@NullMarked
package dev.refundfence.store.settlement;

import org.jspecify.annotations.NullMarked;
