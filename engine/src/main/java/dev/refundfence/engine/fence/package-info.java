/** Every change of a refund's state: claim, begin-call and the write that ends the claim. Start with {@code FenceStatements}. */
@NullMarked
package dev.refundfence.engine.fence;

import org.jspecify.annotations.NullMarked;
