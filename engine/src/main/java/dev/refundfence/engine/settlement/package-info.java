/** Stores providers' settlement files and compares them with our records. */
@NullMarked
package dev.refundfence.engine.settlement;

import org.jspecify.annotations.NullMarked;
