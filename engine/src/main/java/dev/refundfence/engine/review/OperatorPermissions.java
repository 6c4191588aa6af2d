package dev.refundfence.engine.review;

import dev.refundfence.engine.intake.SingleOperatorLimits;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;

/**
 * Operators' roles, and the limits up to which they may act without a second approval. Thread-safe.
 *
 * @param roles the current roles of an operator, by lower-case name; may throw the store's exceptions
 */
public record OperatorPermissions(Function<String, Set<Role>> roles, SingleOperatorLimits alone) {

    /** What an operator may do besides reading. */
    public enum Role {
        /** Proposes decisions about refunds and payments, and requests refunds. */
        REVIEWER,
        /** Approves other operators' proposals and refund requests. */
        APPROVER
    }

    public boolean hasRole(String operator, Role role) {
        return roles.apply(operator.toLowerCase(Locale.ROOT)).contains(role);
    }

    /** Whether the operator may reject a proposed decision, or a refund request that waits for approval. */
    public boolean mayReject(String operator) {
        return hasRole(operator, Role.REVIEWER) || hasRole(operator, Role.APPROVER);
    }
}
