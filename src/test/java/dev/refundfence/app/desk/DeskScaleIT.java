package dev.refundfence.app.desk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.support.OperatorClient;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The desk with a million refunds and 5,000 reviews, compared with 2,000 refunds and 10 reviews. Times depend on the machine, so they are
 * printed; sizes, statements and rows read are asserted.
 */
@Tag("service")
@Tag("long")
@Tag("desk")
class DeskScaleIT {

    private static final int REFUNDS = Integer.getInteger("desk.refunds", 1_000_000);
    private static final int LARGEST_PAGE_BYTES = 150_000;
    private static final int FEW_REFUNDS = 2_000;
    private static final LocalDate TODAY = LocalDate.now(ZoneOffset.UTC);

    // A window of the search has 10,000 refunds, each read in up to six indexes. The inbox reads its 4,000 listed
    // entries twice, and today's 2,700 refunds.
    private static final long MOST_ROWS_READ = 100_000;

    // The server's counter includes the background tasks' statements, and a list that is empty skips some. One for
    // each row would add at least 40. InboxTest counts exactly, in the driver.
    private static final long MOST_FURTHER_STATEMENTS = 30;
    private static final int TRIES = 5;

    private static final HttpClient CLIENT = HttpClient.newBuilder()
            .cookieHandler(new CookieManager())
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build();

    private static final Map<String, Long> STATEMENTS_WITH_FEW = new HashMap<>();

    private static Stack stack;
    private static Connection administrator;
    private static Statement sql;

    @BeforeAll
    @Timeout(1_800)
    static void fill() throws Exception {
        // The sweep would start a workflow for each refund in review.
        StackPlan plan = StackPlan.temporary(Folders.createTemporary("desk-scale"))
                .with("REFUNDS_SWEEP_EVERY", "1h")
                .with("REFUNDS_ADMISSION_TIMEOUT", "1h")
                .with("REFUNDS_DESK_SEARCHMETADATA", "email")
                .with("REFUNDS_ALONE_PERPAYMENT_EUR", "5000")
                .with("REFUNDS_ALONE_PERDAY_EUR", "50000");
        stack = Stack.start(Progress.printingTo(System.out), plan, DatabaseStartup::migrate);
        administrator = stack.database().connectAsAdministrator();
        administrator.setCatalog(stack.applicationSchema().url().replaceAll(".*/|\\?.*", ""));
        // On a busy machine a batch takes longer than the usual timeout.
        administrator.setNetworkTimeout(Runnable::run, 0);
        sql = administrator.createStatement();
        logIn();
        ManyRefunds.replaceAll(sql, FEW_REFUNDS);
        for (String page : pages()) {
            STATEMENTS_WITH_FEW.put(withoutCursor(page), measure(page).statements());
        }
        long start = System.nanoTime();
        ManyRefunds.replaceAll(sql, REFUNDS);
        System.out.printf(Locale.ROOT, "%,d refunds stored in %d s%n", REFUNDS, millisSince(start) / 1_000);
    }

    private static void logIn() throws IOException, InterruptedException {
        var operator = stack.operators().first();
        String token = matches(
                        "name=\"_csrf\" value=\"([^\"]+)", get("/desk/login").body())
                .getFirst();
        String form = "name=" + operator.name() + "&_csrf=" + token + "&password="
                + URLEncoder.encode(operator.secret(), StandardCharsets.UTF_8);
        CLIENT.send(
                request("/desk/login")
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(form))
                        .build(),
                BodyHandlers.discarding());
    }

    @AfterAll
    static void stop() throws SQLException {
        administrator.close();
        stack.close();
    }

    /** Every page of the navigation, and the others with their costliest filters. */
    private static Set<String> pages() throws Exception {
        String navigation = matches(
                        "(?s)<nav aria-label=\"Pages\">(.*?)</nav>",
                        get("/desk").body())
                .getFirst();
        Set<String> pages = new LinkedHashSet<>(matches("href=\"([^\"]+)", navigation));
        LocalDate day = TODAY.minusDays(100);
        String oneDay = "from=" + day + "&to=" + day;
        Stream.of(
                        "q=return-00001021",
                        "q=order-00001021",
                        "q=pi_order-00001021",
                        "q=re_00001021",
                        "q=74000000000000000001021",
                        "q=1021",
                        "q=19.99",
                        "q=42.37",
                        "q=1000.00",
                        "q=c1021@example.com",
                        "q=nothing",
                        "state=failed",
                        "state=ready",
                        "state=cancelled",
                        "caller=kiosk",
                        "currency=CHF",
                        "provider=stripe&currency=JPY",
                        oneDay,
                        "when=given_back&" + oneDay,
                        "when=given_back&from=" + day.minusDays(2) + "&to=" + day,
                        "when=given_back&to=" + day,
                        "when=given_back&currency=CHF")
                .forEach(filter -> pages.add("/desk/find?" + filter));
        pages.add(matches(
                        "rel=\"next\" href=\"([^\"]+)",
                        get("/desk/find?to=" + day).body())
                .getFirst()
                .replace("&amp;", "&"));
        Stream.of(
                        "?order=MONEY",
                        "?cause=outcome_unknown&from=100",
                        "/news?seen=0",
                        "/many?cause=outcome_unknown",
                        "/refund?caller=shop&key=return-00001021",
                        "/refund?caller=shop&key=return-00001011",
                        "/payment?caller=shop&id=order-00001021",
                        "/batches",
                        "/movements",
                        "/movements?provider=stripe&caller=kiosk",
                        "?cause=held_approval",
                        "/many?cause=returned",
                        "/providers",
                        "/audit",
                        "/approval?caller=shop&key=return-00001013",
                        "/audit?who=nobody",
                        "/audit?key=return-00001013",
                        "/audit?action=resolve",
                        "/audit?" + oneDay,
                        "/zone")
                .forEach(page -> pages.add("/desk" + page));
        pages.add("/operator/v1/reviews?limit=100");
        pages.add("/operator/v1/movements?limit=100&from=" + day);
        return pages;
    }

    @Test
    @Timeout(600)
    void pages_stay_cheap_to_load_when_the_database_is_large() throws Exception {
        List<String> faults = new ArrayList<>();
        System.out.println("first ms | median ms |  KB | statements with few | with many | rows read | page");
        for (String page : pages()) {
            Cost cost = measure(page);
            long withFew = STATEMENTS_WITH_FEW.get(withoutCursor(page));
            String line = String.format(
                    Locale.ROOT,
                    "%8d | %9d | %3d | %19d | %9d | %9d | %s",
                    cost.firstMillis(),
                    cost.medianMillis(),
                    cost.bytes() / 1_000,
                    withFew,
                    cost.statements(),
                    cost.rows(),
                    page);
            System.out.println(line);
            if (cost.bytes() > LARGEST_PAGE_BYTES
                    || cost.statements() > withFew + MOST_FURTHER_STATEMENTS
                    || cost.rows() > MOST_ROWS_READ) {
                faults.add(line);
            }
        }
        assertThat(faults).isEmpty();
    }

    private record Cost(long firstMillis, long medianMillis, int bytes, long statements, long rows) {}

    private static Cost measure(String page) throws Exception {
        long[] millis = new long[TRIES + 1];
        long rows = Long.MAX_VALUE;
        long statements = Long.MAX_VALUE;
        int bytes = 0;
        for (int i = 0; i <= TRIES; i++) {
            long rowsBefore = sumOfCounters("Handler_read%");
            long selectsBefore = sumOfCounters("Com_select");
            long start = System.nanoTime();
            HttpResponse<String> response = get(page);
            millis[i] = millisSince(start);
            // The counters are the whole server's, and background tasks only add to them.
            statements = Math.min(statements, sumOfCounters("Com_select") - selectsBefore);
            rows = Math.min(rows, sumOfCounters("Handler_read%") - rowsBefore);
            bytes = response.body().getBytes(StandardCharsets.UTF_8).length;
            assertThat(response.statusCode()).as(page).isBetween(200, 299);
            assertThat(response.uri().getPath()).as(page).doesNotContain("login");
        }
        Arrays.sort(millis, 1, millis.length);
        return new Cost(millis[0], millis[1 + TRIES / 2], bytes, statements, rows);
    }

    private static String withoutCursor(String page) {
        return page.replaceFirst("after=[^&]*", "after");
    }

    @Test
    @Timeout(600)
    void full_month_of_refunds_is_totaled_and_exported() throws Exception {
        LocalDate last = LocalDate.now(ZoneOffset.UTC).minusDays(30);
        LocalDate first = last.minusDays(29);
        String month = "?when=given_back&from=" + first + "&to=" + last;
        long expected = number("SELECT COUNT(*) FROM outflows WHERE booked_at >= '" + first + "' AND booked_at < '"
                + last.plusDays(1) + "'");
        long returns = number("SELECT COUNT(*) FROM outflows WHERE reversed_at >= '" + first + "' AND reversed_at < '"
                + last.plusDays(1) + "'");
        String page = slowPage("/desk/find" + month + "&sums=all");
        long start = System.nanoTime();
        long lines = CLIENT.send(request("/desk/find.csv" + month).build(), BodyHandlers.ofLines())
                .body()
                .count();
        System.out.printf(Locale.ROOT, "%,d refunds exported in %d ms%n", expected, millisSince(start));

        assertThat(lines).isEqualTo(expected + returns + 1);
        assertThat(matches("\"hint\">([\\d,]+) refund", page).stream()
                        .mapToLong(count -> Long.parseLong(count.replace(",", "")))
                        .sum())
                .isEqualTo(expected);
    }

    @Test
    @Timeout(600)
    void reconciliation_page_stays_small_when_the_database_is_large() throws Exception {
        for (int i = 0; i < TRIES; i++) {
            assertThat(slowPage("/desk/reconciliation/statement?id=1"))
                    .contains("differences are unresolved", "Different amount");
        }
    }

    private static String slowPage(String path) throws Exception {
        long begun = System.nanoTime();
        String page = get(path).body();
        System.out.printf(Locale.ROOT, "%d ms, %d KB: %s%n", millisSince(begun), page.length() / 1_000, path);
        assertThat(page).hasSizeLessThan(LARGEST_PAGE_BYTES);
        return page;
    }

    private static HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(stack.applicationUrl() + path));
        if (path.startsWith("/operator")) {
            var operator = stack.operators().first();
            request.header("Authorization", OperatorClient.basic(operator.name(), operator.secret()));
        }
        return request;
    }

    private static HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return CLIENT.send(request(path).build(), BodyHandlers.ofString());
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static long sumOfCounters(String names) throws SQLException {
        long rows = 0;
        try (ResultSet counters = sql.executeQuery("SHOW GLOBAL STATUS LIKE '" + names + "'")) {
            while (counters.next()) {
                rows += counters.getLong(2);
            }
        }
        return rows;
    }

    private static long number(String query) throws SQLException {
        try (ResultSet row = sql.executeQuery(query)) {
            row.next();
            return row.getLong(1);
        }
    }

    private static long millisSince(long nanoTime) {
        return (System.nanoTime() - nanoTime) / 1_000_000;
    }
}
