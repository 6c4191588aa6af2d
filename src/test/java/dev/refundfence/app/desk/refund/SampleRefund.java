package dev.refundfence.app.desk.refund;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.DuplicateRule;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.books.rules.PaymentBooks.OutflowEntry;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.report.QueuePositions.QueuePosition;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundDetails.Claim;
import dev.refundfence.engine.report.RefundDetails.Observation;
import dev.refundfence.engine.report.RefundDetails.Transition;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.rules.OtherRefundTotals;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Builds the view model of a refund of €15.00 without a database. */
final class SampleRefund {

    static final String PROVIDER_KEY = "abcdefgh23456789";
    static final Instant NOW = Instant.EPOCH;
    static final CurrentUser USER = new CurrentUser("ann", List.of("reviewer"), Scope.ALL, false, ZoneOffset.UTC, NOW);

    boolean isPaused;
    boolean isDisputed;

    BatchState batchState;
    QueuePosition place;
    String failureCode;
    StopReason stopReason;
    String inboxReason;

    private final RefundState state;
    private final List<Claim> claims = new ArrayList<>();
    private final List<Observation> evidence = new ArrayList<>();
    private final List<Transition> transitions = new ArrayList<>();
    private final List<OutflowEntry> outflows = new ArrayList<>();
    private final List<OutflowEntry> external = new ArrayList<>();
    private final List<ReviewState.StoredCase> cases = new ArrayList<>();
    private String providerRefundId;
    private String reviewReason;
    private HoldReason hold;

    SampleRefund(RefundState state) {
        this.state = state;
        this.inboxReason = state == RefundState.RETURNED ? "returned" : null;
    }

    static SampleRefund inReview(ReviewReason reason) {
        var refund = new SampleRefund(RefundState.MANUAL_REVIEW);
        refund.reviewReason = reason.word();
        refund.inboxReason = reason.word();
        return refund.after(TransitionCause.REVIEW, "a_raw_code");
    }

    static SampleRefund held(HoldReason hold) {
        var refund = new SampleRefund(RefundState.READY);
        refund.hold = hold;
        refund.isDisputed = hold == HoldReason.DISPUTED;
        refund.inboxReason =
                hold == HoldReason.DISPUTED || hold == HoldReason.APPROVAL ? new WaitsFor.Held(hold).word() : null;
        return refund;
    }

    static SampleRefund failed(String code) {
        return new SampleRefund(RefundState.FAILED)
                .with(refund -> refund.failureCode = code)
                .after(TransitionCause.FAILED, code);
    }

    static SampleRefund paidAnotherWay(TransitionCause how) {
        return new SampleRefund(RefundState.PAID_ANOTHER_WAY)
                .with(refund -> refund.failureCode = how.word())
                .after(how, null);
    }

    SampleRefund with(Consumer<SampleRefund> change) {
        change.accept(this);
        return this;
    }

    SampleRefund after(TransitionCause cause, String reason) {
        transitions.add(new Transition(null, state.word(), 1, cause.word(), "worker", reason, reviewReason, NOW));
        return this;
    }

    SampleRefund sent(String outcome) {
        claims.add(new Claim(claims.size() + 1, "send", NOW, NOW, outcome, NOW, null, "worker"));
        return this;
    }

    SampleRefund observed(String kind, String outcome, String detail, long minor) {
        boolean isProof = !kind.equals("event");
        providerRefundId = outcome.matches("pending|succeeded") ? "re1" : providerRefundId;
        evidence.add(new Observation(
                1, kind, 1L, outcome, detail, null, "re1", null, minor, "EUR", isProof, false, NOW, "{}"));
        return this;
    }

    /** The provider has accepted the send with this outcome and amount. */
    SampleRefund answered(String outcome, long minor) {
        var proven = outcome.equals("pending") ? ReportedRefund.Status.PENDING : ReportedRefund.Status.SUCCEEDED;
        outflows.add(outflow(OutflowKind.REFUND, OutflowState.CONFIRMED, proven, minor, "key"));
        return sent(outcome).observed("send", outcome, "a_raw_code", minor);
    }

    SampleRefund withUnconfirmed(OutflowKind kind) {
        outflows.add(outflow(kind, OutflowState.REPORTED, null, 1500, "key"));
        return this;
    }

    SampleRefund withOtherMoney(OutflowKind kind, long minor) {
        external.add(outflow(kind, OutflowState.CONFIRMED, null, minor, null));
        return this;
    }

    SampleRefund withCase(CaseReason reason) {
        cases.add(new ReviewState.StoredCase(1, reason, "key", null, 1500, NOW, false));
        inboxReason = reason.word();
        return this;
    }

    private static OutflowEntry outflow(
            OutflowKind kind, OutflowState state, ReportedRefund.Status proven, long minor, String pays) {
        var status = new OutflowStatus(state, proven, false, null);
        var amount = new Money(minor, "EUR");
        return new OutflowEntry(
                new Outflow(1, kind, "re1", null, false, amount, status, ReportSource.EVENT, false, null, NOW, NOW),
                minor,
                pays);
    }

    RefundViewModel view() {
        var refund = new RefundDetails.Refund(
                "key",
                "shop",
                "pay",
                "stripe",
                1500,
                null,
                null,
                "EUR",
                state.word(),
                "send",
                claims.size(),
                state.isClosed() ? null : reviewReason == null ? "a_raw_code" : "the details of the review",
                reviewReason,
                failureCode,
                null,
                PROVIDER_KEY,
                providerRefundId,
                null,
                null,
                state == RefundState.READY && hold == null ? NOW.plusSeconds(600) : null,
                NOW,
                NOW,
                null,
                null,
                false);
        var details = new RefundDetails(
                refund,
                claims,
                evidence,
                transitions,
                List.of(),
                hold == null ? null : hold.word(),
                stopReason == null ? null : stopReason.word(),
                null);
        long externalMinor =
                external.stream().mapToLong(OutflowEntry::countedMinor).sum();
        var standing = new ReviewState(
                "v",
                List.of(),
                outflows,
                null,
                new ReviewState.ExternalMoney(external, List.of(), externalMinor, 0),
                DuplicateRule.isPossibleDuplicate(externalMinor, 1500, 50),
                Math.max(0, 1500 - externalMinor),
                false,
                OtherRefundTotals.NONE,
                isDisputed,
                List.of(),
                cases,
                null,
                null);
        var work = inboxReason == null
                ? null
                : new OpenReview(
                        1, "shop", "key", "pay", "stripe", 1500, "EUR", state.word(), inboxReason, 1, NOW, 0, null);
        var background = new RefundViewModel.Background(null, Map.of(), null, null, null);
        var events = Timeline.of(details, standing, background, List.of(), USER);
        return new RefundViewModel(details, standing, background, work, isPaused, batchState, place, List.of(), events);
    }

    MoneyStatus status() {
        return MoneyStatus.of(view());
    }

    RefundSummary summary() {
        return RefundSummary.of(view(), USER);
    }
}
