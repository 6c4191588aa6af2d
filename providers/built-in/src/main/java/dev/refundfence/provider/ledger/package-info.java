/** The adapter for our own ledger, which refunds to the wallet that paid. */
@NullMarked
package dev.refundfence.provider.ledger;

import org.jspecify.annotations.NullMarked;
