/** The rules about a payment's money: its balance, its outflows, possible duplicates and cases. Pure: no clock, no I/O. */
@NullMarked
package dev.refundfence.engine.books.rules;

import org.jspecify.annotations.NullMarked;
