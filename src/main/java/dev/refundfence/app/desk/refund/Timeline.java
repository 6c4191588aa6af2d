package dev.refundfence.app.desk.refund;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Labels;
import dev.refundfence.app.desk.refund.RefundViewModel.Background;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.Truncate;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.report.AuditLog;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundDetails.Claim;
import dev.refundfence.engine.report.RefundDetails.Observation;
import dev.refundfence.engine.report.RefundDetails.Refund;
import dev.refundfence.engine.report.RefundDetails.ResolutionRow;
import dev.refundfence.engine.report.RefundDetails.Transition;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.TransitionCause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/** Merges our calls to the provider about a refund, the provider's reports, the state changes and operators' decisions into one list. */
public final class Timeline {

    // These limits keep the page small. The operator API returns the full history.
    private static final int MAX_EVENTS = 60;
    private static final int MAX_DECISIONS = 20;
    private static final int MAX_SHOWN_PAYLOADS = 8;
    private static final int MAX_PAYLOAD_LENGTH = 1_000;

    /**
     * One entry of the timeline.
     *
     * @param tone the CSS class of its marker: {@code good}, {@code bad}, {@code warn} or empty
     * @param english the provider's own explanation; empty if there is none
     * @param payload the provider's code and response, for engineers; empty if there is none
     */
    public record Event(Instant at, String tone, String title, String detail, String english, String payload) {

        Event(Instant at, String tone, String title, String detail) {
            this(at, tone, title, detail, "", "");
        }
    }

    private final List<Event> events = new ArrayList<>();
    private final RefundDetails details;
    private final String provider;
    private final CurrentUser user;

    private Timeline(RefundDetails details, CurrentUser user) {
        this.details = details;
        this.provider = Labels.provider(details.refund().provider());
        this.user = user;
    }

    /** A refund's timeline, oldest first and never empty. */
    static List<Event> of(
            RefundDetails details, Situation situation, Background background, List<Event> others, CurrentUser user) {
        Timeline timeline = new Timeline(details, user);
        ReviewState reviewState = situation.review();
        Refund refund = details.refund();
        boolean isDeclared =
                details.transitions().stream().anyMatch(change -> change.cause() == TransitionCause.DECLARED);
        timeline.add(
                refund.createdAt(),
                "",
                message(
                        isDeclared ? "timeline.declared" : "timeline.asked",
                        Objects.requireNonNullElse(details.requestedBy(), refund.caller()),
                        user.money(refund.amountMinor(), refund.currency())),
                background.reason());
        details.claims().forEach(timeline::addCall);
        List<Observation> evidence = details.evidence();
        for (int i = 0; i < evidence.size(); i++) {
            timeline.addObservation(evidence.get(i), i >= evidence.size() - MAX_SHOWN_PAYLOADS);
        }
        others.stream().filter(other -> other.at().isAfter(refund.createdAt())).forEach(timeline.events::add);
        reviewState.external().outflows().stream()
                .filter(entry -> entry.operationKey() == null || entry.outflow().kind() != OutflowKind.REFUND)
                .forEach(entry -> timeline.addOtherPayoutIfAfterRequest(entry.outflow()));
        timeline.events.addAll(decisions(details.resolutions()));

        details.transitions().forEach(change -> timeline.addTransition(change, background));
        for (ReviewState.StoredCase stored : reviewState.cases()) {
            timeline.add(
                    stored.since(), "warn", message("cause." + stored.reason().word()), null);
        }
        for (AuditLog.Entry handled : background.handled()) {
            String newRefund = handled.detail();
            timeline.add(
                    handled.at(),
                    "",
                    message(newRefund == null ? "timeline.handled" : "timeline.replaced", handled.operator()),
                    newRefund == null ? handled.reason() : newRefund);
        }
        return timeline.sortedAndCapped();
    }

    /** One event for each refund in {@code ofPayment}, except the one that {@code details} describes. */
    static List<Event> otherRefunds(RefundDetails details, List<Refund> ofPayment, CurrentUser user) {
        Timeline timeline = new Timeline(details, user);
        for (Refund other : ofPayment) {
            if (!other.operationKey().equals(details.refund().operationKey())) {
                String state = switch (other.state()) {
                    case SUCCEEDED -> message("timeline.other_refunded");
                    case READY, RUNNING, MANUAL_REVIEW -> message("timeline.other_open");
                    default -> message("timeline.other_in_doubt");
                };
                timeline.add(
                        other.createdAt(),
                        "warn",
                        message("timeline.other_refund"),
                        user.money(other.amountMinor(), other.currency()) + " · " + other.operationKey() + " · "
                                + state);
            }
        }
        return timeline.sortedAndCapped();
    }

    private void addCall(Claim claim) {
        Instant called = claim.calledAt();
        if (called == null) {
            return;
        }
        add(
                called,
                "",
                message(claim.kind() == NextAction.SEND ? "timeline.sent" : "timeline.looked_up", provider),
                null);
        boolean answered =
                details.evidence().stream().anyMatch(seen -> Objects.equals(seen.attempt(), claim.attempt()));
        if (!answered && claim.endedAt() != null) {
            add(
                    claim.endedAt(),
                    "warn",
                    claim.outcome() == OutcomeKind.NOT_SENT
                            ? message("timeline.not_sent")
                            : message("timeline.no_response"),
                    null);
        }
    }

    private void addObservation(Observation seen, boolean withPayload) {
        String outcome = message("outcome." + seen.outcome().word());
        String title = switch (seen.kind()) {
            case EVENT -> message("timeline.message", provider, outcome);
            case SETTLEMENT -> message("timeline.in_file", outcome);
            default -> message("timeline.answer", provider, outcome);
        };
        String tone = switch (seen.outcome()) {
            case SUCCEEDED -> "good";
            case FAILED, DECLINED -> "bad";
            case PENDING -> "";
            default -> "warn";
        };
        String amount = seen.amountMinor() != null && seen.currency() != null && Money.isCurrency(seen.currency())
                ? user.money(seen.amountMinor(), seen.currency())
                : null;

        String detail = join(" · ", amount, seen.providerRefundId());
        String payload = withPayload ? Truncate.abbreviate(seen.payload(), MAX_PAYLOAD_LENGTH) : null;
        String explanation = Objects.requireNonNullElse(seen.reason(), "");
        events.add(new Event(seen.receivedAt(), tone, title, detail, explanation, join("\n", seen.detail(), payload)));
    }

    private static String join(String separator, @Nullable String first, @Nullable String second) {
        return Stream.of(first, second).filter(StringUtils::hasLength).collect(Collectors.joining(separator));
    }

    private void addOtherPayoutIfAfterRequest(Outflow outflow) {
        Instant since = outflow.countedAt();
        // Earlier refunds by another system are left out: their time is when the caller told us, not when they were
        // paid.
        if (!outflow.isHistory()
                && since != null
                && since.isAfter(details.refund().createdAt())) {
            add(since, "warn", message("timeline.other_money"), Labels.outflow(outflow, user));
        }
    }

    /** The events of operators' last {@link #MAX_DECISIONS} decisions about a refund or a payment, oldest first. */
    public static List<Event> decisions(List<ResolutionRow> resolutions) {
        List<Event> events = new ArrayList<>();
        for (ResolutionRow decided :
                resolutions.subList(Math.max(0, resolutions.size() - MAX_DECISIONS), resolutions.size())) {
            // A new refund that needs approval is stored as a proposal to send it. Only its approval gets an event
            // here, because the timeline already shows the refund's request, and shows a rejection with the refund's
            // cancellation.
            if (decided.resolution() == Resolution.SEND) {
                if (decided.approvedAt() != null) {
                    events.add(new Event(
                            decided.approvedAt(),
                            "",
                            message("timeline.request_approved", String.valueOf(decided.approvedBy())),
                            ""));
                }
                continue;
            }
            String what = message("choice." + decided.resolution().word());
            boolean alone = decided.appliedAt() != null && decided.approvedBy() == null;
            String how = alone ? "timeline.decided" : "timeline.proposed";
            events.add(new Event(
                    decided.proposedAt(),
                    "",
                    message(how, decided.proposedBy(), what),
                    message("timeline.grounds", decided.reason(), decided.evidence())));
            if (decided.approvedAt() != null) {
                events.add(new Event(
                        decided.approvedAt(),
                        "",
                        message("timeline.approved", String.valueOf(decided.approvedBy()), what),
                        ""));
            }
            if (decided.rejectedAt() != null) {
                events.add(new Event(
                        decided.rejectedAt(),
                        "warn",
                        message("timeline.rejected", String.valueOf(decided.rejectedBy()), what),
                        Objects.requireNonNullElse(decided.rejection(), "")));
            }
        }
        return events;
    }

    private void addTransition(Transition change, Background background) {
        String reason = Objects.requireNonNullElse(change.reason(), "");
        String title = "change." + change.cause().word();
        switch (change.cause()) {
            case COMPLETED, CONFIRM_SUCCEEDED -> add(change.at(), "good", message("change.completed"), null);
            case CONFIRM_NOTHING_MOVED -> add(change.at(), "bad", message("change.failed"), null);
            case REJECTED, FAILED ->
                add(change.at(), "bad", message(title), StringUtils.capitalize(Labels.failureReason(reason)));
            case ALREADY_PAID, MANUAL_PAYOUT, DISPUTE_LOST -> add(change.at(), "good", message(title), null);
            case RETURNED -> add(change.at(), "bad", message(title), null);
            case REVIEW ->
                add(
                        change.at(),
                        "warn",
                        message(title),
                        message("cause."
                                + Objects.requireNonNull(change.reviewReason()).word()));
            case CANCELLED -> {
                if (ProposalStatus.REJECTED.word().equals(details.refund().failureCode())) {
                    add(change.at(), "", message("timeline.request_rejected", change.actor()), reason);
                }
                AuditLog.Entry cancelled = background.cancelled();
                add(change.at(), "", message(title, change.actor()), cancelled == null ? null : cancelled.reason());
            }
            case TAKEN_OVER, REOPENED, SEND_AGAIN -> add(change.at(), "", message(title), null);
            default -> {
                // The events of the request, the provider calls and the decisions already show the other changes.
            }
        }
    }

    private void add(Instant at, String tone, String title, @Nullable String detail) {
        events.add(new Event(at, tone, title, detail == null ? "" : detail));
    }

    private List<Event> sortedAndCapped() {
        events.sort(Comparator.comparing(Event::at));
        if (events.size() > MAX_EVENTS) {
            List<Event> middle = events.subList(MAX_EVENTS / 4, events.size() - MAX_EVENTS * 3 / 4);
            Event gap = new Event(middle.getFirst().at(), "", message("timeline.gap", middle.size()), "");
            middle.clear();
            middle.add(gap);
        }
        return List.copyOf(events);
    }
}
