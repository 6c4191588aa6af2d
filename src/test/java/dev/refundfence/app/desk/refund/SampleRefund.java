package dev.refundfence.app.desk.refund;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.DuplicateRule;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.books.rules.PaymentBooks.OutflowEntry;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.refund.rules.RefundFacts;
import dev.refundfence.engine.report.QueuePositions.QueuePosition;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundDetails.Claim;
import dev.refundfence.engine.report.RefundDetails.Observation;
import dev.refundfence.engine.report.RefundDetails.Transition;
import dev.refundfence.engine.review.rules.OtherRefundTotals;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.situation.rules.MoneyStatus;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.engine.situation.rules.SituationFacts;
import dev.refundfence.engine.situation.rules.SituationFacts.Mark;
import dev.refundfence.engine.situation.rules.SituationFacts.Replacement;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Builds the view model of a refund of €15.00 without a database. */
final class SampleRefund {

    static final String PROVIDER_KEY = "abcdefgh23456789";
    static final Instant NOW = Instant.EPOCH;
    static final CurrentUser USER = new CurrentUser("ann", List.of("reviewer"), Scope.ALL, false, ZoneOffset.UTC, NOW);

    final Set<Mark> marks = EnumSet.noneOf(Mark.class);
    boolean isDisputed;

    QueuePosition place;
    String failureCode;
    WaitsFor waitsFor;

    private final RefundState state;
    private final List<Claim> claims = new ArrayList<>();
    private final List<Observation> evidence = new ArrayList<>();
    private final List<Transition> transitions = new ArrayList<>();
    private final List<OutflowEntry> outflows = new ArrayList<>();
    private final List<OutflowEntry> external = new ArrayList<>();
    private final List<ReviewState.StoredCase> cases = new ArrayList<>();
    private String providerRefundId;
    private ReviewReason reviewReason;
    private Replacement replacement;
    private final List<dev.refundfence.engine.refund.rules.Observation> reports = new ArrayList<>();

    SampleRefund(RefundState state) {
        this.state = state;
        this.waitsFor = switch (state) {
            case RETURNED -> WaitsFor.Simple.RETURNED;
            case FAILED -> WaitsFor.Simple.UNPAID;
            default -> null;
        };
    }

    static SampleRefund inReview(ReviewReason reason) {
        var refund = new SampleRefund(RefundState.MANUAL_REVIEW);
        refund.reviewReason = reason;
        refund.waitsFor = new WaitsFor.Review(reason);
        return refund.after(TransitionCause.REVIEW, "a_raw_code");
    }

    static SampleRefund held(HoldReason hold) {
        var refund = new SampleRefund(RefundState.READY);
        refund.waitsFor = new WaitsFor.Held(hold);
        refund.isDisputed = hold == HoldReason.DISPUTED;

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
        transitions.add(new Transition(null, state, 1, cause, "worker", reason, reviewReason, NOW));
        Optional.ofNullable(Map.of(
                                TransitionCause.DECLARED,
                                Mark.DECLARED,
                                TransitionCause.ALREADY_PAID,
                                Mark.CLOSED_AS_ALREADY_PAID,
                                TransitionCause.DISPUTE_LOST,
                                Mark.CLOSED_BY_CHARGEBACK)
                        .get(cause))
                .ifPresent(marks::add);
        return this;
    }

    SampleRefund replacedBy(Replacement other) {
        replacement = other;
        waitsFor = null;
        return this;
    }

    SampleRefund sent(String outcome) {
        claims.add(new Claim(
                claims.size() + 1,
                NextAction.SEND,
                NOW,
                NOW,
                LowerCaseEnum.parse(OutcomeKind.class, outcome),
                NOW,
                null,
                "worker"));
        return this;
    }

    SampleRefund observed(String kind, String outcome, String detail, long minor) {
        boolean isProof = !kind.equals("event");
        providerRefundId = outcome.matches("pending|succeeded") ? "re1" : providerRefundId;
        ReportSource source = LowerCaseEnum.parse(ReportSource.class, kind);
        ProviderOutcome said = switch (outcome) {
            case "pending" -> new ProviderOutcome.Pending("re1", detail);
            case "succeeded" -> new ProviderOutcome.Succeeded("re1");
            case "declined" -> new ProviderOutcome.Declined(detail);
            default -> new ProviderOutcome.Mismatch("amount");
        };
        reports.add(new dev.refundfence.engine.refund.rules.Observation(1, source, 1L, said, "re1", isProof));
        evidence.add(new Observation(
                1,
                source,
                1L,
                OutcomeKind.of(said),
                detail,
                null,
                "re1",
                null,
                minor,
                "EUR",
                isProof,
                false,
                NOW,
                "{}"));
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

    SampleRefund withUnconfirmedOtherMoney() {
        external.add(outflow(OutflowKind.REFUND, OutflowState.REPORTED, null, 0, null));
        return this;
    }

    SampleRefund withCase(CaseReason reason) {
        cases.add(new ReviewState.StoredCase(1, reason, "key", null, 1500, NOW, false));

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
                1,
                "key",
                "shop",
                "pay",
                "stripe",
                1500,
                null,
                null,
                "EUR",
                state,
                NextAction.SEND,
                claims.size(),
                state.isClosed() ? null : reviewReason == null ? "a_raw_code" : "the details of the review",
                reviewReason,
                failureCode,
                null,
                PROVIDER_KEY,
                providerRefundId,
                null,
                null,
                state == RefundState.READY && !(waitsFor instanceof WaitsFor.Held) ? NOW.plusSeconds(600) : null,
                NOW,
                NOW,
                null,
                null,
                false,
                false);
        var details = new RefundDetails(
                refund,
                claims,
                evidence,
                transitions,
                List.of(),
                null,
                waitsFor instanceof WaitsFor.Stopped(StopReason reason) ? reason : null,
                null);
        long externalMinor =
                external.stream().mapToLong(OutflowEntry::countedMinor).sum();
        var standing = new ReviewState(
                "v",
                state == RefundState.MANUAL_REVIEW
                        ? Stream.of(
                                        Resolution.LOOK_UP_AGAIN,
                                        Resolution.SEND_AGAIN,
                                        Resolution.BOTH_OWED,
                                        Resolution.CONFIRM_SUCCEEDED,
                                        Resolution.CONFIRM_NOTHING_MOVED)
                                .map(it -> new ReviewState.Choice(it, true, null))
                                .toList()
                        : List.of(),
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
        if (standing.possibleDuplicate()) {
            marks.add(Mark.MAY_BE_PAID_BY_UNSEEN_MONEY);
        }
        var calls = claims.stream()
                .map(claim -> new RefundFacts.Call(
                        new Attempt(claim.attempt()), claim.kind(), NOW, NOW, claim.outcome(), null))
                .toList();
        var amount = new Money(1500, "EUR");
        var situation = Situation.of(new SituationFacts(
                state,
                amount,
                amount,
                NextAction.SEND,
                waitsFor,
                calls,
                reports,
                marks,
                amount,
                0,
                replacement,
                null,
                standing));
        var background = new RefundViewModel.Background(null, Map.of(), null, null, List.of(), null);
        return new RefundViewModel(
                details,
                situation,
                background,
                place,
                List.of(),
                Timeline.of(details, situation, background, List.of(), USER));
    }

    MoneyStatus status() {
        return view().situation().status();
    }

    RefundSummary summary() {
        return RefundSummary.of(view(), USER);
    }
}
