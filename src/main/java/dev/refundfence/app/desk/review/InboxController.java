package dev.refundfence.app.desk.review;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Labels;
import dev.refundfence.app.desk.page.RefundNames;
import dev.refundfence.app.desk.refund.RefundPageController;
import dev.refundfence.app.desk.refund.RefundViewModels;
import dev.refundfence.app.desk.review.HeldRefunds.HeldRefund;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.batch.LineSearch;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.dispatch.LowBalances.LowBalance;
import dev.refundfence.engine.refund.WaitingRefunds;
import dev.refundfence.engine.report.DailyRefundTotals;
import dev.refundfence.engine.report.Rejections;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.report.WorkList.Total;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.rules.OtherRefundTotals;
import dev.refundfence.engine.situation.Situations;
import dev.refundfence.engine.situation.rules.InboxCause;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.engine.types.HoldReason;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/** The Inbox, which lists everything that waits for an operator. */
@Controller
public class InboxController {

    static final int PAGE_SIZE = 50;
    private static final Duration REJECTIONS_SHOWN_FOR = Duration.ofDays(7);

    private final Inbox inbox;
    private final WorkList workList;
    private final Reviews reviews;
    private final HeldRefunds heldRefunds;
    private final MenuCount menuCount;
    private final LineSearch lines;
    private final DailyRefundTotals refundsOfDay;
    private final Situations situations;
    private final Rejections rejections;

    InboxController(
            Inbox inbox,
            WorkList workList,
            Reviews reviews,
            HeldRefunds heldRefunds,
            MenuCount menuCount,
            LineSearch lines,
            DailyRefundTotals refundsOfDay,
            Situations situations,
            Rejections rejections) {
        this.situations = situations;
        this.rejections = rejections;
        this.lines = lines;
        this.inbox = inbox;
        this.workList = workList;
        this.reviews = reviews;
        this.heldRefunds = heldRefunds;
        this.menuCount = menuCount;
        this.refundsOfDay = refundsOfDay;
    }

    /**
     * The inbox entries that wait for the same reason. {@code sums} has one amount for each currency. {@code form} is the address of the
     * page that decides them together; null if there is no such page, or the user lacks the role for it.
     */
    record CauseGroup(
            String cause,
            InboxStep step,
            boolean isChosen,
            int count,
            String sums,
            @Nullable String form) {}

    /** An entry about a refund or a payment. {@code isOwn}: whether the user has proposed its decision. */
    record Row(OpenReview item, InboxStep step, boolean isOwn, boolean isPossiblySettled) {}

    @GetMapping("/desk")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    String list(
            @RequestParam(defaultValue = "") String cause,
            @RequestParam(defaultValue = "AGE") WorkList.SortOrder order,
            @RequestParam(defaultValue = "0") int from,
            CurrentUser user,
            Model model) {
        Inbox.Summary summary = inbox.read(user.scope());
        menuCount.remember(user.scope(), summary.count());
        List<Total> totals = summary.totals();
        List<CauseGroup> groups = groupByCause(totals, cause, user);
        List<Total> chosen = totals.stream()
                .filter(total -> cause.isEmpty() || total.cause().equals(cause))
                .toList();
        int count = chosen.stream().mapToInt(Total::count).sum();
        int first = from < 0 || from >= count ? 0 : from;
        List<OpenReview> items = workList.page(user.scope(), cause.isEmpty() ? null : cause, order, first, PAGE_SIZE);

        Map<String, List<LowBalance>> lowBalances = summary.lowBalances().stream()
                .collect(Collectors.groupingBy(LowBalance::provider, TreeMap::new, Collectors.toList()));

        model.addAttribute("rows", rows(items, user))
                .addAttribute("names", RefundNames.ofInboxEntries(user.scope(), lines, items))
                .addAttribute(
                        "rejections",
                        cause.isEmpty()
                                ? rejections.ofProposer(
                                        user.scope(), user.name(), user.now().minus(REJECTIONS_SHOWN_FOR))
                                : List.of())
                .addAttribute("groups", groups)
                .addAttribute("tasks", cause.isEmpty() && first == 0 ? summary.tasks() : List.of())
                .addAttribute("all", summary.count())
                .addAttribute("lowBalances", lowBalances)
                .addAttribute("today", cause.isEmpty() ? new Today(refundsOfDay, user) : null)
                .addAttribute("cause", cause)
                .addAttribute("order", order)
                .addAttribute("count", count)
                .addAttribute("most", WaitingRefunds.MAX_PER_GROUP)
                .addAttribute("sums", sums(chosen, user))
                .addAttribute("from", first)
                .addAttribute("size", PAGE_SIZE)
                .addAttribute("poll", "/desk/news?seen=" + summary.version());
        if (!items.isEmpty()
                && !cause.isEmpty()
                && InboxCause.of(cause).equals(new InboxCause.Held(HoldReason.APPROVAL))) {
            addApprovalForm(items, user, model);
        }
        return "inbox";
    }

    private List<Row> rows(List<OpenReview> items, CurrentUser user) {
        List<Long> proposals = items.stream()
                .flatMap(item -> Stream.ofNullable(item.awaitingApproval()))
                .toList();
        Set<Long> own = reviews.proposals(user.scope(), proposals).stream()
                .filter(proposal -> proposal.proposedBy().equalsIgnoreCase(user.name()))
                .map(Reviews.ProposalSummary::id)
                .collect(Collectors.toSet());
        Map<RefundKey, Situation> found = situations.findAll(
                user.scope(),
                items.stream()
                        .flatMap(item -> Stream.ofNullable(item.refundKey()))
                        .toList());
        return items.stream()
                .map(item -> {
                    Situation situation = found.get(item.refundKey());
                    InboxStep step = situation == null
                            ? InboxStep.of(InboxCause.of(item.cause()))
                            : InboxStep.of(situation.next());
                    boolean isOwn = own.contains(item.awaitingApproval());
                    return new Row(
                            item, step.seenBy(user, isOwn), isOwn, situation != null && situation.isPossiblySettled());
                })
                .toList();
    }

    private void addApprovalForm(List<OpenReview> items, CurrentUser user, Model model) {
        List<HeldRefund> waiting = heldRefunds.find(
                user.scope(),
                items.stream()
                        .map(item -> RefundViewModels.parseKey(item.caller(), Labels.itemName(item)))
                        .toList());
        List<HeldRefund> requestedByOthers =
                waiting.stream().filter(refund -> !refund.isRequestedBy(user)).toList();
        List<HeldRefund> withoutWarning = requestedByOthers.stream()
                .filter(refund -> refund.other().equals(OtherRefundTotals.NONE))
                .toList();
        model.addAttribute("waiting", waiting)
                .addAttribute("others", requestedByOthers)
                .addAttribute("plain", withoutWarning)
                .addAttribute(
                        "plainSums",
                        user.sums(withoutWarning.stream()
                                .map(HeldRefund::refund)
                                .map(refund -> new Money(refund.amountMinor(), refund.currency()))
                                .toList()));
    }

    @GetMapping("/desk/news")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView answerPoll(Scope scope, @RequestParam int seen) {
        return RefundPageController.changeNoticeOrNoContent(
                inbox.read(scope).version() != seen, message("inbox.changed"), "/desk");
    }

    private static List<CauseGroup> groupByCause(List<Total> totals, String chosen, CurrentUser user) {
        return totals.stream()
                .collect(Collectors.groupingBy(Total::cause, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(group -> new CauseGroup(
                        group.getKey(),
                        InboxStep.of(InboxCause.of(group.getKey())),
                        group.getKey().equals(chosen),
                        group.getValue().stream().mapToInt(Total::count).sum(),
                        sums(group.getValue(), user),
                        decideTogetherUrl(group.getKey(), null, user)))
                .sorted(Comparator.comparingInt(CauseGroup::count).reversed())
                .toList();
    }

    /**
     * The address of the page on which this user can decide a cause's entries together; null if there is none.
     * {@code batch}, unless it is null, limits a page of refunds in manual review to that batch.
     */
    public static @Nullable String decideTogetherUrl(String cause, @Nullable Long batch, CurrentUser user) {
        if (user.inRecoveryMode()) {
            return null;
        }
        InboxCause typed = InboxCause.of(cause);
        if (typed.equals(new InboxCause.Held(HoldReason.APPROVAL))) {
            return user.hasRole("approver") ? "/desk?cause=" + cause : null;
        }
        if (InboxStep.of(typed) == InboxStep.TOP_UP) {
            return user.hasRole("approver") && !user.isLimited() ? "/desk/providers" : null;
        }
        return BulkForms.isAvailableTo(cause, user)
                ? "/desk/many?cause=" + cause + (batch == null ? "" : "&batch=" + batch)
                : null;
    }

    private static String sums(List<Total> totals, CurrentUser user) {
        return user.sums(totals, Total::currency, total -> total.minor().toBigIntegerExact());
    }
}
