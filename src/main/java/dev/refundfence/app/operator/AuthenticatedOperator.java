package dev.refundfence.app.operator;

import dev.refundfence.app.settings.RefundsProperties.Operator;
import dev.refundfence.engine.db.Scope;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;

/**
 * The logged-in operator behind a request to the operators' web UI or API.
 *
 * @param name the person's name, which is the same for all their accounts
 * @param authorities the account's current roles, and the callers (client services) whose refunds it may see, such as {@code reviewer} and
 *     {@code caller:shop}
 */
public record AuthenticatedOperator(String name, List<String> authorities) {

    private static final String CALLER_PREFIX = "caller:";
    private static final String ALL_CALLERS = "all-callers";

    public static AuthenticatedOperator of(Operator account) {
        return new AuthenticatedOperator(
                account.personOrLoginName(),
                authorities(account.roles(), account.callers().isEmpty() ? null : account.callers()));
    }

    /** The roles, and an authority for each visible caller. Null {@code callers} means all. Returns an empty list if there is no role. */
    static List<String> authorities(List<String> roles, @Nullable List<String> callers) {
        Stream<String> visible =
                callers == null ? Stream.of(ALL_CALLERS) : callers.stream().map(caller -> CALLER_PREFIX + caller);
        return roles.isEmpty() ? roles : Stream.concat(roles.stream(), visible).toList();
    }

    /** The callers whose data the logged-in operator may see. */
    public static Scope scopeOf(Authentication operator) {
        return new AuthenticatedOperator(
                        operator.getName(), List.copyOf(AuthorityUtils.authorityListToSet(operator.getAuthorities())))
                .scope();
    }

    public Scope scope() {
        return authorities.contains(ALL_CALLERS)
                ? Scope.ALL
                : Scope.of(authorities.stream()
                        .filter(authority -> authority.startsWith(CALLER_PREFIX))
                        .map(authority -> authority.substring(CALLER_PREFIX.length()))
                        .collect(Collectors.toSet()));
    }

    public List<String> roles() {
        return authorities.stream()
                .filter(authority -> !authority.startsWith(CALLER_PREFIX) && !authority.equals(ALL_CALLERS))
                .toList();
    }

    /** The roles get Spring Security's names, such as {@code ROLE_REVIEWER}. Whoever has a role is also a {@code VIEWER}. */
    public UsernamePasswordAuthenticationToken toAuthentication() {
        List<String> roles = roles();
        List<String> granted = authorities.stream()
                .flatMap(authority -> roles.contains(authority)
                        ? Stream.of("ROLE_VIEWER", "ROLE_" + authority.toUpperCase(Locale.ROOT))
                        : Stream.of(authority))
                .distinct()
                .toList();
        return UsernamePasswordAuthenticationToken.authenticated(
                name, null, AuthorityUtils.createAuthorityList(granted));
    }
}
