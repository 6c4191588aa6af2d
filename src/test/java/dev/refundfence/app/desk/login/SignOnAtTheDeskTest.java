package dev.refundfence.app.desk.login;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.nimbusds.jose.JOSEException;
import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.desk.DeskClient.Response;
import dev.refundfence.app.desk.DeskFixture;
import dev.refundfence.app.desk.login.FakeIssuer.Answer;
import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.operator.SingleSignOn;
import dev.refundfence.services.Waits;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.web.util.UriComponentsBuilder;

/** A single sign-on works with the answers that real issuers give, or fails with its cause on the page or in the log. */
@Tag("service")
@Tag("slow")
class SignOnAtTheDeskTest {

    private static final String BEGIN = "/desk/login/oauth2/sso?next=/desk/zone";
    private static final String PAGE = "/desk/zone";
    private static final Logger LOGGER = (Logger) LoggerFactory.getLogger("dev.refundfence");
    private static final AtomicInteger PEOPLE = new AtomicInteger();

    private static FakeIssuer issuer;
    private static DeskFixture desk;

    private final int number = PEOPLE.incrementAndGet();
    private final String person = "employee-" + number;
    private final DeskClient ann = new DeskClient(desk);
    private final StringBuffer log = new StringBuffer();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            log.append(event.getFormattedMessage()).append('\n');
        }
    };

    @BeforeAll
    static void start() throws IOException, JOSEException {
        issuer = new FakeIssuer();
        desk = new DeskFixture(
                "--server.forward-headers-strategy=framework",
                "--server.request.header.forwarded.use-prefix=true",
                "--refunds.sso.issuer=" + issuer.address,
                "--refunds.sso.client-id=desk",
                "--refunds.sso.client-secret=" + DeskFixture.SECRET,
                "--refunds.sso.scopes=openid,staff",
                "--refunds.sso.authorization-parameters=access_type=offline,prompt=consent",
                "--refunds.sso.person-claim=employee_id",
                "--refunds.sso.audience=api",
                "--refunds.sso.max-age=1s",
                "--refunds.sso.roles.reviewer=support",
                "--refunds.sso.roles.approver=finance",
                "--refunds.sso.callers.shop=shop-team",
                "--refunds.sso.all-callers=finance");
    }

    @AfterAll
    static void stop() {
        desk.close();
        issuer.close();
    }

    @BeforeEach
    void newPersonAtAnAddressOfHerOwn() {
        Stream.of(issuer.idToken, issuer.userInfo, issuer.answers).forEach(Map::clear);
        issuer.tokenRequests.clear();
        issuer.userInfo.put("sub", "account-" + number);
        issuer.idToken.putAll(
                Map.of("sub", "account-" + number, "employee_id", person, "groups", List.of("support", "finance")));
        ann.headers.putAll(Map.of("X-Forwarded-For", "192.0.2." + number, "X-Forwarded-Proto", "https"));
        appender.start();
        LOGGER.addAppender(appender);
    }

    @AfterEach
    void stopListening() {
        LOGGER.detachAppender(appender);
    }

    @Test
    void authorization_request_includes_configured_scopes_and_pkce_challenge() {
        Map<String, String> asked = begin();

        assertThat(asked)
                .containsEntry("scope", "openid%20staff")
                .containsEntry("access_type", "offline")
                .containsEntry("prompt", "consent")
                .containsEntry("code_challenge_method", "S256");
        assertThat(finish(asked).location()).endsWith(PAGE);
        assertThat(ann.get(PAGE).body()).contains(person, "reviewer, approver");
        assertThat(desk.store.transactions.<Object>read(sql -> sql.fetchValue(
                        "SELECT COUNT(*) FROM SPRING_SESSION_ATTRIBUTES WHERE ATTRIBUTE_BYTES LIKE '%refresh-%'")))
                .isEqualTo(0L);
    }

    @Test
    void links_and_redirect_uri_include_proxy_prefix() {
        ann.headers.put("X-Forwarded-Prefix", "/tools");

        Map<String, String> asked = begin();

        assertThat(asked.get("redirect_uri")).startsWith("https://").endsWith("/tools/desk/login/back");
        assertThat(finish(asked).location()).endsWith("/tools" + PAGE);
        assertThat(ann.get("/desk").body()).contains("href=\"/tools/desk/find").doesNotContain("=\"/desk/find");
    }

    @Test
    void login_callback_cannot_be_reused_or_opened_in_another_browser() {
        Map<String, String> asked = begin();
        String back = "/desk/login/back?code=" + asked.get("nonce") + "&state=" + asked.get("state");

        assertThat(new DeskClient(desk).get(back).body()).contains("started in a different browser");
        assertThat(ann.get("/desk/login/back?code=other&state=" + asked.get("state"))
                        .status())
                .isEqualTo(401);
        assertThat(log).contains("invalid_nonce");
        assertThat(ann.get(back).body()).contains("started in a different browser");
        assertThat(issuer.tokenRequests).hasSize(1);
    }

    @Test
    void failed_logins_are_rate_limited_by_address() {
        // The limit of 20 a minute refills while this runs.
        assertThat(Stream.generate(() -> ann.get(BEGIN).status()).limit(200).anyMatch(status -> status == 429))
                .isTrue();
        assertThat(new DeskClient(desk).get(BEGIN).status()).isEqualTo(302);
    }

    @Test
    void identity_provider_errors_are_logged() {
        ann.get("/desk/login/back?error=access_denied&error_description=AADSTS50105&state=" + begin().get("state"));
        issuer.answers.put(
                "/token", new Answer(400, "{\"error\":\"invalid_scope\",\"error_description\":\"no staff\"}"));
        logIn();
        issuer.answers.put("/token", new Answer(401, "{\"error\":\"invalid_client\"}"));

        assertThat(logIn().body()).contains("ask your administrator to check the log");
        assertThat(log).contains("access_denied", "AADSTS50105", "invalid_scope", "no staff", "invalid_client");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<html>",
                "{}",
                "{\"access_token\":\"a\",\"token_type\":\"Bearer\",\"id_token\":7}",
                "{\"access_token\":\"a\",\"token_type\":\"Bearer\",\"id_token\":\"garbage\"}"
            })
    void login_fails_if_the_identity_provider_returns_a_malformed_token_response(String tokens) {
        issuer.answers.put("/token", new Answer(200, tokens));

        assertThat(logIn().status()).isEqualTo(401);
        assertThat(ann.get(PAGE).status()).isEqualTo(303);
    }

    @ParameterizedTest
    @ValueSource(strings = {"iss", "aud"})
    void rejects_id_token_with_wrong_issuer_or_audience(String claim) {
        issuer.idToken.put(claim, "somebody else");

        assertThat(logIn().status()).isEqualTo(401);
    }

    @Test
    void login_error_explains_why_the_user_has_no_role() {
        issuer.idToken.put("groups", List.of());
        assertThat(logIn().body()).contains("none of your groups has a role");

        issuer.idToken.remove("groups");
        assertThat(logIn().body()).contains("did not send the claim groups").doesNotContain("Entra");

        issuer.idToken.put("_claim_names", Map.of("groups", "elsewhere"));
        assertThat(logIn().body()).contains("did not send the claim groups", "Entra ID");
        assertThat(log).contains("did not send the claim groups", "Entra ID");
        assertThat(ann.get(PAGE).status()).isEqualTo(303);
    }

    @Test
    void groups_are_read_from_the_userinfo_endpoint_if_there_is_no_id_token() {
        issuer.idToken.remove("groups");
        issuer.userInfo.putAll(Map.of("employee_id", person, "groups", List.of("support", "finance")));
        logIn();
        assertThat(ann.get(PAGE).body()).contains("reviewer, approver");

        issuer.idToken.clear();
        issuer.userInfo.put("groups", List.of("finance"));

        assertThat(await(page -> !page.body().contains("reviewer")).body()).contains("approver");
    }

    @Test
    void operator_loses_a_role_that_is_removed_at_the_identity_provider() {
        logIn();
        issuer.idToken.put("groups", List.of("finance"));

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<Response>> tabs = Stream.generate(() -> CompletableFuture.supplyAsync(
                            () -> await(page -> !page.body().contains("reviewer")), threads))
                    .limit(4)
                    .toList();
            assertThat(tabs).allSatisfy(tab -> assertThat(tab.join().body()).contains("approver"));
        }
        assertThat(issuer.tokenRequests.getLast()).contains("grant_type=refresh_token", "scope=", "staff");
    }

    @Test
    void session_ends_if_refreshed_token_has_no_groups_claim() {
        logIn();
        issuer.idToken.remove("groups");

        assertThat(await(page -> page.status() != 200).location()).contains("why=ended");
        assertThat(log).contains("did not send the claim groups");
        assertThat(desk.context.getBean(SingleSignOn.class).authoritiesOf(person))
                .contains("reviewer", "approver");
    }

    @Test
    void rejected_token_refresh_ends_session() {
        logIn();
        issuer.answers.put("/token", new Answer(400, "{\"error\":\"invalid_grant\"}"));

        assertThat(await(page -> page.status() != 200).location()).contains("why=ended");
    }

    @Test
    void identity_provider_outage_does_not_end_sessions() {
        logIn();
        issuer.answers.put("/token", new Answer(502, ""));
        Bulkhead bulkhead = desk.context.getBean(Bulkhead.class);
        var store = new Bulkhead.Principal("the", "session store");

        Bulkhead.Permit first = bulkhead.acquire(store, Bulkhead.Work.ROLE_REFRESH);
        try (first) {
            assertThat(await(page -> page.status() != 200).status()).isEqualTo(503);
            Bulkhead.Permit second = bulkhead.acquire(store, Bulkhead.Work.ROLE_REFRESH);
            try (second) {
                assertThat(ann.get(PAGE).status()).isEqualTo(429);
            }
        }
        issuer.answers.clear();
        assertThat(ann.get(PAGE).status()).isEqualTo(200);
    }

    @Test
    void operator_who_belongs_to_no_shop_cannot_view_refunds() {
        String refund = desk.page("refund", desk.failed());
        issuer.idToken.put("groups", List.of("support", "shop-team"));
        logIn();
        assertThat(ann.get(refund).status()).isEqualTo(200);
        assertThat(ann.get("/desk/audit").status()).isEqualTo(403);

        issuer.idToken.put("groups", List.of("support"));
        logIn();
        assertThat(ann.get(refund).status()).isEqualTo(403);
    }

    @Test
    void rejects_access_token_without_issued_at_claim() {
        long soon = Instant.now().getEpochSecond() + 55;
        Map<String, Object> claims = new HashMap<>(issuer.idToken);
        claims.putAll(Map.of("aud", "api", "exp", soon));

        assertThat(callApi(claims).body()).contains("credentials_invalid", "iat");
        claims.put("iat", soon - 3_600);
        assertThat(callApi(claims).body()).contains("credentials_invalid", "max-age");
        claims.put("iat", soon - 1);
        assertThat(callApi(claims).status()).isEqualTo(200);
        claims.put("aud", "desk");
        assertThat(callApi(claims).status()).isEqualTo(401);
    }

    private Response callApi(Map<String, Object> claims) {
        ann.headers.put("Authorization", "Bearer " + issuer.sign(claims));
        return ann.get("/operator/v1/reviews");
    }

    private Response logIn() {
        return finish(begin());
    }

    /** Returns the parameters of the authorization request, still encoded. */
    private Map<String, String> begin() {
        return UriComponentsBuilder.fromUriString(ann.get(BEGIN).location())
                .build()
                .getQueryParams()
                .toSingleValueMap();
    }

    private Response finish(Map<String, String> asked) {
        return ann.get("/desk/login/back?code=" + asked.get("nonce") + "&state=" + asked.get("state"));
    }

    /** Reads the page until it is as wanted, which takes a refresh. */
    private Response await(Predicate<Response> wanted) {
        return Waits.await().pollDelay(Duration.ofMillis(20)).until(() -> ann.get(PAGE), wanted);
    }
}
