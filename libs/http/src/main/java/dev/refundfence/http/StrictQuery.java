package dev.refundfence.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Parameter;
import java.util.List;
import java.util.stream.Stream;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;

/**
 * Refuses a query parameter that is repeated, or that the controller's method does not declare: ignoring a misspelt filter would list the
 * wrong rows. A method declares parameters by {@link RequestParam}, or as the components of a record marked {@link ParameterObject}.
 *
 * <p>{@link SignedPaths} checks signed requests, after their signature. Other paths register this as an interceptor. Thread-safe.
 */
public final class StrictQuery implements HandlerInterceptor {

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        check(request);
        return true;
    }

    static void check(HttpServletRequest request) {
        if (request.getQueryString() == null
                || !(request.getAttribute(HandlerMapping.BEST_MATCHING_HANDLER_ATTRIBUTE)
                        instanceof HandlerMethod method)) {
            return;
        }
        List<String> known = Stream.of(method.getMethod().getParameters())
                .flatMap(StrictQuery::queryParameterNames)
                .sorted()
                .toList();
        request.getParameterMap().forEach((name, values) -> {
            if (!known.contains(name)) {
                throw invalid(
                        name,
                        "is not known; "
                                + (known.isEmpty() ? "this call takes none" : "known are " + String.join(", ", known)));
            }
            if (values.length > 1) {
                throw invalid(name, "is repeated; give it once");
            }
        });
    }

    private static Stream<String> queryParameterNames(Parameter parameter) {
        RequestParam single = AnnotatedElementUtils.findMergedAnnotation(parameter, RequestParam.class);
        if (single != null) {
            return Stream.of(single.name().isEmpty() ? parameter.getName() : single.name());
        }
        return parameter.isAnnotationPresent(ParameterObject.class)
                ? Stream.of(parameter.getType().getRecordComponents())
                        .map(component -> StrictJson.snakeCase(component.getName()))
                : Stream.empty();
    }

    private static ProblemException invalid(String name, String why) {
        return new ProblemException(RequestProblem.PARAMETER_INVALID, "the query parameter '" + name + "' " + why);
    }
}
