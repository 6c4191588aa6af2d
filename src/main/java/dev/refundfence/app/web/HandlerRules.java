package dev.refundfence.app.web;

import dev.refundfence.http.HandlerLookup;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.security.access.expression.method.DefaultMethodSecurityExpressionHandler;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.authorization.AuthorizationManager;
import org.springframework.security.authorization.AuthorizationResult;
import org.springframework.security.authorization.method.PreAuthorizeAuthorizationManager;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.util.SimpleMethodInvocation;
import org.springframework.security.web.access.intercept.RequestAuthorizationContext;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfoHandlerMapping;

/**
 * Checks a handler's {@link PreAuthorize} rule early, in the security filters, and denies access to a handler without a rule. Method
 * security alone would let such a handler run, and would check roles only after parsing the request body. Thread-safe.
 */
public final class HandlerRules {

    private static final Logger LOG = LoggerFactory.getLogger(HandlerRules.class);

    private final HandlerLookup handlers;
    private final PreAuthorizeAuthorizationManager rules = new PreAuthorizeAuthorizationManager();

    HandlerRules(HandlerLookup handlers, ApplicationContext context) {
        this.handlers = handlers;
        var expressions = new DefaultMethodSecurityExpressionHandler();
        expressions.setApplicationContext(context);
        rules.setExpressionHandler(expressions);
    }

    /** Applies only the handler's own rule. A request without a handler is allowed, and gets Spring MVC's 404 or 405, or a static file. */
    public AuthorizationManager<RequestAuthorizationContext> forAnybody() {
        return (sender, context) -> {
            HandlerMethod handler = find(context.getRequest());
            return new AuthorizationDecision(handler == null || allows(handler, sender.get()));
        };
    }

    /** {@link #allowsOperator}, for a filter chain. */
    public AuthorizationManager<RequestAuthorizationContext> forOperators() {
        return (sender, context) -> new AuthorizationDecision(allowsOperator(sender.get(), context.getRequest()));
    }

    /**
     * Whether the sender is an operator whom the handler's rule allows. Without a handler, only a GET passes. HEAD is rejected, because it
     * would run a whole download for nothing.
     */
    public boolean allowsOperator(@Nullable Authentication sender, HttpServletRequest request) {
        if (sender == null
                || !AuthorityUtils.authorityListToSet(sender.getAuthorities()).contains("ROLE_VIEWER")
                || request.getMethod().equals("HEAD")) {
            return false;
        }
        HandlerMethod handler = find(request);
        return handler == null ? request.getMethod().equals("GET") : allows(handler, sender);
    }

    /** The request's handler; null if Spring MVC responds without one, as for an unknown path, a wrong method or OPTIONS. */
    private @Nullable HandlerMethod find(HttpServletRequest request) {
        try {
            HandlerMethod handler = handlers.find(request);
            return handler == null
                            || handler.getBeanType().getEnclosingClass() == RequestMappingInfoHandlerMapping.class
                    ? null
                    : handler;
        } catch (ServletException wrongMethodOrMediaType) {
            return null;
        }
    }

    private boolean allows(HandlerMethod handler, @Nullable Authentication sender) {
        PreAuthorize rule = handler.getMethodAnnotation(PreAuthorize.class);
        if (rule == null) {
            rule = AnnotatedElementUtils.findMergedAnnotation(handler.getBeanType(), PreAuthorize.class);
        }
        if (rule == null) {
            LOG.warn("{} is denied to everybody, because it has no @PreAuthorize", handler);
            return false;
        }
        // A rule that refers to an argument, such as #body, cannot be evaluated yet. Method security applies it later.
        if (rule.value().contains("#")) {
            return true;
        }
        AuthorizationResult result =
                rules.authorize(() -> sender, new SimpleMethodInvocation(handler.getBean(), handler.getMethod()));
        return result != null && result.isGranted();
    }
}
