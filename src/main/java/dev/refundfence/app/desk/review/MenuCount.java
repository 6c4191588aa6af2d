package dev.refundfence.app.desk.review;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskRequests;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.sql.DatabaseFailedException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Gives every page the number of the inbox's entries, for the menu. An instance counts them at most once in 15 seconds for all operators
 * who see the same callers, and anew after a form was sent. Error pages have no count. Thread-safe.
 */
@Component
final class MenuCount implements HandlerInterceptor, WebMvcConfigurer {

    static final Duration MAX_AGE = Duration.ofSeconds(15);

    private static final Logger LOG = LoggerFactory.getLogger(MenuCount.class);

    private final ToIntFunction<Scope> counter;
    private final Cache<Scope, Integer> countsByScope;

    @Autowired
    MenuCount(Inbox inbox) {
        this(scope -> inbox.read(scope).count(), Ticker.systemTicker());
    }

    MenuCount(ToIntFunction<Scope> counter, Ticker clock) {
        this.counter = counter;
        this.countsByScope =
                Caffeine.newBuilder().ticker(clock).expireAfterWrite(MAX_AGE).build();
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this).addPathPatterns("/desk/**");
    }

    @Override
    public void postHandle(
            HttpServletRequest request, HttpServletResponse response, Object handler, @Nullable ModelAndView page) {
        if (!(request.getAttribute(CurrentUser.ATTRIBUTE) instanceof CurrentUser user && user.isLoggedIn())) {
            return;
        }
        // A search is posted too, but changes nothing.
        if (request.getMethod().equals("POST") && !request.getRequestURI().endsWith("/desk/find")) {
            forget();
        }
        String view = page == null ? null : page.getViewName();
        if (view == null || view.startsWith("redirect:") || DeskRequests.isPolling(request)) {
            return;
        }
        try {
            request.setAttribute("waitingCount", count(user.scope()));
        } catch (DatabaseFailedException unavailable) {
            // The page may report a decision that is saved, so an error page must not replace it.
            LOG.warn("The inbox's entries could not be counted: {}", unavailable.getMessage());
        }
    }

    /** Makes the next page count anew. */
    public void forget() {
        countsByScope.invalidateAll();
    }

    /** Stores the count that the inbox's own page has just made, so that the menu agrees with the list. */
    void remember(Scope scope, int count) {
        countsByScope.put(scope, count);
    }

    // Not Cache.get with a loader, which would hold a lock during the queries.
    int count(Scope scope) {
        Integer known = countsByScope.getIfPresent(scope);
        if (known != null) {
            return known;
        }
        int count = counter.applyAsInt(scope);
        remember(scope, count);
        return count;
    }
}
