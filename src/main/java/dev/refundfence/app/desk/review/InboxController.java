package dev.refundfence.app.desk.review;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.refund.RefundPageController;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.Batches;
import dev.refundfence.engine.fence.LowBalances.LowBalance;
import dev.refundfence.engine.fence.WaitingRefunds;
import dev.refundfence.engine.report.BacklogCounts;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.report.WorkList.Total;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.types.BatchState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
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

    private static final int PAGE_SIZE = 50;
    private static final int MAX_BATCHES = 100;

    private final WorkList workList;
    private final Reviews reviews;
    private final BacklogCounts backlog;
    private final Batches batches;

    InboxController(WorkList workList, Reviews reviews, BacklogCounts backlog, Batches batches) {
        this.batches = batches;
        this.workList = workList;
        this.reviews = reviews;
        this.backlog = backlog;
    }

    /**
     * The inbox entries that wait for the same reason. {@code sums} has one amount for each currency. {@code form} is the address of the
     * page that decides them together; null if there is no such page, or the user lacks the role for it.
     */
    record CauseGroup(
            String cause, int count, String sums, @Nullable String form) {}

    @GetMapping("/desk")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    String list(
            @RequestParam(defaultValue = "") String cause,
            @RequestParam(defaultValue = "AGE") WorkList.SortOrder order,
            @RequestParam(defaultValue = "0") int from,
            CurrentUser user,
            Model model) {
        List<Total> totals = workList.totals();
        List<CauseGroup> groups = groupByCause(totals, user);
        List<Total> chosen = totals.stream()
                .filter(total -> cause.isEmpty() || total.cause().equals(cause))
                .toList();
        int count = chosen.stream().mapToInt(Total::count).sum();
        int first = from < 0 || from >= count ? 0 : from;
        List<OpenReview> items = workList.page(cause.isEmpty() ? null : cause, order, first, PAGE_SIZE);
        List<Long> proposals = items.stream()
                .map(OpenReview::awaitingApproval)
                .filter(Objects::nonNull)
                .toList();
        // The alerts count all callers' refunds, so an operator who is limited to some callers gets none.
        BacklogCounts.Alerts alerts =
                user.isLimited() ? new BacklogCounts.Alerts(Map.of(), 0, 0, 0, List.of()) : backlog.alerts();
        Map<String, List<LowBalance>> lowBalances = alerts.lowBalances().stream()
                .collect(Collectors.groupingBy(LowBalance::provider, TreeMap::new, Collectors.toList()));

        model.addAttribute("items", items)
                .addAttribute(
                        "own",
                        reviews.proposals(proposals).stream()
                                .filter(proposal -> proposal.proposedBy().equalsIgnoreCase(user.name()))
                                .map(Reviews.ProposalSummary::id)
                                .collect(Collectors.toSet()))
                .addAttribute("groups", groups)
                .addAttribute("alerts", alerts)
                .addAttribute("lowBalances", lowBalances)
                .addAttribute(
                        "batches",
                        batches.listOpen(MAX_BATCHES).stream()
                                .filter(InboxController::needsOperator)
                                .toList())
                .addAttribute("batchesWithUnpaidLines", batches.listWithUnhandledLines(MAX_BATCHES))
                .addAttribute("cause", cause)
                .addAttribute("order", order.name())
                .addAttribute("count", count)
                .addAttribute("most", WaitingRefunds.MAX_PER_GROUP)
                .addAttribute("sums", sums(chosen, user))
                .addAttribute("from", first)
                .addAttribute("size", PAGE_SIZE)
                .addAttribute("poll", "/desk/news?seen=" + totals.hashCode());
        return "inbox";
    }

    @GetMapping("/desk/news")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView answerPoll(@RequestParam int seen) {
        return RefundPageController.changeNoticeOrNoContent(
                workList.totals().hashCode() != seen, message("inbox.changed"), "/desk");
    }

    private static List<CauseGroup> groupByCause(List<Total> totals, CurrentUser user) {
        return totals.stream()
                .collect(Collectors.groupingBy(Total::cause, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(group -> new CauseGroup(
                        group.getKey(),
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
        if (cause.equals(Reviews.HELD_APPROVAL)) {
            return user.hasRole("approver") ? "/desk/approvals" : null;
        }
        if (cause.equals(WorkList.LOW_BALANCE) || cause.equals(WorkList.SELLER_BALANCE_LOW)) {
            return user.hasRole("approver") ? "/desk/providers" : null;
        }
        return BulkForms.isAvailableTo(cause, user)
                ? "/desk/many?cause=" + cause + (batch == null ? "" : "&batch=" + batch)
                : null;
    }

    private static String sums(List<Total> totals, CurrentUser user) {
        return user.sums(totals, Total::currency, total -> total.minor().toBigIntegerExact());
    }

    private static boolean needsOperator(Batch batch) {
        return batch.pause() != null || (batch.state() == BatchState.CHECKED && batch.needsApproval());
    }
}
