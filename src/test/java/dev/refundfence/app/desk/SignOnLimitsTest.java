package dev.refundfence.app.desk;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.operator.Logins;
import dev.refundfence.app.operator.SingleSignOn;
import dev.refundfence.app.operator.SingleSignOn.Grant;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.operations.DeskSessions;
import dev.refundfence.store.operations.SsoAccounts.Claims;
import io.github.bucket4j.TimeMeter;
import jakarta.servlet.ServletContext;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** What keeps requests from the issuer. Nothing listens at its address, so each one that passes ends as {@code issuer_unavailable}. */
class SignOnLimitsTest implements TimeMeter {
    private static final int TRIES_PER_ADDRESS = 20;

    private static final Map<String, String> SETTINGS = Map.of(
            "refunds.db.url", "jdbc:mysql://h/refunds",
            "refunds.providers.ledger.secret", "s".repeat(32),
            "refunds.sso.issuer", "http://127.0.0.1:1");

    private final RefundsProperties properties =
            new Binder(new MapConfigurationPropertySource(SETTINGS)).bindOrCreate("refunds", RefundsProperties.class);
    private final SingleSignOn sso = new SingleSignOn(properties.sso(), null);

    @Override
    public long currentTimeNanos() {
        return 0;
    }

    @Override
    public boolean isWallClockBased() {
        return false;
    }

    @Test
    void failed_returns_from_the_issuer_are_limited_by_address() {
        try (Logins logins = new Logins(List.of(), (password, hash) -> false, this)) {
            var controller = new SignOnController(sso, null, logins, properties);
            for (int n = 0; n < TRIES_PER_ADDRESS; n++) {
                assertThatThrownBy(() -> finish(controller, "10.0.0.1")).hasMessageStartingWith("issuer_unavailable");
            }

            assertThatThrownBy(() -> finish(controller, "10.0.0.1")).hasMessageStartingWith("desk_too_many");
            assertThatThrownBy(() -> finish(controller, "10.0.0.2")).hasMessageStartingWith("issuer_unavailable");
        }
    }

    @Test
    @Tag("service")
    void only_two_sessions_at_a_time_wait_for_the_issuer() {
        try (StoreFixture store = StoreFixture.shared()) {
            var bulkhead = new Bulkhead(Duration.ZERO);
            var stored = new DeskSessions(store.transactions, store.transactions);
            var sessions = new Sessions(stored, List.of(), Duration.ofHours(1), sso, "s".repeat(32), bulkhead);
            var claims = new Claims("account-1", "ann", List.of("viewer"), Instant.EPOCH);
            String old = sessions.start(new Grant(claims, "refresh", Instant.EPOCH));
            var issuer = new Bulkhead.Principal("the", "single sign-on");

            bulkhead.acquire(issuer, Bulkhead.Work.SIGN_ON);
            assertThatThrownBy(() -> sessions.check(old, true)).hasMessageStartingWith("issuer_unavailable");

            // The failed check has given its permit back.
            bulkhead.acquire(issuer, Bulkhead.Work.SIGN_ON);
            assertThatThrownBy(() -> sessions.check(old, true)).hasMessageStartingWith("too_many_at_once");
        }
    }

    private static void finish(SignOnController controller, String address) {
        Map<String, Object> request = Map.of(
                "getScheme",
                "http",
                "getServerName",
                "localhost",
                "getServerPort",
                80,
                "isSecure",
                false,
                "getContextPath",
                "",
                "getServletContext",
                fake(ServletContext.class, Map.of("getContextPath", "")),
                "getCookies",
                new Cookie[] {new Cookie("desk-sign-on", Sessions.newToken() + ":")},
                "getRemoteAddr",
                address);
        controller.finish(
                "code", "state", fake(HttpServletRequest.class, request), fake(HttpServletResponse.class, Map.of()));
    }

    /** {@code answers}: by the method's name. */
    private static <T> T fake(Class<T> type, Map<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (any, method, given) -> answers.get(method.getName())));
    }
}
