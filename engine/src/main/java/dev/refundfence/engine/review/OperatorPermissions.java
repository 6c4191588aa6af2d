package dev.refundfence.engine.review;

import dev.refundfence.engine.review.rules.FourEyesLimits;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Operators' roles, and the amounts up to which one operator may decide alone. Thread-safe.
 *
 * @param roles the current roles of an operator, by lower-case name; may throw the store's exceptions
 * @param fourEyesAbove the largest amount in minor units that one operator may decide alone, by currency; zero if unlisted
 */
public record OperatorPermissions(Function<String, Set<Role>> roles, Map<String, Long> fourEyesAbove) {

    /** What an operator may do besides reading. */
    public enum Role {
        /** Proposes decisions about refunds and payments, and requests refunds. */
        REVIEWER,
        /** Approves what another operator has proposed or asked for. */
        APPROVER
    }

    /** Copies the limits with upper-case currencies, because Spring lower-cases keys from environment variables. */
    public OperatorPermissions {
        fourEyesAbove = fourEyesAbove.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        entry -> entry.getKey().toUpperCase(Locale.ROOT), Map.Entry::getValue, Math::min));
    }

    public boolean hasRole(String operator, Role role) {
        return roles.apply(operator.toLowerCase(Locale.ROOT)).contains(role);
    }

    /** Whether the operator may reject a proposed decision, or a refund request that waits for approval. */
    public boolean mayReject(String operator) {
        return hasRole(operator, Role.REVIEWER) || hasRole(operator, Role.APPROVER);
    }

    FourEyesLimits fourEyesLimits() {
        return new FourEyesLimits(fourEyesAbove);
    }
}
