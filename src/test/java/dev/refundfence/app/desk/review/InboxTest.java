package dev.refundfence.app.desk.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.desk.DeskClient.Page;
import dev.refundfence.app.desk.DeskFixture;
import dev.refundfence.app.desk.StatementCounter;
import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.operator.RefundRequestService;
import dev.refundfence.app.settlement.Settlements;
import dev.refundfence.app.support.OperatorClient;
import dev.refundfence.core.OperationKey;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.engine.batch.BatchUploads;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.settlement.Statement;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.services.Waits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The one list of what waits for a person, and what the desk's lists cost. */
@Tag("service")
@Tag("slow")
class InboxTest {

    private static DeskFixture desk;
    private static StoreFixture store;
    private static DeskClient bob;

    @BeforeAll
    static void start() {
        desk = new DeskFixture(
                "--refunds.providers.stripe.account=acct_1/test",
                "--refunds.providers.stripe.api-key=sk_test_x",
                "--refunds.operators[3].name=of-outlet",
                "--refunds.operators[3].password={noop}" + DeskFixture.SECRET,
                "--refunds.operators[3].roles=viewer",
                "--refunds.operators[3].callers=outlet");
        store = desk.store;
        bob = desk.as("bob");
    }

    @AfterAll
    static void stop() {
        desk.close();
    }

    @Test
    void work_queue_lists_everything_that_awaits_approval() {
        int before = countInMenu(bob.open("/desk"));
        String asked = askedByAnn(store.payment());
        long proposed = proposedByAnn();
        long batch = batch("state = 'checked'");
        batch("state = 'paused', pause = 'operator'");
        batch("state = 'running', needs_approval = FALSE");

        Page inbox = bob.open("/desk");

        assertThat(inbox.select(".work tbody tr").eachText())
                .hasSize(before + 4)
                .anyMatch(row -> row.matches("Approve Refund awaiting approval.* Order " + asked + " · .*€1.00.*"))
                .anyMatch(row -> row.matches("Approve Decision awaiting.* Order " + desk.payment(proposed) + " · .*"))
                .anyMatch(row -> row.matches("Approve Batch .* is awaiting approval 1 line, uploaded by ann.*"));
        assertThat(desk.as("ann")
                        .open("/desk")
                        .select("tr:has(a[href$=batch?id=" + batch + "])")
                        .text())
                .as("Ann has uploaded it")
                .startsWith("Wait ");
        assertThat(countInMenu(bob.open("/desk/batches"))).isEqualTo(before + 4);
        assertThat(countInMenu(desk.as("of-outlet").open("/desk/batches"))).isZero();

        Page held = bob.open("/desk?cause=held_approval");
        Page after = held.send("/desk/approvals/approve", "refund", held.valueStartingWith("shop/" + asked + "/"));
        assertThat(after.text()).contains("1 refund approved");
        assertThat(countInMenu(after)).isEqualTo(before + 3);
        Page cancelled = bob.open("/desk/batch/cancel?id=" + batch).send("/desk/batch/cancel", "reason", "wrong file");
        assertThat(countInMenu(cancelled)).isEqualTo(before + 2);
    }

    @Test
    void settlement_file_is_flagged_until_an_operator_explains_its_discrepancies() throws IOException {
        long file = settlementFile("re_unknown");
        String entry = "a[href$=statement?id=" + file + "]";
        assertThat(bob.open("/desk").select(entry).text()).contains("re_unknown.csv has 1 unresolved difference");
        assertThat(desk.as("of-outlet").open("/desk").text()).contains("Nothing needs your attention");

        Page statement = bob.open("/desk/reconciliation/statement?id=" + file);
        statement.send(
                "/desk/reconciliation/explain",
                "difference",
                statement.select("[name=difference]").val(),
                "reason",
                "another system's");

        assertThat(bob.open("/desk").select(entry)).isEmpty();
    }

    @Test
    void background_job_does_not_reopen_a_resolved_settlement_file() throws IOException {
        long file = settlementFile("re_overtaken");
        Settlements settlements = desk.context.getBean(Settlements.class);
        var differences = store.engine.openDifferences;
        store.rows.execute("UPDATE settlement_files SET count_due_at = '2020-01-01' WHERE id = " + file);

        differences.countNext(List.of("stripe"), id -> {
            Statement outdated = settlements.statement(id, null);
            settlements.recordExplanation(
                    file, "re_overtaken", digestOf("re_overtaken", outdated), "another system's", "bob");
            return outdated;
        });

        assertThat(differences.list(50)).noneMatch(open -> open.id() == file);
    }

    private static String digestOf(String refund, Statement statement) {
        return statement.differences().stream()
                .filter(difference -> difference.providerRefundId().equals(refund))
                .findAny()
                .orElseThrow()
                .digest();
    }

    @Test
    void daily_totals_are_grouped_by_refund_outcome() {
        List<Long> refunds = List.of(
                store.closedAsSucceeded().jobId(),
                store.closedAsSucceeded().jobId(),
                store.accepted(),
                store.inReview().jobId(),
                store.closedAsFailed().jobId());
        long dayBefore = store.closedAsSucceeded().jobId();
        store.asOwner(
                "UPDATE refund_jobs SET created_at = IF(id = %d, '2020-03-01 15:59', '2020-03-01 18:30') WHERE id BETWEEN %d AND %d"
                        .formatted(dayBefore, refunds.getFirst(), dayBefore));
        store.asOwner(
                "UPDATE money_movements m JOIN refund_jobs j ON j.id = m.job_id SET m.recorded_at = j.created_at WHERE j.id BETWEEN %d AND %d"
                        .formatted(refunds.getFirst(), dayBefore));
        var user = new CurrentUser(
                "bob", List.of(), Scope.ALL, false, ZoneId.of("Asia/Taipei"), Instant.parse("2020-03-02T10:00:00Z"));

        var today = new Today(store.engine.dailyRefundTotals, user);

        assertThat(today.figures())
                .containsExactly(
                        new Today.Figure("paid", 2, "€30.00"),
                        new Today.Figure("on_its_way", 1, "€15.00"),
                        new Today.Figure("stopped", 1, "€15.00"),
                        new Today.Figure("failed", 1, "€15.00"));
        assertThat(today.bars()).as("from 2:00 in Taipei").hasSize(4).allMatch(bar -> bar.x() == 21);
    }

    @Test
    void provider_account_in_test_mode_is_labeled_on_every_page() {
        assertThat(bob.open("/desk/batches").select(".test-account").text()).isEqualTo("Test account: Stripe");
    }

    @Test
    void decision_awaiting_approval_triggers_chat_notification() {
        Inbox inbox = desk.context.getBean(Inbox.class);
        long refund = store.inReview().jobId();
        Map<String, Long> before = inbox.sizesByIdentity();
        assertThat(inbox.sizesByIdentity()).isEqualTo(before);

        propose(refund);

        assertThat(inbox.sizesByIdentity().keySet())
                .hasSameSizeAs(before.keySet())
                .isNotEqualTo(before.keySet());
    }

    @Test
    void number_of_open_tasks_in_the_menu_is_cached() {
        var counted = new AtomicInteger();
        var nanos = new AtomicLong();
        var menu = new MenuCount(scope -> counted.incrementAndGet(), nanos::get);

        assertThat(List.of(menu.count(Scope.ALL), menu.count(Scope.ALL))).containsExactly(1, 1);
        nanos.addAndGet(MenuCount.MAX_AGE.toNanos());
        assertThat(menu.count(Scope.ALL)).isEqualTo(2);
    }

    @Test
    void sql_query_count_does_not_grow_with_length_of_list() throws IOException {
        String payment = store.payment();
        long batch = batch("state = 'running', needs_approval = FALSE");
        List<String> lists = List.of(
                "/desk",
                "/desk?cause=held_approval",
                "/desk/many?cause=outcome_unknown",
                "/desk/many?cause=outcome_unknown&batch=" + batch,
                "/desk/many?cause=proposed",
                "/desk/many?cause=returned",
                "/desk/many?cause=orphans",
                "/desk/many?cause=events",
                "/desk/find",
                "/desk/payment?caller=shop&id=" + payment,
                "/desk/batches",
                "/desk/reconciliation",
                "/desk/audit",
                "/operator/v1/reviews");
        DeskClient visitor = new DeskClient(desk).logIn("bob");
        visitor.headers.put("Authorization", OperatorClient.basic("bob", DeskFixture.SECRET));
        addOneOfEach(payment, batch);
        List<Cost> few = lists.stream().map(list -> cost(visitor, list)).toList();

        addOneOfEach(payment, batch);
        addOneOfEach(payment, batch);

        assertThat(few).allSatisfy(before -> {
            Cost after = cost(visitor, before.list());
            System.out.printf("%d statements, then %d: %s%n", before.statements(), after.statements(), after.list());
            assertThat(after.characters()).as("it lists more").isGreaterThan(before.characters() + 100);
            assertThat(after.statements()).isBetween(1, before.statements());
        });
        List<Subject> subjects = store.engine.workList.awaitingDecision(Scope.ALL, null, null, null, 100).stream()
                .map(OpenReview::subject)
                .distinct()
                .toList();
        assertThat(store.resolutions.reviewStates(Scope.ALL, subjects))
                .as("read together, each has the facts that it has alone")
                .containsOnlyKeys(subjects)
                .allSatisfy((subject, state) ->
                        assertThat(state).isEqualTo(store.resolutions.reviewState(Scope.ALL, subject)));
    }

    private record Cost(String list, int statements, int characters) {}

    private static Cost cost(DeskClient visitor, String list) {
        // Otherwise it would depend on the time whether the page counts the inbox.
        desk.context.getBean(MenuCount.class).forget();
        var response = new AtomicReference<DeskClient.Response>();
        int statements = StatementCounter.queriesDuring(() -> response.set(visitor.get(list)));
        assertThat(response.get().status()).as(list).isEqualTo(200);
        return new Cost(list, statements, response.get().body().length());
    }

    private static void addOneOfEach(String payment, long batch) throws IOException {
        long inBatch = store.inReview().jobId();
        store.asOwner("UPDATE refund_jobs SET batch_id = " + batch + " WHERE id = " + inBatch);
        store.rows.execute("UPDATE payments SET read_version = 1 WHERE payment_id = '" + desk.payment(inBatch) + "'");
        store.rows.execute(
                "UPDATE outbox_events SET next_try_at = NULL, dead_at = UTC_TIMESTAMP(6) WHERE dead_at IS NULL");
        store.accepted(payment);
        proposedByAnn();
        askedByAnn(store.payment());
        long returned = store.returned(store.closedAsSucceeded().jobId());
        bob.open(desk.paymentPage(returned)).decide("/desk/payment/decide", "record_transfer", "amount", "1");
        batch("state = 'paused', pause = 'operator'");
        settlementFile("re_stranger" + inBatch);
    }

    private static int countInMenu(Page page) {
        String count = page.select("nav .count").text();
        return count.isEmpty() ? 0 : Integer.parseInt(count);
    }

    /** The refund's key is the payment's id, which is returned. */
    private static String askedByAnn(String payment) {
        var refund = new RefundRequestService.OperatorRefund(
                "shop", payment, payment, 100, "EUR", "goodwill", false, null, null);
        desk.context
                .getBean(RefundRequestService.class)
                .request(Scope.ALL, refund, new RequestSource.Operator("ann", null, true));
        return payment;
    }

    private static long proposedByAnn() {
        long refund = store.inReview().jobId();
        propose(refund);
        return refund;
    }

    private static void propose(long refund) {
        Proposal proposal = store.proposal(refund, Resolution.CONFIRM_NOTHING_MOVED, Proposal.Details.NONE);
        assertThat(store.resolutions.propose(Scope.ALL, proposal, Resolutions.DecisionMode.BULK))
                .isInstanceOf(ResolutionResult.AwaitingApproval.class);
    }

    private static long batch(String columns) {
        String name = UUID.randomUUID().toString();
        var file = new BatchUploads.FileInfo(StoreFixture.SHOP, "ann", name + ".csv", List.of("payment_id"), ",");
        var request = new BatchLine.Request(new OperationKey(name), store.payment(), 500L, "EUR", null, null, Map.of());
        BatchLine line = new BatchLine.Parsed(2, List.of(name), request);
        long id = store.engine
                .batchUploads
                .upload(file, List.of(line).iterator(), name)
                .batch()
                .id();
        store.engine.batchRunner.checkUploadedBatches();
        store.rows.execute("UPDATE batches SET " + columns + " WHERE id = " + id);
        return id;
    }

    /** A file with one refund that we do not know. Returns when its difference is counted. */
    private static long settlementFile(String refund) throws IOException {
        String csv = "provider_refund_id,amount_minor,currency,status\n" + refund + ",500,EUR,succeeded\n";
        Settlements settlements = desk.context.getBean(Settlements.class);
        long id = settlements
                .upload(
                        "stripe",
                        new ByteArrayInputStream(csv.getBytes(StandardCharsets.UTF_8)),
                        new Settlements.UploadOptions(refund + ".csv", true, null),
                        refund)
                .id();
        Waits.awaitUntil(
                () -> "the file is counted",
                () -> store.engine.openDifferences.list(50).stream().anyMatch(file -> file.id() == id));
        return id;
    }
}
