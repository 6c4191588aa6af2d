/** Fault injection for the ledger, active only in the profiles {@code dev} and {@code test}. */
@NullMarked
package dev.refundfence.ledger.fault;

import org.jspecify.annotations.NullMarked;
