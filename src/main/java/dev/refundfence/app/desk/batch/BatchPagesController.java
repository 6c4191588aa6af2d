package dev.refundfence.app.desk.batch;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.batch.BatchFileService;
import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskProblem;
import dev.refundfence.app.desk.page.Labels;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.desk.provider.ProvidersPageController;
import dev.refundfence.app.desk.review.InboxController;
import dev.refundfence.app.desk.review.InboxStep;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.ProviderService;
import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.BatchReports;
import dev.refundfence.engine.batch.BatchReports.Preview;
import dev.refundfence.engine.batch.BatchReports.Progress;
import dev.refundfence.engine.batch.BatchReports.Total;
import dev.refundfence.engine.batch.Batches;
import dev.refundfence.engine.batch.Batches.Actor;
import dev.refundfence.engine.batch.Batches.CommandResult;
import dev.refundfence.engine.batch.LineResult;
import dev.refundfence.engine.batch.LineWarning;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.situation.rules.InboxCause;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.engine.types.WaitsFor;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The pages of batches (uploaded files of refunds): the list, the preview, the progress, and approve, pause, resume and cancel. */
@Controller
class BatchPagesController {

    private static final int PAGE_SIZE = 50;
    private static final int PREVIEWED_LINES = 10;
    private static final int PLOT_STEPS = 80;

    // Counting a batch's lines takes longer the more it has, so its page waits one second more between polls for each
    // 50,000 lines.
    private static final int MIN_POLL_SECONDS = 2;
    private static final int LINES_PER_POLL_SECOND = 50_000;

    private final Batches batches;
    private final BatchReports reports;
    private final BatchFileService files;
    private final ProviderService providers;
    private final ProviderControls providerControls;

    BatchPagesController(
            Batches batches,
            BatchReports reports,
            BatchFileService files,
            ProviderService providers,
            ProviderControls providerControls) {
        this.providerControls = providerControls;
        this.batches = batches;
        this.reports = reports;
        this.files = files;
        this.providers = providers;
    }

    /**
     * A batch's refunds that need an operator for the same cause. {@code form} is the address of the page that decides them together; null
     * if there is no such page, or the user lacks the role for it.
     */
    record CauseGroup(String cause, int count, @Nullable String form) {

        public InboxStep step() {
            return InboxStep.of(InboxCause.of(cause));
        }

        static CauseGroup of(BatchReports.CauseCount group, Batch batch, CurrentUser user) {
            String cause = group.cause().equals(WaitsFor.Simple.TOP_UP.word())
                    ? WorkList.LOW_BALANCE
                    : group.cause().replaceFirst("^" + WaitsFor.Review.PREFIX, "");
            // The batch's page has its own form for the top-up.
            boolean hasOwnForm = cause.equals(WorkList.LOW_BALANCE) && batch.pause() == BatchPauseReason.LOW_BALANCE;
            return new CauseGroup(
                    cause,
                    group.lines(),
                    hasOwnForm ? null : InboxController.decideTogetherUrl(cause, batch.id(), user));
        }
    }

    @GetMapping("/desk/batches")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    String list(Scope scope, @RequestParam @Nullable Long before, Model model) {
        List<Batch> page = batches.list(scope, null, before, PAGE_SIZE);
        model.addAttribute("batches", page)
                .addAttribute("isFirst", before == null)
                .addAttribute(
                        "older",
                        page.size() < PAGE_SIZE
                                ? null
                                : "/desk/batches?before=" + page.getLast().id());
        return "batches";
    }

    /** Shows a batch. While it is being checked or paid the page refreshes itself, unless {@code still} is set. */
    @GetMapping("/desk/batch")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView show(@RequestParam long id, @RequestParam(defaultValue = "false") boolean still, CurrentUser user) {
        Batch batch = findOrThrow(user.scope(), id);
        if (batch.digest() != null && batch.startedAt() == null) {
            BatchView view = viewOf(batch, user);
            return previewPage(reports.preview(id))
                    .addObject("view", view)
                    .addObject(
                            "canChangeColumns", view.isCurrentPreview() && files.canChangeColumns(user.name(), batch))
                    .addObject(
                            "changes",
                            view.isCurrentPreview()
                                    ? batches.compare(user.scope(), id).orElse(null)
                                    : null);
        }
        ModelAndView page = progressPage("batch", batch, user);
        if (batch.pause() == BatchPauseReason.LOW_BALANCE && batch.note() != null) {
            page.addObject("unaccepted", reports.unacceptedSums(id, batch.note()));
        }
        if (batch.endedAt() == null && !still) {
            page.addObject("refresh", "/desk/batch/progress?id=" + id + "&seen=" + stateToken(batch, user))
                    .addObject("every", MIN_POLL_SECONDS + batch.lines() / LINES_PER_POLL_SECOND);
        }
        return page;
    }

    /**
     * Answers the page's polling with only the figures, so that its forms keep what was typed. {@code seen} is the {@link #stateToken} from
     * when the page was loaded. If the token has changed, the forms are outdated too, and htmx is told to reload the whole page.
     */
    @GetMapping("/desk/batch/progress")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView refresh(
            @RequestParam long id, @RequestParam String seen, CurrentUser user, HttpServletResponse response) {
        Batch batch = findOrThrow(user.scope(), id);
        if (!stateToken(batch, user).equals(seen)) {
            response.setHeader("HX-Refresh", "true");
        }
        return progressPage("batch-parts :: live", batch, user);
    }

    private BatchView viewOf(Batch batch, CurrentUser user) {
        Batch correction = batches.findCorrection(user.scope(), batch.id()).orElse(null);
        boolean mayContinue =
                correction == null && (batch.state() == BatchState.CHECKED || batch.state() == BatchState.PAUSED);
        return new BatchView(
                batch,
                correction,
                mayContinue
                        ? batches.findAbandonedCorrection(user.scope(), batch.id())
                                .orElse(null)
                        : null,
                user);
    }

    private static String stateToken(Batch batch, CurrentUser user) {
        return batch.state() + "-" + batch.changedAt().toEpochMilli() + "-" + (batch.endedAt() != null) + "-"
                + (batch.unhandledLines() > 0) + "-" + user.inRecoveryMode();
    }

    private ModelAndView progressPage(String view, Batch batch, CurrentUser user) {
        ModelAndView page = new ModelAndView(view, "batch", batch).addObject("view", viewOf(batch, user));
        Progress progress = reports.progress(batch.id());
        if (batch.startedAt() == null) {
            return page.addObject("checkEndsAt", progress.expectedEnd());
        }
        List<Total> totals = reports.preview(batch.id()).totals();
        List<String> pausedProviders = totals.stream()
                .map(Total::provider)
                .distinct()
                .filter(provider -> batch.state() == BatchState.RUNNING
                        && providerControls.get(provider).sendsPaused())
                .toList();
        Instant expectedEnd = pausedProviders.isEmpty() && !user.inRecoveryMode() ? progress.expectedEnd() : null;
        return page.addObject(
                        "chart", new BatchChart(progress, reports.chartPoints(batch.id(), PLOT_STEPS), expectedEnd))
                .addObject("totals", totals)
                .addObject("openRefunds", reports.countOpenRefunds(batch.id()))
                .addObject("onHold", progress.onHold())
                .addObject("pausedProviders", pausedProviders)
                .addObject(
                        "groups",
                        progress.needsPerson().stream()
                                .map(group -> CauseGroup.of(group, batch, user))
                                .toList());
    }

    private ModelAndView previewPage(Preview preview) {
        long id = preview.batch().id();
        return new ModelAndView("batch-preview", "batch", preview.batch())
                .addObject("totals", preview.totals())
                .addObject("warnings", LineSum.byWarning(preview.totals()))
                .addObject("unwarned", LineSum.paid(preview.totals(), Set.of()))
                .addObject("warned", LineSum.unconfirmed(preview.totals(), Set.of()))
                .addObject(
                        "payments",
                        preview.totals().stream().mapToInt(Total::payments).sum())
                .addObject("duration", preview.duration())
                .addObject("returned", reports.countLinesWithReturns(id))
                .addObject("limitLeft", preview.dailyLimitLeft())
                .addObject(
                        "payable",
                        preview.totals().stream().mapToInt(Total::lines).sum())
                .addObject(
                        "counts",
                        preview.lines().entrySet().stream()
                                .collect(
                                        Collectors.toMap(count -> count.getKey().word(), count -> count.getValue())))
                .addObject("firstWarned", reports.lines(id, LineVerdict.NEEDS_CONFIRMATION, 0, PREVIEWED_LINES))
                .addObject("rejected", reports.lines(id, LineVerdict.REJECTED, 0, PREVIEWED_LINES))
                .addObject("ready", reports.lines(id, LineVerdict.READY, 0, PREVIEWED_LINES / 2));
    }

    /** Lists all lines, those with a {@code verdict}, or the payable ones with a {@code warning}. */
    @GetMapping("/desk/batch/lines")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    String listLines(
            Scope scope,
            @RequestParam long id,
            @RequestParam @Nullable LineVerdict verdict,
            @RequestParam @Nullable LineWarning warning,
            @RequestParam(defaultValue = "0") int after,
            Model model) {
        Batch batch = findOrThrow(scope, id);
        List<LineResult> lines = readLines(id, verdict, warning, after);
        model.addAttribute("batch", batch)
                .addAttribute("verdict", verdict)
                .addAttribute("warning", warning)
                .addAttribute("verdicts", LineVerdict.values())
                .addAttribute("lines", lines)
                .addAttribute(
                        "next",
                        lines.size() < PAGE_SIZE ? null : lines.getLast().line());
        return "batch-lines";
    }

    private List<LineResult> readLines(
            long id, @Nullable LineVerdict verdict, @Nullable LineWarning warning, int after) {
        if (warning != null) {
            return reports.linesWithWarning(id, warning, after, PAGE_SIZE);
        }
        return verdict == LineVerdict.WITHDRAWN
                ? reports.withdrawnLines(id, after, PAGE_SIZE)
                : reports.lines(id, verdict, after, PAGE_SIZE);
    }

    /** Shows what is paid with the ticked warnings. The preview cannot add that up, because a line may have several warnings. */
    @GetMapping("/desk/batch/approve")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    String confirmApproval(
            @RequestParam long id,
            @RequestParam(defaultValue = "") Set<LineWarning> confirm,
            @RequestParam @Nullable String dropped,
            CurrentUser user,
            Model model) {
        Batch batch = findOrThrow(user.scope(), id);
        if (!viewOf(batch, user).isCurrentPreview()) {
            return redirectToBatch(id);
        }
        List<Total> totals = reports.preview(id).totals();
        model.addAttribute("batch", batch)
                .addAttribute("confirmed", confirm)
                .addAttribute("changes", batches.compare(user.scope(), id).orElse(null))
                .addAttribute("droppedSeen", dropped)
                .addAttribute("warnings", LineSum.byWarning(totals))
                .addAttribute("paid", LineSum.paid(totals, confirm))
                .addAttribute("unconfirmed", LineSum.unconfirmed(totals, confirm));
        return "batch-approve";
    }

    /** A line is paid only if {@code confirm} has all of its warnings. {@code dropped} confirms the lines that a correction lacks. */
    @PostMapping("/desk/batch/approve")
    @PreAuthorize("hasRole('APPROVER')")
    @CallerScoped
    String approve(
            @RequestParam long id,
            @RequestParam String digest,
            @RequestParam(defaultValue = "") Set<LineWarning> confirm,
            @RequestParam @Nullable String dropped,
            CurrentUser user,
            RedirectAttributes redirect) {
        CommandResult result = batches.start(id, Actor.operator(user.scope(), user.name()), digest, confirm, dropped);
        boolean isColleagues = result instanceof CommandResult.Done(Batch batch)
                && !user.name().equals(batch.approvedBy());
        return redirectWithNotice(
                id, result, isColleagues ? message("batch.done_before") : message("batch.approved"), redirect);
    }

    @GetMapping("/desk/batch/pause")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView confirmPause(@RequestParam long id, CurrentUser user) {
        return progressPage("batch-pause", findOrThrow(user.scope(), id), user);
    }

    @PostMapping("/desk/batch/pause")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    @CallerScoped
    String pause(@RequestParam long id, CurrentUser user, RedirectAttributes redirect) {
        return redirectAfterChangeOfState(
                id, batches.pause(id, Actor.operator(user.scope(), user.name())), user, redirect);
    }

    /**
     * {@code seen} is when the pause that the page showed began. If the batch was paused again since, it stays paused, because the user has
     * not seen the new cause.
     */
    @PostMapping("/desk/batch/resume")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    @CallerScoped
    String resume(@RequestParam long id, @RequestParam Instant seen, CurrentUser user, RedirectAttributes redirect) {
        Batch batch = findOrThrow(user.scope(), id);
        if (batch.pause() != null && !batch.changedAt().equals(seen)) {
            Notice.flashRejection(redirect, message("batch.paused_again"));
            return redirectToBatch(id);
        }
        return redirectAfterChangeOfState(
                id, batches.resume(id, Actor.operator(user.scope(), user.name())), user, redirect);
    }

    @PostMapping("/desk/batch/topped-up")
    @PreAuthorize("hasRole('APPROVER')")
    String reportTopUp(
            @RequestParam long id,
            @RequestParam String provider,
            @RequestParam String reason,
            CurrentUser user,
            RedirectAttributes redirect) {
        ProvidersPageController.runAndRedirectToProviders(
                message("low_balance.sending", Labels.provider(provider)),
                () -> providers.reportTopUp(provider, reason, user.name()),
                user,
                redirect);
        return redirectToBatch(id);
    }

    @PostMapping("/desk/batch/check-again")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    String checkAgain(@RequestParam long id, CurrentUser user, RedirectAttributes redirect) {
        CommandResult result = batches.checkAgain(id, Actor.operator(user.scope(), user.name()));
        return redirectWithNotice(
                result instanceof CommandResult.Done done ? done.batch().id() : id, result, null, redirect);
    }

    /** {@code seen} is how many unpaid lines the page showed. */
    @PostMapping("/desk/batch/handled")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    @CallerScoped
    String markHandled(
            @RequestParam long id,
            @RequestParam int seen,
            @RequestParam String reason,
            CurrentUser user,
            RedirectAttributes redirect) {
        String how = ResolutionBody.requireText("reason", reason.strip());
        String done = findOrThrow(user.scope(), id).unhandledLines() == 0
                ? message("batch.done_before")
                : message("batch.handled");
        return redirectWithNotice(id, batches.markHandled(user.scope(), id, user.name(), seen, how), done, redirect);
    }

    @GetMapping("/desk/batch/cancel")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView confirmCancel(@RequestParam long id, CurrentUser user) {
        return progressPage("batch-cancel", findOrThrow(user.scope(), id), user);
    }

    /**
     * {@code started} says whether the batch had started when the user read the confirmation page. If it has started
     * since, the page is shown again, because a cancel then has other consequences.
     */
    @PostMapping("/desk/batch/cancel")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    @CallerScoped
    String cancel(
            @RequestParam long id,
            @RequestParam boolean started,
            @RequestParam String reason,
            CurrentUser user,
            RedirectAttributes redirect) {
        if (!started && findOrThrow(user.scope(), id).startedAt() != null) {
            Notice.flashRejection(redirect, message("batch_cancel.started_meanwhile"));
            return "redirect:/desk/batch/cancel?id=" + id;
        }
        String why = ResolutionBody.requireText("reason", reason.strip());
        return redirectAfterChangeOfState(
                id, batches.cancel(id, Actor.operator(user.scope(), user.name()), why), user, redirect);
    }

    /** The page shows the new state, so a notice is needed only if somebody else had already brought it about. */
    private static String redirectAfterChangeOfState(
            long id, CommandResult result, CurrentUser user, RedirectAttributes redirect) {
        boolean isColleagues = result instanceof CommandResult.Done(Batch batch)
                && !batch.changedBy().equals(user.name());
        return redirectWithNotice(id, result, isColleagues ? message("batch.done_before") : null, redirect);
    }

    private static String redirectWithNotice(
            long id, CommandResult result, @Nullable String successText, RedirectAttributes redirect) {
        if (result instanceof CommandResult.Rejected rejected) {
            Notice.flashRejection(
                    redirect, message("obstacle." + rejected.reason().word()));
        } else if (successText != null) {
            Notice.flashSuccess(redirect, successText);
        }
        return redirectToBatch(id);
    }

    static String redirectToBatch(long id) {
        return "redirect:/desk/batch?id=" + id;
    }

    private Batch findOrThrow(Scope scope, long id) {
        return batches.find(scope, id).orElseThrow(() -> DeskProblem.DESK_NOT_FOUND.exception("obstacle.not_found"));
    }
}
