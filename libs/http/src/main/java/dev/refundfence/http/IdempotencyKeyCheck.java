package dev.refundfence.http;

import dev.refundfence.core.OperationKey;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Collections;
import java.util.List;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;

/** Checks the idempotency key of a controller method that takes {@code @RequestHeader(IDEMPOTENCY_KEY)}. Thread-safe. */
public final class IdempotencyKeyCheck implements HandlerInterceptor {

    /** The header with the caller's key for one operation, which is the same in every retry. */
    public static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    IdempotencyKeyCheck() {}

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (handler instanceof HandlerMethod method) {
            for (MethodParameter parameter : method.getMethodParameters()) {
                RequestHeader header = parameter.getParameterAnnotation(RequestHeader.class);
                if (header != null
                        && (IDEMPOTENCY_KEY.equalsIgnoreCase(header.name())
                                || IDEMPOTENCY_KEY.equalsIgnoreCase(header.value()))) {
                    check(Collections.list(request.getHeaders(IDEMPOTENCY_KEY)), header.required());
                }
            }
        }
        return true;
    }

    private static void check(List<String> given, boolean isRequired) {
        if (given.isEmpty() && isRequired) {
            throw new ProblemException(
                    RequestProblem.IDEMPOTENCY_KEY_MISSING,
                    "the header " + IDEMPOTENCY_KEY
                            + " is required; use a unique key for each operation, and the same key for every retry");
        }
        if (given.size() > 1 || !given.stream().allMatch(OperationKey::isValid)) {
            throw new ProblemException(
                    RequestProblem.IDEMPOTENCY_KEY_INVALID,
                    "the header " + IDEMPOTENCY_KEY + " must be given once and be " + OperationKey.FORMAT_DESCRIPTION);
        }
    }
}
