package dev.refundfence.app.desk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.refundfence.app.desk.DeskClient.Page;
import dev.refundfence.app.desk.DeskClient.Response;
import dev.refundfence.app.operator.ProviderService;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** A form that is submitted again, by the same operator or by a colleague. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class RepeatedFormsTest {

    private static final String NOTICE = "section.notice:not(.stall)";
    private static final String HANDLE = "/desk/many/clear/returned";
    private static final String TOP_UP = "/desk/providers/topped-up";

    // CallerAccessTest has the other forms. The order matters, because the last two start and end recovery mode.
    private static final String MORE_REQUESTS = """
            POST /desk/login/language language=en&back=/desk
            POST /desk/zone zone=UTC
            POST /desk/reconciliation/file provider=ledger
            POST /desk/reconciliation/explain id=1&reason=r
            POST /desk/batch/topped-up id=$running&provider=ledger&reason=r
            POST /desk/providers/topped-up provider=ledger&reason=r
            POST /desk/providers/resume provider=ledger&reason=r&seen=$pausedAt
            POST /desk/providers/pause provider=ledger&reason=r
            POST /desk/recovery/start reason=r
            POST /desk/recovery/end outcome=nothing_lost&reason=r
            """;

    private static DeskFixture desk;

    private final DeskClient ann = desk.as("ann");
    private final DeskClient bob = desk.as("bob");

    @BeforeAll
    static void start() {
        desk = new DeskFixture(
                "--refunds.callers.shop.secrets=" + DeskFixture.SECRET,
                "--refunds.operators[3].name=cleo",
                "--refunds.operators[3].password={noop}" + DeskFixture.SECRET,
                "--refunds.operators[3].roles=reviewer,approver");
    }

    @AfterAll
    static void stop() {
        desk.close();
    }

    // A paused provider would keep the next test from creating its refunds.
    @BeforeEach
    void resumeProvider() {
        ProviderService providers = desk.context.getBean(ProviderService.class);
        var controls = providers.controlsOrThrow("ledger");
        if (controls.sendsPaused()) {
            providers.resume("ledger", controls.changedAt(), "next test", "ann");
        }
    }

    static Stream<String> forms() {
        return Stream.concat(CallerAccessTest.requests(), MORE_REQUESTS.lines())
                .filter(request -> request.startsWith("POST /desk"));
    }

    @ParameterizedTest
    @MethodSource("forms")
    void repeat_changes_nothing_and_gets_the_first_result(String template) {
        String request = template.contains("$") ? new CallerAccessTest.Scene(desk).fill(template) : template;
        String token = "&_form=" + UUID.randomUUID() + "&_csrf=" + bob.csrfToken();

        List<Object> first = submit(bob, request + " " + token);

        assertThat(submit(bob, request + " " + token)).isEqualTo(first);
    }

    @Test
    void every_route_is_tried() {
        var routes = desk.context.getBean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class);

        assertThat(routes.getHandlerMethods().keySet().stream()
                        .filter(route ->
                                route.getMethodsCondition().getMethods().contains(RequestMethod.POST))
                        .flatMap(route -> route.getPatternValues().stream())
                        .filter(path -> path.startsWith("/desk")))
                .hasSizeGreaterThan(30)
                .allMatch(path ->
                        forms().anyMatch(form -> form.matches("POST " + path.replaceAll("\\{.*", ".*") + "[ ?].*")));
    }

    @ParameterizedTest
    @CsvSource({
        "/desk/many/clear/returned, 1 selected item was handled., 1 selected item had already been dealt with",
        "/desk/rejected/dismiss, 1 request was dismissed., 1 request had already been dismissed",
        "/desk/approvals/approve, 1 refund approved., 1 refund had already been decided",
        "/desk/approvals/reject, 1 refund rejected., 1 refund had already been decided",
        "/desk/many/approve, 1 of 1 decisions saved., 0 of 1 decisions saved. 1 had already been approved",
        "/desk/batch/approve, The batch, Nothing was changed",
        "/desk/batch/handled, The unpaid lines were marked, Nothing was changed",
        "/desk/batch/pause, '', Nothing was changed",
        "/desk/batch/cancel, '', Nothing was changed",
        "/desk/batch/line/withdraw, The line was cancelled, This line had already been cancelled"
    })
    void second_operator_is_told_that_it_was_already_done(String action, String first, String second) {
        String request = new CallerAccessTest.Scene(desk)
                .fill(forms().filter(form -> form.startsWith("POST " + action + " "))
                        .findFirst()
                        .orElseThrow());
        DeskClient cleo = desk.as("cleo");

        assertThat(submit(bob, request + " &_csrf=" + bob.csrfToken()).getLast())
                .asString()
                .startsWith(first)
                .doesNotContain("already");
        assertThat(submit(cleo, request + " &_csrf=" + cleo.csrfToken()).getLast())
                .asString()
                .startsWith(second)
                .doesNotContain("may still");
    }

    @Test
    void simultaneous_submissions_run_once() {
        DeskClient browser = new DeskClient(desk).logIn("bob");
        String fields = "provider=ledger&reason=r&_form=1&_csrf=" + browser.csrfToken();
        long before = actions();

        List<Response> responses = Stream.generate(() -> fields)
                .limit(5)
                .gather(Gatherers.mapConcurrent(5, same -> browser.send("POST", TOP_UP, DeskClient.FORM, same)))
                .toList();

        assertThat(responses).extracting(Response::location).containsOnly("/desk/providers");
        assertThat(actions()).isEqualTo(before + 1);
    }

    @Test
    @Tag("long")
    @Tag("desk")
    void notice_of_a_repeat_is_shown_once_and_says_if_it_is_old() {
        String refund = returned();
        Page list = ann.open("/desk/many?cause=returned");
        list.send(HANDLE, "selected", refund, "reason", "voucher");

        assertThat(list.send(HANDLE, "selected", refund, "reason", "voucher")
                        .select(NOTICE)
                        .text())
                .isEqualTo("1 selected item was handled.");
        assertThat(ann.open("/desk").select(NOTICE)).isEmpty();
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(list.send(HANDLE, "selected", refund, "reason", "voucher")
                                .select(NOTICE)
                                .text())
                        .startsWith("You already submitted this form at")
                        .endsWith("1 selected item was handled."));
    }

    @Test
    void changed_form_and_form_of_a_crashed_instance_run_again() {
        String refund = returned();
        Page list = ann.open("/desk/many?cause=returned");
        list.send(HANDLE, "selected", refund, "reason", "voucher");

        assertThat(list.send(HANDLE, "selected", refund, "reason", "gift card").text())
                .contains("had already been dealt with");
        desk.store.rows.execute(
                "UPDATE desk_forms SET outcome = NULL, expires_at = UTC_TIMESTAMP(6) + INTERVAL 1 SECOND");
        assertThat(list.send(HANDLE, "selected", refund, "reason", "voucher").text())
                .contains("had already been dealt with");
    }

    @Test
    void rejected_form_runs_again() {
        String end = "POST /desk/recovery/end outcome=nothing_lost&reason=r&_form=1&_csrf=" + bob.csrfToken();
        bob.send("POST", "/desk/recovery/end", DeskClient.FORM, end.split(" ", 3)[2]);
        assertThat(submit(bob, end).getLast()).asString().contains("Recovery mode was not changed");
        assertThat(bob.open("/desk/recovery").select(NOTICE))
                .as("the notice of the abandoned first click")
                .isEmpty();
        ann.open("/desk/recovery").send("/desk/recovery/start", "reason", "restore");

        assertThat(submit(bob, end).getLast()).asString().doesNotContain("not changed");
    }

    @Test
    void upload_is_a_repeat_only_with_the_same_file() {
        String file = "operation_key,payment_id,amount,currency\nk-1," + desk.store.payment() + ",1.00,EUR\n";
        String path = "/desk/batches/upload?caller=shop&_form=1&_csrf=" + ann.csrfToken();
        Response first = ann.upload(path, file);

        assertThat(ann.upload(path, file).location())
                .isEqualTo(first.location())
                .startsWith("/desk/batch?id=");
        assertThat(ann.open(first.location()).select(NOTICE)).isEmpty();
        assertThat(ann.upload(path, file.replace("1.00", "2.00")).location()).isNotEqualTo(first.location());
    }

    @Test
    void outcomes_are_encrypted_and_expire() {
        String refund = returned();
        ann.open("/desk/many?cause=returned").send(HANDLE, "selected", refund, "reason", "voucher");
        assertThat(count("desk_forms WHERE outcome IS NOT NULL")).isPositive();
        assertThat(count("desk_forms WHERE outcome LIKE '%handled%'")).isZero();

        desk.store.rows.execute("UPDATE desk_forms SET expires_at = expires_at - INTERVAL 1 HOUR");
        desk.context.getBean(RepeatedForms.class).deleteExpired();

        assertThat(count("desk_forms")).isZero();
    }

    /** Returns the status, the redirect, the size of the audit log, and the notice. */
    private static List<Object> submit(DeskClient operator, String request) {
        String[] parts = request.split(" ", 3);
        Response response = operator.send("POST", parts[1], DeskClient.FORM, parts[2].replace(" &", "&"));
        Response page = response.location().isEmpty() ? response : operator.get(response.location());
        return List.of(
                response.status(),
                response.location(),
                actions(),
                Jsoup.parse(page.body()).select(NOTICE).text());
    }

    private static String returned() {
        return "" + desk.store.returned(desk.store.closedAsSucceeded().jobId());
    }

    private static long actions() {
        return count("operator_actions");
    }

    private static long count(String rows) {
        return desk.store.transactions.read(
                sql -> sql.fetchSingle("SELECT COUNT(*) FROM " + rows).get(0, Long.class));
    }
}
