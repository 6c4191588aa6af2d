package dev.refundfence.app.desk.review;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.login.LoginController;
import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Message;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.desk.refund.RefundPageController;
import dev.refundfence.app.desk.refund.RefundSummary;
import dev.refundfence.app.desk.refund.RefundViewModel;
import dev.refundfence.app.desk.refund.RefundViewModels;
import dev.refundfence.app.desk.refund.Timeline;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.engine.report.RefundDetails.Refund;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.http.ProblemException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The forms that decide one refund, and that approve or reject a proposed decision about a refund or a payment.
 * {@link ReviewService} checks whether a decision is allowed.
 */
@Controller
class DecisionController {

    private static final Logger LOG = LoggerFactory.getLogger(DecisionController.class);

    private final RefundViewModels views;
    private final ReviewService service;

    DecisionController(RefundViewModels views, ReviewService service) {
        this.views = views;
        this.service = service;
    }

    @GetMapping("/desk/decide")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView form(@RequestParam String caller, @RequestParam String key, CurrentUser user) {
        RefundViewModel view = views.read(caller, key, user);
        return decisionPage(view, DecisionForm.prefilledFor(view), user);
    }

    /**
     * {@code seen} is the time of the newest timeline event that the form showed. If the decision is refused, the form comes back with the
     * events since then, so that the operator sees what has changed.
     */
    @PostMapping("/desk/decide")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    ModelAndView decide(
            @RequestParam Instant seen,
            @RequestParam Map<String, String> fields,
            CurrentUser user,
            RedirectAttributes redirect) {
        String caller = fields.getOrDefault("caller", "");
        String key = fields.getOrDefault("key", "");
        DecisionForm form = DecisionForm.of(fields);
        Refund refund = views.find(caller, key);
        if (refund == null) {
            throw RefundViewModels.notFound();
        }
        try {
            ReviewService.Outcome outcome = service.applyOrPropose(
                    new Subject.OfRefund(RefundViewModels.parseKey(caller, key)),
                    form.toResolutionBody(refund.currency()),
                    user.name());
            LOG.info("Resolution {} about {}/{}: {}", outcome.id(), caller, key, outcome.status());
            DecisionForm.flashSaved(redirect, outcome);
            return new ModelAndView("redirect:" + user.refundLink(caller, key));
        } catch (ProblemException refused) {
            RefundViewModel now = views.read(caller, key, user);
            return DecisionForm.withRefusal(
                            decisionPage(now, form.withChoiceClearedIfOutdated(now.standing()), user), refused, user)
                    .addObject("changes", now.eventsAfter(seen));
        }
    }

    /**
     * Approves another operator's proposed decision, and returns to the page {@code back}. A refund's page also sends {@code seen}, the
     * time of its newest timeline event, so that it can mark newer events if the approval is refused.
     */
    @PostMapping("/desk/approve")
    @PreAuthorize("hasRole('APPROVER')")
    @CallerScoped
    String approve(
            @RequestParam long id,
            @RequestParam String effect,
            @RequestParam String back,
            @RequestParam @Nullable Instant seen,
            CurrentUser user,
            RedirectAttributes redirect) {
        Runnable approve = () -> service.approve(id, effect, user.name());
        boolean isDone = Notice.runAndFlashOutcome(
                approve, message("decide.approved"), message("decide.not_approved"), user, redirect);
        return "redirect:" + LoginController.safeRedirectTarget(isDone || seen == null ? back : back + "&seen=" + seen);
    }

    @PostMapping("/desk/reject")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    @CallerScoped
    String reject(
            @RequestParam long id,
            @RequestParam String rejection,
            @RequestParam String back,
            CurrentUser user,
            RedirectAttributes redirect) {
        Runnable reject = () -> service.reject(id, rejection.strip(), user.name());
        Notice.runAndFlashOutcome(reject, message("decide.rejected"), message("decide.not_rejected"), user, redirect);
        return "redirect:" + LoginController.safeRedirectTarget(back);
    }

    private ModelAndView decisionPage(RefundViewModel view, DecisionForm form, CurrentUser user) {
        List<Timeline.Event> latest = view.events()
                .subList(Math.max(0, view.events().size() - 6), view.events().size());
        return new ModelAndView("decide")
                .addObject("view", view)
                .addObject("summary", RefundSummary.of(view, user))
                .addObject("form", form)
                .addObject("impossible", refusedChoices(view, user))
                .addObject("latest", latest)
                .addObject("changes", List.of())
                .addObject("dashboard", views.dashboardUrl(view))
                .addObject("poll", RefundPageController.pollUrl(view));
    }

    /** The decisions that would be refused now, grouped by the message that explains why. */
    private static Map<Message, List<Resolution>> refusedChoices(RefundViewModel view, CurrentUser user) {
        Map<Message, List<Resolution>> impossible = new LinkedHashMap<>();
        for (ReviewState.Choice choice : view.standing().choices()) {
            if (choice.obstacle() != null) {
                Message why = choice.resolution() == Resolution.SEND_AGAIN && view.totalsAroundSend() != null
                        ? Message.of(message("reads.never_again"))
                        : Message.refusal(ReviewService.toProblem(choice.obstacle()), user);
                impossible.computeIfAbsent(why, any -> new ArrayList<>()).add(choice.resolution());
            }
        }
        return impossible;
    }
}
