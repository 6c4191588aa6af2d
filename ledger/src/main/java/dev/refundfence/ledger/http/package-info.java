/** The ledger's HTTP API. */
@NullMarked
package dev.refundfence.ledger.http;

import org.jspecify.annotations.NullMarked;
