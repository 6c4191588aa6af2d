package dev.refundfence.http;

import dev.refundfence.core.OperationKey;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Authenticates every request under one path before its controller runs. A controller takes the caller's name as
 * {@code @RequestAttribute(CALLER)}, the idempotency key as {@code @RequestHeader(IDEMPOTENCY_KEY)}, and the body as Swagger's
 * {@link RequestBody}: Spring's own annotation would parse it leniently, and cannot read a body that the signature check has consumed. A
 * body of the type {@link CsvBody} is left for the controller to read.
 *
 * <p>The order of checks is visible to callers: path and method, size, media type, signature, the caller's limits, replay, query,
 * idempotency key, body. Cheap and permanent failures come first. A refusal is a {@link ProblemException}. Thread-safe.
 */
public final class SignedPaths implements WebMvcConfigurer, HandlerInterceptor, HandlerMethodArgumentResolver {

    /** The request attribute with the authenticated caller's name. */
    public static final String CALLER = "refundfence.caller";

    /** The header with the caller's key for one operation, which is the same in every retry. */
    public static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    /**
     * The request attribute with the {@link RequestNonce}, for a controller that marks the nonce as used itself. Absent if the request has
     * an API key instead of a signature.
     */
    public static final String NONCE = "refundfence.nonce";

    private static final String BODY_ATTRIBUTE = "refundfence.body";

    private final String pathPattern;
    private final RequestAuthenticator authenticator;

    /** {@code pathPattern} selects the paths to authenticate, such as {@code /v1/**}. */
    public SignedPaths(String pathPattern, RequestAuthenticator authenticator) {
        this.pathPattern = pathPattern;
        this.authenticator = authenticator;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        // Run after the other interceptors, one of which may choose the connection pool that stores the nonce.
        registry.addInterceptor(this).addPathPatterns(pathPattern).order(1);
    }

    @Override
    public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
        resolvers.add(this);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object target) {
        // Spring answers a browser's preflight request itself, and no controller runs.
        if (!(target instanceof HandlerMethod method)) {
            return true;
        }
        List<MethodParameter> parameters = List.of(method.getMethodParameters());
        Class<?> bodyType = parameters.stream()
                .filter(this::supportsParameter)
                .map(MethodParameter::getParameterType)
                .findFirst()
                .orElse(null);
        byte[] body = null;
        if (bodyType == CsvBody.class) {
            RequestReader.requireCsvOrExcel(request);
        } else {
            body = bodyType == null
                    ? RequestReader.readBytes(request, RequestReader.MAX_BODY_BYTES)
                    : RequestReader.readJsonBytes(request);
        }
        RequestAuthenticator.AuthenticatedCaller sender = authenticator.authenticate(request, body);
        RequestNonce nonce = sender.nonce();
        request.setAttribute(CALLER, sender.caller());
        try {
            StrictQuery.check(request);
            if (parameters.stream().anyMatch(parameter -> parameter.hasParameterAnnotation(RequestHeader.class))) {
                requireValidIdempotencyKey(Collections.list(request.getHeaders(IDEMPOTENCY_KEY)));
            }
            if (body == null) {
                request.setAttribute(
                        BODY_ATTRIBUTE,
                        new CsvBody(request, nonce == null ? null : RequestAuthenticator.signable(request)));
            } else if (bodyType != null) {
                request.setAttribute(BODY_ATTRIBUTE, StrictJson.read(body, bodyType));
            }
        } catch (ProblemException invalid) {
            recordNonceOrRefuse(nonce);
            throw invalid;
        }
        if (parameters.stream().anyMatch(parameter -> parameter.getParameterType() == RequestNonce.class)) {
            request.setAttribute(NONCE, nonce);
        } else {
            recordNonceOrRefuse(nonce);
        }
        return true;
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.hasParameterAnnotation(RequestBody.class);
    }

    @Override
    public Object resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer view,
            NativeWebRequest request,
            @Nullable WebDataBinderFactory binders) {
        return Objects.requireNonNull(
                request.getAttribute(BODY_ATTRIBUTE, NativeWebRequest.SCOPE_REQUEST), "the path is not signed");
    }

    private static void recordNonceOrRefuse(@Nullable RequestNonce nonce) {
        if (nonce != null) {
            nonce.recordOrRefuse();
        }
    }

    private static void requireValidIdempotencyKey(List<String> given) {
        if (given.isEmpty()) {
            throw new ProblemException(
                    RequestProblem.IDEMPOTENCY_KEY_MISSING,
                    "the header " + IDEMPOTENCY_KEY + " must identify the operation, and be the same in every retry");
        }
        if (given.size() > 1 || !OperationKey.isValid(given.getFirst())) {
            throw new ProblemException(
                    RequestProblem.IDEMPOTENCY_KEY_INVALID,
                    "the header " + IDEMPOTENCY_KEY + " must be given once and be " + OperationKey.FORMAT_DESCRIPTION);
        }
    }
}
