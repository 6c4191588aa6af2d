package dev.refundfence.app.deployment;

import static dev.refundfence.app.deployment.UpgradeScene.NEW;
import static dev.refundfence.app.deployment.UpgradeScene.OLD;
import static dev.refundfence.app.deployment.UpgradeScene.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.app.deployment.UpgradeScene.Proposal;
import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.intake.IntakeClient.Response;
import dev.refundfence.app.support.Guide;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoAnswerException;
import dev.refundfence.client.OutcomePage;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeProvider.Fault;
import dev.refundfence.services.Instance;
import dev.refundfence.services.Waits;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Follows docs/how-to/upgrade.md with the real version 0.1.0. That version fills the database through its own interfaces, and is killed
 * during a send. Money is counted at the fakes of Stripe and Adyen.
 */
@Tag("service")
@Tag("long")
@Tag("guides")
class UpgradeIT {

    /** The key, its state at the upgrade, and its end with the cents that its provider has paid. A key with a capital had another workflow id. */
    private static final String REFUNDS = """
            paid               | succeeded                   | succeeded [1500]
            Paid-by-Temporal   | succeeded                   | succeeded [1500]
            adyen-paid         | succeeded                   | succeeded [1500]
            erased             | succeeded                   | succeeded [1500]
            returns-later      | succeeded                   | returned []
            returned           | returned                    | returned []
            declined           | failed                      | failed []
            operators-declined | failed                      | failed []
            accepted-case      | failed                      | failed [500, 500]
            too-much           | failed                      | failed []
            refused-in-dispute | failed                      | failed []
            cancelled          | cancelled                   | cancelled []
            adyen-paused       | queued                      | succeeded [1500]
            adyen-approved     | queued                      | succeeded [6000]
            Awaits-Approval    | held_approval               | succeeded [6000]
            cancelled-later    | held_approval               | cancelled []
            Disputed           | held_disputed               | succeeded [1500]
            pending            | pending                     | succeeded [1500]
            adyen-Pending      | pending                     | succeeded [1500]
            reply-lost         | unanswered                  | succeeded [1500]
            request-lost       | unanswered                  | succeeded [1500]
            In-Flight          | unanswered                  | succeeded [1500]
            proposed           | review_refusal_unclear      | succeeded [1500]
            Captured-Less      | review_captured_less        | failed []
            in-dashboard       | review_refunded_outside     | failed [1500]
            adyen-low-balance  | review_insufficient_balance | succeeded [1500]
            finished-amount    | succeeded                   | succeeded [1500]
            finished-all       | succeeded                   | succeeded [1500]
            finished-erased    | succeeded                   | succeeded [1500]
            finished-declined  | failed                      | failed []
            half-1             | succeeded                   | succeeded [1500]
            half-2             | succeeded                   | succeeded [1500]
            half-3             | succeeded                   | succeeded [1500]
            half-4             | succeeded                   | succeeded [1500]
            half-5             | succeeded                   | succeeded [1500]
            half-6             | succeeded                   | succeeded [1500]
            adyen-half-7       | queued                      | succeeded [1500]
            adyen-half-8       | queued                      | succeeded [1500]
            half-9             | none                        | succeeded [1500]
            half-10            | none                        | succeeded [1500]
            half-11            | none                        | succeeded [1500]
            half-12            | none                        | succeeded [1500]
            unstarted-1        | none                        | succeeded [1500]
            unstarted-2        | none                        | succeeded [1500]
            """;

    private static final String STATES = """
            SELECT operation_key, CASE
                WHEN closed_at IS NOT NULL THEN state
                WHEN waits_for LIKE 'held%' OR waits_for LIKE 'review%' THEN waits_for
                WHEN first_sent_at IS NULL THEN 'queued'
                WHEN provider_refund_id IS NULL THEN 'unanswered'
                ELSE 'pending' END
            FROM refund_jobs""";

    private static final String DECLINED = "\"code\":\"amount_too_small\"";
    private static final String TRY_SETTINGS = "exit status";

    private final Map<String, String> atUpgrade = column(1);
    private final Map<String, String> atEnd = column(2);

    /** Stripe's gateway fails every further request about these payments. */
    private final Set<String> cutOff = ConcurrentHashMap.newKeySet();

    @AutoClose
    private UpgradeScene scene;

    @AutoClose
    private FirstRelease.Client oldClient;

    private List<String> finishedFile;
    private String finishedBatch;
    private String halfRunBatch;
    private String unstartedBatch;

    @Test
    void each_refund_of_the_first_release_ends_rightly_and_each_old_key_answers_as_before() throws Exception {
        Instance old = startOldVersion();
        closeSomeRefunds();
        holdSomeRefunds();
        runBatches();
        loseSomeCalls();
        var waitingCaller = new FutureTask<>(() -> oldClient.await("Awaits-Approval"));
        Thread.ofPlatform().daemon().start(waitingCaller);
        Proposal approval = scene.proposalOn("/refunds/shop/Awaits-Approval");
        Proposal resend = scene.proposalOn("/refunds/shop/proposed");
        String oldStart = scene.awaitStartBody(unstartedBatch);
        DeskClient oldSession = logIn();
        JsonNode refunds =
                succeeded(scene.shop.get("/v1/refunds?limit=500")).body().required("items");
        Map<String, String> answers = repeatRequests(refunds);
        Map<String, JsonNode> closed = readClosedRefunds();
        String refundsPage = "/v1/refunds?limit=5&cursor="
                + scene.shop.get("/v1/refunds?limit=5").text("next_cursor");
        List<String> listedRefunds = values(scene.shop.get(refundsPage), "operation_key");

        correctSettings();
        assertThat(scene.asMigrationUser().runRefused(Guide.block("upgrade", "jar migrate")))
                .contains("nothing was changed: stop all instances");
        killDuringSend(old);
        assertThat(states(atUpgrade.keySet())).isEqualTo(atUpgrade);
        Map<String, String> undelivered = query("SELECT event_id, payload FROM outbox_events");
        migrateAndStart();

        assertThat(repeatRequests(refunds)).isEqualTo(answers);
        assertThat(readClosedRefunds()).containsAllEntriesOf(closed);
        assertThat(values(scene.shop.get(refundsPage), "operation_key"))
                .hasSize(5)
                .isEqualTo(listedRefunds);
        assertThat(oldSession.open("/desk").select("input[name=password]")).hasSize(1);
        openEveryPage();

        succeeded(scene.approve(approval));
        succeeded(scene.approve(resend));
        goOnWithTheOtherRefunds(oldStart);
        awaitEnds();
        assertThat(waitingCaller.get(2, TimeUnit.MINUTES)).containsIgnoringCase("state=succeeded");
        assertNoRunStaysOpen();
        assertThatUnpaidOperatorRequestsAreInTheInbox();
        assertThatTheShopHearsOfAll(undelivered);
        // These two were refused by their provider, and have since been sent again under a new provider key.
        Map<String, String> unchanged = new TreeMap<>(answers);
        unchanged.keySet().removeAll(Set.of("proposed", "adyen-low-balance"));
        assertThat(repeatRequests(refunds)).containsAllEntriesOf(unchanged);
        assertThatOldKeysAreTaken(refunds);
        assertThat(scene.run(Guide.block("upgrade", "jar verify"))).contains("our records are consistent");
        assertThat(ends()).isEqualTo(atEnd);
        System.out.println(atEnd.size() + " refunds have ended rightly, " + answers.size()
                + " old keys answer as before, and " + undelivered.size() + " old events have arrived");
    }

    // Version 0.1.0

    private Instance startOldVersion() throws IOException, InterruptedException, ReflectiveOperationException {
        scene = new UpgradeScene(FirstRelease.jar());
        assumeFalse(scene.stack.temporal().isEmbedded(), "the embedded Temporal server cannot list runs");
        // A batch must stay paused for its daily limit, which begins anew at midnight.
        Waits.await()
                .atMost(Duration.ofMinutes(16))
                .until(() -> LocalTime.now(ZoneOffset.UTC).isBefore(LocalTime.of(23, 45)));
        scene.settings.putAll(Map.of(
                "REFUNDS_APPROVAL_ABOVE_EUR", "5000",
                "REFUNDS_APPROVAL_ABOVE_GBP", "5000",
                "REFUNDS_CALLERS_SHOP_LIMITS_EUR", "1000000",
                "REFUNDS_CALLERS_SHOP_LIMITS_GBP", "12000",
                // 0.1.0 takes the first as milliseconds, and ignores the misspelt second.
                "REFUNDS_SWEEP_EVERY", "1000",
                "REFUNDS_ADMISSION_TIMEOT", "5s"));
        scene.asMigrationUser().run("java -jar " + OLD + " migrate");
        oldClient = scene.oldTemporalClient();
        return scene.serve(OLD);
    }

    private void closeSomeRefunds() throws ReflectiveOperationException {
        List.of("paid", "adyen-paid", "erased", "returns-later", "returned").forEach(this::payAndRequest);
        scene.payment("Paid-by-Temporal");
        assertThat(oldClient.request("Paid-by-Temporal", 1_500)).startsWith("Accepted");
        for (String key : List.of("declined", "accepted-case")) {
            scene.stripe.refuseNext(scene.payment(key), DECLINED);
            succeeded(scene.request(key, 1_500));
        }
        scene.stripe.refuseNext(scene.payment("operators-declined"), DECLINED);
        asOperator("/refunds", """
                {"dry_run":false,"caller":"shop","operation_key":"operators-declined","payment_id":"operators-declined",
                 "amount_minor":1500,"currency":"EUR","reason":"a missing part"}""");
        succeeded(scene.approve(scene.proposalOn("/refunds/shop/operators-declined")));
        scene.payment("too-much");
        assertThat(scene.request("too-much", 20_000).brief()).isEqualTo("422 exceeds_refundable");
        scene.payment("refused-in-dispute");
        succeeded(scene.shop.post("/v1/payments/refused-in-dispute/dispute", null, "{\"disputed\":true}"));
        assertThat(scene.request("refused-in-dispute", 1_500).brief()).isEqualTo("422 payment_disputed");
        Waits.await().until(() -> states(Set.of("returned")).containsValue("succeeded"));
        scene.stripe.failAllRefunds(scene.idAtProvider("returned"));
        awaitAsAtUpgrade(
                "paid",
                "Paid-by-Temporal",
                "adyen-paid",
                "erased",
                "accepted-case",
                "returns-later",
                "returned",
                "declined",
                "operators-declined");
        asOperator("/payments/shop/erased/erase", "{\"reason\":\"the customer has asked\"}");
        acceptTwoDashboardRefunds();
    }

    /** Each may have paid the same debt as a bank transfer. That is two cases in 0.1.0, and one now. */
    private void acceptTwoDashboardRefunds() {
        String payment = "/payments/shop/accepted-case";
        scene.decide("/refunds/shop/accepted-case", "paid_another_way", "");
        scene.stripe.refundInDashboard(scene.idAtProvider("accepted-case"), 500);
        scene.stripe.refundInDashboard(scene.idAtProvider("accepted-case"), 500);
        Waits.await().untilAsserted(() -> {
            scene.deliverWebhooks();
            assertThat(scene.operators.get(payment).body().path("cases").findValuesAsString("reason"))
                    .containsExactly("paid_twice", "paid_twice");
        });
        for (JsonNode open : scene.operators.get(payment).body().required("cases")) {
            scene.decide(payment, "accept_difference", ",\"case_id\":" + open.required("id"));
        }
    }

    private void holdSomeRefunds() throws ReflectiveOperationException {
        scene.pauseSends("stripe", true);
        List.of("cancelled", "Disputed", "in-dashboard").forEach(this::payAndRequest);
        succeeded(scene.shop.post("/v1/refunds/cancelled/cancel", null, ""));
        scene.stripe.dispute(scene.idAtProvider("Disputed"), "needs_response");
        scene.stripe.refundInDashboard(scene.idAtProvider("in-dashboard"), 1_500);
        scene.pauseSends("stripe", false);
        for (String key : List.of("Awaits-Approval", "cancelled-later")) {
            scene.payment(key);
            assertThat(oldClient.request(key, 6_000)).startsWith("Accepted");
        }
        scene.stripe.setInitialStatus(scene.payment("pending"), "pending");
        scene.stripe.refuseNext(scene.payment("proposed"), "\"code\":\"a_new_code\"");
        scene.payment("Captured-Less", 12_000);
        scene.adyen.simulateLowBalance(scene.payment("adyen-low-balance"));
        List.of("pending", "proposed", "Captured-Less", "adyen-low-balance")
                .forEach(key -> succeeded(scene.request(key, 1_500)));
        awaitAsAtUpgrade("Disputed", "in-dashboard", "pending", "proposed", "Captured-Less", "adyen-low-balance");
        succeeded(scene.operators.propose("shop", "proposed", "send_again", ""));

        // From here on, no webhook arrives until the upgrade is over.
        payAndRequest("adyen-Pending");
        Waits.await().until(() -> states(Set.of("adyen-Pending")).containsValue("pending"));
        scene.pauseSends("adyen", true);
        payAndRequest("adyen-paused");
        scene.payment("adyen-approved");
        succeeded(scene.request("adyen-approved", 6_000));
        succeeded(scene.approve(scene.proposalOn("/refunds/shop/adyen-approved")));
    }

    private void runBatches() {
        finishedFile = List.of(
                scene.line("finished-amount", "15.00", "EUR"),
                scene.line("finished-all", "all", "EUR"),
                scene.line("finished-erased", "all", "EUR"),
                scene.line("finished-declined", "15.00", "EUR"));
        scene.stripe.refuseNext(scene.idAtProvider("finished-declined"), DECLINED);
        finishedBatch = scene.uploadAsOperator(finishedFile);
        halfRunBatch = scene.upload(IntStream.rangeClosed(1, 12)
                .mapToObj(line -> scene.line(
                        (line == 7 || line == 8 ? "adyen-half-" : "half-") + line,
                        line % 2 == 0 ? "all" : "15.00",
                        "GBP"))
                .toList());
        unstartedBatch = scene.upload(
                List.of(scene.line("unstarted-1", "all", "EUR"), scene.line("unstarted-2", "15.00", "EUR")));
        succeeded(scene.operators.post(
                scene.stack.operators().second(),
                "/batches/" + finishedBatch + "/start",
                scene.awaitStartBody(finishedBatch)));
        succeeded(startBatch(halfRunBatch, scene.awaitStartBody(halfRunBatch)));
        assertThat(scene.awaitBatch(halfRunBatch, "paused").text("pause")).isEqualTo("daily_limit");
        scene.awaitBatch(finishedBatch, "finished");
        asOperator("/payments/shop/finished-erased/erase", "{\"reason\":\"the customer has asked\"}");
    }

    private void loseSomeCalls() {
        Set<String> troubled =
                Set.of(scene.payment("reply-lost"), scene.payment("request-lost"), scene.payment("In-Flight"));
        scene.stripe.beforeRefunding(payment -> {
            if (troubled.contains(payment)) {
                cutOff.add(payment);
            }
        });
        scene.stripe.failAtGateway(request -> cutOff.stream().anyMatch(request.toString()::contains));
        scene.stripe.injectFaults(scene.idAtProvider("reply-lost"), Fault.REPLY_IS_LOST);
        scene.stripe.injectFaults(scene.idAtProvider("request-lost"), Fault.REQUEST_IS_LOST);
        succeeded(scene.request("reply-lost", 1_500));
        succeeded(scene.request("request-lost", 1_500));
        Set<String> allButOne = new HashSet<>(atUpgrade.keySet());
        allButOne.remove("In-Flight");
        Waits.await().untilAsserted(() -> assertThat(atUpgrade).containsAllEntriesOf(states(allButOne)));
    }

    /** Stripe pays, and the instance dies before the reply. So that refund's run has never waited, and never shown a state. */
    private void killDuringSend(Instance old) throws ReflectiveOperationException {
        scene.stripe.observeRequestsAndReplies((request, reply) -> {
            if (request.body().contains(scene.idAtProvider("In-Flight"))) {
                old.kill();
            }
        });
        assertThat(oldClient.request("In-Flight", 1_500)).startsWith("Accepted");
        Waits.await().until(() -> old.process().isEmpty());
    }

    // The guide

    private void correctSettings() throws IOException, InterruptedException {
        String trial = Guide.block("upgrade", TRY_SETTINGS);
        assertThat(scene.run(trial)).contains("exit status 2", "refunds.sweep-every", "REFUNDS_ADMISSIONTIMEOUT");
        scene.settings.put("REFUNDS_SWEEP_EVERY", "1s");
        scene.settings.put("REFUNDS_ADMISSION_TIMEOUT", scene.settings.remove("REFUNDS_ADMISSION_TIMEOT"));
        assertThat(scene.run(trial)).contains("exit status 3", "Run the command migrate");
    }

    private void migrateAndStart() throws IOException, InterruptedException {
        Waits.await()
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> query(
                                "SELECT instance, at FROM heartbeats WHERE at > UTC_TIMESTAMP() - INTERVAL 30 SECOND")
                        .isEmpty());
        scene.asMigrationUser().run(Guide.block("upgrade", "jar migrate"));
        assertThat(scene.run(Guide.block("upgrade", "jar verify")))
                .contains("our records are consistent", "open cases: 0");

        scene.stripe.beforeRefunding(payment -> {});
        cutOff.clear();
        // Room for the rest of the half-run batch, which may use nine tenths of the limit.
        scene.settings.put("REFUNDS_CALLERS_SHOP_LIMITS_GBP", "20000");
        Instance upgraded = scene.serve(NEW);
        int managementPort = URI.create(upgraded.managementUrl()).getPort();
        scene.run(Guide.block("upgrade", "readiness").replace("8081", "" + managementPort));
        assertThat(scene.run(Guide.block("upgrade", TRY_SETTINGS).replace(NEW, OLD)))
                .contains("exit status 3", "the schema is not the one that this version knows");
    }

    // The new version

    private void openEveryPage() {
        DeskClient desk = logIn();
        for (String key : query(STATES).keySet()) {
            succeeded(scene.shop.get("/v1/refunds/" + key + "/history"));
            assertThat(desk.open("/desk/refund?caller=shop&key=" + key).text()).contains(key);
        }
        for (String batch : List.of(finishedBatch, halfRunBatch, unstartedBatch)) {
            assertThat(desk.open("/desk/batch?id=" + batch).text()).contains("shop");
        }
        assertThat(desk.open("/desk").text()).contains("Captured-Less");
    }

    private void goOnWithTheOtherRefunds(String oldStart) {
        scene.forgetDeliveredWebhooks();
        scene.pauseSends("adyen", false);
        scene.stripe.failAllRefunds(scene.idAtProvider("returns-later"));
        scene.stripe.setStatusOfAllRefunds(scene.idAtProvider("pending"), "succeeded");
        scene.stripe.dispute(scene.idAtProvider("Disputed"), "won");
        scene.adyen.topUp(scene.idAtProvider("adyen-low-balance"));
        asOperator("/low-balances/adyen/topped-up", "{\"reason\":\"a transfer\"}");
        scene.decide("/refunds/shop/Captured-Less", "confirm_nothing_moved", "");
        String suspect = "/refunds/shop/in-dashboard";
        scene.decide(
                suspect,
                "already_paid",
                ",\"outflow\":" + scene.operators.get(suspect).body().requiredAt("/suspects/0/id"));
        // The dispatcher may replace the run during the call.
        Waits.await().ignoreExceptionsInstanceOf(NoAnswerException.class).until(() -> {
            newClient().cancel("cancelled-later");
            return true;
        });
        String newStart = scene.awaitStartBody(unstartedBatch);
        assertThat(startBatch(unstartedBatch, oldStart).status()).isEqualTo(409);
        succeeded(startBatch(unstartedBatch, newStart));
    }

    private void awaitEnds() {
        Waits.await()
                .pollInterval(Duration.ofSeconds(1))
                .atMost(Duration.ofMinutes(4))
                .untilAsserted(() -> {
                    scene.deliverWebhooks();
                    assertThat(ends()).isEqualTo(atEnd);
                });
        scene.awaitBatch(halfRunBatch, "finished");
        scene.awaitBatch(unstartedBatch, "finished");
    }

    private void assertNoRunStaysOpen() {
        Waits.await()
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(scene.temporal
                                .listExecutions("WorkflowType='RefundWorkflow' AND ExecutionStatus='Running'")
                                .map(run -> run.getExecution().getWorkflowId()))
                        .isEmpty());
    }

    /** A single refund is an item, and a batch is one item for all its lines. */
    private void assertThatUnpaidOperatorRequestsAreInTheInbox() {
        assertThat(query("SELECT operation_key, state FROM refund_jobs WHERE waits_for = 'unpaid'"))
                .containsOnlyKeys("operators-declined");
        Waits.await()
                .untilAsserted(
                        () -> assertThat(query("SELECT id, unhandled_lines FROM batches WHERE unhandled_lines > 0"))
                                .isEqualTo(Map.of(finishedBatch, "1")));
    }

    private void assertThatTheShopHearsOfAll(Map<String, String> oldEvents) {
        scene.isReceiverUp = true;
        Waits.await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            // The next tries are minutes away. By id, because an UPDATE through the index of due times can deadlock
            // with the relay.
            query("SELECT id, type FROM outbox_events WHERE next_try_at > UTC_TIMESTAMP(6)")
                    .keySet()
                    .forEach(id -> scene.sql
                            .sql(
                                    "UPDATE outbox_events SET next_try_at = UTC_TIMESTAMP(6) WHERE id = ? AND next_try_at IS NOT NULL")
                            .param(id)
                            .update());
            assertThat(scene.receivedEvents.keySet()).containsAll(oldEvents.keySet());
        });
        JsonMapper json = JsonMapper.shared();
        oldEvents.forEach((id, payload) -> assertThat(
                        json.readTree(scene.receivedEvents.get(id)).required("data"))
                .isEqualTo(json.readTree(payload)));
        OutcomePage feed = newClient().outcomes(newClient().outcomes(null).nextCursor());
        assertThat(feed.refunds())
                .extracting(refund -> refund.request().key())
                .contains("paid", "declined", "cancelled");
    }

    private void assertThatOldKeysAreTaken(JsonNode refunds) throws ReflectiveOperationException {
        for (JsonNode refund : refunds) {
            assertThat(repeat(refund, 1).brief()).as("%s", refund).isEqualTo("422 operation_key_conflict");
        }
        assertThat(newClient().request(new NewRefund("Paid-by-Temporal", "Paid-by-Temporal", new Money(1_500, "EUR"))))
                .isInstanceOf(Acceptance.AlreadyAccepted.class);
        assertThat(oldClient.request("paid", 1_500)).startsWith("AlreadyAccepted");
        assertThatThrownBy(() -> oldClient.request("Paid-by-Temporal", 1_500))
                .hasStackTraceContaining("NoAnswerException")
                .hasStackTraceContaining("workflow_id_invalid");

        String sortedAnew = scene.upload(finishedFile.reversed());
        scene.awaitBatch(sortedAnew, "checked");
        assertThat(scene.shop.get("/v1/batches/" + sortedAnew + "/lines").body().required("items"))
                .extracting(line -> line.path("verdict").asString() + " "
                        + line.path("code").asString(""))
                .containsExactly("refused key_ended_unpaid", "known ", "known ", "known ");
    }

    // Either version

    private void payAndRequest(String key) {
        scene.payment(key);
        succeeded(scene.request(key, 1_500));
    }

    private void asOperator(String path, String body) {
        succeeded(scene.operators.post(scene.stack.operators().first(), path, body));
    }

    private Response startBatch(String id, String body) {
        return scene.shop.post("/v1/batches/" + id + "/start", null, body);
    }

    private DeskClient logIn() {
        var login = scene.stack.operators().first();
        return DeskClient.logIn(scene.stack.applicationUrl(), login.name(), login.secret());
    }

    private RefundClient newClient() {
        return new TemporalRefundClient(scene.temporal, scene.shop.caller(), scene.shop.secret());
    }

    /** By key, the parts of the answer to a repeated request that do not depend on the refund's progress. */
    private Map<String, String> repeatRequests(JsonNode refunds) {
        Map<String, String> answers = new TreeMap<>();
        for (JsonNode refund : refunds) {
            Response answer = repeat(refund, 0);
            List<String> parts = new ArrayList<>(List.of("" + answer.status()));
            List.of("code", "replayed", "amount_minor", "provider_key", "created_at", "reason", "metadata", "batch_id")
                    .forEach(field -> parts.add("" + answer.body().path(field)));
            answers.put(refund.required("operation_key").asString(), String.join(" ", parts));
        }
        return answers;
    }

    private Response repeat(JsonNode refund, long moreMinor) {
        return scene.shop.post(
                "/v1/refunds",
                refund.required("operation_key").asString(),
                IntakeClient.refundBody(
                        refund.required("payment_id").asString(),
                        refund.required("amount_minor").asLong() + moreMinor,
                        refund.required("currency").asString()));
    }

    private Map<String, JsonNode> readClosedRefunds() {
        Map<String, JsonNode> documents = new TreeMap<>();
        for (String key : query("SELECT operation_key, state FROM refund_jobs WHERE closed_at IS NOT NULL")
                .keySet()) {
            var document =
                    (ObjectNode) succeeded(scene.shop.get("/v1/refunds/" + key)).body();
            documents.put(key, document.without("workflow_id"));
        }
        return documents;
    }

    private static List<String> values(Response page, String field) {
        return succeeded(page).body().required("items").findValuesAsString(field);
    }

    private void awaitAsAtUpgrade(String... keys) {
        Waits.await().untilAsserted(() -> {
            scene.deliverWebhooks();
            assertThat(atUpgrade).containsAllEntriesOf(states(Set.of(keys)));
        });
    }

    private Map<String, String> states(Set<String> keys) {
        Map<String, String> stored = query(STATES);
        Map<String, String> states = new TreeMap<>();
        keys.forEach(key -> states.put(key, stored.getOrDefault(key, "none")));
        return states;
    }

    /** Of every stored refund. */
    private Map<String, String> ends() {
        Map<String, String> ends = query(STATES);
        ends.replaceAll(
                (key, state) -> state + " " + scene.providerOf(key).paidOrPendingAmounts(scene.idAtProvider(key)));
        return ends;
    }

    /** The second column by the first. */
    private Map<String, String> query(String sql) {
        Map<String, String> rows = new TreeMap<>();
        scene.sql.sql(sql).query(row -> {
            rows.put(row.getString(1), row.getString(2));
        });
        return rows;
    }

    private static Map<String, String> column(int number) {
        Map<String, String> cells = new TreeMap<>();
        REFUNDS.lines().map(row -> row.split(" *\\| ", -1)).forEach(row -> cells.put(row[0], row[number]));
        return cells;
    }
}
