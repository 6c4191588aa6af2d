/** The ledger's booking rules and their SQL, with one transaction per entry. */
@NullMarked
package dev.refundfence.ledger.book;

import org.jspecify.annotations.NullMarked;
