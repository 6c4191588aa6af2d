package dev.refundfence.app.desk.refund;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskRequests;
import dev.refundfence.app.desk.page.ProposalView;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundDetails.ResolutionRow;
import dev.refundfence.workflow.contract.WorkflowIds;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.HttpStatusCode;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/** One refund's page. */
@Controller
public class RefundPageController {

    private final RefundViewModels views;
    private final RefundsProperties properties;
    private final String namespace;

    RefundPageController(
            RefundViewModels views,
            RefundsProperties properties,
            @Value("${spring.temporal.namespace}") String namespace) {
        this.views = views;
        this.properties = properties;
        this.namespace = namespace;
    }

    /** {@code seen} is the time of the newest timeline event that the user saw before. Later events are marked as new. */
    @GetMapping("/desk/refund")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    String show(
            @RequestParam String caller,
            @RequestParam String key,
            @RequestParam @Nullable Instant seen,
            CurrentUser user,
            Model model) {
        RefundViewModel view = views.read(caller, key, user);
        model.addAttribute("view", view)
                .addAttribute("summary", RefundSummary.of(view, user))
                .addAttribute("changes", seen == null ? List.of() : view.eventsAfter(seen))
                .addAttribute("dashboard", views.dashboardUrl(view))
                .addAttribute(
                        "workflow",
                        hasWorkflow(view.refund()) ? workflowUrl(RefundViewModels.parseKey(caller, key)) : null)
                .addAttribute("poll", pollUrl(view));
        ResolutionRow proposal = view.proposal();
        if (proposal != null) {
            model.addAttribute("proposed", ProposalView.of(proposal, view.standing()));
        }
        return "refund";
    }

    public static String pollUrl(RefundViewModel view) {
        return "/desk/refund/news" + view.queryString() + "&seen=" + view.newestEventAt();
    }

    @GetMapping("/desk/refund/news")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView answerPoll(
            @RequestParam String caller, @RequestParam String key, @RequestParam Instant seen, CurrentUser user) {
        boolean changed = !views.read(caller, key, user).eventsAfter(seen).isEmpty();
        return changeNoticeOrNoContent(
                changed, message("refund.changed"), user.refundLink(caller, key) + "&seen=" + seen);
    }

    /** Answers a page's polling: 204 if nothing has changed, else a notice with the status that stops the polling. */
    public static ModelAndView changeNoticeOrNoContent(boolean changed, String text, String link) {
        return new ModelAndView(
                "parts :: news",
                Map.of("text", text, "link", link),
                HttpStatusCode.valueOf(changed ? DeskRequests.STOP_POLLING : 204));
    }

    /** A refund that is queued for its first send may have no workflow. A held one, which is open and never due, gets one at once. */
    private static boolean hasWorkflow(RefundDetails.Refund refund) {
        return refund.attempt() > 0 || (refund.closedAt() == null && refund.nextRunAt() == null);
    }

    /** The address of the refund's workflow in Temporal's UI; null if no UI is configured. */
    private @Nullable String workflowUrl(RefundKey key) {
        String ui = properties.desk().temporalUi().replaceFirst("/$", "");
        return ui.isEmpty()
                ? null
                : ui + "/namespaces/" + CurrentUser.encode(namespace) + "/workflows/"
                        + CurrentUser.encode(WorkflowIds.forRefund(key));
    }
}
