package dev.refundfence.app.tracing;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.TextMapGetter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.servlet.HandlerMapping;

/** One span for each request of a caller, in the caller's trace if it names one. It has the route, and nothing that the sender wrote. */
final class RequestSpans extends OncePerRequestFilter {

    private static final String PARENT = "traceparent";

    private static final TextMapGetter<HttpServletRequest> PARENT_ONLY = new TextMapGetter<>() {
        @Override
        public Iterable<String> keys(HttpServletRequest request) {
            return List.of(PARENT);
        }

        @Override
        public @Nullable String get(@Nullable HttpServletRequest request, String key) {
            return request != null && key.equals(PARENT) ? request.getHeader(PARENT) : null;
        }
    };

    private final OpenTelemetry telemetry;

    RequestSpans(OpenTelemetry telemetry) {
        this.telemetry = telemetry;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !request.getServletPath().startsWith("/v1/");
    }

    @Override
    @SuppressWarnings("try") // The resource only restores the thread's context.
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Span span = telemetry
                .getTracer("refund-fence")
                .spanBuilder("HTTP")
                .setSpanKind(SpanKind.SERVER)
                .setParent(
                        telemetry.getPropagators().getTextMapPropagator().extract(Context.root(), request, PARENT_ONLY))
                .startSpan();
        try (Scope current = span.makeCurrent()) {
            chain.doFilter(request, response);
        } finally {
            if (request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE) instanceof String route) {
                span.updateName(request.getMethod() + " " + route).setAttribute("http.route", route);
            }
            span.setAttribute("http.response.status_code", response.getStatus())
                    .setStatus(
                            HttpStatusCode.valueOf(response.getStatus()).is5xxServerError()
                                    ? StatusCode.ERROR
                                    : StatusCode.UNSET)
                    .end();
        }
    }
}
