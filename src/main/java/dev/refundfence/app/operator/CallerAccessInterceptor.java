package dev.refundfence.app.operator;

import dev.refundfence.engine.db.Scope;
import dev.refundfence.http.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.security.core.Authentication;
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
 *   <li>the rest passes the operator's {@link Scope} to each query, so that lists, search, batches and proposals have only the rows of {@code shop}.
 * </ol>
 */
public final class CallerAccessInterceptor implements HandlerInterceptor {

    // Its handler is springdoc's, and so has no annotation of ours.
    private static final String OPEN_API_PATH = "/operator/v1/api-docs";

    // Values of the parameter "cause" whose lists under /desk/many mix the entries of all callers, so a limited
    // operator is rejected.
    private static final Set<String> CROSS_CALLER_CAUSES = Set.of("orphans", "events");

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        // Spring Security has decided what a visitor who is not logged in may see.
        if (!(request.getUserPrincipal() instanceof Authentication operator)) {
            return true;
        }
        Scope scope = AuthenticatedOperator.scopeOf(operator);
        if (!scope.isLimited()) {
            return true;
        }
        boolean isOpen = (handler instanceof HandlerMethod method && method.hasMethodAnnotation(CallerScoped.class))
                || OPEN_API_PATH.equals(request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE));
        if (!isOpen
                || pathAndParameterValues(request, "cause").anyMatch(CROSS_CALLER_CAUSES::contains)
                || !pathAndParameterValues(request, "caller")
                        .allMatch(caller -> caller.isEmpty() || scope.includes(caller))) {
            throw accessDenied();
        }

        return true;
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
