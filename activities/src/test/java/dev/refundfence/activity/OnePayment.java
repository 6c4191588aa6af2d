package dev.refundfence.activity;

import static dev.refundfence.store.StoreFixture.LEDGER;
import static dev.refundfence.store.StoreFixture.SHOP;

import dev.refundfence.provider.Providers;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ReportedRefund;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.inbox.EvidenceInbox.EvidenceSource;
import dev.refundfence.store.inbox.OutsideLookUps;
import dev.refundfence.store.job.Claims;
import dev.refundfence.store.job.FencedCalls;
import dev.refundfence.store.job.FencedWrites;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.payment.OutsideMoney;
import dev.refundfence.store.payment.Payment;
import dev.refundfence.store.payment.Payments;
import dev.refundfence.store.payment.Payments.StoredPayment;
import dev.refundfence.store.payment.ReportedRefunds;
import dev.refundfence.store.review.Proposal;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ResolutionAnswer;
import dev.refundfence.store.review.Resolutions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The real store and activities, for the one payment of 100.00 EUR at a {@link DashboardProvider}. */
final class OnePayment {
    static final long CAPTURED = 10_000;

    final List<MetricEvent> metrics = new ArrayList<>();
    final List<RefundKey> woken = new ArrayList<>();
    final Transactions transactions;
    final EvidenceInbox inbox;
    final OutsideLookUps lookUps;
    final OutsideCalls outside;
    boolean rateLimitHasRoom = true;

    private final StoreFixture store;
    private final String name;
    private final Claims claims;
    private final ProviderCall call;
    private final FencedWrites writes;

    OnePayment(StoreFixture store, DashboardProvider provider) {
        this.store = store;
        name = provider.name;
        transactions = new Transactions(store.pool, metrics::add);
        Providers providers = new Providers(Map.of(LEDGER, provider));
        inbox = new EvidenceInbox(transactions);
        claims = new Claims(transactions, new Claims.Holder("worker-1", Duration.ofHours(1)), any -> name);
        FencedCalls calls =
                new FencedCalls(transactions, any -> provider.contract(), any -> name, StoreFixture.BEGIN_WITHIN);
        call = new ProviderCall(calls, providers, new ProviderControls(transactions), inbox, () -> 0);
        writes = new FencedWrites(transactions, "worker-1", any -> provider.contract());
        lookUps = new OutsideLookUps(transactions, Duration.ofHours(1));
        outside = new OutsideCalls(lookUps, providers, any -> rateLimitHasRoom, woken::add);
    }

    OnePayment register() {
        new Payments(transactions)
                .register(new Payment(SHOP, name, new Payment.At(LEDGER, name, name), new Money(CAPTURED, "EUR")));
        return this;
    }

    /** The refund's id; 0 if it was refused. */
    long accept(long minor) {
        return store.acceptances.accept(StoreFixture.request(name, minor)) instanceof AcceptAnswer.Accepted accepted
                ? accepted.refund().jobId()
                : 0;
    }

    EvidenceSource source() {
        return new EvidenceSource(LEDGER, name, false);
    }

    void tell(ProviderEvent event) {
        inbox.store(source(), event);
    }

    /** Hands a line of a settlement file over as an import does. */
    void importLine(ReportedRefund line) {
        transactions.write(sql -> {
            ReportedRefunds.addAll(sql, LEDGER, name, List.of(line));
            return line;
        });
    }

    /** Skips the refund's wait, then claims, calls and writes once. Returns the answer to the claim. */
    ClaimAnswer.Result turn(long job) {
        RefundKey key = store.rows.key(job);
        ClaimAnswer answer = claims.claim(key, UUID.randomUUID(), any -> true);
        if (answer.result() == ClaimAnswer.Result.NOT_DUE) {
            store.rows.isDue(job);
            answer = claims.claim(key, UUID.randomUUID(), any -> true);
        }
        if (answer.fence() != null) {
            call.make(answer.fence(), answer.refund().nextAction());
            writes.write(answer.fence());
        }
        return answer.result();
    }

    /** Skips the waits and leases of the outside look-ups and makes them. Returns whether any was planned. */
    boolean lookUp() {
        int planned = transactions.write(sql -> sql.execute(
                "UPDATE reported_refunds SET next_look_up_at = UTC_TIMESTAMP(6) WHERE provider = ? AND provider_account = ? AND next_look_up_at IS NOT NULL",
                LEDGER,
                name));
        if (planned > 0) {
            outside.lookUpDue(LEDGER);
        }
        return planned > 0;
    }

    /** Resolves the review once no send can be in flight. {@code id} is null except for a confirmed success. */
    ResolutionAnswer resolve(RefundJobsRecord job, Resolution resolution, String id) {
        if (job.getFirstSentAt() != null && resolution != Resolution.CONFIRM_SUCCEEDED) {
            store.rows.sendsWereBegun(job.getId(), "2 HOUR");
        }
        return new Resolutions(transactions, any -> DashboardProvider.CONTRACT)
                .applyAlone(new Proposal(
                        new ExpectedVersion(job.getId(), RefundState.of(job.getState()), new Attempt(job.getAttempt())),
                        resolution,
                        new Proposal.Grounds("the dashboard", "seen"),
                        id == null ? null : new Proposal.Moved(id, null),
                        "ann"));
    }

    StoredPayment balance() {
        return store.payments.find(SHOP, name).orElseThrow();
    }

    List<OutsideMoney.StoredEntry> entries() {
        return store.payments.outsideMoney(SHOP, name, 100);
    }
}
