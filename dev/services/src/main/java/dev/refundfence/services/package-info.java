/** Starts the databases, Temporal servers and whole stacks (the application and its servers) for development and tests. */
@NullMarked
package dev.refundfence.services;

import org.jspecify.annotations.NullMarked;
