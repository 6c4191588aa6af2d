package dev.refundfence.app.operator;

import dev.refundfence.engine.db.VisibleCallers;
import dev.refundfence.http.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;

/**
 * Keeps an operator whose account is limited to some callers (client services) away from the data of all others, in the web UI
 * ({@code /desk}) and the operator API. For an operator who is limited to the caller {@code shop}:
 *
 * <ol>
 *   <li>a handler without {@link CallerScoped} is rejected, such as the providers' page, the audit log and every new route;
 *   <li>a request whose parameter or path variable {@code caller} specifies another caller is rejected;
 *   <li>the rest runs with {@link VisibleCallers}, so that lists, search, batches and proposals have only the rows of {@code shop}.
 * </ol>
 */
public final class CallerAccessInterceptor implements HandlerInterceptor {

    // Its handler is springdoc's, and so has no annotation of ours.
    private static final String OPEN_API_PATH = "/operator/v1/api-docs";

    // Values of the parameter "cause" whose lists under /desk/many mix the entries of all callers, so a limited
    // operator is rejected.
    private static final Set<String> CROSS_CALLER_CAUSES = Set.of("orphans", "events");

    /** Whether this thread serves an operator who may not see all callers. */
    public static boolean isOperatorLimitedToSomeCallers() {
        return visibleCallers() != null;
    }

    /** The callers that the current operator may see; null if all, or if nobody is logged in. */
    private static @Nullable Set<String> visibleCallers() {
        Authentication operator = SecurityContextHolder.getContext().getAuthentication();
        if (operator == null || operator instanceof AnonymousAuthenticationToken) {
            return null;
        }
        Set<String> authorities = AuthorityUtils.authorityListToSet(operator.getAuthorities());
        return authorities.contains(AuthenticatedOperator.ALL_CALLERS)
                ? null
                : authorities.stream()
                        .filter(authority -> authority.startsWith(AuthenticatedOperator.CALLER_PREFIX))
                        .map(authority -> authority.substring(AuthenticatedOperator.CALLER_PREFIX.length()))
                        .collect(Collectors.toSet());
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        Set<String> callers = visibleCallers();
        if (callers == null) {
            return true;
        }
        boolean isOpen = (handler instanceof HandlerMethod method && method.hasMethodAnnotation(CallerScoped.class))
                || OPEN_API_PATH.equals(request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE));
        if (!isOpen
                || pathAndParameterValues(request, "cause").anyMatch(CROSS_CALLER_CAUSES::contains)
                || !pathAndParameterValues(request, "caller")
                        .allMatch(caller -> caller.isEmpty() || callers.contains(caller))) {
            throw accessDenied();
        }
        VisibleCallers.limitTo(callers);
        return true;
    }

    @Override
    public void afterCompletion(
            HttpServletRequest request, HttpServletResponse response, Object handler, @Nullable Exception failure) {
        VisibleCallers.reset();
    }

    static ProblemException accessDenied() {
        return new ProblemException(
                OperatorProblem.ROLE_MISSING,
                "your account is limited to certain callers, and this request involves other callers; ask a colleague or your administrator");
    }

    private static Stream<String> pathAndParameterValues(HttpServletRequest request, String name) {
        Object inPath = request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) instanceof Map<?, ?> all
                ? all.get(name)
                : null;
        // Spring also binds caller[] to an argument that is named caller.
        return Stream.concat(
                Stream.ofNullable(inPath).map(String::valueOf),
                Stream.of(name, name + "[]")
                        .flatMap(spelling -> Stream.ofNullable(request.getParameterValues(spelling)))
                        .flatMap(Stream::of));
    }
}
