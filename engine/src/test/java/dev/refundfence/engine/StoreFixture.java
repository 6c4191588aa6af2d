package dev.refundfence.engine;

import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.evidence.DisputeInbox;
import dev.refundfence.engine.evidence.EvidenceInbox;
import dev.refundfence.engine.evidence.StoreOutcome;
import dev.refundfence.engine.intake.Cancellations;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.engine.intake.PaymentIntake;
import dev.refundfence.engine.migration.Schema;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.review.OperatorPermissions;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.worker.Claims;
import dev.refundfence.engine.worker.ClosingSteps;
import dev.refundfence.engine.worker.FencedCalls;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Alphabet;
import dev.refundfence.provider.ProviderContract.Capabilities;
import dev.refundfence.provider.ProviderContract.HttpLimits;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderContract.TimeLimits;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.refund.WriteResult;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/**
 * A migrated schema, the engine's services on top of it, and shortcuts that bring a refund into a given state. The services connect as the
 * application's database user.
 */
public final class StoreFixture implements AutoCloseable {
    public static final Caller SHOP = new Caller("shop");
    public static final String LEDGER = "ledger";
    public static final String ACCOUNT = "default";
    public static final ProviderContract CONTRACT = new ProviderContract(
            new KeyPromise(Alphabet.LETTERS_AND_DIGITS, 32, Duration.ofHours(24), Resend.REPLAYS_EVERY_RESPONSE),
            new LookupPromise(
                    List.of(LookupWay.MERCHANT_REFERENCE), Duration.ofSeconds(5), 2, Duration.ofSeconds(30), 3),
            new TimeLimits(
                    Duration.ofHours(1), List.of(Duration.ofSeconds(5)), Duration.ofDays(7), Duration.ofHours(24)),
            new HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(3), 50),
            new Capabilities(false, true, Map.of("TWD", 0)));

    /** Long enough that no call is rejected as stalled on a slow machine. */
    public static final Duration BEGIN_WITHIN = Duration.ofDays(365);

    private static final Set<OperatorPermissions.Role> BOTH_ROLES = Set.of(OperatorPermissions.Role.values());

    /** Operators may decide up to 1.00 EUR per payment without a second approval, so tests of the approval rules also cover that limit. */
    public static final Policy POLICY =
            Policy.DEFAULT.withAloneLimits(Map.of("EUR", 100L), Map.of("EUR", Money.MAX_MINOR));

    public static final Function<String, Set<OperatorPermissions.Role>> STAFF =
            staff(Map.of("ann", BOTH_ROLES, "bob", BOTH_ROLES, "cleo", BOTH_ROLES));

    static final int CONNECTIONS = 24;

    private static final AtomicInteger NUMBER = new AtomicInteger();

    private Runnable close;
    public final DatabaseServer server;
    public final SchemaAccess access;
    public final HikariDataSource pool;
    public final Engine engine;
    public final Transactions transactions;
    public final Rows rows;
    public final Payments payments;
    public final PaymentIntake paymentIntake;
    public final DisputeInbox disputes;
    public final DirectIntake refundIntake;
    public final Claims claims;
    public final FencedCalls calls;
    public final ClosingSteps writes;
    public final Cancellations cancels;
    public final Resolutions resolutions;

    private StoreFixture(DatabaseServer server, SchemaAccess access, HikariDataSource pool) {
        this.server = server;
        this.access = access;
        this.pool = pool;
        close = pool::close;
        engine = engine(new ScriptedGateway());
        transactions = engine.transactions;
        rows = new Rows(transactions);
        payments = engine.payments;
        paymentIntake = engine.paymentIntake;
        disputes = engine.disputeInbox;
        refundIntake = new DirectIntake(engine);
        claims = engine.claims;
        calls = engine.fencedCalls;
        writes = new ClosingSteps(engine.fencedWrites);
        cancels = engine.cancellations;
        resolutions = engine.resolutions;
    }

    /** Cancels the key for its caller, without withdrawing any line of a batch. */
    public CancellationResult cancel(RefundKey key) {
        return cancels.cancel(key, Canceller.SHOP);
    }

    /** The tests' settings for an engine whose only provider is {@link #LEDGER}. No time limit can run out on a slow machine. */
    public static Engine.Builder builder(DataSource database, ProviderGateway ledger) {
        return builder(database, new Providers(Map.of(LEDGER, ledger)));
    }

    public static Engine.Builder builder(DataSource database, Providers providers) {
        return Engine.builder(database, providers)
                .policy(POLICY)
                .operatorRoles(STAFF)
                .workerName("worker-1")
                .maxDelayAfterClaim(BEGIN_WITHIN)
                .admissionTimeout(Duration.ofHours(1))
                .nanoClock(() -> 0);
    }

    /** An engine like {@link #engine} on other connections, which retries deadlocks as the application does. */
    public static Engine engineOn(DataSource database) {
        return builder(database, new ScriptedGateway()).build();
    }

    /** Another instance on these tables, with this provider. */
    public Engine engine(ProviderGateway ledger) {
        return engine(ledger, settings -> settings);
    }

    public Engine engine(ProviderContract contract) {
        return engine(new ScriptedGateway(contract));
    }

    public Engine engine(Policy policy) {
        return engineWith(settings -> settings.policy(policy));
    }

    public Engine engineWith(UnaryOperator<Engine.Builder> settings) {
        return engine(new ScriptedGateway(), settings);
    }

    public Engine engine(ProviderGateway ledger, UnaryOperator<Engine.Builder> settings) {
        return engine(new Providers(Map.of(LEDGER, ledger)), settings);
    }

    /** Another instance on these tables. A deadlock fails its transaction, so that a test notices a wrong order of locks. */
    public Engine engine(Providers providers, UnaryOperator<Engine.Builder> settings) {
        Engine other = settings.apply(builder(pool, providers)).build();
        other.transactions.failOnDeadlock();
        return other;
    }

    /** Checks the database, as an instance does when it starts. Until then, an engine admits no sends and reports an outage. */
    public static Engine started(Engine engine) {
        engine.dataLossDetector.checkDatabase();
        return engine;
    }

    /**
     * Returns a fixture with empty tables. Its schema and pool are reused after {@link #close}, so a test that changes tables, privileges
     * or sessions must use {@link #on} instead.
     */
    public static StoreFixture shared() {
        ReusedSchema schema = ReusedSchema.take();
        StoreFixture store = new StoreFixture(DatabaseServer.shared(), schema.access(), schema.pool());
        store.close = schema::release;
        return store;
    }

    public static StoreFixture on(DatabaseServer server) {
        SchemaAccess access = migrated(server);
        return new StoreFixture(server, access, Databases.pool(login(access), "tests", CONNECTIONS));
    }

    static SchemaAccess migrated(DatabaseServer server) {
        SchemaAccess access = server.freshSchema();
        Schema.migrate(
                new DatabaseLogin(access.url(), access.migrationUser(), access.migrationPassword()),
                access.user(),
                List.of("%"));
        return access;
    }

    /**
     * Returns a fixture for the same tables that connects through the proxy. It has a single connection, so a cut hits the operation under
     * test.
     */
    public StoreFixture over(MysqlProxy proxy) {
        return new StoreFixture(server, access, Databases.pool(proxy.through(login()), "line", 1));
    }

    /** Fixed roles. Operator names are matched ignoring case. */
    public static Function<String, Set<OperatorPermissions.Role>> staff(
            Map<String, Set<OperatorPermissions.Role>> roles) {
        return name -> roles.entrySet().stream()
                .filter(entry -> entry.getKey().equalsIgnoreCase(name))
                .flatMap(entry -> entry.getValue().stream())
                .collect(Collectors.toSet());
    }

    public DatabaseLogin login() {
        return login(access);
    }

    private static DatabaseLogin login(SchemaAccess access) {
        return new DatabaseLogin(access.url(), access.user(), access.password());
    }

    /** Ann turns recovery mode on, ends it with "data may be lost", and resumes the ledger. */
    public void recoverFromDataLoss() {
        var by = new AuditInfo("ann", "restored a backup");
        engine.recovery.start(by);
        engine.recovery.endWithDataLoss(by);
        rows.resumeSends();
    }

    public Claims claims(Duration lease) {
        return engineWith(settings -> settings.lease(lease)).claims;
    }

    /** Registers a new payment of 100.00 EUR, and returns its ID. */
    public String payment() {
        return payment(10_000, "EUR");
    }

    public String payment(long capturedMinor, String currency) {
        String id = "pay-" + NUMBER.incrementAndGet();
        paymentIntake.register(new Payment(
                SHOP, id, new Payment.ProviderRef(LEDGER, ACCOUNT, "debit-" + id), new Money(capturedMinor, currency)));
        return id;
    }

    public static ValidRefundRequest request(String paymentId, long amountMinor) {
        return request("refund-" + NUMBER.incrementAndGet(), paymentId, new Money(amountMinor, "EUR"));
    }

    public static ValidRefundRequest request(String key, String paymentId, Money amount) {
        return ValidRefundRequest.ofAmount(new RefundKey(SHOP, new OperationKey(key)), paymentId, amount);
    }

    /** Accepts a refund of 15.00 EUR, and returns its ID. */
    public long accepted() {
        return accepted(payment());
    }

    public long accepted(String paymentId) {
        ValidRefundRequest request = request(paymentId, 1_500);
        long jobId =
                ((IntakeResult.Accepted) refundIntake.accept(request)).refund().jobId();
        rows.remember(jobId, request.key());
        return jobId;
    }

    /** Queues copies of a refund behind it, in the order of their IDs. The copies reserve no money. */
    public void queueCopiesOf(long jobId, int count) {
        rows.execute(
                "INSERT INTO refund_jobs (caller, operation_key, request_hash, payment_id, provider, provider_account,"
                        + " provider_key, amount_minor, currency, state, next_action, lane, next_run_at, created_at, updated_at, waits_for, waiting_since)"
                        + " WITH RECURSIVE number (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM number WHERE n < 199)"
                        + " SELECT caller, CONCAT(operation_key, '-', a.n * 200 + b.n + 1), request_hash, payment_id, provider, provider_account,"
                        + " UUID(), amount_minor, currency, state, next_action, lane, next_run_at, created_at, updated_at, waits_for, waiting_since"
                        + " FROM refund_jobs, number a, number b WHERE id = " + jobId + " AND a.n * 200 + b.n < "
                        + count
                        + " ORDER BY a.n, b.n");
    }

    public ClaimResult claim(long jobId) {
        return claim(jobId, UUID.randomUUID());
    }

    public ClaimResult claim(long jobId, UUID claimId) {
        return claims.claim(rows.key(jobId), claimId, UNLIMITED);
    }

    /** Claims the refund, and returns the fence. The first claim of a refund is for a send. */
    public Fence claimed(long jobId) {
        ClaimResult result = claim(jobId);
        return Objects.requireNonNull(result.fence(), result::toString);
    }

    /** Accepts a new refund, and claims it for its first send. */
    public Fence newClaim() {
        return claimed(accepted());
    }

    /** Accepts and claims a new refund, and records that its first send has started. */
    public Fence newStartedSend() {
        Fence fence = newClaim();
        begin(fence, NextAction.SEND);
        return fence;
    }

    /** Expires the claim's lease, and claims the refund again as another worker would. */
    public Fence takeOver(Fence lost) {
        rows.expireLease(lost.jobId());
        return claimed(lost.jobId());
    }

    public BeginCallResult begin(Fence fence, NextAction kind) {
        return begin(calls, fence, kind);
    }

    /** Runs begin-call as a worker does. If a send needs a read of the payment, that read finds nothing wrong. */
    public static BeginCallResult begin(FencedCalls calls, Fence fence, NextAction kind) {
        FencedCalls.PreparedRead prepared = kind == NextAction.SEND ? calls.prepareRead(fence) : null;
        return calls.begin(
                fence,
                kind,
                prepared == null ? PaymentRead.NOT_READ : fullyCaptured(prepared.query()),
                prepared == null ? 0 : prepared.readVersion(),
                send -> "request of " + send.providerKey());
    }

    /** A payment read that finds nothing wrong. */
    public static PaymentRead fullyCaptured(PaymentQuery query) {
        var captured = new Money(Money.MAX_MINOR, query.amount().currency());
        return new PaymentRead.Described(captured, null, false, PaymentRead.RefundCoverage.EXPLAINED);
    }

    /** Stores the provider's response to this claim's call. */
    public StoreOutcome storeResponse(Fence fence, NextAction kind, ProviderOutcome outcome) {
        return engine.callResults.store(callResult(fence, kind, outcome));
    }

    /** Stores a call result without a response, which leaves no observation. */
    public StoreOutcome storeResultWithoutResponse(Fence fence, ProviderOutcome outcome) {
        return engine.callResults.store(new CallResult(rows.key(fence.jobId()), fence, NextAction.SEND, outcome, null));
    }

    /** Runs begin-call, stores the given response, and ends the claim. */
    public WriteResult callAndWrite(Fence fence, NextAction kind, ProviderOutcome outcome) {
        begin(fence, kind);
        storeResponse(fence, kind, outcome);
        return writes.write(fence);
    }

    /** Writes this decision about an open refund, whatever the evidence says. */
    public WriteResult write(Fence fence, Decision decision) {
        return writes.force(fence, decision);
    }

    /** Takes a refund out of review, with a webhook that does not say whether it was paid. */
    public long reopened(long jobId) {
        storeWebhook(jobId, new ProviderOutcome.Unknown("an unknown word"), false);
        return jobId;
    }

    /** Stores proof that a succeeded refund was returned. */
    public long returned(long jobId) {
        storeWebhook(jobId, new ProviderOutcome.Failed("pr-" + jobId, "account_closed"), true);
        return jobId;
    }

    /** Creates a refund that needs review. Its send started two hours ago and got no response, and a lookup found nothing. */
    public ExpectedVersion inReview() {
        return inReview(payment());
    }

    public ExpectedVersion inReview(String paymentId) {
        Fence sender = claimed(accepted(paymentId));
        begin(sender, NextAction.SEND);
        rows.backdateSends(sender.jobId(), "2 HOUR");
        Fence successor = takeOver(sender);
        begin(successor, NextAction.RECONCILE);
        engine.callResults.store(new CallResult(
                rows.key(successor.jobId()),
                successor,
                NextAction.RECONCILE,
                new ProviderOutcome.NotFound("key"),
                null));
        return moveToReview(successor);
    }

    public ExpectedVersion moveToReview(Fence fence) {
        writes.forceReview(fence, ReviewReason.OUTCOME_UNKNOWN);
        rows.backdateSends(fence.jobId(), "2 HOUR");
        return seen(fence, RefundState.MANUAL_REVIEW);
    }

    /** Creates a refund that was sent and has succeeded. */
    public ExpectedVersion closedAsSucceeded() {
        Fence fence = newStartedSend();
        write(fence, new Decision.Complete("pr-" + fence.jobId()));
        return seen(fence, RefundState.SUCCEEDED);
    }

    /** Creates a claimed refund whose send was declined. Once a send has started, the refund can fail only after a stored decline. */
    public Fence rejected() {
        Fence fence = newStartedSend();
        storeResultWithoutResponse(fence, new Declined("card_gone"));
        return fence;
    }

    /** Creates a refund that was sent, was declined and has failed. */
    public ExpectedVersion closedAsFailed() {
        Fence fence = rejected();
        write(fence, new Decision.Fail("card_gone"));
        return seen(fence, RefundState.FAILED);
    }

    public static ExpectedVersion seen(Fence fence, RefundState state) {
        return new ExpectedVersion(fence.jobId(), state, fence.attempt());
    }

    /** Stores a webhook that includes the refund's idempotency key. Returns the observation's ID. */
    public long storeWebhook(long jobId, ProviderOutcome outcome, boolean isProof) {
        var event = new ProviderEvent(
                UUID.randomUUID().toString(),
                new ProviderEvent.RefundRef(rows.job(jobId).getProviderKey(), null),
                send -> outcome,
                new Response(outcome.word(), null, "{}"));
        var result = engine.evidenceInbox.store(Reports.webhooks(LEDGER, ACCOUNT, isProof), event);
        return ((EvidenceInbox.InboxResult.Matched) result).observationId();
    }

    /** What an operator would see of this refund now. */
    public Situation situation(long jobId) {
        return engine.situations.find(Scope.ALL, rows.key(jobId));
    }

    public ReviewState reviewState(long jobId) {
        return resolutions.reviewState(Scope.ALL, new Subject.OfRefund(rows.key(jobId)));
    }

    /** A proposal by Ann, based on the refund's current state. */
    public Proposal proposal(long jobId, Resolution resolution, Proposal.Details details) {
        return new Proposal(
                new Subject.OfRefund(rows.key(jobId)),
                reviewState(jobId).version(),
                resolution,
                details,
                new Proposal.Justification("the dashboard", "seen there"),
                "ann");
    }

    /** Submits the proposal, and has Bob approve it if it needs a second approval. */
    public ResolutionResult decide(Proposal proposal) {
        ResolutionResult result = resolutions.propose(Scope.ALL, proposal, Resolutions.DecisionMode.SINGLE);
        return result instanceof ResolutionResult.AwaitingApproval(long id) ? approve(id, "bob") : result;
    }

    public ResolutionResult approve(long proposal, String approver) {
        String effect = engine.reviews
                .proposals(Scope.ALL, List.of(proposal))
                .getFirst()
                .effect();
        return resolutions.approve(Scope.ALL, proposal, effect, approver, Resolutions.DecisionMode.SINGLE);
    }

    /** Runs a statement as the schema's owner, for changes that the application's database user may not make. */
    public void asOwner(String statement) {
        DatabaseLogin migration = new DatabaseLogin(access.url(), access.migrationUser(), access.migrationPassword());
        try (HikariDataSource owner = Databases.pool(migration, "time", 1)) {
            Engine.transactions(owner, Policy.DEFAULT).write(sql -> sql.execute(statement));
        }
    }

    public static Succeeded succeeded(Fence fence) {
        return new Succeeded("pr-" + fence.jobId());
    }

    public CallResult callResult(Fence fence, NextAction kind, ProviderOutcome outcome) {
        return new CallResult(
                rows.key(fence.jobId()),
                fence,
                kind,
                outcome,
                new Response("200", new Money(1_500, "EUR"), "{\"ok\":true}"));
    }

    @Override
    public void close() {
        close.run();
        close = () -> {};
    }

    /** Recomputes the payment's balance and cases, as the engine does after its rows change. */
    public static PaymentBooks recount(Tx sql, String caller, String paymentId) {
        LockedPayment payment = PaymentLocks.lockExisting(sql, caller, paymentId);
        payment.markForRecount();
        return payment.books();
    }
}
