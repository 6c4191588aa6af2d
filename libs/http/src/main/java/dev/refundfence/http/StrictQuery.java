package dev.refundfence.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Parameter;
import java.util.Map;
import java.util.TreeMap;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.beans.BeanUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.web.bind.annotation.BindParam;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;

/**
 * Rejects a query parameter that is repeated, that the controller's method does not declare, or that is empty and not a string. Ignoring a
 * misspelled filter would list the wrong rows. A method declares parameters by {@link RequestParam}, or as the components of a record marked
 * {@link ParameterObject}. Thread-safe.
 */
public final class StrictQuery implements HandlerInterceptor {

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (request.getQueryString() == null || !(handler instanceof HandlerMethod method)) {
            return true;
        }
        Map<String, Class<?>> known = declaredParameters(method);
        request.getParameterMap().forEach((name, values) -> {
            if (!known.containsKey(name)) {
                throw invalid(
                        name,
                        "is not known; "
                                + (known.isEmpty()
                                        ? "this endpoint has no query parameters"
                                        : "the valid parameters are " + String.join(", ", known.keySet())));
            }
            if (values.length > 1) {
                throw invalid(name, "is repeated; include it only once");
            }
            // Spring would read an empty number as one that is left out.
            if (known.get(name) != String.class && values[0].isBlank()) {
                throw invalid(name, "is empty; provide a value, or omit it");
            }
        });
        return true;
    }

    /** Their types, sorted by the names under which Spring binds them. */
    private static Map<String, Class<?>> declaredParameters(HandlerMethod method) {
        Map<String, Class<?>> types = new TreeMap<>();
        for (Parameter parameter : method.getMethod().getParameters()) {
            RequestParam single = AnnotatedElementUtils.findMergedAnnotation(parameter, RequestParam.class);
            if (single != null) {
                types.put(single.name().isEmpty() ? parameter.getName() : single.name(), parameter.getType());
            } else if (parameter.isAnnotationPresent(ParameterObject.class)) {
                for (Parameter component :
                        BeanUtils.getResolvableConstructor(parameter.getType()).getParameters()) {
                    BindParam renamed = component.getAnnotation(BindParam.class);
                    types.put(renamed == null ? component.getName() : renamed.value(), component.getType());
                }
            }
        }
        return types;
    }

    private static ProblemException invalid(String name, String why) {
        return new ProblemException(RequestProblem.PARAMETER_INVALID, "the query parameter '" + name + "' " + why);
    }
}
