package dev.refundfence.app.support;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.app.cli.SigningInterceptor;
import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.report.ConsistencyCheck.Inconsistency;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import dev.refundfence.services.Waits;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.awaitility.core.ConditionTimeoutException;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.web.client.RestClient;

/** A test caller with payments at the ledger, and read access to our records and the ledger's. */
public final class Shop implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    final Stack stack;
    final String caller;
    private final HikariDataSource pool;
    private final JdbcClient ours;
    public final JdbcClient updates;
    private final RestClient ledger;
    private final IntakeClient client;
    private final WorkflowServiceStubs stubs;
    private final RefundClient refunds;
    public final WorkflowClient temporal;

    private Shop(String caller, Stack stack) {
        this.stack = stack;
        this.caller = caller;
        SchemaAccess access = stack.applicationSchema();
        pool = Databases.pool(new DatabaseLogin(access.url(), access.user(), access.password()), "shop", 2);
        ours = JdbcClient.create(pool);
        // The pool has auto-commit off, so updates need their own connection.
        updates = TestSql.client(new DriverManagerDataSource(access.url(), access.user(), access.password()));
        ledger = RestClient.builder()
                // A stack need not have a ledger.
                .baseUrl(stack.addresses().getOrDefault("ledger", ""))
                .requestInterceptor(
                        new SigningInterceptor(new Signer("refunds", SigningSecret.of(stack.ledgerSecret()))))
                .build();
        client = IntakeClient.of(stack, caller);
        stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(stack.temporal().address())
                .build());
        temporal = WorkflowClient.newInstance(
                stubs,
                WorkflowClientOptions.newBuilder()
                        .setNamespace(stack.temporal().namespace())
                        .build());

        refunds = new TemporalRefundClient(temporal, URI.create(stack.applicationUrl()), caller, client.secret());
    }

    public static Shop at(Stack stack, String caller) {
        return new Shop(caller, stack);
    }

    /** The caller's client over Temporal. */
    public RefundClient refunds() {
        return refunds;
    }

    /** The caller's client over HTTP. */
    public IntakeClient client() {
        return client;
    }

    /** Captures a payment at the ledger and registers it with the application. */
    public void capture(String payment, long capturedMinor, String currency) {
        capture("ledger", payment, capturedMinor, currency);
    }

    /** {@code provider}: the name under which the application knows the ledger. */
    public void capture(String provider, String payment, long capturedMinor, String currency) {
        captureAtLedger(payment, capturedMinor, currency);
        register(
                payment,
                new Payment.ProviderRef(provider, "default", "wallet-" + payment + "/" + payment),
                new Money(capturedMinor, currency));
    }

    /** Registers a payment that was captured elsewhere. */
    public void register(String payment, Payment.ProviderRef where, Money captured) {
        StoreFixture.engineOn(pool).paymentIntake.register(new Payment(new Caller(caller), payment, where, captured));
    }

    /** Captures a payment without registering it. Its id at the ledger is {@code wallet-<payment>/<payment>}. */
    public void captureAtLedger(String payment, long capturedMinor, String currency) {
        post(
                "/ledger/v1/wallets",
                "none",
                Map.of("account_id", "wallet-" + payment, "currency", currency, "balance_minor", capturedMinor));
        post(
                "/ledger/v1/debits",
                payment,
                Map.of("account_id", "wallet-" + payment, "amount_minor", capturedMinor, "currency", currency));
    }

    /** Settles the debit, after which it cannot be refunded. */
    public void settle(String payment) {
        post("/ledger/v1/settlements", "settles-" + payment, Map.of("ref_tx", payment));
    }

    private void post(String path, String key, Map<String, Object> body) {
        ledger.post()
                .uri(path)
                .header("Idempotency-Key", key)
                .contentType(MediaType.APPLICATION_JSON)
                .body(body)
                .retrieve()
                .toBodilessEntity();
    }

    /** Controls the ledger's faults for this shop's refunds. */
    public FaultyLedger ledger() {
        return new FaultyLedger(caller, ledger);
    }

    /** Kind and outcome of each claim, oldest first; null for a claim without an outcome, such as one that made no call. */
    public List<String> attempts(String operationKey) {
        return ours.sql("SELECT CONCAT(a.kind, ' ', a.outcome) FROM refund_attempts a JOIN refund_jobs j ON j.id ="
                        + " a.job_id WHERE j.caller = ? AND j.operation_key = ? ORDER BY a.attempt")
                .params(caller, operationKey)
                .query(String.class)
                .list();
    }

    /** Why each claim that was rejected its call made none, oldest first. */
    public List<String> rejectedCalls(String operationKey) {
        return ours.sql(
                        "SELECT CONCAT(a.kind, ' ', a.stop_reason) FROM refund_attempts a JOIN refund_jobs j ON j.id = a.job_id"
                                + " WHERE j.caller = ? AND j.operation_key = ? AND a.called_at IS NULL ORDER BY a.attempt")
                .params(caller, operationKey)
                .query(String.class)
                .list();
    }

    public List<String> events(String operationKey) {
        return ours.sql("SELECT e.type FROM outbox_events e JOIN refund_jobs j ON j.id = e.job_id"
                        + " WHERE j.caller = ? AND j.operation_key = ? ORDER BY e.id")
                .params(caller, operationKey)
                .query(String.class)
                .list();
    }

    public String state(String operationKey) {
        return ours.sql("SELECT state FROM refund_jobs WHERE caller = ? AND operation_key = ?")
                .params(caller, operationKey)
                .query(String.class)
                .single();
    }

    /** The state, with the reason of a review or of a failure. */
    public String stateAndReason(String operationKey) {
        return ours.sql("SELECT CONCAT_WS(' ', state, review_reason, failure_code) FROM refund_jobs"
                        + " WHERE caller = ? AND operation_key = ?")
                .params(caller, operationKey)
                .query(String.class)
                .single();
    }

    /** Waits until the refund is in this state, which it may leave again. */
    public void awaitState(String operationKey, String state) {
        await("state " + state, operationKey, () -> state(operationKey).equals(state));
    }

    /** Allows or pauses sends to the ledger. */
    public void allowSends(boolean sends) {
        allowSendsTo("ledger", sends);
    }

    public void allowSendsTo(String provider, boolean sends) {
        updates.sql("INSERT INTO provider_controls (provider, sends_paused, pause_reason, changed_by, changed_at)"
                        + " VALUES (?, ?, 'provider maintenance', 'test', UTC_TIMESTAMP(6))"
                        + " ON DUPLICATE KEY UPDATE sends_paused = ?")
                .params(provider, !sends, !sends)
                .update();
    }

    /** Moves the first send into the past; {@code ago} is an SQL interval. */
    public void backdateFirstSend(String operationKey, String ago) {
        updates.sql("UPDATE refund_jobs SET first_sent_at = first_sent_at - INTERVAL " + ago
                        + " WHERE caller = ? AND operation_key = ?")
                .params(caller, operationKey)
                .update();
    }

    /** The same for every send of the refund, so that none can still arrive. */
    public void backdateSends(String operationKey, String ago) {
        updates.sql(
                        "UPDATE refund_attempts a JOIN refund_jobs j ON j.id = a.job_id SET a.called_at = a.called_at - INTERVAL "
                                + ago + " WHERE j.caller = ? AND j.operation_key = ? AND a.kind = 'send'")
                .params(caller, operationKey)
                .update();
        // Last. A write between the two would else see an expired limit beside a send in flight, and wait an hour.
        backdateFirstSend(operationKey, ago);
    }

    /** The refund's booked amount and its payment's reserved amount, in minor units: {@code 1500, reserved 0}. */
    public String booked(String operationKey) {
        return ours.sql("SELECT CONCAT(COALESCE((SELECT SUM(r.amount_minor) FROM outflows r WHERE r.job_id = j.id"
                        + " AND r.booked_at IS NOT NULL AND r.state = 'confirmed'), 0), ', reserved ',"
                        + " p.reserved_minor) FROM refund_jobs j JOIN payments p ON p.caller = j.caller"
                        + " AND p.payment_id = j.payment_id WHERE j.caller = ? AND j.operation_key = ?")
                .params(caller, operationKey)
                .query(String.class)
                .single();
    }

    /** The inconsistencies in our records. */
    public List<Inconsistency> differences() {
        return new ConsistencyCheck(Engine.transactions(pool, Policy.DEFAULT)).findInconsistencies();
    }

    /** The refund's observations in the order of storing, each as {@code event succeeded}. */
    public List<String> evidence(String operationKey) {
        return ours.sql("SELECT CONCAT(o.kind, ' ', o.outcome) FROM provider_observations o JOIN refund_jobs j ON j.id"
                        + " = o.job_id WHERE j.caller = ? AND j.operation_key = ? ORDER BY o.id")
                .params(caller, operationKey)
                .query(String.class)
                .list();
    }

    public long storedRefunds(String keyPrefix) {
        return ours.sql("SELECT COUNT(*) FROM refund_jobs WHERE caller = ? AND operation_key LIKE ?")
                .params(caller, keyPrefix + "%")
                .query(Long.class)
                .single();
    }

    /** The number of this caller's refunds in this state. */
    public long count(String state) {
        return ours.sql("SELECT COUNT(*) FROM refund_jobs WHERE caller = ? AND state = ?")
                .params(caller, state)
                .query(Long.class)
                .single();
    }

    /** What each refund of this payment's debit moved at the ledger. */
    public List<Long> movedAtLedger(String payment) {
        Page page = ledger.get()
                .uri("/ledger/v1/debits/{debit}/refunds", payment)
                .retrieve()
                .body(Page.class);
        return page.items().stream().map(Item::refunded_minor).toList();
    }

    /** Waits until no refund of any caller is ready or running. A failure lists the open refunds, and what each waits for. */
    public void awaitIdle() {
        try {
            awaitZero("open refunds", this::open);
        } catch (ConditionTimeoutException stall) {
            throw new AssertionError("still open:\n" + String.join("\n", firstOpenRefunds()), stall);
        }
    }

    /** Waits until no refund of any caller is running or due. Other classes' refunds may stay held or pending, whatever ran before. */
    public void awaitNoDueWork() {
        awaitZero(
                "refunds that are running or due",
                () -> rows(
                        "refund_jobs WHERE state = 'running' OR (state = 'ready' AND (lane = 'admitted' OR due_at <= UTC_TIMESTAMP(6)))"));
    }

    /** Each as {@code r-1, ready, provider, due in 240 s, reconcile: pending at the provider: pending}. */
    private List<String> firstOpenRefunds() {
        return ours.sql("""
                        SELECT CONCAT_WS(', ', operation_key, state, waits_for,
                            CONCAT('due in ', TIMESTAMPDIFF(SECOND, UTC_TIMESTAMP(6), due_at), ' s'),
                            (SELECT reason FROM refund_transitions t WHERE t.job_id = j.id ORDER BY t.id DESC LIMIT 1))
                        FROM refund_jobs j WHERE state IN ('ready', 'running') ORDER BY id LIMIT 20
                        """).query(String.class).list();
    }

    /** Waits until the count is zero. Fails only if it stops falling, so that a slow machine does not fail the test. */
    public void awaitZero(String what, LongSupplier count) {
        Waits.awaitZero(what, POLL_INTERVAL, count);
    }

    public long unread() {
        return rows("unread_evidence");
    }

    public long waitingEvents() {
        return rows("outbox_events WHERE next_try_at IS NOT NULL");
    }

    private long open() {
        return rows("refund_jobs WHERE state IN ('ready', 'running')");
    }

    private long rows(String from) {
        return ours.sql("SELECT COUNT(*) FROM " + from).query(Long.class).single();
    }

    /** Takeovers and calls with an unknown result, each as {@code shop/r-1 attempt 2 send unknown, taken_over}. */
    public List<String> irregularAttempts() {
        return ours.sql("SELECT CONCAT(j.caller, '/', j.operation_key, ' attempt ', a.attempt, ' ', a.kind, ' ',"
                        + " COALESCE(a.outcome, 'nothing'), ', ', a.ended_as) FROM refund_attempts a"
                        + " JOIN refund_jobs j ON j.id = a.job_id WHERE a.ended_as = 'taken_over' OR a.outcome = 'unknown'"
                        + " OR (a.called_at IS NOT NULL AND a.outcome IS NULL)")
                .query(String.class)
                .list();
    }

    /** The number of refunds per state, as {@code failed 2, succeeded 1}. */
    public String states() {
        return String.join(
                ", ",
                ours.sql("SELECT CONCAT(state, ' ', COUNT(*)) FROM refund_jobs GROUP BY state ORDER BY state")
                        .query(String.class)
                        .list());
    }

    public long takeovers() {
        return ours.sql("SELECT COUNT(*) FROM refund_transitions WHERE cause = 'taken_over'")
                .query(Long.class)
                .single();
    }

    /** The number of responses that were stored after their claim had ended. */
    public long lateResponses() {
        return ours.sql("SELECT COUNT(*) FROM refund_attempts a JOIN provider_observations o ON o.job_id = a.job_id"
                        + " AND o.attempt = a.attempt AND o.received_at > a.ended_at")
                .query(Long.class)
                .single();
    }

    /** Waits until a success webhook that is only a hint for this refund is stored. */
    public void awaitEvent(String operationKey) {
        await("an event", operationKey, () -> successWebhooks(operationKey) > 0);
    }

    /** Waits for an attempt with this kind and result, such as {@code send unknown}. */
    public void awaitAttempt(String operationKey, String attempt) {
        await(attempt, operationKey, () -> attempts(operationKey).contains(attempt));
    }

    /** Waits up to a minute for the condition; {@code what} names it in the failure message. */
    public void await(String what, String operationKey, BooleanSupplier condition) {
        Waits.awaitUntil(
                () -> "%s of %s, which is %s by %s"
                        .formatted(what, operationKey, stateAndReason(operationKey), attempts(operationKey)),
                condition);
    }

    private long successWebhooks(String operationKey) {
        return ours.sql("SELECT COUNT(*) FROM provider_observations o JOIN refund_jobs j ON j.id = o.job_id"
                        + " WHERE j.caller = ? AND j.operation_key = ? AND o.kind = 'event' AND o.outcome = 'succeeded'"
                        + " AND NOT o.is_proof")
                .params(caller, operationKey)
                .query(Long.class)
                .single();
    }

    /** Counts only unmatched observations, because webhooks for the shop's own refunds may arrive at any time. */
    public long observationsOfNoRefund() {
        return ours.sql("SELECT COUNT(*) FROM provider_observations WHERE job_id IS NULL")
                .query(Long.class)
                .single();
    }

    /** Sends the application a webhook with a forged signature; returns the response's status and code. */
    public String webhook(String provider, String body) {
        return Http.send(HttpRequest.newBuilder(URI.create(client.url() + "/webhooks/" + provider))
                        .header("webhook-id", "forged-1")
                        .header("webhook-timestamp", Long.toString(Instant.now().getEpochSecond()))
                        .header("webhook-signature", "v1,Zm9yZ2Vk")
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body)))
                .brief();
    }

    record Page(List<Item> items) {}

    record Item(long refunded_minor) {}

    /** Replaces the shop's database connections after a fault. The pool does not check a connection that was used in the last 500 ms. */
    public void reconnect() {
        pool.getHikariPoolMXBean().softEvictConnections();
    }

    @Override
    public void close() {
        stubs.shutdown();
        pool.close();
    }
}
