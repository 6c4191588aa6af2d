/** Checks and imports providers' settlement files, for the operator API and the desk. */
@NullMarked
package dev.refundfence.app.settlement;

import org.jspecify.annotations.NullMarked;
