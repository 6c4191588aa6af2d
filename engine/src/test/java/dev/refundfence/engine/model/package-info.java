/**
 * A finite model of the protocol in docs/explanation/fencing.md: two workers, the database, a provider, the dispatcher and an operator.
 * {@code FullProtocolTest} searches all of its states for violations, with up to two kinds of fault at a time. {@code GuardTest} shows what
 * goes wrong without each safety check, and {@code ScriptTest} checks that the real code behaves like the model.
 *
 * <p>The model leaves out other refunds of the payment, database restores, pauses, batches, disputes, holds, rate limits and the replacement of a provider key.
 */
@NullMarked
package dev.refundfence.engine.model;

import org.jspecify.annotations.NullMarked;
