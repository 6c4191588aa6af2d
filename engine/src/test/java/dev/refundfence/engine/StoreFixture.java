package dev.refundfence.engine;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.Schema;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.Admissions;
import dev.refundfence.engine.dispatch.PermitBalances;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.fence.Claims;
import dev.refundfence.engine.fence.ClosingSteps;
import dev.refundfence.engine.fence.FencedCalls;
import dev.refundfence.engine.fence.rules.CallResult;
import dev.refundfence.engine.fence.rules.Decision;
import dev.refundfence.engine.inbox.DisputeInbox;
import dev.refundfence.engine.inbox.EvidenceInbox;
import dev.refundfence.engine.intake.AloneLimits;
import dev.refundfence.engine.intake.Cancellations;
import dev.refundfence.engine.intake.DailyLimits;
import dev.refundfence.engine.intake.PaymentIntake;
import dev.refundfence.engine.intake.RefundIntake;
import dev.refundfence.engine.recovery.DataLossDetector;
import dev.refundfence.engine.recovery.Recovery;
import dev.refundfence.engine.review.OperatorPermissions;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.Resolution;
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
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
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
import java.util.stream.Collectors;
import org.jooq.DSLContext;

/** A migrated schema, the store over it as the application's user, and shortcuts that bring refunds into a state. */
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

    /** So long that a slow machine rejects no call. */
    public static final Duration BEGIN_WITHIN = Duration.ofDays(365);

    private static final Set<OperatorPermissions.Role> BOTH_ROLES = Set.of(OperatorPermissions.Role.values());

    /** Acting alone is on, so that every attack on four eyes also tries to get under its limit: 1.00 EUR of a payment. */
    public static final AloneLimits ALONE = new AloneLimits(Map.of("EUR", 100L), Map.of("EUR", Money.MAX_MINOR));

    public static final OperatorPermissions STAFF =
            staff(Map.of("ann", BOTH_ROLES, "bob", BOTH_ROLES, "cleo", BOTH_ROLES), ALONE);

    static final int CONNECTIONS = 24;

    private static final AtomicInteger NUMBER = new AtomicInteger();

    private Runnable close;
    public final DatabaseServer server;
    public final SchemaAccess access;
    public final HikariDataSource pool;
    public final Transactions transactions;
    public final Rows rows;
    public final Payments payments;
    public final PaymentIntake paymentIntake;
    public final DisputeInbox disputes;
    public final RefundIntake acceptances;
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
        transactions = new Transactions(pool);
        transactions.failOnDeadlock();
        rows = new Rows(transactions);
        payments = new Payments(transactions);
        paymentIntake = new PaymentIntake(transactions);
        disputes = new DisputeInbox(transactions);
        acceptances = intake(transactions, StoreFixture::contract);
        claims = claims(Duration.ofSeconds(30));
        calls = new FencedCalls(transactions, StoreFixture::contract, StoreFixture::account, BEGIN_WITHIN);
        writes = new ClosingSteps(transactions, "worker-1", StoreFixture::contract);
        cancels = new Cancellations(transactions);
        resolutions = new Resolutions(
                transactions, StoreFixture::contract, StoreFixture::fullyCaptured, STAFF, new DailyLimits(Map.of()));
    }

    /** Over empty tables. A test that changes tables, rights or sessions takes {@link #on} instead: schema and pool are used again after {@link #close}. */
    public static StoreFixture shared() {
        ReusedSchema schema = ReusedSchema.take();
        StoreFixture store = new StoreFixture(DatabaseServer.shared(), schema.access(), schema.pool());
        store.close = schema::giveBack;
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

    /** The same tables through that proxy, with a single connection, so that the cut hits the operation under test. */
    public StoreFixture over(MysqlLine line) {
        return new StoreFixture(server, access, Databases.pool(line.through(login()), "line", 1));
    }

    /** Queues every refund. Without daily limits, and without approvals of callers' refunds. */
    public static RefundIntake intake(Transactions transactions, Function<String, ProviderContract> contracts) {
        return intake(transactions, contracts, new DailyLimits(Map.of()), Map.of());
    }

    /** Queues every refund. */
    public static RefundIntake intake(
            Transactions transactions,
            Function<String, ProviderContract> contracts,
            DailyLimits limits,
            Map<String, Long> approvalAbove) {
        return new RefundIntake(transactions, contracts, limits, approvalAbove, ALONE, null, request -> {});
    }

    /** With fixed roles, by the name in any case. */
    public static OperatorPermissions staff(Map<String, Set<OperatorPermissions.Role>> roles, AloneLimits alone) {
        return new OperatorPermissions(
                name -> roles.entrySet().stream()
                        .filter(entry -> entry.getKey().equalsIgnoreCase(name))
                        .flatMap(entry -> entry.getValue().stream())
                        .collect(Collectors.toSet()),
                alone);
    }

    public static ProviderContract contract(String provider) {
        return provider.equals(LEDGER) ? CONTRACT : null;
    }

    public static String account(String provider) {
        return provider.equals(LEDGER) ? ACCOUNT : null;
    }

    public DatabaseLogin login() {
        return login(access);
    }

    private static DatabaseLogin login(SchemaAccess access) {
        return new DatabaseLogin(access.url(), access.user(), access.password());
    }

    /** The commands of recovery mode for the ledger, with a detector of their own. */
    public Recovery recovery() {
        return new Recovery(transactions, new DataLossDetector(transactions), Set.of(LEDGER));
    }

    /** Ann turns recovery mode on, ends it with "data may be lost", and resumes the ledger. */
    public void recoverFromDataLoss() {
        var by = new AuditInfo("ann", "restored a backup");
        Recovery recovery = recovery();
        recovery.start(by);
        recovery.endWithDataLoss(by);
        rows.resumeSends();
    }

    public Claims claims(Duration lease) {
        return new Claims(transactions, new Claims.Holder("worker-1", any -> lease), StoreFixture::account);
    }

    /** For the ledger, with a timeout that no slow machine outlasts. */
    public static Admissions admissions(Transactions transactions, PermitBalances balances) {
        var ledger = new Admissions.Account(LEDGER, ACCOUNT, CONTRACT);
        return new Admissions(transactions, List.of(ledger), balances, Duration.ofHours(1), () -> true);
    }

    /** A new payment of 100.00 EUR. */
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
        return new ValidRefundRequest(
                new RefundKey(SHOP, new OperationKey(key)), paymentId, amount, ValidRefundRequest.Extras.NONE);
    }

    /** Accepts a refund of 15.00 EUR and returns its id. */
    public long accepted() {
        return accepted(payment());
    }

    public long accepted(String paymentId) {
        ValidRefundRequest request = request(paymentId, 1_500);
        long jobId =
                ((IntakeResult.Accepted) acceptances.accept(request)).refund().jobId();
        rows.remember(jobId, request.key());
        return jobId;
    }

    /** Adds copies of a refund to its queue, due after it and in the order of their ids. They reserve nothing. */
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
        return claims.claim(rows.key(jobId), claimId, null);
    }

    /** Claims it, for a send unless it was claimed before. */
    public Fence claimed(long jobId) {
        ClaimResult answer = claim(jobId);
        return Objects.requireNonNull(answer.fence(), answer::toString);
    }

    /** An accepted refund with its first claim. */
    public Fence held() {
        return claimed(accepted());
    }

    /** An accepted refund whose first send was begun. */
    public Fence sending() {
        Fence fence = held();
        begin(fence, NextAction.SEND);
        return fence;
    }

    /** Expires the lease and makes a new claim. */
    public Fence takenOver(Fence lost) {
        rows.leaseIsOver(lost.jobId());
        return claimed(lost.jobId());
    }

    public BeginCallResult begin(Fence fence, NextAction kind) {
        return begin(calls, fence, kind);
    }

    /** Begins the call as a worker does. If a send needs a payment read, the read finds nothing wrong. */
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
    public FencedCalls.StoreOutcome answered(Fence fence, NextAction kind, ProviderOutcome outcome) {
        return calls.store(callResult(fence, kind, outcome));
    }

    /** Stores a call result without a response, which leaves no observation. */
    public FencedCalls.StoreOutcome endedWithoutResponse(Fence fence, ProviderOutcome outcome) {
        return calls.store(new CallResult(rows.key(fence.jobId()), fence, NextAction.SEND, outcome, null));
    }

    /** Begins this claim's call, stores that response, and writes. */
    public WriteResult conclude(Fence fence, NextAction kind, ProviderOutcome outcome) {
        begin(fence, kind);
        answered(fence, kind, outcome);
        return writes.write(fence);
    }

    /** Writes this decision about an open refund, whatever the evidence says. */
    public WriteResult write(Fence fence, Decision decision) {
        return writes.force(fence, decision);
    }

    /** Takes a refund out of review, by a hint that says nothing about money. */
    public long reopened(long jobId) {
        evidenceArrived(jobId, new ProviderOutcome.Unknown("an unknown word"), false);
        return jobId;
    }

    /** Stores the proof that a booked refund was returned. */
    public long returned(long jobId) {
        evidenceArrived(jobId, new ProviderOutcome.Failed("pr-" + jobId, "account_closed"), true);
        return jobId;
    }

    /** A refund in review whose send was begun long ago and never answered. The lookup of its second claim found nothing. */
    public ExpectedVersion inReview() {
        return inReview(payment());
    }

    public ExpectedVersion inReview(String paymentId) {
        Fence sender = claimed(accepted(paymentId));
        begin(sender, NextAction.SEND);
        rows.sendsWereBegun(sender.jobId(), "2 HOUR");
        Fence asker = takenOver(sender);
        begin(asker, NextAction.RECONCILE);
        calls.store(new CallResult(
                rows.key(asker.jobId()), asker, NextAction.RECONCILE, new ProviderOutcome.NotFound("key"), null));
        return toReview(asker);
    }

    public ExpectedVersion toReview(Fence fence) {
        writes.forceReview(fence, ReviewReason.OUTCOME_UNKNOWN);
        rows.sendsWereBegun(fence.jobId(), "2 HOUR");
        return seen(fence, RefundState.MANUAL_REVIEW);
    }

    /** A refund that was sent and booked. */
    public ExpectedVersion closedAsSucceeded() {
        Fence fence = sending();
        write(fence, new Decision.Complete("pr-" + fence.jobId()));
        return seen(fence, RefundState.SUCCEEDED);
    }

    /** A holder whose send was declined. A begun send can fail only after a stored decline. */
    public Fence rejected() {
        Fence fence = sending();
        endedWithoutResponse(fence, new Declined("card_gone"));
        return fence;
    }

    /** A refund that was sent and rejected. */
    public ExpectedVersion closedAsFailed() {
        Fence fence = rejected();
        write(fence, new Decision.Fail("card_gone"));
        return seen(fence, RefundState.FAILED);
    }

    public static ExpectedVersion seen(Fence fence, RefundState state) {
        return new ExpectedVersion(fence.jobId(), state, fence.attempt());
    }

    /** Stores a webhook that has the refund's key. Returns the observation's id. */
    public long evidenceArrived(long jobId, ProviderOutcome outcome, boolean isProof) {
        var event = new ProviderEvent(
                UUID.randomUUID().toString(),
                new ProviderEvent.RefundRef(rows.job(jobId).getProviderKey(), null),
                send -> outcome,
                new Response(outcome.word(), null, "{}"));
        var answer = new EvidenceInbox(transactions).store(Reports.webhooks(LEDGER, ACCOUNT, isProof), event);
        return ((EvidenceInbox.InboxResult.Matched) answer).observationId();
    }

    /** What an operator would see of this refund now. */
    public ReviewState standing(long jobId) {
        return resolutions.reviewState(new Subject.OfRefund(rows.key(jobId)));
    }

    /** Ann's proposal, on the refund as it stands now. */
    public Proposal proposal(long jobId, Resolution resolution, Proposal.Details details) {
        return new Proposal(
                new Subject.OfRefund(rows.key(jobId)),
                standing(jobId).version(),
                resolution,
                details,
                new Proposal.Justification("the dashboard", "seen there"),
                "ann");
    }

    /** Submits the proposal, and has Bob approve it if it waits for that. */
    public ResolutionResult decide(Proposal proposal) {
        ResolutionResult answer = resolutions.propose(proposal, Resolutions.DecisionMode.SINGLE);
        return answer instanceof ResolutionResult.AwaitingApproval(long id) ? approve(id, "bob") : answer;
    }

    public ResolutionResult approve(long proposal, String approver) {
        String effect = new Reviews(transactions)
                .proposals(List.of(proposal))
                .getFirst()
                .effect();
        return resolutions.approve(proposal, effect, approver, Resolutions.DecisionMode.SINGLE);
    }

    /** For what the application's user may not do. */
    public void asOwner(String statement) {
        DatabaseLogin migration = new DatabaseLogin(access.url(), access.migrationUser(), access.migrationPassword());
        try (HikariDataSource owner = Databases.pool(migration, "time", 1)) {
            new Transactions(owner).write(sql -> sql.execute(statement));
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

    /** Computes the payment's balance and cases anew, as after a change of its rows. */
    public static PaymentBooks recount(DSLContext sql, String caller, String paymentId) {
        LockedPayment payment = LockedPayment.lockExisting(sql, caller, paymentId);
        payment.markForRecount();
        return payment.books();
    }
}
