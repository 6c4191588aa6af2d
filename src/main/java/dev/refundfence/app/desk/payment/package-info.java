/** A payment's page, and the lookup of a payment at its provider. */
@NullMarked
package dev.refundfence.app.desk.payment;

import org.jspecify.annotations.NullMarked;
