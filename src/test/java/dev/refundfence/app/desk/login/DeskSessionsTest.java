package dev.refundfence.app.desk.login;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.desk.DeskFixture;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.web.MockCookie;
import org.springframework.mock.web.MockHttpServletRequest;

/** When a session at the desk begins and ends, and what its cookie and its rows are worth to an attacker. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class DeskSessionsTest {

    private static final String COOKIE = "desk-session";
    private static final String PAGE = "/desk/zone";

    private final DeskFixture desk = DeskFixture.shared();
    private final DeskClient vera = new DeskClient(desk).logIn("vera");
    private final String session = ids(vera.cookies.get(COOKIE)).getFirst();
    private final String own = " WHERE SESSION_ID = '" + session + "'";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x",
                "ann:x",
                "AAAA",
                "::",
                "AAAAAAAAAAAAAAAAAAAAAAAA",
                "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
            })
    void forged_cookie_causes_no_database_query(String cookie) {
        assertThat(ids(cookie)).isEmpty();
    }

    @Test
    void database_stores_no_session_cookie_or_session_attribute_in_plaintext() {
        assertThat(ids(session)).isEmpty();
        assertThat(ids(Base64.getUrlEncoder().encodeToString(session.getBytes(ISO_8859_1))))
                .isEmpty();
        assertThat(number("SELECT COUNT(*) FROM SPRING_SESSION_ATTRIBUTES")).isPositive();
        assertThat(number("SELECT COUNT(*) FROM SPRING_SESSION_ATTRIBUTES WHERE ATTRIBUTE_BYTES LIKE '%vera%'"))
                .isZero();
    }

    @Test
    void session_ends_if_its_stored_data_is_tampered_with() {
        String ann = ids(new DeskClient(desk).logIn("ann").cookies.get(COOKIE)).getFirst();
        desk.store.rows.execute(
                "UPDATE SPRING_SESSION_ATTRIBUTES mine, SPRING_SESSION me, SPRING_SESSION_ATTRIBUTES hers,"
                        + " SPRING_SESSION her SET mine.ATTRIBUTE_BYTES = hers.ATTRIBUTE_BYTES"
                        + " WHERE mine.SESSION_PRIMARY_ID = me.PRIMARY_ID AND hers.SESSION_PRIMARY_ID = her.PRIMARY_ID"
                        + " AND mine.ATTRIBUTE_NAME = hers.ATTRIBUTE_NAME"
                        + " AND me.SESSION_ID = '" + session + "' AND her.SESSION_ID = '" + ann + "'");

        assertEnded(vera);
    }

    @Test
    void old_session_cookie_stops_working_after_login_or_logout() {
        DeskClient before = copyOf(vera);
        vera.logIn("ann");
        DeskClient after = copyOf(vera);

        assertEnded(before);
        assertThat(after.get(PAGE).status()).isEqualTo(200);
        assertThat(vera.post("/desk/logout", "").location()).isEqualTo("/desk/login?why=out");
        assertEnded(after);
    }

    @Test
    void wrong_password_does_not_start_a_session() {
        DeskClient stranger = new DeskClient(desk);

        String again = stranger.post("/desk/login", "name=nobody&password=wrong&next=" + PAGE)
                .location();

        assertThat(stranger.get(again).body()).contains("The username or password is incorrect.", "value=\"" + PAGE);
        assertThat(stranger.cookies).doesNotContainKey(COOKIE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LAST_ACCESS_TIME = LAST_ACCESS_TIME - 61 * 60000",
                "CREATION_TIME = CREATION_TIME - 12 * 3600000"
            })
    void session_expires_when_it_is_idle_or_too_old(String ageing) {
        desk.store.rows.execute("UPDATE SPRING_SESSION SET " + ageing + own);

        assertEnded(vera);
    }

    @Test
    void form_submitted_after_the_session_has_expired_is_not_saved() {
        DeskClient.Page form = vera.open(PAGE);
        desk.store.rows.execute("UPDATE SPRING_SESSION SET LAST_ACCESS_TIME = LAST_ACCESS_TIME - 61 * 60000" + own);

        assertThat(form.send(PAGE, "zone", "Asia/Taipei").text())
                .contains("Your session expired, so nothing was saved");
    }

    @Test
    void background_polling_does_not_extend_session() {
        desk.store.rows.execute("UPDATE SPRING_SESSION SET LAST_ACCESS_TIME = LAST_ACCESS_TIME - 600000" + own);
        long lastUse = number("SELECT LAST_ACCESS_TIME FROM SPRING_SESSION" + own);
        DeskClient polling = copyOf(vera);
        polling.headers.put("HX-Request", "true");

        assertThat(polling.get(PAGE).status()).isEqualTo(200);
        assertThat(number("SELECT LAST_ACCESS_TIME FROM SPRING_SESSION" + own)).isEqualTo(lastUse);
        vera.get(PAGE);
        assertThat(number("SELECT LAST_ACCESS_TIME FROM SPRING_SESSION" + own)).isGreaterThan(lastUse);
    }

    @Test
    void pages_load_while_session_storage_is_read_only() throws SQLException {
        desk.store.rows.execute("UPDATE SPRING_SESSION SET LAST_ACCESS_TIME = LAST_ACCESS_TIME - 600000" + own);
        var access = desk.store.access;
        try (Connection holder = DriverManager.getConnection(access.url(), access.user(), access.password());
                Statement sql = holder.createStatement()) {
            holder.setAutoCommit(false);
            sql.execute("SELECT * FROM SPRING_SESSION" + own + " FOR UPDATE");

            assertThat(vera.get(PAGE).status()).isEqualTo(200);
        }
    }

    @Test
    void flash_message_is_shown_once() {
        String next = vera.post(PAGE, "zone=Asia/Taipei").location();

        assertThat(vera.get(next).body()).contains("Times are now shown");
        assertThat(vera.get(next).body()).doesNotContain("Times are now shown");
    }

    private static void assertEnded(DeskClient visitor) {
        assertThat(visitor.get(PAGE).location()).startsWith("/desk/login?why=ended");
    }

    private DeskClient copyOf(DeskClient original) {
        DeskClient copy = new DeskClient(desk);
        copy.cookies.putAll(original.cookies);
        return copy;
    }

    private List<String> ids(String cookie) {
        var request = new MockHttpServletRequest();
        request.setCookies(new MockCookie(COOKIE, cookie));
        return desk.context.getBean(DeskSessions.class).resolveSessionIds(request);
    }

    private long number(String query) {
        return desk.store.transactions.read(sql -> sql.fetchSingle(query).get(0, Long.class));
    }
}
