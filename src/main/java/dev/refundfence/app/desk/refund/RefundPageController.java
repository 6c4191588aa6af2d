package dev.refundfence.app.desk.refund;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskRequests;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Refunds;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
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

    /**
     * Cancels a refund that cannot have been paid, such as a held one that was settled with a voucher. {@code stillOwed} keeps the customer
     * in the inbox, if the refund was made from an inbox item.
     */
    @PostMapping("/desk/refund/cancel")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    String cancel(
            @RequestParam String caller,
            @RequestParam String key,
            @RequestParam(defaultValue = "") String reason,
            @RequestParam(defaultValue = "false") boolean stillOwed,
            CurrentUser user,
            RedirectAttributes redirect) {
        RefundKey refund = RefundViewModels.parseKey(caller, key);
        if (reason.isBlank()) {
            Notice.flashRejection(redirect, message("refund.cancel_needs_reason"));
            return "redirect:" + user.refundLink(caller, key);
        }
        RefundDetails.Refund before = views.find(user.scope(), caller, key);
        boolean wasCancelled = before != null && before.state() == RefundState.CANCELLED;
        var operator =
                new Canceller.Operator(user.name(), ResolutionBody.requireText("reason", reason.strip()), stillOwed);
        switch (refunds.cancel(refund, operator)) {
            case CancellationResult.Cancelled _, CancellationResult.CancelledBeforeRequest _ ->
                Notice.flashSuccess(
                        redirect, message(wasCancelled ? "refund.cancelled_before" : "refund.was_cancelled"));
            case CancellationResult.AlreadySent _ -> Notice.flashRejection(redirect, message("refund.too_late_sent"));
            case CancellationResult.InProgress _ -> Notice.flashRejection(redirect, message("refund.cancel_busy"));
            case CancellationResult.Closed(RefundStatus status) ->
                Notice.flashRejection(
                        redirect,
                        message(
                                status.state() == RefundState.SUCCEEDED
                                        ? "refund.too_late_paid"
                                        : "refund.too_late_closed"));
            case CancellationResult.NotFound _ -> throw RefundViewModels.notFound();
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
