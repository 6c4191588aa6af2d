package dev.refundfence.app.desk.review;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Labels;
import dev.refundfence.app.desk.page.RefundNames;
import dev.refundfence.app.desk.refund.RefundViewModels;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.batch.LineSearch;
import dev.refundfence.engine.books.outbox.UndeliveredEvents;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks.OutflowEntry;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.evidence.WebhookInbox;
import dev.refundfence.engine.report.RefundDetails.Refund;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.Orphans.Orphan;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.Reviews.ProposalSummary;
import dev.refundfence.engine.review.rules.OtherRefundTotals;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.ReviewState.Choice;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.situation.Situations;
import dev.refundfence.engine.situation.rules.Answers;
import dev.refundfence.engine.situation.rules.InboxCause;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.engine.types.Resolution;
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

    static final String UNMATCHED_REPORTS = Kind.ORPHANS.word();
    static final String UNDELIVERED_EVENTS = Kind.EVENTS.word();

    static final int MAX_ROWS = 100;
    // The limit for the HTML of all rows together, which keeps the page under 150 KB.
    private static final int MAX_HTML_BYTES = 130_000;

    private static final int MAX_EXTERNAL_LISTED = 5;

    private final WorkList workList;
    private final ReviewService service;
    private final Reviews reviews;
    private final UndeliveredEvents events;
    private final RefundViewModels views;
    private final LineSearch lines;
    private final Situations situations;

    BulkForms(
            WorkList workList,
            ReviewService service,
            Reviews reviews,
            UndeliveredEvents events,
            RefundViewModels views,
            LineSearch lines,
            Situations situations) {
        this.situations = situations;
        this.lines = lines;
        this.views = views;
        this.service = service;
        this.workList = workList;
        this.reviews = reviews;
        this.events = events;
    }

    /** What a form does. Those that only remove entries from the inbox are named after the entries' cause. */
    public enum Kind implements LowerCaseEnum {
        DECIDE,
        APPROVE,
        RETURNED,
        UNPAID,
        REOPENED,
        BALANCE_CHANGED,
        ORPHANS,
        EVENTS;

        /** The form for the cause in a page's address. */
        static Kind of(String cause) {
            return Stream.of(RETURNED, UNPAID, REOPENED, BALANCE_CHANGED, ORPHANS, EVENTS)
                    .filter(kind -> kind.word().equals(cause))
                    .findAny()
                    .orElse(OpenReview.PROPOSED.equals(cause) ? APPROVE : DECIDE);
        }
    }

    /**
     * A list of entries with checkboxes, and the decision to apply to them.
     *
     * @param choices the decisions that the operator can choose from; empty unless the kind is {@code DECIDE}
     * @param isFull whether the list is cut off, so that more entries may wait
     */
    public record BulkForm(Kind kind, List<Row> rows, List<Choice> choices, boolean isFull) {

        /** Keeps only as many of the first rows as fit into the page's size limit. */
        public BulkForm(Kind kind, List<Row> rows, List<Choice> choices) {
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

        /** An approver confirms the proposer's reason. */
        public boolean needsReason() {
            return kind != Kind.APPROVE;
        }

        public String action() {
            return (kind == Kind.DECIDE || kind == Kind.APPROVE ? "/desk/many/" : "/desk/many/clear/") + kind.word();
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
     * @param moneyLines the lines that describe the money that the decision is about; a row that has any is ticked only when the user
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
            List<String> moneyLines) {

        public Row(String value, String name, String link, String detail, @Nullable Money amount, Instant since) {
            this(value, name, link, detail, amount, since, "", "", List.of());
        }

        Row withFacts(String warning, String english, List<String> moneyLines) {
            return new Row(value, name, link, detail, amount, since, warning, english, moneyLines);
        }

        // Estimates the row's size in the page. The markup around its texts takes less than 600 bytes.
        private int estimatedHtmlBytes() {
            return 600
                    + HtmlUtils.htmlEscape(
                                    value + name + name + link + detail + english + String.join("<p></p>", moneyLines),
                                    "UTF-8")
                            .getBytes(StandardCharsets.UTF_8)
                            .length;
        }
    }

    /** Whether there is a form for this cause, and the user may send it. Recovery mode allows only clearing entries. */
    static boolean isAvailableTo(String cause, CurrentUser user) {
        return switch (Kind.of(cause)) {
            case APPROVE -> user.canAct("approver");
            case DECIDE -> user.canAct("reviewer") && canBeDecidedInBulk(cause);
            case RETURNED, UNPAID, REOPENED, BALANCE_CHANGED, ORPHANS, EVENTS ->
                user.hasRole("reviewer") || user.hasRole("approver");
        };
    }

    /** Builds the form for a cause. {@code batch} limits refunds in manual review to those of one batch; null for no such limit. */
    BulkForm forCause(String cause, @Nullable Long batch, CurrentUser user) {
        Kind kind = Kind.of(cause);
        return switch (kind) {
            case RETURNED, UNPAID, REOPENED, BALANCE_CHANGED ->
                new BulkForm(kind, followUpRows(cause, user), List.of());
            case APPROVE -> new BulkForm(kind, awaitingApprovalRows(user), List.of());
            case ORPHANS -> new BulkForm(kind, unmatchedReportRows(), List.of());
            case EVENTS -> new BulkForm(kind, undeliveredEventRows(user), List.of());
            case DECIDE -> decisionForm(cause, batch, user);
        };
    }

    private List<Row> followUpRows(String cause, CurrentUser user) {
        List<OpenReview> items = inboxEntries(user.scope(), cause);
        RefundNames names = RefundNames.ofInboxEntries(user.scope(), lines, items);
        Map<RefundKey, Situation> found = situationsOf(items, user);
        return items.stream()
                .map(item -> {
                    String detail = item.caller() + " · " + Labels.provider(item.provider());
                    String mark =
                            Objects.requireNonNull(found.get(item.refundKey())).isPossiblySettled()
                                    ? " · " + message("inbox.possibly_settled")
                                    : "";
                    return row("" + item.id(), item, names, detail + mark, user);
                })
                .toList();
    }

    private Map<RefundKey, Situation> situationsOf(List<OpenReview> items, CurrentUser user) {
        return situations.findAll(
                user.scope(),
                items.stream()
                        .map(item -> Objects.requireNonNull(item.refundKey()))
                        .toList());
    }

    private List<Row> undeliveredEventRows(CurrentUser user) {
        return events.undeliverable(null, MAX_ROWS).stream()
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
            throw new ProblemException(RequestProblem.NOT_FOUND, "these items cannot be decided in bulk");
        }
        Map<RefundKey, Situation> found = situationsOf(inboxEntries(user.scope(), cause, batch), user);
        // The inbox entries are read a second time, after the refunds' versions. If a refund changes in between, its
        // row carries the older version and the decision is rejected, so nobody decides on facts that the page did not
        // show.
        List<OpenReview> items = inboxEntries(user.scope(), cause, batch).stream()
                .filter(item -> found.containsKey(item.refundKey()))
                .toList();
        RefundNames names = RefundNames.ofInboxEntries(user.scope(), lines, items);
        boolean isAboutExternalMoney = isOffered(Resolution.ALREADY_PAID, cause);
        Map<Subject, String> details = pendingReasons(user.scope(), items);
        List<Row> rows = new ArrayList<>();
        Set<Resolution> offered = EnumSet.noneOf(Resolution.class);
        for (OpenReview item : items) {
            Situation situation = Objects.requireNonNull(found.get(item.refundKey()));
            ReviewState reviewState = situation.review();
            situation.decisions().forEach(decision -> offered.add(decision.resolution()));
            List<String> money = isAboutExternalMoney
                    ? externalMoney(item, reviewState, true, user)
                    : wrongAmount(item, reviewState, user);
            rows.add(row(
                            item.caller() + "/" + item.operationKey() + "/" + reviewState.version(),
                            item,
                            names,
                            item.caller() + " · " + Labels.provider(item.provider()),
                            user)
                    .withFacts(
                            isWrongAmount(item) && money.isEmpty()
                                    ? message("many.no_amount")
                                    : warning(item, reviewState, money),
                            money.isEmpty() ? details.getOrDefault(item.subject(), "") : "",
                            money));
        }
        List<Choice> choices = offered.stream()
                .filter(offer -> isOffered(offer, cause))
                .sorted(Comparator.comparing(offer -> !answersTo(cause).contains(offer)))
                .map(offer -> new Choice(offer, offer != Resolution.LOOK_UP_AGAIN, null))
                .toList();
        return new BulkForm(Kind.DECIDE, rows, choices);
    }

    /** A decision about particular money is offered only for the causes whose rows list that money. */
    private static boolean isOffered(Resolution resolution, String cause) {
        return switch (resolution) {
            case ALREADY_PAID, BOTH_OWED -> answersTo(cause).contains(resolution);
            case CONFIRM_SUCCEEDED ->
                canBeDecidedInBulk(cause) && ReviewReason.of(cause) == ReviewReason.AMOUNT_MISMATCH;
            default -> resolution.isAllowedInBulk();
        };
    }

    /** The answers to this cause's question that the form does not offer. */
    static List<Resolution> answersForOwnPage(String cause) {
        return answersTo(cause).stream()
                .filter(answer -> !isOffered(answer, cause))
                .toList();
    }

    private static boolean isWrongAmount(OpenReview item) {
        return isInReviewFor(item, ReviewReason.AMOUNT_MISMATCH);
    }

    private static boolean isInReviewFor(OpenReview item, ReviewReason... reasons) {
        return InboxCause.of(item.reason()) instanceof InboxCause.Review(ReviewReason reason)
                && List.of(reasons).contains(reason);
    }

    /** What a booking records, and the provider's refund that it names. Empty unless the provider has confirmed another amount. */
    private static List<String> wrongAmount(OpenReview item, ReviewState state, CurrentUser user) {
        OutflowEntry entry = state.wrongAmountPayout();
        if (entry == null) {
            return List.of();
        }
        Outflow payout = entry.outflow();
        Money paid = Objects.requireNonNull(payout.amount());
        String amount = user.money(paid.minor(), paid.currency());
        String difference = user.money(Math.abs(paid.minor() - item.amountMinor()), item.currency());
        String booking;
        if (!paid.currency().equals(item.currency())) {
            booking = message("many.book_other_currency", amount);
        } else if (paid.minor() > item.amountMinor()) {
            booking = message("many.book_more", amount, difference);
        } else {
            booking = message("many.book_less", amount, difference);
        }
        String status = payout.isPending() ? message("outcome.pending") : message("outcome.succeeded");
        return List.of(booking, payout.hasProviderRefundId() ? payout.reference() + " · " + status : status);
    }

    private Map<Subject, String> pendingReasons(Scope scope, List<OpenReview> items) {
        List<RefundKey> keys = items.stream()
                .map(item -> RefundViewModels.parseKey(item.caller(), Objects.requireNonNull(item.operationKey())))
                .toList();
        Map<Subject, String> reasons = new HashMap<>();
        for (Refund refund : views.findAll(scope, keys)) {
            reasons.put(new Subject.OfRefund(refund.key()), Objects.requireNonNullElse(refund.pendingReason(), ""));
        }
        return reasons;
    }

    /**
     * The sum of the refund's external money, and then its parts, the largest outflow first. Empty if none is confirmed.
     *
     * @param withShortfall whether to add the amount that the decision {@code already_paid} would leave unrefunded
     */
    private static List<String> externalMoney(
            OpenReview item, ReviewState state, boolean withShortfall, CurrentUser user) {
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
        if (withShortfall && state.shortfallMinor() > 0) {
            lines.add(message("many.shortfall", user.money(state.shortfallMinor(), item.currency())));
        }
        return lines;
    }

    /** The decisions that answer this cause's question; empty unless the cause is a reason for review. */
    static List<Resolution> answersTo(String cause) {
        return canBeDecidedInBulk(cause) ? Answers.to(ReviewReason.of(cause)) : List.of();
    }

    private List<Row> awaitingApprovalRows(CurrentUser user) {
        Map<Long, OpenReview> items = new HashMap<>();
        inboxEntries(user.scope(), OpenReview.PROPOSED).forEach(item -> items.put(item.awaitingApproval(), item));
        Map<Subject, ReviewState> reviewStates = service.reviewStates(user.scope(), List.copyOf(items.values()));
        RefundNames names = RefundNames.ofInboxEntries(user.scope(), lines, List.copyOf(items.values()));
        List<Row> rows = new ArrayList<>();
        for (ProposalSummary proposal : reviews.proposals(user.scope(), List.copyOf(items.keySet()))) {
            Resolution resolution = proposal.resolution();
            OpenReview item = Objects.requireNonNull(items.get(proposal.id()));
            ReviewState state = reviewStates.get(item.subject());
            boolean needsOwnPage = !resolution.isAllowedInBulk()
                    || (resolution == Resolution.CONFIRM_SUCCEEDED && !booksWrongAmountPayout(proposal, state));
            String value = needsOwnPage || proposal.proposedBy().equalsIgnoreCase(user.name())
                    ? ""
                    : proposal.id() + "/" + proposal.effect();
            String detail = message(
                    "many.proposal",
                    message("cause." + item.reason()),
                    message("choice." + resolution.word()),
                    message(
                            "effect."
                                    + Objects.requireNonNull(proposal.effectKind())
                                            .word(),
                            user.money(
                                    Objects.requireNonNull(proposal.effectMinor()),
                                    Objects.requireNonNull(proposal.effectCurrency()))),
                    proposal.providerRefundId() == null ? "" : ", " + proposal.providerRefundId(),
                    proposal.proposedBy(),
                    proposal.reason(),
                    proposal.evidence());
            List<String> money =
                    state == null || needsOwnPage ? List.of() : moneyLinesOfProposal(item, resolution, state, user);
            String warning =
                    needsOwnPage ? message("many.open_to_approve") : approverWarning(item, resolution, state, money);
            rows.add(row(value, item, names, detail, user).withFacts(warning, "", money));
        }
        return rows;
    }

    private static boolean booksWrongAmountPayout(ProposalSummary proposal, @Nullable ReviewState state) {
        OutflowEntry payout = state == null ? null : state.wrongAmountPayout();
        return payout != null
                && payout.outflow().reference().equals(proposal.providerRefundId())
                && new Money(
                                Objects.requireNonNull(proposal.effectMinor()),
                                Objects.requireNonNull(proposal.effectCurrency()))
                        .equals(payout.outflow().amount());
    }

    private static List<String> moneyLinesOfProposal(
            OpenReview item, Resolution resolution, ReviewState state, CurrentUser user) {
        return switch (resolution) {
            case CONFIRM_SUCCEEDED -> wrongAmount(item, state, user);
            case ALREADY_PAID -> externalMoney(item, state, true, user);
            case BOTH_OWED -> externalMoney(item, state, false, user);
            default -> exceedsRefundable(item) ? externalMoney(item, state, false, user) : List.of();
        };
    }

    private static boolean exceedsRefundable(OpenReview item) {
        return isInReviewFor(item, ReviewReason.EXCEEDS_REFUNDABLE);
    }

    private static String approverWarning(
            OpenReview item, Resolution resolution, @Nullable ReviewState state, List<String> moneyLines) {
        if (resolution == Resolution.CONFIRM_NOTHING_MOVED
                && isInReviewFor(
                        item,
                        ReviewReason.AMOUNT_MISMATCH,
                        ReviewReason.OUTCOME_UNKNOWN,
                        ReviewReason.PENDING_TOO_LONG,
                        ReviewReason.PROVIDER_APPROVAL)) {
            return message("many.may_be_paid");
        }
        return state == null ? message("many.other_refunds") : warning(item, state, moneyLines);
    }

    private static String warning(OpenReview item, ReviewState state, List<String> moneyLines) {
        if (state.disputed()) {
            return message("many.disputed");
        }
        return hasUnlistedMoney(item, state, moneyLines) ? message("many.other_refunds") : "";
    }

    /** Whether the payment has other money that matters for the decision, and that the row does not list. */
    private static boolean hasUnlistedMoney(OpenReview item, ReviewState state, List<String> moneyLines) {
        OtherRefundTotals other = state.otherRefundTotals();
        if (moneyLines.isEmpty()) {
            return !other.equals(OtherRefundTotals.NONE);
        }
        OutflowEntry payout = state.wrongAmountPayout();
        if (payout != null) {
            // If the provider has paid 30.01 for 30.00, the balance has the extra 0.01 as money given back elsewhere.
            long overpaidMinor = Math.max(0, payout.countedMinor() - item.amountMinor());
            return other.refundsMinor() > 0 || other.externalMinor() > overpaidMinor;
        }
        // The shop's own other refunds are not external money, but they compete for what is left.
        return exceedsRefundable(item) && other.refundsMinor() > 0;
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

    private List<OpenReview> inboxEntries(Scope scope, String cause) {
        return workList.page(scope, cause, WorkList.SortOrder.AGE, 0, MAX_ROWS);
    }

    private List<OpenReview> inboxEntries(Scope scope, String cause, @Nullable Long batch) {
        return batch == null ? inboxEntries(scope, cause) : workList.reviewsOfBatch(scope, batch, cause, MAX_ROWS);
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
