/** The ledger's rules for debits, refunds and settlements, and their SQL. Each of those is stored in one transaction. */
@NullMarked
package dev.refundfence.ledger.book;

import org.jspecify.annotations.NullMarked;
