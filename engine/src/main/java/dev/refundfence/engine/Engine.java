package dev.refundfence.engine;

import dev.refundfence.engine.batch.BatchProviders;
import dev.refundfence.engine.batch.BatchReports;
import dev.refundfence.engine.batch.BatchRunner;
import dev.refundfence.engine.batch.BatchUploads;
import dev.refundfence.engine.batch.Batches;
import dev.refundfence.engine.batch.LineSearch;
import dev.refundfence.engine.batch.PendingUploads;
import dev.refundfence.engine.batch.Withdrawals;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentReads;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.outbox.EventOutbox;
import dev.refundfence.engine.books.outbox.UndeliveredEvents;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.dispatch.Admissions;
import dev.refundfence.engine.dispatch.LowBalances;
import dev.refundfence.engine.dispatch.PaymentReadQuota;
import dev.refundfence.engine.dispatch.PermitBalances;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.dispatch.StallCause;
import dev.refundfence.engine.dispatch.UnansweredSends;
import dev.refundfence.engine.evidence.CallResults;
import dev.refundfence.engine.evidence.DisputeInbox;
import dev.refundfence.engine.evidence.EvidenceInbox;
import dev.refundfence.engine.evidence.OrphanMatcher;
import dev.refundfence.engine.evidence.OutflowLookups;
import dev.refundfence.engine.evidence.WebhookInbox;
import dev.refundfence.engine.intake.Cancellations;
import dev.refundfence.engine.intake.DailyLimits;
import dev.refundfence.engine.intake.LineIntake;
import dev.refundfence.engine.intake.PaymentCorrections;
import dev.refundfence.engine.intake.PaymentIntake;
import dev.refundfence.engine.intake.PaymentPreviews;
import dev.refundfence.engine.intake.PaymentRefreshes;
import dev.refundfence.engine.intake.PaymentResolver;
import dev.refundfence.engine.intake.RefundDecisions;
import dev.refundfence.engine.intake.RefundIntake;
import dev.refundfence.engine.intake.RefundWriter;
import dev.refundfence.engine.intake.Registrations;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.engine.intake.SingleOperatorLimits;
import dev.refundfence.engine.intake.ThrottledReads;
import dev.refundfence.engine.intake.WorkflowStart;
import dev.refundfence.engine.intake.rules.ApprovalRules;
import dev.refundfence.engine.recovery.DataLossDetector;
import dev.refundfence.engine.recovery.Recovery;
import dev.refundfence.engine.refund.SeenAmounts;
import dev.refundfence.engine.refund.WakeUps;
import dev.refundfence.engine.report.AuditLog;
import dev.refundfence.engine.report.BacklogCounts;
import dev.refundfence.engine.report.ChatNotificationState;
import dev.refundfence.engine.report.DailyRefundTotals;
import dev.refundfence.engine.report.HandledItems;
import dev.refundfence.engine.report.Movements;
import dev.refundfence.engine.report.OutcomeFeed;
import dev.refundfence.engine.report.PaymentQueries;
import dev.refundfence.engine.report.PersonalDataEraser;
import dev.refundfence.engine.report.QueuePositions;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.engine.report.RefundSearch;
import dev.refundfence.engine.report.Rejections;
import dev.refundfence.engine.report.Stalls;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.OperatorPermissions;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.ReviewStates;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.settlement.OpenDifferences;
import dev.refundfence.engine.settlement.SettlementFiles;
import dev.refundfence.engine.settlement.Statements;
import dev.refundfence.engine.situation.Situations;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.engine.worker.Claims;
import dev.refundfence.engine.worker.FencedCalls;
import dev.refundfence.engine.worker.FencedWrites;
import dev.refundfence.engine.worker.OpenRefunds;
import dev.refundfence.engine.worker.OutflowCalls;
import dev.refundfence.engine.worker.PaymentReader;
import dev.refundfence.engine.worker.ProviderCall;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.engine.worker.WorkerSteps;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Creates the services that handle refunds, and connects them. The application, the demo, the simulator and the tests all use this one
 * wiring. Creating an engine starts no thread and runs no SQL. Thread-safe.
 */
public final class Engine {

    public final Refunds refunds;

    public final Transactions transactions;
    public final Payments payments;
    public final OperatorActions operatorActions;
    public final EventOutbox eventOutbox;
    public final UndeliveredEvents undeliveredEvents;
    public final DataLossDetector dataLossDetector;
    public final Recovery recovery;

    public final DisputeInbox disputeInbox;
    public final CallResults callResults;
    public final EvidenceInbox evidenceInbox;
    public final WebhookInbox webhookInbox;
    public final OrphanMatcher orphanMatcher;
    public final OutflowLookups outflowLookups;

    public final ProviderControls providerControls;
    public final Admissions admissions;
    public final UnansweredSends unansweredSends = new UnansweredSends();
    public final LowBalances lowBalances;

    public final Claims claims;
    public final FencedCalls fencedCalls;
    public final FencedWrites fencedWrites;
    public final ProviderCall providerCall;
    public final WorkerSteps workerSteps;
    public final OpenRefunds openRefunds;
    public final OutflowCalls outflowCalls;

    public final PaymentIntake paymentIntake;
    public final Registrations registrations;
    public final PaymentCorrections paymentCorrections;
    public final RefundIntake refundIntake;
    public final LineIntake lineIntake;
    public final RejectedRequests rejectedRequests;
    public final Cancellations cancellations;

    public final Resolutions resolutions;
    public final Situations situations;
    public final Reviews reviews;

    public final Withdrawals withdrawals;
    public final PendingUploads pendingUploads;
    public final BatchUploads batchUploads;
    public final Batches batches;
    public final BatchRunner batchRunner;
    public final BatchReports batchReports;
    public final LineSearch lineSearch;

    public final SettlementFiles settlementFiles;
    public final Statements statements;
    public final OpenDifferences openDifferences;

    public final RefundQueries refundQueries;
    public final RefundSearch refundSearch;
    public final Movements movements;
    public final PaymentQueries paymentQueries;
    public final QueuePositions queuePositions;
    public final OutcomeFeed outcomeFeed;
    public final WorkList workList;
    public final Rejections rejections;
    public final BacklogCounts backlogCounts;
    public final DailyRefundTotals dailyRefundTotals;
    public final AuditLog auditLog;
    public final Stalls stalls;
    public final ChatNotificationState chatNotificationState;
    public final PersonalDataEraser personalDataEraser;

    private final BooleanSupplier isTemporalReachable;

    private Engine(Builder settings) {
        Providers providers = settings.providers;
        Policy policy = settings.policy;
        isTemporalReachable = settings.isTemporalReachable;

        transactions = transactions(settings.database, policy, settings.metrics);
        payments = new Payments(transactions);
        operatorActions = new OperatorActions(transactions);
        eventOutbox = new EventOutbox(transactions);
        undeliveredEvents = new UndeliveredEvents(transactions);
        dataLossDetector = new DataLossDetector(transactions);
        recovery = new Recovery(transactions, dataLossDetector, providers.names());

        disputeInbox = new DisputeInbox(transactions, providers);
        callResults = new CallResults(transactions, providers);
        evidenceInbox = new EvidenceInbox(transactions, disputeInbox);
        webhookInbox = new WebhookInbox(transactions, evidenceInbox);
        orphanMatcher = new OrphanMatcher(transactions);
        outflowLookups = new OutflowLookups(transactions, settings.lease);
        var paymentReads = new PaymentReads(transactions, settings.lease);

        providerControls = new ProviderControls(transactions);
        admissions = new Admissions(
                transactions,
                providers,
                providerControls,
                settings.permitBalances,
                settings.admissionTimeout,
                dataLossDetector::hasLastCheckSucceeded);
        lowBalances = new LowBalances(transactions);

        claims = new Claims(transactions, providers, settings.workerName, settings.lease);
        fencedCalls =
                new FencedCalls(transactions, providers, settings.maxDelayAfterClaim, admissions::noteSendPickedUp);
        fencedWrites = new FencedWrites(transactions, settings.workerName, providers);
        var paymentReader = new PaymentReader(providers, evidenceInbox);
        providerCall = new ProviderCall(
                fencedCalls,
                callResults,
                providers,
                providerControls,
                evidenceInbox,
                paymentReader,
                settings.nanoClock,
                unansweredSends);
        workerSteps = new WorkerSteps(providerCall, fencedWrites);
        openRefunds = new OpenRefunds(transactions);
        outflowCalls = new OutflowCalls(outflowLookups, paymentReads, evidenceInbox, providers, paymentReader);

        var dailyLimits = new DailyLimits(policy.dailyLimitsByCaller());
        var aloneLimits = new SingleOperatorLimits(policy.alonePerPayment(), policy.alonePerDay());
        WorkflowStart workflowStart = settings.workflowStarter == null
                ? new WorkflowStart.Queued()
                : new WorkflowStart.AtOnce(admissions, settings.workflowStarter);
        paymentIntake = new PaymentIntake(transactions, payments);
        var resolver = new PaymentResolver(providers, paymentIntake);
        var reads = new ThrottledReads(
                providers, payments, resolver, providerControls, paymentReader, new PaymentReadQuota(transactions));
        var refreshes = new PaymentRefreshes(transactions, providers, payments, paymentIntake, reads, paymentReader);
        registrations =
                new Registrations(providers, payments, paymentIntake, resolver, reads, paymentReader, operatorActions);
        paymentCorrections = new PaymentCorrections(payments, paymentIntake, resolver, reads);
        var decisions = new RefundDecisions(providers, dailyLimits);
        var writer = new RefundWriter(
                providers, dailyLimits, new ApprovalRules(policy.approvalAbove()), aloneLimits, workflowStart);
        refundIntake = new RefundIntake(transactions, decisions, writer);
        lineIntake = new LineIntake(transactions, decisions, writer);
        rejectedRequests = new RejectedRequests(transactions);
        cancellations = new Cancellations(transactions);

        var operatorPermissions = new OperatorPermissions(settings.operatorRoles, aloneLimits);
        resolutions = new Resolutions(transactions, providers, paymentReader, operatorPermissions, dailyLimits);
        situations = new Situations(transactions, new ReviewStates(providers, operatorPermissions));
        reviews = new Reviews(transactions);

        var batchProviders = new BatchProviders(
                new PaymentPreviews(resolver, reads, refreshes, settings.batchReads), providers, providerControls);
        withdrawals = new Withdrawals(transactions, cancellations);
        pendingUploads = new PendingUploads(transactions);
        batchUploads = new BatchUploads(transactions);
        batches = new Batches(transactions, cancellations, operatorPermissions);
        batchRunner = new BatchRunner(
                transactions,
                lineIntake,
                paymentIntake,
                cancellations,
                batchUploads,
                batchProviders,
                settings.batchLease);
        batchReports = new BatchReports(transactions, dailyLimits);
        lineSearch = new LineSearch(transactions);

        refunds = new Refunds(payments, registrations, refreshes, refundIntake, cancellations, withdrawals);

        settlementFiles = new SettlementFiles(transactions, evidenceInbox, disputeInbox);
        statements = new Statements(transactions);
        openDifferences = new OpenDifferences(transactions);

        refundQueries = new RefundQueries(transactions);
        refundSearch = new RefundSearch(transactions, settings.searchableMetadata);
        movements = new Movements(transactions, settings.searchableMetadata);
        paymentQueries = new PaymentQueries(transactions);
        queuePositions = new QueuePositions(transactions, providers);
        outcomeFeed = new OutcomeFeed(transactions);
        workList = new WorkList(transactions);
        rejections = new Rejections(transactions);
        backlogCounts = new BacklogCounts(transactions);
        dailyRefundTotals = new DailyRefundTotals(transactions);
        auditLog = new AuditLog(transactions);
        stalls = new Stalls(transactions, providers, this::findOutage);
        chatNotificationState = new ChatNotificationState(transactions);
        personalDataEraser = new PersonalDataEraser(transactions, settings.retention);
    }

    /** {@code database} must come from {@code Databases}, which sets the isolation level. */
    public static Builder builder(DataSource database, Providers providers) {
        return new Builder(database, providers);
    }

    /** Transactions on a pool of their own, for work that needs none of the services. They report no metrics. */
    public static Transactions transactions(DataSource database, Policy policy) {
        return transactions(database, policy, _ -> {});
    }

    private static Transactions transactions(DataSource database, Policy policy, Consumer<MetricEvent> metrics) {
        return new Transactions(database, policy, new PaymentEffects(), metrics);
    }

    /** The outage that keeps this instance from sending any refund; null if there is none. Does not block. */
    public @Nullable StallCause findOutage() {
        if (!dataLossDetector.hasLastCheckSucceeded()) {
            return StallCause.DATABASE_UNREACHABLE;
        }
        return isTemporalReachable.getAsBoolean() ? null : StallCause.TEMPORAL_UNREACHABLE;
    }

    /** Connects the packages {@code books} and {@code refund}, of which only the second may depend on the first. */
    private static final class PaymentEffects implements Tx.PaymentEffects {

        @Override
        public void reevaluateWaitingRefunds(Tx.PaymentLock payment) {
            WakeUps.reevaluate((LockedPayment) payment);
        }

        @Override
        public void lowerSeenAmount(Tx tx, long refundId, long minor) {
            SeenAmounts.lowerTo(tx, refundId, minor);
        }

        @Override
        public void reopenHandledItems(Tx.PaymentLock payment, Instant since) {
            HandledItems.reopen((LockedPayment) payment, since);
        }
    }

    /** The settings of an engine, and what the surrounding program does for it. Each has a default. Not thread-safe. */
    public static final class Builder {

        private final DataSource database;
        private final Providers providers;
        private Policy policy = Policy.DEFAULT;
        private String workerName = "worker";
        private Duration lease = Duration.ofSeconds(30);
        private Duration maxDelayAfterClaim = FencedCalls.MAX_DELAY_AFTER_CLAIM;
        private Duration admissionTimeout = Duration.ofSeconds(15);
        private Duration batchLease = Duration.ofSeconds(5);
        private Duration retention = Duration.ofDays(540);
        private List<String> searchableMetadata = List.of();
        private Consumer<MetricEvent> metrics = _ -> {};
        private Function<String, Set<OperatorPermissions.Role>> operatorRoles = _ -> Set.of();
        private PermitBalances permitBalances = new PermitBalances();
        private @Nullable Consumer<ValidRefundRequest> workflowStarter;
        private BooleanSupplier isTemporalReachable = () -> true;
        private Executor batchReads = Runnable::run;
        private LongSupplier nanoClock = System::nanoTime;

        private Builder(DataSource database, Providers providers) {
            this.database = database;
            this.providers = providers;
        }

        public Builder policy(Policy policy) {
            this.policy = policy;
            return this;
        }

        /** This process's name in a refund's history. At most 128 characters. */
        public Builder workerName(String workerName) {
            this.workerName = workerName;
            return this;
        }

        /** The shortest time for which a claim keeps other workers from taking over. */
        public Builder lease(Duration lease) {
            this.lease = lease;
            return this;
        }

        /** How long after its claim a provider call may still start. */
        public Builder maxDelayAfterClaim(Duration maxDelayAfterClaim) {
            this.maxDelayAfterClaim = maxDelayAfterClaim;
            return this;
        }

        /** How long an admission waits for a worker's claim. */
        public Builder admissionTimeout(Duration admissionTimeout) {
            this.admissionTimeout = admissionTimeout;
            return this;
        }

        /** How long one instance keeps a batch to itself. */
        public Builder batchLease(Duration batchLease) {
            this.batchLease = batchLease;
            return this;
        }

        /** How long personal data is kept. */
        public Builder retention(Duration retention) {
            this.retention = retention;
            return this;
        }

        /** The metadata fields that operators can search. */
        public Builder searchableMetadata(List<String> searchableMetadata) {
            this.searchableMetadata = searchableMetadata;
            return this;
        }

        /** Called outside transactions, by many threads at once. */
        public Builder metrics(Consumer<MetricEvent> metrics) {
            this.metrics = metrics;
            return this;
        }

        /** An operator's current roles, by lower-case name. */
        public Builder operatorRoles(Function<String, Set<OperatorPermissions.Role>> operatorRoles) {
            this.operatorRoles = operatorRoles;
            return this;
        }

        /** The balances that the providers' adapters charge their HTTP requests to. */
        public Builder permitBalances(PermitBalances permitBalances) {
            this.permitBalances = permitBalances;
            return this;
        }

        /** Starts a new refund's workflow, and must not block. Without it, every refund waits for the dispatcher. */
        public Builder workflowStarter(Consumer<ValidRefundRequest> workflowStarter) {
            this.workflowStarter = workflowStarter;
            return this;
        }

        /** Must not block. */
        public Builder isTemporalReachable(BooleanSupplier isTemporalReachable) {
            this.isTemporalReachable = isTemporalReachable;
            return this;
        }

        /** Runs the provider calls that check a batch's payments. */
        public Builder batchReads(Executor batchReads) {
            this.batchReads = batchReads;
            return this;
        }

        /** The monotonic clock by which a worker notices that it has stalled. */
        public Builder nanoClock(LongSupplier nanoClock) {
            this.nanoClock = nanoClock;
            return this;
        }

        public Engine build() {
            return new Engine(this);
        }
    }
}
