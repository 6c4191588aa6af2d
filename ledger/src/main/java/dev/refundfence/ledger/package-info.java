/** The ledger's start-up, configuration and command line. */
@NullMarked
package dev.refundfence.ledger;

import org.jspecify.annotations.NullMarked;
