/** Explicit MySQL transactions and the table of used nonces, shared by the ledger and the application. */
@NullMarked
package dev.refundfence.sql;

import org.jspecify.annotations.NullMarked;
