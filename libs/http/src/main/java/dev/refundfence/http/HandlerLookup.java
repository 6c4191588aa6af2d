package dev.refundfence.http;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerExecutionChain;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.util.ServletRequestPathUtils;

/** Tells a servlet filter which controller method Spring MVC will call. It reads no body. Thread-safe. */
public final class HandlerLookup {

    private final HandlerMapping controllers;

    HandlerLookup(@Qualifier("requestMappingHandlerMapping") HandlerMapping controllers) {
        this.controllers = controllers;
    }

    /**
     * The method; null if no controller has the path.
     *
     * @throws ServletException as Spring MVC would, if a controller has the path but does not support the request's method or media type
     */
    public @Nullable HandlerMethod find(HttpServletRequest request) throws ServletException {
        ServletRequestPathUtils.parseAndCache(request);
        try {
            HandlerExecutionChain found = controllers.getHandler(request);
            return found != null && found.getHandler() instanceof HandlerMethod method ? method : null;
        } catch (ServletException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("the handler could not be looked up", e);
        }
    }
}
