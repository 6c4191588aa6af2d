/** The ledger's startup, configuration and command line. */
@NullMarked
package dev.refundfence.ledger;

import org.jspecify.annotations.NullMarked;
