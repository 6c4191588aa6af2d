package dev.refundfence.app.desk.login;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.options.Cookie;
import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.RequestOptions;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackOperators.Operator;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The desk's login, sessions and headers, in a real browser. */
@EndToEndTest
@Tag("slow")
class DeskLoginIT {

    private static Stack stack;

    @BeforeAll
    static void start() {
        DeskBrowser.assumeInstalled();
        stack = SharedStack.STACK;
    }

    @Test
    void login_returns_to_requested_page_and_logout_ends_session() {
        try (DeskBrowser ann = DeskBrowser.at(stack.applicationUrl())) {
            ann.open("/desk/zone").enter(new Operator("operator", "wrong")).assertAccessible();
            assertThat(ann.text()).contains("The username or password is incorrect.");

            ann.enter(stack.operators().first());
            assertThat(ann.page.getByLabel("Show times in").inputValue()).isEqualTo("Asia/Taipei");
            assertThat(ann.press("Save").text()).contains("Times are now shown in Asia/Taipei.");
            assertThat(ann.open("/desk/nothing").assertAccessible().text())
                    .contains("This page does not exist")
                    .doesNotContain("Times are now");

            List<Cookie> stolen = ann.page.context().cookies();
            assertThat(stolen)
                    .extracting(cookie -> cookie.name)
                    .containsExactlyInAnyOrder("desk-session", "desk-csrf", "desk-zone");
            assertThat(ann.press("Log out").text()).contains("You are logged out.");
            ann.page.context().addCookies(stolen);
            assertThat(ann.open("/desk").text()).contains("Your session has expired.");
        }
    }

    @Test
    void forms_are_protected_against_csrf_and_unencrypted_connections() {
        try (DeskBrowser ann = DeskBrowser.withoutJavaScript(stack.applicationUrl())) {
            ann.open("/desk/login?next=//evil.example/desk")
                    .enter(stack.operators().first());
            assertThat(ann.page.url()).isEqualTo(stack.applicationUrl() + "/desk");
            String token = ann.page.locator("[name=_csrf]").first().inputValue();

            assertThat(chooseZone(ann, token, stack.applicationUrl())).contains("Times are now shown");
            assertThat(chooseZone(ann, "", stack.applicationUrl())).contains("This form has expired");
            assertThat(chooseZone(ann, token, "http://127.0.0.1:1")).contains("came from another site");

            APIResponse forwarded = ann.page
                    .request()
                    .get(
                            stack.applicationUrl() + "/desk/login",
                            RequestOptions.create().setHeader("X-Forwarded-For", "192.0.2.1"));
            assertThat(forwarded.text()).contains("not encrypted").doesNotContain("type=\"password\"");
            assertThat(forwarded.headers().get("content-security-policy"))
                    .startsWith("default-src 'none'")
                    .doesNotContain("unsafe");
            assertThat(ann.page
                            .request()
                            .get(stack.applicationUrl() + "/desk/static/htmx.min.js")
                            .status())
                    .isEqualTo(200);
            assertThat(ann.page
                            .request()
                            .get(stack.applicationUrl() + "/v1/refunds")
                            .headers())
                    .as("no filter of the desk runs for callers")
                    .doesNotContainKeys("content-security-policy", "set-cookie");
        }
    }

    @Test
    void rejects_cross_site_downloads_and_oversized_login_requests() {
        try (DeskBrowser ann = DeskBrowser.withoutJavaScript(stack.applicationUrl())) {
            RequestOptions large = RequestOptions.create()
                    .setForm(FormData.create().set("name", "n".repeat(9_000)))
                    .setMaxRedirects(0);
            assertThat(ann.page
                            .request()
                            .post(stack.applicationUrl() + "/desk/login", large)
                            .status())
                    .as("sent back before the CSRF check reads it")
                    .isEqualTo(303);

            ann.logIn(stack.operators().first());
            RequestOptions foreign = RequestOptions.create().setHeader("Sec-Fetch-Site", "cross-site");
            assertThat(ann.page
                            .request()
                            .get(stack.applicationUrl() + "/desk/find.csv", foreign)
                            .status())
                    .isEqualTo(403);
            assertThat(ann.page
                            .request()
                            .get(stack.applicationUrl() + "/desk/find", foreign)
                            .status())
                    .isEqualTo(200);
        }
    }

    @Test
    void injected_cookies_cannot_change_user_or_block_logout() {
        try (DeskBrowser ann = DeskBrowser.withoutJavaScript(stack.applicationUrl())) {
            BrowserContext cookies = ann.page.context();
            ann.logIn(stack.operators().first());
            List<Cookie> own = cookies.cookies();

            cookies.addCookies(List.of(
                    planted("desk-session", "x", "/desk/reconciliation"),
                    planted("desk-session", "x", "/desk/logout")));
            assertThat(ann.open("/desk/reconciliation/statement.txt?id=1").text())
                    .startsWith("Your browser sent two login cookies");
            ann.open("/desk/zone").press("Log out");
            cookies.addCookies(own);
            assertThat(ann.open("/desk/zone").text()).contains("Your session has expired.");
        }
    }

    private static Cookie planted(String name, String value, String path) {
        return new Cookie(name, value).setDomain("127.0.0.1").setPath(path);
    }

    private static String chooseZone(DeskBrowser person, String token, String origin) {
        return person.page
                .request()
                .post(
                        stack.applicationUrl() + "/desk/zone",
                        RequestOptions.create()
                                .setHeader("Origin", origin)
                                .setForm(FormData.create()
                                        .set("zone", "Europe/Berlin")
                                        .set("_csrf", token)))
                .text();
    }
}
