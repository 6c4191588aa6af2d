/** Keeps each payment's balance, the money that has left it, its disputes and its questions for operators, under the payment's row lock. */
@NullMarked
package dev.refundfence.engine.books;

import org.jspecify.annotations.NullMarked;
