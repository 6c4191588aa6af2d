/** The Reconciliation pages, which compare providers' settlement files with our records. */
@NullMarked
package dev.refundfence.app.desk.settlement;

import org.jspecify.annotations.NullMarked;
