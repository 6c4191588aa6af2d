/**
 * The rules that compute a payment's refundable balance, detect possible duplicates and open cases for operators. The rules are pure
 * functions: they use neither a clock nor I/O. {@link dev.refundfence.engine.books} defines the terms.
 */
@NullMarked
package dev.refundfence.engine.books.rules;

import org.jspecify.annotations.NullMarked;
