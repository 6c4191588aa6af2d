package dev.refundfence.app.desk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient.Response;
import dev.refundfence.app.operator.RefundRequestService;
import dev.refundfence.app.support.OperatorClient;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.engine.batch.BatchUploads;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * An operator of the caller {@code outlet} neither sees nor changes anything of {@code shop}, on any route of the desk and the operator
 * API.
 */
@Tag("service")
@Tag("slow")
class CallerAccessTest {

    private static final String LIMITED = "limited to certain";

    /** Method, address and body of a request about {@code shop}, for each route that a limited operator may use. */
    private static final String REQUESTS = """
            GET /desk
            GET /desk/find
            GET /desk/find?q=$payment
            GET /desk/find?q=debit-$payment
            GET /desk/find?q=100.00
            GET /desk/find?caller=shop
            GET /desk/find.csv
            GET /desk/find?when=given_back
            GET /desk/find?q=4.37
            GET /desk/find.csv?when=given_back
            GET /desk/movements
            GET /desk/movements.csv
            GET /operator/v1/movements
            POST /desk/find q=$payment
            GET /desk/refund?caller=shop&key=$review
            GET /desk/refund?caller=outlet&caller=shop&key=$review
            GET /desk/refund/news?caller=shop&key=$review&seen=2020-01-01T00:00:00Z
            POST /desk/refund/cancel caller=shop&key=$asked
            POST /desk/decide caller=shop&key=$review&seen=2020-01-01T00:00:00Z&resolution=look_up_again&version=$version&evidence=e&reason=r
            POST /desk/approve id=$proposal&effect=$effect&back=/desk
            POST /desk/reject id=$proposal&rejection=r&back=/desk
            GET /desk/payment?caller=shop&id=$payment
            GET /desk/payment?caller%5B%5D=shop&id=$payment
            POST /desk/payment/decide caller=shop&id=$payment
            GET /desk/payment/refund?caller=shop&id=$payment&key=desk-$hex&amount=1
            POST /desk/payment/refund caller=shop&id=$payment&key=desk-$hex&minor=1&currency=EUR&seen=1&alone=true&reason=r
            POST /desk/new-refund/provider provider=ledger&id=debit-$payment&caller=shop
            GET /desk?cause=held_approval
            GET /desk/approval?caller=shop&key=$asked
            POST /desk/approvals/approve refund=outlet/x/$proposal/$effect
            POST /desk/approvals/reject refund=outlet/x/$proposal/$effect&reason=r
            GET /desk/many?cause=returned
            POST /desk/many cause=returned&all=true
            POST /desk/many/decide cause=$cause&selected=shop/$review/$version&resolution=look_up_again&evidence=e&reason=r
            POST /desk/many/approve selected=$proposal/$effect
            POST /desk/many/results refund=shop/$review
            POST /desk/many/clear/returned selected=$returned&reason=r
            GET /desk/rejected?key=$rejected
            GET /desk/find?q=$rejected
            POST /desk/rejected key=$rejected&all=true
            POST /desk/rejected/dismiss selected=shop/$rejected&reason=r
            GET /desk/batches
            POST /desk/batches/upload?caller=shop
            POST /desk/batches/upload?caller%5B%5D=shop
            GET /desk/batches/columns?caller=shop&file=none
            POST /desk/batches/columns caller=shop&file=none
            GET /desk/batch?id=$batch
            GET /desk/batch.csv?id=$batch
            GET /desk/batch/progress?id=$running&seen=x
            GET /desk/batch/lines?id=$batch
            GET /desk/batch/line?id=$waiting&line=1
            POST /desk/batch/line/withdraw id=$waiting&line=1&reason=r
            GET /desk/find?q=$customer
            GET /desk/batch/cancel?id=$batch
            GET /desk/batch/pause?id=$running
            GET /desk/batch/approve?id=$batch
            POST /desk/batch/approve id=$batch&digest=$digest
            POST /desk/batch/pause id=$running
            POST /desk/batch/resume id=$paused&seen=$pausedAt
            POST /desk/batch/handled id=$unhandled&seen=1&reason=r
            POST /desk/batch/check-again id=$batch
            POST /desk/batch/cancel id=$batch&started=true&reason=r
            GET /operator/v1/reviews
            GET /operator/v1/refunds/shop/$review
            GET /operator/v1/payments/shop/$payment
            POST /operator/v1/refunds {"dry_run":false,"caller":"shop","operation_key":"k$hex","payment_id":"$payment","amount_minor":1,"currency":"EUR"}
            POST /operator/v1/payments/shop/$payment/resolutions {}
            POST /operator/v1/reviews/shop/$review/resolutions {"resolution":"look_up_again","version":"$version","evidence":"e","reason":"r"}
            POST /operator/v1/resolutions/$proposal/approve {"effect":"$effect"}
            POST /operator/v1/resolutions/$proposal/reject {"reason":"r"}
            """;

    /** They show no data of a caller. The login's routes are for people who are not logged in. */
    private static final Set<String> HARMLESS = Set.of(
            "GET /desk/",
            "GET /desk/news",
            "GET /desk/zone",
            "POST /desk/zone",
            "GET /desk/new-refund/provider",
            "GET /desk/batches/new",
            "GET /operator/v1/api-docs",
            "GET /operator/v1/recovery",
            "GET /desk/login",
            "POST /desk/login/language");

    private static DeskFixture desk;
    private static DeskClient insider;
    private static DeskClient outsider;

    @BeforeAll
    static void start() {
        desk = new DeskFixture(Stream.of(account(3, "shop"), account(4, "outlet"))
                .flatMap(List::stream)
                .toArray(String[]::new));
        insider = visitor("of-shop");
        outsider = visitor("of-outlet");
    }

    // Both accounts are Cleo's, whom the store's fixture knows as a reviewer and an approver.
    private static List<String> account(int index, String caller) {
        String operator = "--refunds.operators[" + index + "].";
        return List.of(
                operator + "name=of-" + caller,
                operator + "password={noop}" + DeskFixture.SECRET,
                operator + "roles=reviewer,approver",
                operator + "person=cleo",
                operator + "callers=" + caller,
                "--refunds.callers." + caller + ".secrets=" + DeskFixture.SECRET);
    }

    private static DeskClient visitor(String account) {
        DeskClient visitor = new DeskClient(desk).logIn(account);
        visitor.headers.put("Authorization", OperatorClient.basic(account, DeskFixture.SECRET));
        return visitor;
    }

    @AfterAll
    static void stop() {
        desk.close();
    }

    static Stream<String> requests() {
        return REQUESTS.lines();
    }

    @ParameterizedTest
    @MethodSource("requests")
    void operator_cannot_see_or_change_data_of_unassigned_shops(String template) {
        String request = new Scene(desk).fill(template);

        Outcome outside = Outcome.of(outsider, request);
        Outcome inside = Outcome.of(insider, request);

        assertThat(outside.response().status()).isLessThan(500);
        assertThat(outside.hasActed()).as("the outsider has acted").isFalse();
        assertThat(outside.revealed()).isEmpty();
        // Otherwise this request would pass without any limit.
        assertThat(inside.hasActed()
                        || !inside.revealed().isEmpty()
                        || (outside.isLimited() && !inside.isLimited())
                        || (outside.response().status() == 404
                                && inside.response().status() == 200)
                        || template.contains("caller=outlet&caller=shop"))
                .as("%s differs from %s", inside, outside)
                .isTrue();
    }

    @Test
    void operator_restricted_to_some_shops_cannot_use_system_wide_endpoints() {
        var routes = desk.context.getBean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class);
        Set<String> rejected = new TreeSet<>();
        routes.getHandlerMethods()
                .keySet()
                .forEach(route -> route.getPatternValues().stream()
                        .filter(path -> path.matches("/(desk|operator).*"))
                        .map(path -> path.replace("**", "none"))
                        .forEach(path -> route.getMethodsCondition()
                                .getMethods()
                                .forEach(method -> rejected.add(method + " " + path))));
        rejected.removeAll(HARMLESS);
        rejected.removeIf(route -> requests()
                .anyMatch(request -> request.matches(route.replaceAll("\\{[^}]+}", "[^/ ?]+") + "([ ?].*)?")));
        rejected.addAll(List.of(
                "GET /desk/many?cause=orphans",
                "GET /desk/many?cause=events",
                "GET /desk/many?cause%5B%5D=events",
                "POST /desk/many/decide cause=orphans",
                "POST /desk/many/clear/orphans",
                "POST /desk/many/clear/events"));

        assertThat(rejected).contains("GET /desk/audit.csv", "PUT /operator/v1/providers/{provider}");
        assertThat(rejected)
                .allSatisfy(route -> assertThat(send(insider, route.replaceAll("\\{[^}]+}", "1"))
                                .body())
                        .as(route)
                        .contains(LIMITED));
    }

    @Test
    void forms_do_not_list_shops_that_the_operator_cannot_access() {
        new Scene(desk).fill("$payment");

        assertThat(List.of("/desk/batches/new", "/desk/find", "/desk/new-refund/provider"))
                .allSatisfy(page -> assertThat(outsider.get(page).body()).doesNotContain(">shop<", "/desk/audit"));
        assertThat(insider.get("/desk/batches/new").body()).contains(">shop<");
    }

    @Test
    void operator_restricted_to_some_shops_can_read_the_api_specification() {
        assertThat(outsider.get("/operator/v1/api-docs").status()).isEqualTo(200);
    }

    private static Response send(DeskClient visitor, String request) {
        String[] parts = (request + " ").split(" ", 3);
        String body = parts[2].strip();
        if (parts[1].matches("/desk/find(\\?.*)?")) {
            // A search leads on to its results, or to its only match.
            Response response = parts[0].equals("GET") ? visitor.get(parts[1]) : visitor.post(parts[1], body);
            return response.location().isEmpty() ? response : send(visitor, "GET " + response.location());
        }
        if (parts[0].equals("GET")) {
            return visitor.get(parts[1]);
        }
        return parts[1].startsWith("/desk")
                ? visitor.post(parts[1], body)
                : visitor.send(parts[0], parts[1], "application/json", body);
    }

    /** {@code revealed}: what the response says of {@code shop}, beyond what the request has said. */
    private record Outcome(Response response, boolean hasActed, Set<String> revealed) {

        private static final Pattern OF_SHOP = Pattern.compile("(?:pay|refund|asked)-\\d+|€15\\.00");

        static Outcome of(DeskClient visitor, String request) {
            long before = actions();
            Response response = send(visitor, request);
            Set<String> revealed = OF_SHOP.matcher(response.body())
                    .results()
                    .map(found -> found.group())
                    .filter(name -> !request.contains(name))
                    .collect(Collectors.toSet());
            return new Outcome(response, actions() > before, revealed);
        }

        private static long actions() {
            return desk.store.transactions.read(sql -> sql.fetchSingle(
                            "SELECT COUNT(*) FROM operator_actions WHERE operator = 'cleo' AND action <> 'export'")
                    .get(0, Long.class));
        }

        boolean isLimited() {
            return response.status() == 403 && response.body().contains(LIMITED);
        }
    }

    /** One payment of {@code shop}, with a refund in review, a refund that Ann has asked for, and whatever else a request names. */
    static final class Scene {

        private final StoreFixture store;
        private final String payment;
        private final long review;
        private final String asked;
        private final Map<String, String> values = new HashMap<>();

        Scene(DeskFixture desk) {
            store = desk.store;
            payment = store.payment();
            review = store.inReview(payment).jobId();
            asked = payment.replace("pay", "asked");
            var line = new RefundRequestService.OperatorRefund(
                    "shop", asked, payment, 100, "EUR", "goodwill", false, null, null);
            desk.context.getBean(RefundRequestService.class).request(Scope.ALL, line, RequestSource.operator("ann"));
            values.put("returned", "" + store.returned(store.closedAsSucceeded().jobId()));
            values.put("batch", upload("state = 'checked'"));
            Reports.dashboardRefund(store, store.payment(), 437);
        }

        String fill(String template) {
            return Pattern.compile("\\$(\\w+)")
                    .matcher(template)
                    .replaceAll(name -> Matcher.quoteReplacement(values.computeIfAbsent(name.group(1), this::value)));
        }

        private String value(String name) {
            var key = new RefundKey(StoreFixture.SHOP, new OperationKey(asked));
            var request = store.resolutions.reviewState(Scope.ALL, new Subject.OfRefund(key));
            return switch (name) {
                case "payment" -> payment;
                case "asked" -> asked;
                case "review" -> store.rows.key(review).operationKey().value();
                case "version" -> store.reviewState(review).version();
                case "cause" -> store.rows.job(review).getReviewReason().word();
                case "proposal" -> "" + request.proposal();
                case "effect" -> request.effect();
                case "hex" -> "%016x".formatted(review);
                case "digest" -> "d".repeat(64);
                case "running" -> upload("state = 'running', needs_approval = FALSE, started_at = UTC_TIMESTAMP(6)");
                case "unhandled" -> {
                    String id = upload("state = 'finished', ended_at = UTC_TIMESTAMP(6), unhandled_lines = 1");
                    store.rows.execute(
                            "INSERT INTO batch_verdicts (batch_id, line, verdict) VALUES (" + id + ", 1, 'rejected')");
                    yield id;
                }
                case "paused" ->
                    upload(
                            "state = 'paused', pause = 'operator', needs_approval = FALSE, started_at = UTC_TIMESTAMP(6), changed_at = '2020-01-01'");
                case "waiting" ->
                    ""
                            + new SampleBatch(store)
                                    .line("ticket-" + review, payment, "", "")
                                    .start();
                case "customer" -> {
                    new SampleBatch(store)
                            .line("ticket-" + review, payment, "", "jane" + review)
                            .start();
                    yield "jane" + review;
                }
                case "rejected" -> {
                    var rejected = new RefundKey(StoreFixture.SHOP, new OperationKey("return-" + review));
                    var why = new IntakeResult.Rejected(RejectionCode.PAYMENT_UNKNOWN, "payment_id: register it first");
                    store.engine.rejectedRequests.record(rejected, payment, 1_500L, "EUR", why);
                    yield rejected.operationKey().value();
                }
                case "pausedAt" -> "2020-01-01T00:00:00Z";
                default -> throw new IllegalArgumentException(name);
            };
        }

        private String upload(String state) {
            var file =
                    new BatchUploads.FileInfo(StoreFixture.SHOP, "ann", payment + ".csv", List.of("payment_id"), ",");
            BatchLine line =
                    new BatchLine.Invalid(2, List.of(payment), null, "key_invalid", "operation_key is missing");
            long id = store.engine
                    .batchUploads
                    .upload(file, List.of(line).iterator(), payment + "-" + state.length())
                    .batch()
                    .id();
            store.rows.execute(
                    "UPDATE batches SET checked_lines = line_count, totals = '[]', digest = REPEAT('d', 64), " + state
                            + " WHERE id = " + id);
            return "" + id;
        }
    }
}
