package dev.refundfence.simulator;

import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.refundfence.core.Caller;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl;
import dev.refundfence.engine.evidence.WebhookInbox;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.engine.intake.RegistrationResult;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.refund.Schedule;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.report.MovementEntry;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.engine.types.UnpaidItem;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.engine.worker.ClosingSteps;
import dev.refundfence.engine.worker.FencedCalls;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.refund.WriteResult;
import dev.refundfence.simulator.Desk.Case;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Request;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The product as callers, providers and Temporal reach it. This class, {@link Desk}, {@link BatchDesk} and {@link Stage} are the only ones
 * that know the store. They translate and wire as the application does, and check nothing.
 */
class Product {

    static final String PROVIDER = "provider";
    static final String CURRENCY = "EUR";
    static final Caller SHOP = new Caller("shop");

    // Every currency has the same limits in minor units.
    private static final Policy POLICY = Policy.DEFAULT
            .withApprovalAbove(inEachCurrency(Truth.THRESHOLD))
            .withDailyLimits(Map.of(SHOP.value(), inEachCurrency(Truth.DAILY_LIMIT)))
            .withAloneLimits(Map.of(CURRENCY, Truth.ALONE_LIMIT), inEachCurrency(Truth.THRESHOLD));

    private static final Caller STRANGER = new Caller("stranger");
    private static final String PAYMENT = "payment-";
    private static final Duration LEASE = Duration.ofSeconds(60);

    private static final String EVENTS = "SELECT id, type, payload FROM outbox_events WHERE id > ? ORDER BY id";

    /** The columns are those of {@link Row}. */
    private static final String PLAN = """
            SELECT 'refund', id, payment_id, operation_key, COALESCE(lease_until, next_run_at),
                   COALESCE(review_reason, waits_for), state,
                   attempt = 0 AND (first_sent_at IS NOT NULL OR (state = 'cancelled' AND closed_at = created_at)),
                   due_at
              FROM refund_jobs j WHERE NOT rejected
            UNION ALL SELECT 'lookup', id, NULL, NULL, next_lookup_at, NULL, NULL, hint IS NOT NULL AND NOT overdue, NULL
              FROM outflows WHERE next_lookup_at IS NOT NULL
            UNION ALL SELECT 'case', c.id, c.payment_id, j.operation_key, NULL, c.reason, NULL, FALSE, NULL
              FROM cases c LEFT JOIN refund_jobs j ON j.id = c.job_id WHERE NOT c.accepted
            UNION ALL SELECT 'payment', 0, payment_id, NULL, read_due_at,
                   NULL, CASE r.overdue WHEN TRUE THEN 'overdue' WHEN FALSE THEN 'awaited' END, marked_disputed OR dispute_open, NULL
              FROM payments LEFT JOIN read_requests r USING (provider, provider_account, provider_payment_id)""";

    /** For each payment whose movements differ from its confirmed outflows, the difference. A pending refund has not moved yet. */
    private static final String UNLISTED = """
            SELECT SUM(cents) FROM (
                SELECT caller, payment_id, amount_minor AS cents FROM outflows
                WHERE caller IS NOT NULL AND state = 'confirmed' AND source <> 'uncollected' AND (kind = 'dispute' OR NOT proven <=> 'pending')
                UNION ALL SELECT caller, payment_id, -amount_minor FROM money_movements
            ) money GROUP BY caller, payment_id HAVING SUM(cents) <> 0""";

    private static final String INBOX_FACTS = """
            SELECT CONCAT_WS(' ', id, attempt, review_reason, waits_for) FROM refund_jobs
            WHERE state = 'manual_review' OR waits_for REGEXP '^(held|returned|unpaid|reopened|top_up|seller)'
            UNION ALL SELECT CONCAT('case ', id) FROM cases WHERE NOT accepted
            UNION ALL SELECT CONCAT('proposal ', id) FROM review_resolutions WHERE status = 'waiting'""";

    /** One row of {@link #PLAN}. Of a payment, {@code state} is that of its requested read.
     *
     * @param flag whether a refund needs no workflow, a lookup is for a hint, or a payment is disputed
     * @param dispatchAt when the dispatcher signals a refund's workflow; null for never
     */
    private record Row(
            String kind,
            long id,
            String payment,
            String key,
            Instant at,
            String reason,
            String state,
            boolean flag,
            Instant dispatchAt) {
        static Row of(ResultSet row) throws SQLException {
            return new Row(
                    row.getString(1),
                    row.getLong(2),
                    row.getString(3),
                    row.getString(4),
                    instant(row, 5),
                    row.getString(6),
                    row.getString(7),
                    row.getBoolean(8),
                    instant(row, 9));
        }

        private static Instant instant(ResultSet row, int column) throws SQLException {
            LocalDateTime at = row.getObject(column, LocalDateTime.class);
            return at == null ? null : at.toInstant(ZoneOffset.UTC);
        }
    }

    /** What a refund's workflow saw last, and when its timer fires. {@code timer} is null if it only waits for a signal. */
    private record Seen(RefundState state, Instant timer) {}

    /** The step with which a workflow ends its claim. */
    private record ClosingStep(Fence fence, Verdict verdict) {}

    /** A claim that was granted. */
    record Claim(Request request, ClaimResult answer) {}

    /** The simulator's side of each call to the provider. */
    interface Wire {
        void sendLeaves(String operationKey, String providerPaymentId);

        /** Whether the response to a send or a lookup arrives. It may stall the worker, or throw. */
        boolean responseArrives();

        /** What a read of the payment has seen always arrives. */
        void readReturns();
    }

    record Movement(List<String> columns) {}

    enum Acceptance {
        ACCEPTED,
        REJECTED,
        /** Rejected for good under this key. */
        TOO_LARGE,
        BALANCE_CHANGED,
        OVER_DAILY_LIMIT
    }

    /** {@code payment} is null if the caller gives no id of its own, and {@code cents} if the provider is to be asked. */
    record Registration(Integer payment, String providersId, Long cents, List<EarlierRefund> history) {}

    enum Cancellation {
        CANCELLED,
        IN_PROGRESS,
        TOO_LATE
    }

    /** An event to a caller. {@code cents} is what it says has moved. */
    record Event(String key, Heard heard, long cents) {}

    /** What the shop's payment shows: the sum of all that has left it, and what is reserved. */
    record Books(long gone, long reserved) {}

    /** A refund that is open and not in review. {@code dueAt}: when a worker may claim it; null while it is held. */
    record Open(String key, Instant dueAt, String waitsFor) {

        boolean awaitsApproval() {
            return new WaitsFor.Held(HoldReason.APPROVAL).word().equals(waitsFor);
        }
    }

    /**
     * The lookup of outflow {@code id}, or a read of {@code payment} if that is not null.
     *
     * @param followsHint whether something is in doubt until it is made
     */
    record Lookup(long id, String payment, Instant dueAt, boolean followsHint) {}

    /**
     * The work that waits.
     *
     * @param refunds the oldest first
     * @param cases the reviews and cases, without their proposals
     * @param disputed the payments that take no refund because of a dispute
     * @param states by key, the states of the accepted refunds
     */
    record Plan(
            List<Open> refunds,
            List<Lookup> lookups,
            List<Case> cases,
            Set<Integer> disputed,
            Map<String, RefundState> states) {}

    final Stage stage;
    final Truth truth;
    final Scenario scenario;
    final Api api;
    final Engine engine;
    final ProviderGateway gateway;

    /** The newest first. */
    final List<Claim> grantedClaims = new ArrayList<>();

    private final Stage.Adapter adapter;

    /** Whether the provider is being asked about a payment that is registered or previewed. */
    private boolean isRegistering;

    /** By key, what a workflow does next if its worker does not respond. */
    private final Map<String, ClosingStep> afterTimeout = new HashMap<>();

    private Map<Long, Seen> seenByWorkflows = new HashMap<>();
    private Map<Long, Seen> seenAtBackUp;
    private Plan plan;
    private long plannedAsOf = -1;
    private long eventsAsOf = -1;
    private long lastEvent;

    Product(Stage stage, Scenario scenario, Truth truth, Wire wire) {
        this.stage = stage;
        this.truth = truth;
        this.scenario = scenario;
        api = scenario.brand().api;
        adapter = stage.adapter(scenario);
        ProviderContract.HttpLimits limits = scenario.contract().httpLimits();
        // No rate limit, because the read quota waits by the real clock.
        ProviderContract contract = scenario.contract()
                .with(new ProviderContract.HttpLimits(limits.connectTimeout(), limits.readTimeout(), 1e6));
        gateway = overNetwork(adapter.gateway(), contract, wire);
        engine = Engine.builder(stage.emptyDatabase(() -> truth.now), new Providers(Map.of(PROVIDER, gateway)))
                .policy(POLICY)
                .operatorRoles(Desk.STAFF)
                .lease(Backoff.longer(LEASE, contract.longestCallTimeout().plus(FencedCalls.MAX_DELAY_AFTER_CLAIM)))
                .batchLease(Duration.ZERO)
                .nanoClock(() -> 0)
                .build();
    }

    /** Runs a step that may register payments. Its reads bypass the {@link Wire}, because the product may not keep what they show. */
    final <T> T registering(Supplier<T> step) {
        isRegistering = true;
        try {
            return step.get();
        } finally {
            isRegistering = false;
        }
    }

    // A proxy, so that a new kind of call crosses the same network. The rules see the contract's own timeouts.

    private ProviderGateway overNetwork(ProviderGateway real, ProviderContract contract, Wire wire) {
        return (ProviderGateway) Proxy.newProxyInstance(
                Product.class.getClassLoader(), new Class<?>[] {ProviderGateway.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("contract")) {
                        return contract;
                    }
                    // The simulated providers show no merchant's balance.
                    if (method.getName().equals("balance")) {
                        return null;
                    }
                    if (method.getName().equals("send")) {
                        SendRequest send = (SendRequest) arguments[0];
                        wire.sendLeaves(send.key().operationKey().value(), send.providerPaymentId());
                    }
                    Object result;
                    try {
                        result = method.invoke(real, arguments);
                    } catch (InvocationTargetException thrown) {
                        throw thrown.getCause();
                    }
                    if (!isRegistering && result instanceof ProviderGateway.PaymentResult) {
                        tick();
                        wire.readReturns();
                    }
                    if (result instanceof ProviderResult) {
                        tick();
                        return wire.responseArrives()
                                ? result
                                : new ProviderResult(new ProviderOutcome.Unknown("read_timeout"), null);
                    }
                    return result;
                });
    }

    /** Called before each change, so that the order of changes shows in their times. */
    final void tick() {
        truth.now = truth.now.plusMillis(1);
    }

    final String account() {
        return adapter.gateway().account();
    }

    /** Returns the rejection's message; null if there is none. */
    String register(Asker asker, Registration registration) {
        tick();
        boolean inKronur = truth.currencyMisstated && asker != Asker.STRANGER;
        return rejection(registering(() -> engine.registrations.register(request(asker, registration, inKronur))));
    }

    /** As {@link #register}, for the shop. */
    String correct(Registration right) {
        tick();
        return rejection(registering(() -> engine.paymentCorrections.correct(request(Asker.SHOP, right, false))));
    }

    private static String rejection(RegistrationResult answer) {
        return answer instanceof RegistrationResult.Rejected rejected ? rejected.message() : null;
    }

    private ValidPaymentRequest request(Asker asker, Registration given, boolean inKronur) {
        return new ValidPaymentRequest(
                caller(asker),
                given.payment() == null ? given.providersId() : paymentId(given.payment()),
                new ValidPaymentRequest.ProviderRef(
                        PROVIDER,
                        null,
                        given.providersId(),
                        scenario.hasSellers() ? scenario.seller(api.paymentIn(given.providersId())) : null),
                given.cents() == null ? null : money(inKronur, given.cents()),
                given.history());
    }

    /** Empty if the shop has not registered the payment. */
    Optional<Long> refundable(int payment) {
        return engine.payments.find(SHOP, paymentId(payment)).map(Payments.StoredPayment::refundableMinor);
    }

    /** {@code operator} is null if the caller asks, and {@code carried} if the request does not carry its payment. */
    Acceptance ask(Request request, String operator, Registration carried) {
        tick();
        ValidPaymentRequest payment = carried == null ? null : request(request.asker, carried, request.inKronur);
        var asked = new ValidRefundRequest(
                key(request),
                payment == null ? paymentId(request.payment()) : payment.paymentId(),
                money(request.inKronur, request.isForAll ? 0 : request.cents),
                ValidRefundRequest.Extras.NONE,
                payment,
                request.isForAll,
                seenBalance(request));
        UnpaidItem madeFrom =
                request.madeFrom == null ? null : new UnpaidItem.OfKey(new OperationKey(request.madeFrom.key));
        RequestSource source =
                operator == null ? RequestSource.HTTP : new RequestSource.Operator(operator, madeFrom, false);
        return switch (registering(() -> engine.refunds.request(asked, source))) {
            case IntakeResult.Rejected rejected ->
                switch (rejected.code()) {
                    case DAILY_LIMIT_EXCEEDED -> Acceptance.OVER_DAILY_LIMIT;
                    case EXCEEDS_REFUNDABLE -> Acceptance.TOO_LARGE;
                    case BALANCE_CHANGED -> Acceptance.BALANCE_CHANGED;
                    default -> Acceptance.REJECTED;
                };
            case IntakeResult.Conflict conflict -> throw new IllegalStateException("a key has changed its meaning");
            default -> Acceptance.ACCEPTED;
        };
    }

    /** Null if the request names none. */
    Long seenBalance(Request request) {
        return request.seenCents;
    }

    /** The amount of an accepted refund. */
    long centsOf(Request request) {
        String query = "SELECT amount_minor FROM refund_jobs WHERE operation_key = '" + request.key + "'";
        return stage.observe(query, row -> row.getLong(1)).getFirst();
    }

    Cancellation cancel(Request request) {
        tick();
        return cancellation(engine.refunds.cancel(key(request), Canceller.SHOP));
    }

    /** The workflow's step {@code cancel}. A claim must follow, because nothing else tells the workflow that its refund has closed. */
    Cancellation cancelFromWorkflow(Request request) {
        tick();
        return cancellation(engine.refunds.cancel(key(request), Canceller.WORKFLOW));
    }

    private static Cancellation cancellation(CancellationResult answer) {
        return switch (answer) {
            case CancellationResult.Cancelled cancelled -> Cancellation.CANCELLED;
            case CancellationResult.CancelledBeforeRequest tombstone -> Cancellation.CANCELLED;
            case CancellationResult.InProgress inProgress -> Cancellation.IN_PROGRESS;
            default -> Cancellation.TOO_LATE;
        };
    }

    /** The shop sets or clears its mark. */
    void markDisputed(int payment, boolean disputed) {
        tick();
        engine.disputeInbox.setDisputed(SHOP, paymentId(payment), disputed);
    }

    /** The events since the last call that end a refund, in the order of their delivery. */
    List<Event> events() {
        if (eventsAsOf == stage.transactions()) {
            return List.of();
        }
        eventsAsOf = stage.transactions();
        return stage.observe(EVENTS, this::event, lastEvent).stream()
                .filter(event -> event.heard() != null)
                .toList();
    }

    private Event event(ResultSet row) throws SQLException {
        lastEvent = row.getLong(1);
        Heard heard = switch (row.getString(2)) {
            case "refund.succeeded" -> Heard.SUCCEEDED;
            case "refund.failed" -> Heard.FAILED;
            case "refund.returned" -> Heard.RETURNED;
            case "refund.cancelled" -> Heard.CANCELLED;
            case "refund.paid_another_way" -> Heard.PAID_ANOTHER_WAY;
            default -> null;
        };
        Json refund = Json.parse(row.getString(3));
        return new Event(
                refund.string("operation_key"), heard, Objects.requireNonNullElse(refund.number("moved_minor"), 0L));
    }

    /** The ids of the external money that the shop's events have announced, and have not taken back. */
    Set<String> announcedExternalMoney() {
        Set<String> ids = new HashSet<>();
        stage.observe(
                "SELECT type, payload FROM outbox_events WHERE type LIKE 'external.%' ORDER BY id",
                row -> {
                    String id = Json.parse(row.getString(2)).string("reference");
                    return row.getString(1).equals("external.recorded") ? ids.add(id) : ids.remove(id);
                });
        return ids;
    }

    /** The batch of the refund with this key; null if there is no such refund, and zero for a single one. */
    Long batchOf(String key) {
        String query = "SELECT batch_id FROM refund_jobs WHERE operation_key = '" + key + "'";
        return stage.observe(query, row -> row.getLong(1)).stream().findFirst().orElse(null);
    }

    Books books(int payment) {
        return engine.payments
                .find(SHOP, paymentId(payment))
                .map(stored -> new Books(stored.refundedMinor() + stored.externalMinor(), stored.reservedMinor()))
                .orElse(new Books(0, 0));
    }

    /** How many transactions have written. */
    long commits() {
        return engine.transactions.commitCount();
    }

    /** Leaves out the requests that the product has not stored. */
    Map<Request, Situation> situations(List<Request> requests) {
        Map<Request, Situation> found = new LinkedHashMap<>();
        if (!requests.isEmpty()) {
            List<RefundKey> keys = requests.stream().map(Product::key).toList();
            Map<RefundKey, Situation> byKey = stage.readOnly(() -> engine.situations.findAll(Scope.ALL, keys));
            requests.forEach(request -> found.computeIfAbsent(request, _ -> byKey.get(key(request))));
        }
        return found;
    }

    /** The rows that the inbox is made of. */
    List<String> inboxFacts() {
        return stage.observe(INBOX_FACTS, row -> row.getString(1));
    }

    /** Every column of every movement. */
    List<Movement> movements() {
        return stage.observe("SELECT * FROM money_movements", row -> {
            List<String> columns = new ArrayList<>();
            for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
                columns.add(row.getString(column));
            }
            return new Movement(columns);
        });
    }

    List<Long> unlistedCents() {
        return stage.observe(UNLISTED, row -> row.getLong(1));
    }

    /** The sum of the payment's movements, as finance sees them. */
    long movedCents(int payment) {
        return engine.movements.ofPayment(SHOP, paymentId(payment)).stream()
                .mapToLong(MovementEntry::amountMinor)
                .sum();
    }

    void webhook(Api.Message message) {
        tick();
        Map<String, List<String>> headers = new HashMap<>();
        message.headers().forEach((name, value) -> headers.put(name, List.of(value)));
        WebhookMessage read = adapter.webhooks().read(headers, message.body().getBytes(UTF_8));
        if (read instanceof WebhookMessage.Unverifiable unverifiable) {
            throw new IllegalStateException(unverifiable.why());
        }
        var source = Origin.ofWebhooks(PROVIDER, account(), gateway.contract());
        engine.webhookInbox.store(new WebhookInbox.ParsedWebhook(source, read), List.of());
    }

    /** What the background work has planned, in one statement, because the simulator asks after every step. */
    Plan plan() {
        if (plannedAsOf != stage.transactions()) {
            plannedAsOf = stage.transactions();
            plan = new Plan(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new HashSet<>(), new HashMap<>());
            stage.observe(PLAN, Row::of).stream()
                    .sorted(Comparator.comparing(Row::id))
                    .forEach(this::addToPlan);
        }
        return plan;
    }

    private void addToPlan(Row row) {
        switch (row.kind()) {
            case "lookup" -> plan.lookups().add(new Lookup(row.id(), row.payment(), row.at(), row.flag()));
            case "case" -> plan.cases().add(new Case(payment(row.payment()), row.key(), row.reason(), null));
            case "payment" -> addPaymentToPlan(row);
            default -> {
                RefundState state = RefundState.of(row.state());
                plan.states().put(row.key(), state);
                if (!row.flag()) {
                    requireThatItsWorkflowWakes(row, state);
                }
                if (state == RefundState.MANUAL_REVIEW) {
                    plan.cases().add(new Case(payment(row.payment()), row.key(), row.reason(), null));
                } else if (!state.isClosed()) {
                    plan.refunds().add(new Open(row.key(), row.at(), row.reason()));
                }
            }
        }
    }

    private void addPaymentToPlan(Row row) {
        int payment = payment(row.payment());

        if (row.at() != null) {
            plan.lookups().add(new Lookup(0, row.payment(), row.at(), "awaited".equals(row.state())));
        }

        if (row.flag()) {
            plan.disputed().add(payment);
        }
    }

    /**
     * Nobody wakes a workflow by hand. So the dispatcher may leave a refund alone only in a state that its workflow has seen, and may come
     * after the due time only briefly, and only if the workflow has a timer.
     */
    private void requireThatItsWorkflowWakes(Row row, RefundState state) {
        Seen seen = seenByWorkflows.get(row.id());
        boolean wakes;
        if (row.dispatchAt() == null) {
            wakes = new Seen(state, null).equals(seen);
        } else if (row.at() != null && row.dispatchAt().isAfter(row.at())) {
            wakes = seen != null
                    && seen.timer() != null
                    && seen.timer().isBefore(row.at().plusSeconds(1))
                    && !row.dispatchAt().isAfter(row.at().plus(Schedule.WORKFLOW_HEAD_START));
        } else {
            wakes = true;
        }
        if (!wakes) {
            throw new IllegalStateException("nothing wakes the workflow in time for " + row + "; it last saw " + seen);
        }
    }

    private void workflowSees(RefundStatus refund) {
        if (refund != null) {
            Instant timer = refund.dueIn() == null ? null : truth.now.plus(refund.dueIn());
            seenByWorkflows.put(refund.jobId(), new Seen(refund.state(), timer));
        }
    }

    /**
     * One round of the workflow: claim, call, write. Returns whether the claim was granted. {@code reached} may stall or throw.
     *
     * @param cancelIsPending whether the workflow was cancelled, so that it does not send
     */
    boolean work(Request request, boolean cancelIsPending, Consumer<String> reached) {
        tick();
        ClaimResult answer = engine.claims.claim(key(request), UUID.randomUUID(), UNLIMITED);
        workflowSees(answer.refund());
        if (answer.fence() == null) {
            return false;
        }
        if (cancelIsPending && answer.refund().nextAction() == NextAction.SEND) {
            write(new ClosingStep(answer.fence(), Verdict.RESCHEDULE));
            return true;
        }
        var claim = new Claim(request, answer);
        grantedClaims.addFirst(claim);
        callAndWrite(claim, reached);
        return true;
    }

    /** The steps after a claim. Temporal's Reset runs them again, with the same fence. */
    void callAndWrite(Claim claim, Consumer<String> reached) {
        String key = claim.request().key;
        Fence fence = claim.answer().fence();
        var afterFailedCall = new ClosingStep(fence, Verdict.RESCHEDULE);
        afterTimeout.put(key, afterFailedCall);
        reached.accept("after_claim");

        var step = new ClosingStep(fence, call(claim.answer()));
        afterTimeout.replace(key, afterFailedCall, step);
        reached.accept("before_write");

        afterTimeout.remove(key, step);
        write(step);
    }

    Verdict call(ClaimResult claim) {
        return engine.workerSteps
                .call(claim.fence(), claim.refund().nextAction())
                .verdict();
    }

    private void write(ClosingStep step) {
        WriteResult answer = ClosingSteps.follow(
                step.verdict(),
                verdict -> verdict == Verdict.SUPERSEDED
                        ? WriteResult.SUPERSEDED
                        : engine.workerSteps.write(step.fence(), verdict));
        // Any other result may go to a stalled worker, whose workflow has continued without it.
        if (answer.result() == WriteResult.Status.APPLIED) {
            workflowSees(answer.refund());
        }
    }

    /** Whether the refund's workflow waits for a worker that has stalled or crashed. */
    boolean awaitsWorker(Request request) {
        return afterTimeout.containsKey(request.key);
    }

    /** The workflow stops waiting for its worker, and ends the claim under the same fence. The call may still be in flight. */
    void timeOut(Request request) {
        tick();
        write(afterTimeout.remove(request.key));
    }

    /** New runs replace those that wait for a worker. They have no fence, so they take the claims over. */
    void loseRuns() {
        afterTimeout.clear();
    }

    void lookUp(Lookup due) {
        tick();
        if (due.payment() == null) {
            engine.outflowCalls.lookUp(PROVIDER, due.id());
        } else {
            engine.outflowCalls.readPaymentIfDueAndGetPause(PROVIDER, SHOP.value(), due.payment());
        }
    }

    /** The background work that is done from time to time. */
    void sweep() {
        tick();

        engine.orphanMatcher.matchNext(100);
    }

    /** An approver reports a top-up, and the sweep releases what has waited for one. */
    void reportTopUp() {
        tick();
        engine.providerControls.reportTopUp(
                PROVIDER, new ProviderControl.AuditInfo(Desk.SECOND, "the seller has paid in"));
        tick();
        engine.lowBalances.releaseToppedUp(100);
    }

    void backUp() {
        tick();
        stage.backUp();
        seenAtBackUp = new HashMap<>(seenByWorkflows);
    }

    /** Restores the backup, and runs the periodic check that must notice the loss. */
    void restore() {
        tick();
        engine.recovery.detector().checkDatabase();
        stage.restore();
        seenByWorkflows = seenAtBackUp;
        engine.recovery.detector().checkDatabase();
        if (!engine.recovery.status().isOn()) {
            throw new IllegalStateException("the product has not noticed the restore");
        }
    }

    void endRecoveryWithDataLoss() {
        tick();
        engine.recovery.endWithDataLoss(new ProviderControl.AuditInfo(Desk.SECOND, "restored from a backup"));
    }

    /** How the stored sums and cases differ from those of a recount. */
    List<String> audit() {
        return new ConsistencyCheck(engine.transactions)
                .findInconsistencies().stream().map(Object::toString).toList();
    }

    static RefundKey key(Request request) {
        return new RefundKey(caller(request.asker), new OperationKey(request.key));
    }

    static String paymentId(int payment) {
        return PAYMENT + payment;
    }

    static int payment(String paymentId) {
        return Integer.parseInt(paymentId.substring(PAYMENT.length()));
    }

    private static Caller caller(Asker asker) {
        return asker == Asker.STRANGER ? STRANGER : SHOP;
    }

    // The shop that misstates the currency writes 30 krónur for 30 euros.
    private Money money(boolean inKronur, long cents) {
        return inKronur ? new Money(cents / 100, "ISK") : new Money(cents, CURRENCY);
    }

    private static Map<String, Long> inEachCurrency(long minor) {
        return Map.of(CURRENCY, minor, "ISK", minor);
    }
}
