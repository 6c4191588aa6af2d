/** Calls providers, outside any transaction, and hands their responses to the fence and the inbox. */
@NullMarked
package dev.refundfence.engine.calls;

import org.jspecify.annotations.NullMarked;
