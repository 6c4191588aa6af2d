package dev.refundfence.store.review;

import dev.refundfence.core.Money;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Who may decide what. Immutable.
 *
 * @param roles by the operator's name, in any case
 * @param aloneUpTo the largest amount in minor units that one operator may decide alone, by currency; zero if unlisted
 */
public record Staff(Map<String, Set<Role>> roles, Map<String, Long> aloneUpTo) {

    /** What an operator may do besides reading. */
    public enum Role {
        /** Proposes resolutions and asks for refunds. */
        REVIEWER,
        /** Approves what another operator has proposed or asked for. */
        APPROVER
    }

    /** Takes copies, and evens out the case: Spring lower-cases keys from environment variables. */
    public Staff {
        roles = roles.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        entry -> entry.getKey().toLowerCase(Locale.ROOT), entry -> Set.copyOf(entry.getValue())));
        aloneUpTo = aloneUpTo.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        entry -> entry.getKey().toUpperCase(Locale.ROOT), Map.Entry::getValue, Math::min));
    }

    public boolean has(String operator, Role role) {
        return roles.getOrDefault(operator.toLowerCase(Locale.ROOT), Set.of()).contains(role);
    }

    /** Whether the operator may turn a proposal or a request down. */
    public boolean mayReject(String operator) {
        return has(operator, Role.REVIEWER) || has(operator, Role.APPROVER);
    }

    boolean mayDecideAlone(Money amount) {
        return amount.minor() <= aloneUpTo.getOrDefault(amount.currency(), 0L);
    }
}
