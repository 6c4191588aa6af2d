package dev.refundfence.app.desk.refund;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskRequests;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.engine.Refunds;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.refund.CancellationResult;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatusCode;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** One refund's page. */
@Controller
public class RefundPageController {

    private final RefundViewModels views;
    private final RefundPage page;
    private final Refunds refunds;

    RefundPageController(RefundViewModels views, RefundPage page, Refunds refunds) {
        this.views = views;
        this.page = page;
        this.refunds = refunds;
    }

    /** {@code seen} is the time of the newest timeline event that the user saw before. Later events are marked as new. */
    @GetMapping("/desk/refund")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView show(
            @RequestParam String caller,
            @RequestParam String key,
            @RequestParam @Nullable Instant seen,
            CurrentUser user) {
        RefundViewModel view = views.read(caller, key, user);
        return page.of(view, DecisionForm.prefilledFor(view), seen, user);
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

    /** Cancels a refund that cannot have been paid, such as a held one that was settled with a voucher. */
    @PostMapping("/desk/refund/cancel")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    String cancel(
            @RequestParam String caller, @RequestParam String key, CurrentUser user, RedirectAttributes redirect) {
        CancellationResult answer =
                refunds.cancel(RefundViewModels.parseKey(caller, key), new Canceller.Operator(user.name()));
        if (answer instanceof CancellationResult.Cancelled) {
            Notice.flashSuccess(redirect, message("refund.was_cancelled"));
        } else {
            Notice.flashRejection(redirect, message("refund.not_cancelled"));
        }
        return "redirect:" + user.refundLink(caller, key);
    }

    /** Answers a page's polling: 204 if nothing has changed, else a notice with the status that stops the polling. */
    public static ModelAndView changeNoticeOrNoContent(boolean changed, String text, String link) {
        return new ModelAndView(
                "parts :: news",
                Map.of("text", text, "link", link),
                HttpStatusCode.valueOf(changed ? DeskRequests.STOP_POLLING : 204));
    }
}
