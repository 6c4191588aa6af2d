package dev.refundfence.engine.review;

import static dev.refundfence.engine.types.Resolution.CONFIRM_SUCCEEDED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.review.Resolutions.DecisionMode;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.Proposal.Justification;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ResolutionResult.Applied;
import dev.refundfence.engine.review.rules.ResolutionResult.AwaitingApproval;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.ResolutionResult.Rejected;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.refund.Fence;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Shortcuts for operators' decisions, and for the money that they are about. Ann proposes, and Bob approves. */
public record ReviewFixture(StoreFixture store) {

    public String paymentOf(long job) {
        return store.rows.job(job).getPaymentId();
    }

    /** A refund of 15.00 EUR in review, whose send was never answered, and which was looked up long after it. */
    public long inReview(String payment) {
        return store.inReview(payment).jobId();
    }

    public long inReview() {
        return inReview(store.payment());
    }

    /** A refund in review of which the provider has proven that it paid this amount. */
    public long paidInReview(long minor) {
        long job = inReview();
        report(store.rows.job(job).getProviderKey(), paymentOf(job), "pr-" + job, minor, true, null);
        return store.moveToReview(store.claimed(job)).jobId();
    }

    /** A refund of 15.00 EUR in review, because the response to its send had this amount. No lookup has confirmed that yet. */
    public long wrongAmount(long minor) {
        Fence fence = store.newStartedSend();
        long job = fence.jobId();
        var response = new Response("succeeded", new Money(minor, "EUR"), "{}", "pr-" + job, null);
        store.engine.callResults.store(
                new CallResult(store.rows.key(job), fence, NextAction.SEND, new Mismatch("amount"), response));
        store.writes.write(fence);
        return job;
    }

    /** A refund of 15.00 EUR in review, which the provider has accepted, and then proven with this amount by a webhook, as Adyen does. */
    public long provenWrongAmount(long minor, ReportedRefund.Status status) {
        Fence sent = store.newStartedSend();
        long job = sent.jobId();
        store.storeResponse(sent, NextAction.SEND, new Pending("pr-" + job, "received"));
        store.writes.write(sent);
        var refund =
                new ReportedRefund("pr-" + job, List.of("debit-" + paymentOf(job)), new Money(minor, "EUR"), status);
        var event = new ProviderEvent(
                UUID.randomUUID().toString(),
                new ProviderEvent.RefundRef(store.rows.job(job).getProviderKey(), "pr-" + job),
                send -> new Mismatch("amount"),
                new Response(status.word(), refund.amount(), "{}"),
                refund);
        store.engine.evidenceInbox.store(Reports.webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, true), event);
        store.callAndWrite(store.claimed(job), NextAction.RECONCILE, new Mismatch("amount"));
        return job;
    }

    public long provenWrongAmount(long minor) {
        return provenWrongAmount(minor, ReportedRefund.Status.SUCCEEDED);
    }

    /** A refund that was declined long ago. */
    public long failed() {
        return longAgo(store.closedAsFailed().jobId());
    }

    public long succeeded() {
        return longAgo(store.closedAsSucceeded().jobId());
    }

    private long longAgo(long job) {
        store.rows.backdateSends(job, "2 HOUR");
        return job;
    }

    /** Stores a webhook of a refund that was made at the provider. Returns its outflow's id. */
    public long outside(String payment, long minor, boolean proof) {
        report(null, payment, "outside-" + UUID.randomUUID(), minor, proof, null);
        return standing(payment).outflows().getLast().id();
    }

    /** Stores the provider's proof of a refund that we did not send, with the time at which it was made. */
    public void outside(String payment, long minor, Instant madeAt) {
        report(null, payment, "outside-" + UUID.randomUUID(), minor, true, madeAt);
    }

    /** Stores the provider's report of a dispute of 15.00 EUR. */
    public void dispute(String payment, Dispute.Status status) {
        var at = new Payment.ProviderRef(StoreFixture.LEDGER, StoreFixture.ACCOUNT, "debit-" + payment);
        var dispute =
                new Dispute("dp-" + payment, List.of(at.providerPaymentId()), status, new Money(1_500, "EUR"), null);
        store.engine.evidenceInbox.store(Reports.webhooks(at.provider(), at.account(), false), dispute);
    }

    private void report(String key, String payment, String id, long minor, boolean proof, Instant madeAt) {
        Money amount = new Money(minor, "EUR");
        var refund =
                new ReportedRefund(id, List.of("debit-" + payment), amount, ReportedRefund.Status.SUCCEEDED, madeAt);
        var event = new ProviderEvent(
                UUID.randomUUID().toString(),
                new ProviderEvent.RefundRef(key, id),
                send -> refund.outcome(),
                new Response("succeeded", amount, "{}"),
                refund);
        store.engine.evidenceInbox.store(Reports.webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, proof), event);
    }

    public ReviewState standing(String payment) {
        return store.resolutions.reviewState(Scope.ALL, new Subject.OfPayment(StoreFixture.SHOP, payment));
    }

    /** A proposal on the subject as it stands now. */
    public Proposal proposal(Subject subject, Resolution resolution, Details details, String operator) {
        String version = store.resolutions.reviewState(Scope.ALL, subject).version();
        return new Proposal(
                subject, version, resolution, details, new Justification("the dashboard", "seen there"), operator);
    }

    public Proposal proposal(String payment, Resolution resolution, Details details) {
        return proposal(new Subject.OfPayment(StoreFixture.SHOP, payment), resolution, details, "ann");
    }

    /** A booking names the id that the fixture's provider gives this refund. */
    public Proposal proposal(long job, Resolution resolution) {
        return store.proposal(
                job,
                resolution,
                resolution == CONFIRM_SUCCEEDED ? Details.forConfirmSucceeded("pr-" + job, null) : Details.NONE);
    }

    public ResolutionResult propose(Proposal proposal) {
        return store.resolutions.propose(Scope.ALL, proposal, DecisionMode.SINGLE);
    }

    /** Submits a proposal that must wait for its approval, and returns its id. */
    public long waiting(Proposal proposal) {
        ResolutionResult answer = propose(proposal);
        assertThat(answer).isInstanceOf(AwaitingApproval.class);
        return ((AwaitingApproval) answer).id();
    }

    /** Has it decided, by two operators if need be. */
    public void apply(Proposal proposal) {
        assertThat(store.decide(proposal)).isInstanceOf(Applied.class);
    }

    /** The obstacle of an answer that must be a rejection. */
    public static Obstacle obstacle(ResolutionResult answer) {
        assertThat(answer).isInstanceOf(Rejected.class);
        return ((Rejected) answer).obstacle();
    }

    public long refundable(String payment) {
        return store.payments.find(StoreFixture.SHOP, payment).orElseThrow().refundableMinor();
    }

    public List<OpenReview> listed() {
        return store.engine.workList.awaitingDecision(Scope.ALL, null, null, null, Reviews.MAX_PAGE_SIZE);
    }

    /** The reasons of all that is listed, after a check that our records add up. */
    public List<String> reasons() {
        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .isEmpty();
        return listed().stream().map(OpenReview::reason).toList();
    }
}
