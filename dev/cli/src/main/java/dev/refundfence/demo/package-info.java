/**
 * The commands that start services on a developer's machine: {@code demo}, {@code up}, {@code down},
 * {@code test-payment}, {@code fake-stripe} and {@code ledger}.
 */
@NullMarked
package dev.refundfence.demo;

import org.jspecify.annotations.NullMarked;
