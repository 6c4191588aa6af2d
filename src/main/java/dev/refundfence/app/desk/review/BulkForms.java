package dev.refundfence.app.desk.review;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Labels;
import dev.refundfence.app.desk.page.RefundNames;
import dev.refundfence.app.desk.refund.RefundChoices;
import dev.refundfence.app.desk.refund.RefundViewModels;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.batch.LineSearch;
import dev.refundfence.engine.books.outbox.UndeliveredEvents;
import dev.refundfence.engine.books.rules.PaymentBooks.OutflowEntry;
import dev.refundfence.engine.inbox.WebhookInbox;
import dev.refundfence.engine.report.RefundDetails.Refund;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.Orphans.Orphan;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.Reviews.ProposalSummary;
import dev.refundfence.engine.review.rules.OtherMoney;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.ReviewState.Choice;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.provider.ReviewReason;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.util.HtmlUtils;

/**
 * Builds the forms in which an operator decides many inbox entries together. The entries have the same cause, which is the reason why they
 * wait for an operator. Thread-safe.
 */
@Component
public final class BulkForms {

    static final String UNMATCHED_REPORTS = "orphans";
    static final String UNDELIVERED_EVENTS = "events";

    static final List<String> FOLLOW_UPS =
            WaitsFor.followUps().stream().map(WaitsFor::word).toList();

    static final int MAX_ROWS = 100;
    // The limit for the HTML of all rows together, which keeps the page under 150 KB.
    private static final int MAX_HTML_BYTES = 130_000;

    private static final int MAX_EXTERNAL_LISTED = 5;

    private static final Set<String> CAUSES_WHERE_PROVIDER_MAY_HAVE_PAID = Set.of(
            ReviewReason.AMOUNT_MISMATCH.word(),
            ReviewReason.OUTCOME_UNKNOWN.word(),
            ReviewReason.PENDING_TOO_LONG.word());

    private final WorkList workList;
    private final ReviewService service;
    private final Reviews reviews;
    private final UndeliveredEvents events;
    private final RefundViewModels views;
    private final LineSearch lines;

    BulkForms(
            WorkList workList,
            ReviewService service,
            Reviews reviews,
            UndeliveredEvents events,
            RefundViewModels views,
            LineSearch lines) {
        this.lines = lines;
        this.views = views;
        this.service = service;
        this.workList = workList;
        this.reviews = reviews;
        this.events = events;
    }

    /**
     * A list of entries with checkboxes, and the decision to apply to them.
     *
     * @param kind {@code decide}, {@code approve}, or the cause (such as {@code returned}) whose entries the form removes from the inbox
     * @param choices the decisions that the operator can choose from; empty unless the kind is {@code decide}
     * @param isFull whether the list is cut off, so that more entries may wait
     */
    public record BulkForm(String kind, List<Row> rows, List<Choice> choices, boolean isFull) {

        /** Keeps only as many of the first rows as fit into the page's size limit. */
        public BulkForm(String kind, List<Row> rows, List<Choice> choices) {
            this(
                    kind,
                    rowsThatFit(rows),
                    choices,
                    rows.size() == MAX_ROWS || rowsThatFit(rows).size() < rows.size());
        }

        private static List<Row> rowsThatFit(List<Row> rows) {
            int bytes = 0;
            for (int i = 0; i < rows.size(); i++) {
                bytes += rows.get(i).estimatedHtmlBytes();
                if (bytes > MAX_HTML_BYTES) {
                    return rows.subList(0, i);
                }
            }
            return rows;
        }

        public String action() {
            return (kind.matches("decide|approve") ? "/desk/many/" : "/desk/many/clear/") + kind;
        }

        /** The sum of all rows, selected or not, for each currency. */
        public String sums(CurrentUser user) {
            return user.sums(rows.stream()
                    .flatMap(row -> Stream.ofNullable(row.amount()))
                    .toList());
        }

        /** Whether at least one row can be ticked. */
        public boolean hasChoice() {
            return rows.stream().anyMatch(row -> !row.value().isEmpty());
        }
    }

    /**
     * One entry of the list.
     *
     * @param value the checkbox's value: the entry's id, plus any version or effect that was shown; empty if the user cannot decide it
     * @param link the address of the entry's page; empty if it has none
     * @param warning what to check before deciding, or empty; a row with a warning is not ticked in advance
     * @param english why the refund needs review, in detail; may be empty
     * @param externalMoney the lines that describe the money that the decision is about; a row that has any is ticked only when the user
     *     selects it or all
     */
    public record Row(
            String value,
            String name,
            String link,
            String detail,
            @Nullable Money amount,
            Instant since,
            String warning,
            String english,
            List<String> externalMoney) {

        public Row(String value, String name, String link, String detail, @Nullable Money amount, Instant since) {
            this(value, name, link, detail, amount, since, "", "", List.of());
        }

        Row withFacts(String warning, String english, List<String> externalMoney) {
            return new Row(value, name, link, detail, amount, since, warning, english, externalMoney);
        }

        // Estimates the row's size in the page. The markup around its texts takes less than 600 bytes.
        private int estimatedHtmlBytes() {
            return 600
                    + HtmlUtils.htmlEscape(
                                    value
                                            + name
                                            + name
                                            + link
                                            + detail
                                            + english
                                            + String.join("<p></p>", externalMoney),
                                    "UTF-8")
                            .getBytes(StandardCharsets.UTF_8)
                            .length;
        }
    }

    /** Whether there is a form for this cause, and the user's role may send it. */
    static boolean isAvailableTo(String cause, CurrentUser user) {
        if (cause.equals(OpenReview.PROPOSED)) {
            return user.hasRole("approver");
        }
        if (FOLLOW_UPS.contains(cause)
                || List.of(UNMATCHED_REPORTS, UNDELIVERED_EVENTS).contains(cause)) {
            return user.hasRole("reviewer") || user.hasRole("approver");
        }
        return user.hasRole("reviewer") && canBeDecidedInBulk(cause);
    }

    /** Builds the form for a cause. {@code batch} limits refunds in manual review to those of one batch; null for no such limit. */
    BulkForm forCause(String cause, @Nullable Long batch, CurrentUser user) {
        if (FOLLOW_UPS.contains(cause)) {
            return new BulkForm(cause, followUpRows(cause, user), List.of());
        }
        return switch (cause) {
            case OpenReview.PROPOSED -> new BulkForm("approve", awaitingApprovalRows(user), List.of());
            case UNMATCHED_REPORTS -> new BulkForm(cause, unmatchedReportRows(), List.of());
            case UNDELIVERED_EVENTS -> new BulkForm(cause, undeliveredEventRows(user), List.of());
            default -> decisionForm(cause, batch, user);
        };
    }

    private List<Row> followUpRows(String cause, CurrentUser user) {
        List<OpenReview> items = inboxEntries(cause);
        RefundNames names = RefundNames.ofInboxEntries(lines, items);
        return items.stream()
                .map(item -> row(
                        "" + item.id(), item, names, item.caller() + " · " + Labels.provider(item.provider()), user))
                .toList();
    }

    private List<Row> undeliveredEventRows(CurrentUser user) {
        return events.dead(null, MAX_ROWS).stream()
                .map(event -> new Row(
                        event.eventId(),
                        event.operationKey().isEmpty() ? event.eventId() : event.operationKey(),
                        event.type().startsWith("refund.") ? user.refundLink(event.caller(), event.operationKey()) : "",
                        event.caller() + " · " + message("event." + event.type()),
                        null,
                        event.happenedAt()))
                .toList();
    }

    // Only refunds in manual review are decided together; questions about a payment's money are decided on its page.
    private static boolean canBeDecidedInBulk(String cause) {
        return Stream.of(ReviewReason.values()).anyMatch(reason -> reason.word().equals(cause));
    }

    private BulkForm decisionForm(String cause, @Nullable Long batch, CurrentUser user) {
        if (!canBeDecidedInBulk(cause)) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "these cannot be decided together");
        }
        Map<Subject, ReviewState> reviewStates = service.reviewStates(inboxEntries(cause, batch));
        // The inbox entries are read a second time, after the refunds' versions. If a refund changes in between, its
        // row carries the older version and the decision is refused, so nobody decides on facts that the page did not
        // show.
        List<OpenReview> items = inboxEntries(cause, batch).stream()
                .filter(item -> reviewStates.containsKey(item.subject()))
                .toList();
        RefundNames names = RefundNames.ofInboxEntries(lines, items);
        boolean isPossibleDuplicate = cause.equals(ReviewReason.POSSIBLE_DUPLICATE.word());
        Map<Subject, String> details = pendingReasons(items);
        List<Row> rows = new ArrayList<>();
        Set<Resolution> offered = EnumSet.noneOf(Resolution.class);
        for (OpenReview item : items) {
            ReviewState reviewState = Objects.requireNonNull(reviewStates.get(item.subject()));
            reviewState.offered().forEach(choice -> offered.add(choice.resolution()));
            List<String> external = isPossibleDuplicate ? externalMoney(item, reviewState, user) : List.of();
            rows.add(row(
                            item.caller() + "/" + item.operationKey() + "/" + reviewState.version(),
                            item,
                            names,
                            item.caller() + " · " + Labels.provider(item.provider()),
                            user)
                    .withFacts(
                            warning(reviewState, external),
                            external.isEmpty() ? details.getOrDefault(item.subject(), "") : "",
                            external));
        }
        List<Choice> choices = offered.stream()
                .filter(Resolution::isAllowedInBulk)
                .filter(offer -> offer != Resolution.BOTH_OWED || isPossibleDuplicate)
                .map(offer -> new Choice(offer, offer != Resolution.LOOK_UP_AGAIN, null))
                .toList();
        return new BulkForm("decide", rows, RefundChoices.answersFirst(choices, answersTo(cause)));
    }

    private Map<Subject, String> pendingReasons(List<OpenReview> items) {
        List<RefundKey> keys = items.stream()
                .map(item -> RefundViewModels.parseKey(item.caller(), Objects.requireNonNull(item.operationKey())))
                .toList();
        Map<Subject, String> reasons = new HashMap<>();
        for (Refund refund : views.findAll(keys)) {
            reasons.put(new Subject.OfRefund(refund.key()), Objects.requireNonNullElse(refund.pendingReason(), ""));
        }
        return reasons;
    }

    /** The sum of the refund's external money, and then its parts, the largest outflow first. Empty if none is confirmed. */
    private static List<String> externalMoney(OpenReview item, ReviewState state, CurrentUser user) {
        ReviewState.ExternalMoney external = state.external();
        if (external.minor() == 0) {
            return List.of();
        }
        List<String> parts = Stream.concat(
                        external.outflows().stream()
                                .sorted(Comparator.comparingLong(OutflowEntry::countedMinor)
                                        .reversed())
                                .map(entry -> Labels.outflow(entry.outflow(), user)),
                        external.openRefunds().stream().map(key -> message("external.open_refund", key)))
                .toList();
        List<String> lines = new ArrayList<>();
        lines.add(Labels.externalMoney(external, item.currency(), user));
        parts.stream().limit(MAX_EXTERNAL_LISTED).forEach(lines::add);
        if (parts.size() > MAX_EXTERNAL_LISTED) {
            lines.add(message("external.more", parts.size() - MAX_EXTERNAL_LISTED));
        }
        return lines;
    }

    /** The decisions that answer this cause's question; empty unless the cause is a reason for review. */
    static List<Resolution> answersTo(String cause) {
        return canBeDecidedInBulk(cause) ? RefundChoices.answersTo(ReviewReason.of(cause)) : List.of();
    }

    private List<Row> awaitingApprovalRows(CurrentUser user) {
        Map<Long, OpenReview> items = new HashMap<>();
        inboxEntries(OpenReview.PROPOSED).forEach(item -> items.put(item.awaitingApproval(), item));
        Map<Subject, ReviewState> reviewStates = service.reviewStates(List.copyOf(items.values()));
        RefundNames names = RefundNames.ofInboxEntries(lines, List.copyOf(items.values()));
        List<Row> rows = new ArrayList<>();
        for (ProposalSummary proposal : reviews.proposals(List.copyOf(items.keySet()))) {
            Resolution resolution = LowerCaseEnum.parse(Resolution.class, proposal.resolution());
            boolean needsOwnPage = !resolution.isAllowedInBulk();
            String value = needsOwnPage || proposal.proposedBy().equalsIgnoreCase(user.name())
                    ? ""
                    : proposal.id() + "/" + proposal.effect();
            OpenReview item = Objects.requireNonNull(items.get(proposal.id()));
            String detail = message(
                    "many.proposal",
                    message("cause." + item.reason()),
                    message("choice." + proposal.resolution()),
                    message(
                            "effect." + proposal.effectKind(),
                            user.money(
                                    Objects.requireNonNull(proposal.effectMinor()),
                                    Objects.requireNonNull(proposal.effectCurrency()))),
                    proposal.providerRefundId() == null ? "" : ", " + proposal.providerRefundId(),
                    proposal.proposedBy(),
                    proposal.reason(),
                    proposal.evidence());
            ReviewState state = reviewStates.get(item.subject());
            List<String> external =
                    state != null && resolution == Resolution.BOTH_OWED ? externalMoney(item, state, user) : List.of();
            String warning =
                    needsOwnPage ? message("many.open_to_approve") : approverWarning(item, resolution, state, external);
            rows.add(row(value, item, names, detail, user).withFacts(warning, "", external));
        }
        return rows;
    }

    private static String approverWarning(
            OpenReview item, Resolution resolution, @Nullable ReviewState state, List<String> externalMoney) {
        if (resolution == Resolution.CONFIRM_NOTHING_MOVED
                && CAUSES_WHERE_PROVIDER_MAY_HAVE_PAID.contains(item.reason())) {
            return message("many.may_be_paid");
        }
        return state == null ? message("many.other_refunds") : warning(state, externalMoney);
    }

    /** A row that lists its external money needs no general warning about it. */
    private static String warning(ReviewState state, List<String> externalMoney) {
        if (state.disputed()) {
            return message("many.disputed");
        }
        return externalMoney.isEmpty() && !state.otherMoney().equals(OtherMoney.NONE)
                ? message("many.other_refunds")
                : "";
    }

    private List<Row> unmatchedReportRows() {
        return reviews.recentOrphans(MAX_ROWS).stream()
                .map(orphan -> new Row(
                        "" + orphan.id(),
                        Objects.requireNonNullElse(orphan.providerRefundId(), message("many.report", orphan.id())),
                        "",
                        Labels.provider(orphan.provider()) + " · " + describe(orphan),
                        orphan.amountMinor() != null && orphan.currency() != null && Money.isCurrency(orphan.currency())
                                ? new Money(orphan.amountMinor(), orphan.currency())
                                : null,
                        orphan.receivedAt()))
                .toList();
    }

    private static String describe(Orphan orphan) {
        return switch (Objects.requireNonNullElse(orphan.statusWord(), "")) {
            case WebhookInbox.OTHER_ACCOUNT -> message("many.other_account", orphan.account());
            case WebhookInbox.UNKNOWN_PAYMENT -> message("many.unknown_payment");
            default -> message("outcome." + orphan.outcome());
        };
    }

    private List<OpenReview> inboxEntries(String cause) {
        return workList.page(cause, WorkList.SortOrder.AGE, 0, MAX_ROWS);
    }

    private List<OpenReview> inboxEntries(String cause, @Nullable Long batch) {
        return batch == null ? inboxEntries(cause) : workList.reviewsOfBatch(batch, cause, MAX_ROWS);
    }

    private static Row row(String value, OpenReview item, RefundNames names, String detail, CurrentUser user) {
        return new Row(
                value,
                Objects.requireNonNullElse(names.find(item.caller(), item.operationKey()), Labels.itemName(item)),
                user.inboxItemLink(item),
                detail,
                new Money(item.amountMinor(), item.currency()),
                item.since());
    }
}
