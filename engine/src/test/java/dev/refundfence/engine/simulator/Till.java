package dev.refundfence.engine.simulator;

import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Rows;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.calls.OutflowCalls;
import dev.refundfence.engine.calls.PaymentReader;
import dev.refundfence.engine.calls.ProviderCall;
import dev.refundfence.engine.calls.Providers;
import dev.refundfence.engine.calls.WithoutTemporal;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.fence.Claims;
import dev.refundfence.engine.fence.FencedCalls;
import dev.refundfence.engine.fence.FencedWrites;
import dev.refundfence.engine.fence.Jobs;
import dev.refundfence.engine.fence.Waits;
import dev.refundfence.engine.inbox.EvidenceInbox;
import dev.refundfence.engine.inbox.OutflowLookUps;
import dev.refundfence.engine.intake.DailyLimits;
import dev.refundfence.engine.intake.RegisterAnswer;
import dev.refundfence.engine.intake.Registrations;
import dev.refundfence.engine.review.ProposalDetails;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionAnswer;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.ValidPaymentRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** The real store and activities on empty tables, for one payment of an {@link Account}. Amounts are whole dollars. */
final class Till {

    static final String PAYMENT = "payment";

    final Line line;
    final String payment;
    final Rows rows;
    final Transactions transactions;

    private final Account account;
    private final Money captured;
    private final Providers providers;
    private final Claims claims;
    private final ProviderCall call;
    private final FencedWrites writes;
    private final OutflowCalls outflows;
    private final Resolutions resolutions;

    /** Until when the dispatcher would leave a refund in its queue, because the account is locked out. */
    private final Map<String, Instant> asleepUntil = new HashMap<>();

    Till(Stage stage, Account account, boolean onlyRefunder, long captured) {
        this.account = account;
        line = account.line(onlyRefunder);
        transactions = new Transactions(stage.emptyDatabase(() -> account.now));
        rows = new Rows(transactions);
        providers = new Providers(Map.of(account.name, line));
        var inbox = new EvidenceInbox(transactions);
        Duration lease = providers.claimDuration(account.name, Duration.ZERO);
        claims = new Claims(transactions, new Claims.Holder("worker", any -> lease), any -> line.account());
        var calls = new FencedCalls(transactions, any -> line.contract(), any -> line.account(), Duration.ofSeconds(5));
        call = new ProviderCall(calls, providers, new ProviderControls(transactions), inbox, () -> 0);
        writes = new FencedWrites(transactions, "worker", any -> line.contract());
        outflows = new OutflowCalls(
                new OutflowLookUps(transactions, lease), inbox, providers, new ProviderControls(transactions));
        resolutions = new Resolutions(
                transactions,
                any -> line.contract(),
                new PaymentReader(providers, new ProviderControls(transactions), inbox)::readBeforePaying,
                StoreFixture.STAFF,
                new DailyLimits(Map.of()));
        payment = account.capture(captured);
        this.captured = dollars(captured);
        assertThat(register(PAYMENT, payment, dollars(captured))).isInstanceOf(RegisterAnswer.Registered.class);
    }

    RegisterAnswer register(String id, String atProvider, Money captured) {
        return new Registrations(transactions, providers)
                .register(new ValidPaymentRequest(
                        SHOP, id, new ValidPaymentRequest.ProviderRef(account.name, null, atProvider), captured));
    }

    /** Registers the payment again, with its history. */
    RegisterAnswer declare(EarlierRefund... history) {
        tick();
        var at = new ValidPaymentRequest.ProviderRef(account.name, null, payment);
        return new Registrations(transactions, providers)
                .register(new ValidPaymentRequest(SHOP, PAYMENT, at, captured, List.of(history)));
    }

    private static Money dollars(long whole) {
        return new Money(whole * 100, "TWD");
    }

    private static RefundKey key(String name) {
        return new RefundKey(SHOP, new OperationKey(name));
    }

    void ask(String name, long whole) {
        tick();
        StoreFixture.intake(transactions, any -> line.contract())
                .accept(StoreFixture.request(name, PAYMENT, dollars(whole)));
    }

    void refundByHand(long whole) {
        account.provider.refundInDashboard(payment, whole * 100);
    }

    RefundJobsRecord row(String name) {
        return transactions.read(sql -> Objects.requireNonNull(Jobs.find(sql, key(name))));
    }

    /** The state of that refund, or why it is held or in review. */
    String state(String name) {
        RefundJobsRecord row = row(name);
        return Waits.holdReason(row) == null
                ? Objects.requireNonNullElse(row.getReviewReason(), row.getState())
                        .word()
                : "held: " + Waits.holdReason(row).word();
    }

    List<RefundJobsRecord> open() {
        return transactions.read(sql -> sql.fetch(REFUND_JOBS, REFUND_JOBS.CLOSED_AT.isNull()));
    }

    /** Lets that time pass, and does all that falls due in it. */
    void pass(Duration time) {
        Instant end = account.now.plus(time);
        while (true) {
            List<RefundJobsRecord> open = open();
            Optional<RefundJobsRecord> next =
                    open.stream().filter(row -> Jobs.dueAt(row) != null).min(Comparator.comparing(this::dueAt));
            if (next.isEmpty() || dueAt(next.get()).isAfter(end)) {
                break;
            }
            advanceTo(dueAt(next.get()));
            work(next.get().getOperationKey());
        }
        advanceTo(end);
        WithoutTemporal.lookUpDue(outflows, transactions, account.name, line.account());
    }

    private Instant dueAt(RefundJobsRecord row) {
        Instant due = Objects.requireNonNull(Jobs.dueAt(row));
        Instant asleep = asleepUntil.getOrDefault(row.getOperationKey(), due);
        return asleep.isAfter(due) ? asleep : due;
    }

    private void advanceTo(Instant time) {
        account.now = time.isAfter(account.now) ? time : account.now;
    }

    private void tick() {
        account.now = account.now.plusMillis(1);
    }

    ClaimAnswer claim(String name) {
        tick();
        return claims.claim(key(name), UUID.randomUUID(), null);
    }

    /** Begin-call, the call and its result, without the write. */
    void call(ClaimAnswer claim) {
        WithoutTemporal.make(call, claim.fence(), claim.refund().nextAction());
    }

    private void work(String name) {
        ClaimAnswer claim = claim(name);
        if (claim.result() == ClaimAnswer.Result.PAUSED) {
            Duration lockOutLeft = new ProviderControls(transactions).lockOutLeft(account.name);
            assertThat(lockOutLeft).as("only a lock-out pauses a claim here").isPositive();
            asleepUntil.put(name, account.now.plus(lockOutLeft));
        }
        if (claim.fence() != null) {
            try {
                call(claim);
                writes.write(claim.fence());
            } catch (Line.KilledException gone) {
                // Its lease runs out, and the next claim takes over.
                tick();
            }
        }
    }

    /** Ann proposes and Bob approves. A booking has the id that the product suggests. */
    ResolutionAnswer decide(String name, Resolution resolution) {
        tick();
        var subject = new Subject.OfRefund(key(name));
        return decide(
                subject,
                resolution,
                switch (resolution) {
                    case CONFIRM_SUCCEEDED -> Proposal.Details.forConfirmSucceeded(likelyId(name), null);
                    case ALREADY_PAID ->
                        ProposalDetails.ofOutflow(resolutions
                                .reviewState(subject)
                                .suspects()
                                .getFirst()
                                .id());
                    default -> Proposal.Details.NONE;
                });
    }

    ResolutionAnswer book(String name, String providerRefundId) {
        tick();
        return decide(
                new Subject.OfRefund(key(name)),
                Resolution.CONFIRM_SUCCEEDED,
                Proposal.Details.forConfirmSucceeded(providerRefundId, null));
    }

    /** Ann proposes it together with others. */
    ResolutionAnswer proposeInBulk(String name, Resolution resolution) {
        var subject = new Subject.OfRefund(key(name));
        return resolutions.propose(proposal(subject, resolution, Proposal.Details.NONE), Resolutions.DecisionMode.BULK);
    }

    ResolutionAnswer recordTransfer(long whole) {
        tick();
        return decide(
                new Subject.OfPayment(SHOP, PAYMENT),
                Resolution.RECORD_TRANSFER,
                new Proposal.Details(null, whole * 100, null, null, null, null));
    }

    private Proposal proposal(Subject subject, Resolution resolution, Proposal.Details details) {
        return new Proposal(
                subject,
                resolutions.reviewState(subject).version(),
                resolution,
                details,
                new Proposal.Justification("the dashboard", "seen there"),
                "ann");
    }

    private ResolutionAnswer decide(Subject subject, Resolution resolution, Proposal.Details details) {
        ResolutionAnswer answer =
                resolutions.propose(proposal(subject, resolution, details), Resolutions.DecisionMode.SINGLE);
        if (answer instanceof ResolutionAnswer.AwaitingApproval(long id)) {
            String effect =
                    new Reviews(transactions).proposals(List.of(id)).getFirst().effect();
            return resolutions.approve(id, effect, "bob", Resolutions.DecisionMode.SINGLE);
        }
        return answer;
    }

    private String likelyId(String name) {
        return rows.history(row(name).getId()).observations().stream()
                .flatMap(seen -> Optional.ofNullable(seen.providerRefundId()).stream())
                .findFirst()
                .orElse(ParsedRefund.localId(line.contract().key().keyOf(key(name))));
    }
}
