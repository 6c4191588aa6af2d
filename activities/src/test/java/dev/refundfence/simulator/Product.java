package dev.refundfence.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.refundfence.activity.OutflowCalls;
import dev.refundfence.activity.PaymentReader;
import dev.refundfence.activity.ProviderCall;
import dev.refundfence.activity.Providers;
import dev.refundfence.activity.WithoutTemporal;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.stripe.StripeWebhooks;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.PaymentRequest;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.inbox.OrphanMatcher;
import dev.refundfence.store.inbox.OutflowLookUps;
import dev.refundfence.store.intake.Cancellations;
import dev.refundfence.store.intake.DailyLimits;
import dev.refundfence.store.intake.RefundIntake;
import dev.refundfence.store.job.Claims;
import dev.refundfence.store.job.FencedCalls;
import dev.refundfence.store.job.FencedWrites;
import dev.refundfence.store.operations.BookAudit;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.payment.Payments;
import dev.refundfence.store.payment.Registrations;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jooq.Record;

/**
 * The product as callers, providers and Temporal reach it. This class and {@link Desk} are the only ones that know the store.
 * They translate and wire as the application does, and judge nothing.
 */
class Product {

    static final String PROVIDER = "provider";
    static final String PAYMENT = "payment";
    static final Scope SHOP = new Scope("shop");

    // Krónur have limits of about the same worth as euros have.
    static final DailyLimits LIMITS =
            new DailyLimits(Map.of(SHOP.value(), Map.of("EUR", Truth.DAILY_LIMIT, "ISK", Truth.DAILY_LIMIT)));

    private static final Scope STRANGER = new Scope("stranger");
    private static final Duration LEASE = Duration.ofSeconds(60);
    private static final Duration BEGIN_WITHIN = Duration.ofSeconds(5);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final StripeWebhooks WEBHOOKS = new StripeWebhooks(Stage.ACCOUNT, List.of(StripeApi.WEBHOOK_SECRET));

    private static final String EVENTS = "SELECT id, type, payload FROM outbox_events WHERE id > ? ORDER BY id";
    private static final String PLAN = """
            SELECT id, operation_key, COALESCE(lease_until, next_run_at), FALSE, IF(due_at IS NULL, state, NULL)
            FROM refund_jobs WHERE NOT refused
            UNION ALL SELECT id, NULL, next_look_up_at, hint IS NOT NULL AND NOT overdue, NULL FROM outflows
            WHERE next_look_up_at IS NOT NULL
            UNION ALL SELECT 0, NULL, read_due_at, EXISTS (SELECT 1 FROM read_requests WHERE NOT overdue), NULL FROM payments
            WHERE read_due_at IS NOT NULL""";

    enum Acceptance {
        ACCEPTED,
        REFUSED,
        OVER_DAILY_LIMIT
    }

    /** An event to a caller. {@code cents} is what it says has moved. */
    record Event(String key, Heard heard, long cents) {}

    /** What the shop's payment shows: the sum of all that has left it, and what is reserved. */
    record Books(long gone, long reserved) {}

    /** A refund that a worker will claim at that time or later. */
    record Due(String key, Instant at) {}

    /**
     * The work that waits.
     *
     * @param timers the refunds that have a time for their next claim, oldest first
     * @param hasHint whether a hint is left that is no case yet
     */
    record Plan(List<Due> timers, boolean lookUpIsDue, boolean hasHint) {}

    final Stage stage;
    final Truth truth;
    final Transactions transactions;
    final ProviderGateway gateway;
    final RefundIntake intake;

    private final Payments payments;
    private final EvidenceInbox inbox;
    private final Claims claims;
    private final ProviderCall call;
    private final FencedWrites writes;
    private final OutflowCalls outside;
    private final PaymentReader reader;
    private final Map<Long, RefundStatus> seenByWorkflows = new HashMap<>();
    private List<Record> planned = List.of();
    private long plannedAsOf = -1;
    private long eventsAsOf = -1;
    private long lastEvent;

    /** {@code replyArrives} is asked after each request to the provider. It may stall the worker, or throw. */
    Product(Stage stage, Story story, Truth truth, BooleanSupplier replyArrives) {
        this.stage = stage;
        this.truth = truth;
        transactions = new Transactions(stage.emptyDatabase(() -> truth.now));
        gateway = overNetwork(stage.gateway(story.contract()), stage.api, replyArrives);
        Providers providers = new Providers(Map.of(PROVIDER, gateway));
        intake = new RefundIntake(
                transactions, any -> story.contract(), LIMITS, Map.of("EUR", Truth.THRESHOLD, "ISK", Truth.THRESHOLD));
        payments = new Payments(transactions);
        inbox = new EvidenceInbox(transactions);
        reader = new PaymentReader(providers, inbox);
        claims = new Claims(transactions, new Claims.Holder("worker", LEASE), any -> Stage.ACCOUNT);
        FencedCalls calls = new FencedCalls(transactions, any -> story.contract(), any -> Stage.ACCOUNT, BEGIN_WITHIN);
        call = new ProviderCall(calls, providers, new ProviderControls(transactions), inbox, () -> 0);
        writes = new FencedWrites(transactions, "worker", any -> story.contract());
        outside = new OutflowCalls(new OutflowLookUps(transactions, LEASE), inbox, providers);
    }

    // A proxy, so that a new kind of call crosses the same network.
    private ProviderGateway overNetwork(ProviderGateway real, StripeApi api, BooleanSupplier replyArrives) {
        return (ProviderGateway) Proxy.newProxyInstance(
                Product.class.getClassLoader(), new Class<?>[] {ProviderGateway.class}, (proxy, method, arguments) -> {
                    Object result;
                    try {
                        result = method.invoke(real, arguments);
                    } catch (InvocationTargetException thrown) {
                        throw thrown.getCause();
                    }
                    if (result instanceof ProviderGateway.PaymentResult) {
                        tick();
                        api.readArrives();
                    }
                    if (result instanceof ProviderResult) {
                        tick();
                        return replyArrives.getAsBoolean()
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

    /** Returns whether that caller now has the payment. */
    boolean register(Asker asker, String providerPaymentId) {
        tick();
        var answer = new Registrations(
                        payments,
                        any -> Stage.ACCOUNT,
                        (any, id) -> gateway.requirePaymentId(id),
                        (provider, captured) -> null)
                .register(new PaymentRequest(
                        scope(asker),
                        PAYMENT,
                        new PaymentRequest.At(PROVIDER, null, providerPaymentId),
                        money(asker, Truth.CAPTURED)));
        return answer instanceof Payments.RegisterAnswer.Registered || answer instanceof Payments.RegisterAnswer.Same;
    }

    /** {@code operator} is null if the caller asks. */
    Acceptance ask(Request request, String operator) {
        tick();
        var asked = new RefundRequest(
                key(request), PAYMENT, money(request.asker, request.cents), RefundRequest.Extras.NONE);
        return switch (intake.accept(asked, operator)) {
            case AcceptAnswer.Refused refused ->
                refused.code() == RefusalCode.DAILY_LIMIT_EXCEEDED ? Acceptance.OVER_DAILY_LIMIT : Acceptance.REFUSED;
            case AcceptAnswer.Conflict conflict -> throw new IllegalStateException("a key has changed its meaning");
            default -> Acceptance.ACCEPTED;
        };
    }

    PaymentRead read(PaymentQuery query) {
        return reader.readBeforePaying(query);
    }

    boolean cancel(Request request) {
        tick();
        return new Cancellations(transactions).cancel(key(request)) instanceof CancelAnswer.Cancelled;
    }

    /** The events since the last call that end a refund, in the order of their delivery. */
    List<Event> events() {
        List<Event> events = new ArrayList<>();
        if (eventsAsOf == stage.transactions()) {
            return events;
        }
        eventsAsOf = stage.transactions();
        for (Record row : stage.observe(EVENTS, lastEvent)) {
            lastEvent = row.get(0, Long.class);
            Heard heard = switch (row.get(1, String.class)) {
                case "refund.succeeded" -> Heard.SUCCEEDED;
                case "refund.failed" -> Heard.FAILED;
                case "refund.returned" -> Heard.RETURNED;
                case "refund.cancelled" -> Heard.CANCELLED;
                case "refund.paid_another_way" -> Heard.PAID_ANOTHER_WAY;
                default -> null;
            };
            if (heard != null) {
                JsonNode refund = json(row.get(2, String.class));
                events.add(new Event(
                        refund.path("operation_key").asText(),
                        heard,
                        refund.path("moved_minor").asLong()));
            }
        }
        return events;
    }

    Books books() {
        Payments.StoredPayment payment = payments.find(SHOP, PAYMENT).orElseThrow();
        return new Books(payment.refundedMinor() + payment.outsideMinor(), payment.reservedMinor());
    }

    void webhook(Map<String, List<String>> headers, String body) {
        tick();
        var source = new EvidenceInbox.EvidenceSource(PROVIDER, Stage.ACCOUNT, gateway.contract());
        switch (WEBHOOKS.read(headers, body.getBytes(UTF_8))) {
            case WebhookMessage.Unverifiable unverifiable -> throw new IllegalStateException(unverifiable.why());
            case WebhookMessage.Batch batch -> throw new AssertionError("Stripe sends one event at a time");
            case WebhookMessage.Authentic authentic -> inbox.store(source, authentic.event());
            case WebhookMessage.Disputed disputed -> inbox.store(source, disputed.dispute());
            case WebhookMessage.Hinted hinted -> inbox.store(source, hinted.hint());
            case WebhookMessage.Uncollected uncollected -> inbox.store(source, uncollected);
            case WebhookMessage.Collected collected -> inbox.store(source, collected);
            case WebhookMessage.Rejected rejected -> {}
            case WebhookMessage.Ignored ignored -> {}
        }
    }

    /** What the background work has planned, in one statement, because the simulator asks after every step. */
    Plan plan() {
        List<Due> timers = new ArrayList<>();
        boolean lookUpIsDue = false;
        boolean hasHint = false;
        if (plannedAsOf != stage.transactions()) {
            plannedAsOf = stage.transactions();
            List<Record> rows = stage.observe(PLAN);
            rows.forEach(row -> requireThatItsWorkflowKnows(row.get(0, Long.class), row.get(4, String.class)));
            planned = rows.stream()
                    .filter(row -> row.get(2) != null)
                    .sorted(Comparator.comparing(row -> row.get(0, Long.class)))
                    .toList();
        }
        for (Record row : planned) {
            String key = row.get(1, String.class);
            Instant at = row.get(2, Timestamp.class).toInstant();
            if (key == null) {
                lookUpIsDue |= !at.isAfter(truth.now);
                hasHint |= row.get(3, Boolean.class);
            } else {
                timers.add(new Due(key, at));
            }
        }
        return new Plan(timers, lookUpIsDue, hasHint);
    }

    /** Nobody wakes a workflow by hand, so a refund may leave the dispatcher's queue only in a state that its workflow has seen. */
    private void requireThatItsWorkflowKnows(long job, String stateIfNotQueued) {
        RefundStatus seen = seenByWorkflows.get(job);
        if (stateIfNotQueued != null
                && (seen == null || seen.dueIn() != null || seen.state() != RefundState.of(stateIfNotQueued))) {
            throw new IllegalStateException("refund %d is %s and not queued, but its workflow last saw %s"
                    .formatted(job, stateIfNotQueued, seen));
        }
    }

    private void workflowSees(RefundStatus refund) {
        if (refund != null) {
            seenByWorkflows.put(refund.jobId(), refund);
        }
    }

    /** One round of the workflow: claim, call, write. Returns whether the claim was granted. {@code reached} may stall or throw. */
    boolean work(Request request, Consumer<String> reached) {
        tick();
        ClaimAnswer claim = claims.claim(key(request), UUID.randomUUID());
        workflowSees(claim.refund());
        if (claim.fence() == null) {
            return false;
        }
        reached.accept("after_claim");
        call(claim);
        reached.accept("before_write");
        workflowSees(writes.write(claim.fence()).refund());
        return true;
    }

    void call(ClaimAnswer claim) {
        WithoutTemporal.make(call, claim.fence(), claim.refund().nextAction());
    }

    /** The background work that follows a hint at once. */
    void lookUpOutflows() {
        WithoutTemporal.lookUpDue(outside, transactions, PROVIDER, Stage.ACCOUNT);
    }

    /** How the stored sums and cases differ from those of a recount. */
    List<BookAudit.BookDifference> audit() {
        return new BookAudit(transactions).differences();
    }

    /** The background work that is done from time to time. */
    void sweep() {
        tick();
        new OrphanMatcher(transactions).matchNext(100);
    }

    static RefundKey key(Request request) {
        return new RefundKey(scope(request.asker), new OperationKey(request.key));
    }

    private static Scope scope(Asker asker) {
        return asker == Asker.STRANGER ? STRANGER : SHOP;
    }

    // The shop that misstates the currency writes 30 krónur for 30 euros.
    private Money money(Asker asker, long cents) {
        return truth.currencyMisstated && asker != Asker.STRANGER
                ? new Money(cents / 100, "ISK")
                : new Money(cents, "EUR");
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text.getBytes(UTF_8));
        } catch (IOException e) {
            throw new IllegalStateException("an event is not JSON", e);
        }
    }
}
