package dev.refundfence.app.desk;

import dev.refundfence.core.Money;
import dev.refundfence.rules.PaymentBooks;
import dev.refundfence.store.query.RefundDetails;
import dev.refundfence.store.query.RefundDetails.Claim;
import dev.refundfence.store.query.RefundDetails.Observation;
import dev.refundfence.store.query.RefundDetails.Refund;
import dev.refundfence.store.query.RefundDetails.Resolved;
import dev.refundfence.store.query.RefundDetails.Transition;
import dev.refundfence.store.query.RefundQueries.Background;
import dev.refundfence.store.review.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Merges a refund's calls, answers, changes and decisions into one list in plain words. */
final class Timeline {

    // Together these keep the page small. The operator API has everything.
    private static final int MOST_EVENTS = 60;
    private static final int MOST_DECISIONS = 20;
    private static final int MOST_PAYLOADS = 8;
    private static final int LONGEST_PAYLOAD = 1_000;

    /**
     * One entry.
     *
     * @param tone the class of its mark: {@code good}, {@code bad}, {@code warn} or empty
     * @param payload the provider's own text; empty if there is none
     */
    record Event(Instant at, String tone, String title, String detail, String payload) {}

    private final List<Event> events = new ArrayList<>();
    private final RefundDetails details;
    private final String provider;
    private final Reader reader;

    private Timeline(RefundDetails details, Reader reader) {
        this.details = details;
        this.provider = Words.provider(details.refund().provider());
        this.reader = reader;
    }

    /** Oldest first, and never empty. */
    static List<Event> of(
            RefundDetails details, Standing standing, Background background, List<Event> others, Reader reader) {
        Timeline line = new Timeline(details, reader);
        Refund refund = details.refund();
        line.add(
                refund.createdAt(),
                "",
                Objects.requireNonNullElse(details.requestedBy(), refund.scope()) + " asked for "
                        + reader.money(refund.amountMinor(), refund.currency()),
                background.reason());
        details.claims().forEach(line::call);
        List<Observation> evidence = details.evidence();
        for (int i = 0; i < evidence.size(); i++) {
            line.answer(evidence.get(i), i >= evidence.size() - MOST_PAYLOADS);
        }
        others.stream().filter(other -> other.at().isAfter(refund.createdAt())).forEach(line.events::add);
        standing.suspects().forEach(line::suspect);
        line.events.addAll(decisions(details.resolutions()));
        details.approvals()
                .forEach(decided -> line.add(
                        decided.at(),
                        "",
                        decided.operator() + " " + decided.decision() + " the request",
                        decided.reason()));
        details.transitions().forEach(line::change);
        for (Standing.StoredCase stored : standing.cases()) {
            line.add(stored.since(), "warn", Words.of("cause", stored.reason().word()), null);
        }
        if (background.handledAt() != null) {
            line.add(
                    background.handledAt(),
                    "",
                    background.handledBy() + " handled the return",
                    background.handledHow());
        }
        return line.shortened();
    }

    /** The other refunds among {@code ofPayment}. */
    static List<Event> others(RefundDetails details, List<Refund> ofPayment, Reader reader) {
        Timeline line = new Timeline(details, reader);
        for (Refund other : ofPayment) {
            if (!other.operationKey().equals(details.refund().operationKey())) {
                String state = switch (other.state()) {
                    case "succeeded" -> "refunded";
                    case "failed", "returned", "cancelled" -> "may have been paid after all";
                    default -> "still open";
                };
                line.add(
                        other.createdAt(),
                        "warn",
                        "Another refund of this payment was asked for",
                        reader.money(other.amountMinor(), other.currency()) + " · " + other.operationKey() + " · "
                                + state);
            }
        }
        return line.shortened();
    }

    private void call(Claim claim) {
        Instant called = claim.calledAt();
        if (called == null) {
            return;
        }
        add(
                called,
                "",
                claim.kind().equals("send")
                        ? "We sent the refund to " + provider
                        : "We asked " + provider + " about it",
                null);
        boolean answered =
                details.evidence().stream().anyMatch(seen -> Objects.equals(seen.attempt(), claim.attempt()));
        if (!answered && claim.endedAt() != null) {
            add(
                    claim.endedAt(),
                    "warn",
                    "not_sent".equals(claim.outcome()) ? "The request did not get through" : "No answer came",
                    null);
        }
    }

    private void answer(Observation seen, boolean withPayload) {
        String source = switch (seen.kind()) {
            case "event" -> "Message from " + provider + ": ";
            case "settlement" -> "In a settlement file that one of us brought: ";
            default -> "Answer from " + provider + ": ";
        };
        String tone = switch (seen.outcome()) {
            case "succeeded" -> "good";
            case "failed", "declined" -> "bad";
            case "pending" -> "";
            default -> "warn";
        };
        String amount = seen.amountMinor() != null && seen.currency() != null && Money.isCurrency(seen.currency())
                ? reader.money(seen.amountMinor(), seen.currency())
                : null;
        // Where the amount is named, the adapter's own words for a mismatch only repeat it.
        String why = amount != null
                        && seen.outcome().equals("mismatch")
                        && String.valueOf(seen.detail()).startsWith("amount")
                ? null
                : seen.detail();
        String detail = Stream.of(amount, seen.providerRefundId(), why)
                .filter(Objects::nonNull)
                .collect(Collectors.joining(" · "));
        String payload = withPayload
                ? seen.payload().substring(0, Math.min(seen.payload().length(), LONGEST_PAYLOAD))
                : "";
        events.add(new Event(seen.receivedAt(), tone, source + Words.of("outcome", seen.outcome()), detail, payload));
    }

    private void suspect(PaymentBooks.Entry outflow) {
        Instant since = outflow.since();
        if (since != null && since.isAfter(details.refund().createdAt())) {
            add(since, "warn", "Other money left this payment", Words.outflow(outflow, reader));
        }
    }

    /** The newest decisions about a refund or a payment, the oldest of them first. */
    static List<Event> decisions(List<Resolved> resolutions) {
        List<Event> events = new ArrayList<>();
        for (Resolved decided :
                resolutions.subList(Math.max(0, resolutions.size() - MOST_DECISIONS), resolutions.size())) {
            String what = "“" + Words.of("choice", decided.resolution()) + "”";
            boolean alone = decided.appliedAt() != null && decided.approvedBy() == null;
            String end = decided.status().equals("rejected") ? ", which was rejected" : "";
            events.add(new Event(
                    decided.proposedAt(),
                    "",
                    decided.proposedBy() + (alone ? " decided " : " proposed ") + what + end,
                    decided.reason() + " · Evidence: " + decided.evidence(),
                    ""));
            if (decided.approvedAt() != null) {
                events.add(new Event(decided.approvedAt(), "", decided.approvedBy() + " approved " + what, "", ""));
            }
        }
        return events;
    }

    private void change(Transition change) {
        String reason = Objects.requireNonNullElse(change.reason(), "");
        String title = Words.of("change", change.cause());
        switch (change.cause()) {
            case "completed", "confirm_succeeded" -> add(change.at(), "good", Words.of("change", "completed"), null);
            case "confirm_nothing_moved" -> add(change.at(), "bad", Words.of("change", "failed"), null);
            case "refused", "failed", "returned" ->
                add(change.at(), "bad", title, reason.equals("failed") ? null : Words.of("failure", reason));
            case "review" -> add(change.at(), "warn", title, Words.of("cause", reason.replaceFirst("(?s):.*", "")));
            case "taken_over", "reopened", "cancelled" -> add(change.at(), "", title, null);
            default -> {
                // The request, the calls and the decisions already show the other changes.
            }
        }
    }

    private void add(Instant at, String tone, String title, @Nullable String detail) {
        events.add(new Event(at, tone, title, detail == null ? "" : detail, ""));
    }

    private List<Event> shortened() {
        events.sort(Comparator.comparing(Event::at));
        if (events.size() > MOST_EVENTS) {
            List<Event> middle = events.subList(MOST_EVENTS / 4, events.size() - MOST_EVENTS * 3 / 4);
            Event gap = new Event(middle.getFirst().at(), "", middle.size() + " more entries are not shown", "", "");
            middle.clear();
            middle.add(gap);
        }
        return List.copyOf(events);
    }
}
