/** A refund's page, and the form that requests a refund. */
@NullMarked
package dev.refundfence.app.desk.refund;

import org.jspecify.annotations.NullMarked;
