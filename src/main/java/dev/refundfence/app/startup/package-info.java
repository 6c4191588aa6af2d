/** Wires database access, the payment providers and the Temporal activities, and checks the database before the application serves. */
@NullMarked
package dev.refundfence.app.startup;

import org.jspecify.annotations.NullMarked;
