package dev.refundfence.app.desk.review;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.login.LoginController;
import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.desk.refund.DecisionForm;
import dev.refundfence.app.desk.refund.RefundPage;
import dev.refundfence.app.desk.refund.RefundViewModel;
import dev.refundfence.app.desk.refund.RefundViewModels;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.engine.report.RefundDetails.Refund;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.http.ProblemException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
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
    private final RefundPage page;
    private final Reviews reviews;

    DecisionController(RefundViewModels views, ReviewService service, RefundPage page, Reviews reviews) {
        this.reviews = reviews;
        this.views = views;
        this.service = service;
        this.page = page;
    }

    /**
     * {@code seen} is the time of the newest timeline event that the form showed. If the decision is rejected, the form comes back with the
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
        Refund refund = views.find(user.scope(), caller, key);
        if (refund == null) {
            throw RefundViewModels.notFound();
        }
        try {
            ReviewService.Outcome outcome = form.asAnnounced(service)
                    .applyOrPropose(
                            user.scope(),
                            new Subject.OfRefund(RefundViewModels.parseKey(caller, key)),
                            form.toResolutionBody(refund.currency()),
                            user.name());
            LOG.info(
                    "Resolution {} about {}/{}: {}",
                    outcome.id(),
                    caller,
                    key,
                    outcome.status().word());
            DecisionForm.flashSaved(redirect, outcome);
            return new ModelAndView("redirect:" + user.refundLink(caller, key));
        } catch (ProblemException rejected) {
            RefundViewModel now = views.read(caller, key, user);
            return DecisionForm.withRejection(
                    page.of(now, form.withChoiceClearedIfOutdated(now.standing()), seen, user), rejected, user);
        }
    }

    /**
     * Approves another operator's proposed decision, and returns to the page {@code back}. A refund's page also sends {@code seen}, the
     * time of its newest timeline event, so that it can mark newer events if the approval is rejected.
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
        String done = message(isDecided(id, user) ? "many.approved_before" : "decide.approved");
        Runnable approve = () -> service.approve(user.scope(), id, effect, user.name());
        boolean isDone = Notice.runAndFlashOutcome(approve, done, message("decide.not_approved"), user, redirect);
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
        String done = message(isDecided(id, user) ? "approvals.not_open" : "decide.rejected");
        Runnable reject = () -> service.reject(user.scope(), id, rejection.strip(), user.name());
        Notice.runAndFlashOutcome(reject, done, message("decide.not_rejected"), user, redirect);
        return "redirect:" + LoginController.safeRedirectTarget(back);
    }

    private boolean isDecided(long id, CurrentUser user) {
        return reviews.proposals(user.scope(), List.of(id)).stream().anyMatch(ApprovalController::isDecided);
    }
}
