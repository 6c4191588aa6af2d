package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;

import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.evidence.EvidenceInbox;
import dev.refundfence.engine.evidence.OutflowLookups;
import dev.refundfence.engine.review.Approver;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.worker.ClosingSteps;
import dev.refundfence.engine.worker.OutflowCalls;
import dev.refundfence.engine.worker.WithoutTemporal;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** The real store and activities, for the one payment of 100.00 EUR at a {@link DashboardProvider}. */
final class OnePayment {
    static final long CAPTURED = 10_000;

    final Engine engine;
    final Transactions transactions;
    final EvidenceInbox inbox;
    final OutflowLookups lookups;
    final OutflowCalls outflowCalls;
    final Resolutions resolutions;

    private final StoreFixture store;
    private final String name;

    OnePayment(StoreFixture store, DashboardProvider provider) {
        this.store = store;
        name = provider.name;
        engine = store.engine(provider, settings -> settings.lease(Duration.ofHours(1)));
        transactions = engine.transactions;
        inbox = engine.evidenceInbox;
        lookups = engine.outflowLookups;
        outflowCalls = engine.outflowCalls;
        resolutions = engine.resolutions;
    }

    OnePayment register() {
        engine.paymentIntake.register(
                new Payment(SHOP, name, new Payment.ProviderRef(LEDGER, name, name), new Money(CAPTURED, "EUR")));
        return this;
    }

    /** The refund's id; 0 if it was rejected. */
    long accept(long minor) {
        return store.refundIntake.accept(StoreFixture.request(name, minor)) instanceof IntakeResult.Accepted accepted
                ? accepted.refund().jobId()
                : 0;
    }

    /** An operator asks for a refund, and another approves it. Returns its id. */
    long askAsOperator(long minor) {
        return askAsOperator(minor, () -> {});
    }

    long askAsOperator(long minor, Runnable beforeApproval) {
        ValidRefundRequest request = StoreFixture.request(name, minor);
        long job = ((IntakeResult.Accepted) store.refundIntake.accept(request, new Requester.Operator("ann")))
                .refund()
                .jobId();
        beforeApproval.run();
        var approvals = new Approver(store.engine);
        approvals.approve(approvals.look(request.key()), "bob");
        return job;
    }

    Origin source() {
        return Reports.webhooks(LEDGER, name, false);
    }

    void tell(ProviderEvent event) {
        inbox.store(source(), event);
    }

    /** As a read shows it that nothing has overtaken. */
    void show(Dispute dispute) {
        inbox.storeDisputeFromPaymentRead(LEDGER, name, dispute, Duration.ZERO);
    }

    /** Hands a line of a settlement file over as an import does. */
    void importLine(ReportedRefund line) {
        var settled = new SettlementLine(
                1,
                null,
                line.providerRefundId(),
                line.amount(),
                SettlementLine.Status.of(line.status().word()),
                line.providerPaymentIds(),
                "",
                false,
                null);
        inbox.store(LEDGER, name, settled);
    }

    /** The same for a line about a dispute. */
    void importChargeback(ReportedRefund line) {
        engine.disputeInbox.storeChargeback(LEDGER, name, line);
    }

    /** Skips the refund's wait, then claims, calls and writes once. Returns the answer to the claim. */
    ClaimResult.Status turn(long job) {
        return turn(job, () -> {});
    }

    ClaimResult.Status turn(long job, Runnable beforeWrite) {
        RefundKey key = store.rows.key(job);
        ClaimResult answer = engine.claims.claim(key, UUID.randomUUID(), UNLIMITED);
        if (answer.result() == ClaimResult.Status.NOT_DUE) {
            store.rows.makeDue(job);
            answer = engine.claims.claim(key, UUID.randomUUID(), UNLIMITED);
        }
        if (answer.fence() != null) {
            engine.providerCall.make(answer.fence(), answer.refund().nextAction());
            beforeWrite.run();
            new ClosingSteps(engine.fencedWrites).write(answer.fence());
        }
        return answer.result();
    }

    /** Skips the waits and leases of the outflows' lookups and makes them. Returns whether any was planned. */
    boolean lookUp() {
        int planned = transactions.write(sql -> sql.execute(
                "UPDATE outflows SET next_lookup_at = UTC_TIMESTAMP(6) WHERE provider = ? AND provider_account = ? AND next_lookup_at IS NOT NULL",
                LEDGER,
                name));
        // The poll of a dispute is left out: it is no answer to a report, and never ends.
        planned += transactions.write(sql -> sql.execute(
                "UPDATE payments p SET read_due_at = UTC_TIMESTAMP(6) WHERE provider = ? AND provider_account = ? AND read_due_at IS NOT NULL"
                        + " AND (read_due_at < UTC_TIMESTAMP() + INTERVAL 5 HOUR OR EXISTS (SELECT 1 FROM read_requests r"
                        + " WHERE r.provider_account = p.provider_account AND r.provider_payment_id = p.provider_payment_id))",
                LEDGER,
                name));
        if (planned > 0) {
            lookupDue();
        }
        return planned > 0;
    }

    /** Makes only the lookups that are due. */
    void lookupDue() {
        WithoutTemporal.lookupDue(outflowCalls, transactions, LEDGER, name);
    }

    /** Two operators decide. */
    ResolutionResult resolve(long job, Resolution resolution, Proposal.Details details) {
        return store.decide(store.proposal(job, resolution, details));
    }

    void aDayPasses() {
        store.rows.backdateHints(name, "25 HOUR");
        store.asOwner(
                "UPDATE read_requests SET requested_at = requested_at - INTERVAL 25 HOUR WHERE provider_account = '"
                        + name + "'");
    }

    StoredPayment balance() {
        return store.payments.find(SHOP, name).orElseThrow();
    }

    /** The state and the counted amount of each outflow that no refund accounts for, the newest first. */
    List<String> entries() {
        return store.payments.externalMoney(SHOP, name, 100).stream()
                .map(entry -> entry.outflow().state().word() + " " + entry.countedMinor())
                .toList();
    }

    List<String> cases() {
        return store.rows.openCases(name);
    }
}
