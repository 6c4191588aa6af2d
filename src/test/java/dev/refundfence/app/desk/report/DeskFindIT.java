package dev.refundfence.app.desk.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.ColorScheme;
import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Find, a payment and the audit log, in a real browser whose zone is Taipei's. */
@EndToEndTest
@Tag("slow")
class DeskFindIT {

    private static final String CALLER = "boutique";
    private static final String SCRIPT = "<img src=x onerror=alert(1)>";
    private static final String ARN = "74012345678901234567890";
    private static final ZoneId TAIPEI = ZoneId.of("Asia/Taipei");

    private static Stack stack;
    private static Shop shop;
    private static HikariDataSource pool;
    private static Engine owner;
    private static DeskBrowser viewer;

    @BeforeAll
    static void refund() {
        DeskBrowser.assumeInstalled();
        stack = SharedStack.STACK;
        shop = Shop.at(stack, CALLER);
        SchemaAccess access = stack.applicationSchema();
        pool = Databases.pool(
                new DatabaseLogin(access.url(), access.migrationUser(), access.migrationPassword()), "owner", 1);
        owner = StoreFixture.engineOn(pool);
        List<NewRefund> requests = List.of(
                refundRequest(7730, 990, "EUR", "order cancelled"),
                refundRequest(7731, 4_237, "EUR", "missing part"),
                refundRequest(7732, 129_900, "EUR", "returned unopened"),
                refundRequest(7733, 12_800, "JPY", "late delivery"),
                refundRequest(7734, 8_650, "USD", "wrong size"),
                refundRequest(7735, 2_400, "EUR", SCRIPT));
        for (NewRefund request : requests) {
            shop.capture(
                    request.paymentId(),
                    2 * request.amount().minor(),
                    request.amount().currency());
            shop.refunds().request(request);
        }
        requests.forEach(request -> shop.awaitState(request.key(), "succeeded"));
        reportReference("return-7731", ARN);
        reportReference("return-7735", SCRIPT);
        viewer = DeskBrowser.at(stack.applicationUrl()).logIn(SharedStack.VIEWER);
    }

    @AfterAll
    static void close() {
        if (viewer != null) {
            viewer.close();
            shop.close();
            pool.close();
        }
    }

    private static NewRefund refundRequest(int number, long minor, String currency, String reason) {
        Map<String, String> metadata = Map.of("email", number == 7731 ? "mei.lin@example.com" : "regular@example.com");
        return new NewRefund("return-" + number, "order-" + number, new Money(minor, currency), reason, metadata);
    }

    private static void reportReference(String key, String reference) {
        owner.transactions.write(sql -> sql.execute(
                "UPDATE provider_observations o JOIN refund_jobs j ON j.id = o.job_id SET o.bank_reference = ?"
                        + " WHERE j.caller = ? AND j.operation_key = ?",
                reference,
                CALLER,
                key));
    }

    private static void bookedAt(int number, LocalDate day, long seconds) {
        var time = day.atStartOfDay(TAIPEI)
                .plusSeconds(seconds)
                .withZoneSameInstant(ZoneId.of("UTC"))
                .toLocalDateTime();
        owner.transactions.write(sql -> sql.execute(
                "UPDATE money_movements m JOIN refund_jobs j ON j.id = m.job_id SET m.recorded_at = ?, j.closed_at = ?"
                        + " WHERE j.caller = ? AND j.operation_key = ?",
                time,
                time,
                CALLER,
                "return-" + number));
    }

    @Test
    void finding_refund_status_takes_one_search_and_one_click() {
        String answer = "What you can tell the customer";
        for (String held : List.of(" Mei.Lin@example.com ", "order-7731", ARN, "regular@example.com")) {
            viewer.open("/desk/find").type("Search for", held).press("Search");
            if (!viewer.text().contains(answer)) {
                viewer.activate(
                        viewer.page.locator(".found a[href*='/desk/refund?']").first());
            }
            assertThat(viewer.text()).contains(answer, held.startsWith("regular") ? "return-773" : "return-7731");
        }

        viewer.open("/desk/find").type("Search for", "regular@example.com").press("Search");
        assertThat(viewer.assertAccessible().page.url()).doesNotContain("regular");
        viewer.show(360, ColorScheme.LIGHT);
        Object hiddenPixels =
                viewer.page.locator("main .scroll").evaluate("list => list.scrollWidth - list.clientWidth");
        String onPhone = viewer.text();
        viewer.show(1280, ColorScheme.LIGHT);
        assertThat(hiddenPixels).isEqualTo(0);
        assertThat(onPhone).contains("order-7732 €1,299.00");
    }

    @Test
    @Tag("long")
    @Tag("desk")
    void yesterdays_refund_list_matches_its_export() throws IOException {
        LocalDate before = LocalDate.now(TAIPEI).minusDays(1);
        String address = viewer.open("/desk/find").page.getByText("Yesterday").getAttribute("href");
        LocalDate day = LocalDate.parse(address.replaceAll(".*from=([^&]*).*", "$1"));
        assertThat(day).isBetween(before, LocalDate.now(TAIPEI).minusDays(1));
        Map.of(7735, -1, 7730, 0, 7731, 36_420, 7732, 47_700, 7733, 60_060, 7734, 86_399)
                .forEach((number, seconds) -> bookedAt(number, day, seconds));

        viewer.follow("Yesterday").assertAccessible();

        // Other tests share the application, and soon after midnight their refunds are yesterday's too.
        viewer.open(address + "&caller=" + CALLER);

        assertThat(viewer.text())
                .contains(
                        "in EUR €1,351.27 3 refunds",
                        "in JPY JP¥12,800 1 refund",
                        "in USD US$86.50 1 refund",
                        ", 23:59 order-7734")
                .doesNotContain("return-7735");
        owner.transactions.write(sql -> sql.execute(
                "UPDATE refund_jobs SET reason = ? WHERE caller = ? AND operation_key = 'return-7730'",
                "=cmd|' /C calc'!A0",
                CALLER));
        List<String> file = viewer.download("Export CSV");
        assertThat(file).hasSize(6);
        assertThat(file.getLast())
                .startsWith("boutique,return-7730,order-7730,succeeded,9.90,EUR,9.90,EUR,")
                .contains(day + "T00:00:00+08:00")
                .endsWith(",'=cmd|' /C calc'!A0");
        assertThat(viewer.open("/desk/audit?who=viewer&action=export").text())
                .contains("refunds?", "when=given_back", "from=" + day);

        assertThat(viewer.open("/desk")
                        .follow("Movements")
                        .follow("Yesterday")
                        .select("Shop", CALLER)
                        .press("Filter")
                        .assertAccessible()
                        .text())
                .contains("Refunded in EUR €1,351.27");
        assertThat(viewer.download("Export CSV")).hasSize(6);
    }

    @Test
    @Tag("long")
    @Tag("desk")
    void search_and_filters_work_without_javascript() {
        try (DeskBrowser ann = DeskBrowser.withoutJavaScript(stack.applicationUrl())) {
            ann.open("/desk/find?q=7401+2345+6789+0123+4567+890").enter(SharedStack.VIEWER);
            assertThat(ann.text()).contains("return-7731", ARN).doesNotContain("return-7732");

            assertThat(ann.open("/desk/find")
                            .type("Search for", "order 7733")
                            .press("Search")
                            .text())
                    .contains("Payment order-7733", "return-7733");
            assertThat(ann.open("/desk/find?q=7733&sums=all").text()).contains("in JPY JP¥12,800");
            assertThat(ann.type("Search for", " 1.299,00 € ").press("Search").text())
                    .contains("return-7732");
            ann.open("/desk/find").type("Search for", "1.299,00 €");
            ann.tabTo(ann.page.getByText("Filters and dates"));
            ann.page.keyboard().press("Enter");
            assertThat(ann.select("Status", "Failed").press("Search").text()).contains("No refunds match");
            assertThat(ann.page.url()).contains("state=failed");
            assertThat(ann.follow("without the filters").text()).contains("return-7732");
        }
    }

    @Test
    @Tag("long")
    @Tag("desk")
    void payment_page_shows_refunds_with_html_escaped() {
        var elsewhere = new ReportedRefund(
                SCRIPT,
                List.of("wallet-order-7735/order-7735"),
                new Money(500, "EUR"),
                ReportedRefund.Status.SUCCEEDED);
        owner.evidenceInbox.store(
                Reports.webhooks("ledger", "default", true),
                new ProviderEvent(
                        "evt-7735",
                        new ProviderEvent.RefundRef(null, SCRIPT),
                        send -> elsewhere.outcome(),
                        new Response("succeeded", elsewhere.amount(), "{}"),
                        elsewhere));
        dispute("dp_1", Dispute.Status.LOST, 300);
        dispute(SCRIPT, Dispute.Status.OPEN, 1_000);

        viewer.open("/desk/find")
                .type("Search for", "wallet-order-7735/order-7735")
                .press("Search");
        viewer.assertAccessible();

        assertThat(viewer.text())
                .contains(
                        "disputed €10.00 of this payment",
                        "Captured €48.00 Refunded €24.00 In progress €0.00"
                                + " External refunds €5.00 Chargebacks €3.00 Refundable balance €16.00")
                .containsPattern("(.*" + Pattern.quote(SCRIPT) + "){3}");
        assertThat(viewer.open("/desk/find?q=%22%3E%3Cimg+src%3Dx%3E&caller=%3Cimg+src%3Dx%3E")
                        .page
                        .locator("main img")
                        .count())
                .isZero();
        assertThat(viewer.open("/desk/payment?caller=web-shop&id=order-7735").text())
                .contains("Payment not found");
    }

    private static void dispute(String id, Dispute.Status status, long minor) {
        owner.evidenceInbox.store(
                Reports.webhooks("ledger", "default", false),
                new Dispute(id, List.of("wallet-order-7735/order-7735"), status, new Money(minor, "EUR"), null));
    }

    @Test
    @Tag("long")
    @Tag("desk")
    void audit_log_is_listed_filtered_and_exported() throws IOException {
        var operator = stack.operators().first();
        var refund = new OperatorActions.ActionTarget(CALLER, "return-7733", null, new Money(12_800, "JPY"));
        owner.operatorActions.record(
                new OperatorActions.Action(operator.name(), OperatorActions.Kind.REDRIVE, refund, null, "@" + SCRIPT));

        viewer.open("/desk").follow("Audit log").assertAccessible();
        assertThat(viewer.text()).contains("viewer Logged in");
        viewer.type("Refund ID", "return-7733")
                .select("Action", "Resent a status update to a shop")
                .press("Filter");

        assertThat(viewer.text())
                .contains(operator.name() + " Resent a status update to a shop return-7733 JP¥12,800 @" + SCRIPT);
        assertThat(viewer.download("Export CSV"))
                .hasSize(2)
                .last()
                .asString()
                .endsWith("+08:00," + operator.name() + ",redrive,,boutique,return-7733,12800,JPY,'@" + SCRIPT + ",,");
    }
}
