/** Wires the store, the providers and the activities, and checks the database before the application serves. */
@NullMarked
package dev.refundfence.app.startup;

import org.jspecify.annotations.NullMarked;
