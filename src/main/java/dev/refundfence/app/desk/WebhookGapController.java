package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.Messages.message;

import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.store.review.Proposal;
import dev.refundfence.store.review.WebhookGaps;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The forms on the Providers page by which two operators accept a webhook gap: a period whose webhooks may have been
 * lost in a database failover.
 */
@Controller
class WebhookGapController {

    private final WebhookGaps gaps;
    private final ReviewService reviews;

    WebhookGapController(WebhookGaps gaps, ReviewService reviews) {
        this.gaps = gaps;
        this.reviews = reviews;
    }

    @PostMapping("/desk/providers/gap/accept")
    String accept(
            @RequestParam String provider,
            @RequestParam long version,
            @RequestParam String evidence,
            @RequestParam String reason,
            CurrentUser user,
            RedirectAttributes redirect) {
        Runnable propose = () -> {
            var grounds = new Proposal.Grounds(
                    ResolutionBody.text("evidence", evidence), ResolutionBody.text("reason", reason));
            ReviewService.outcome(gaps.propose(provider, version, grounds, user.name()));
        };
        return ProvidersPageController.change(message("gap.now_proposed"), propose, user, redirect);
    }

    @PostMapping("/desk/providers/gap/approve")
    String approve(@RequestParam long id, @RequestParam String effect, CurrentUser user, RedirectAttributes redirect) {
        return ProvidersPageController.change(
                message("gap.now_accepted"), () -> reviews.approve(id, effect, user.name()), user, redirect);
    }

    @PostMapping("/desk/providers/gap/reject")
    String reject(@RequestParam long id, @RequestParam String reason, CurrentUser user, RedirectAttributes redirect) {
        return ProvidersPageController.change(
                message("gap.now_rejected"), () -> reviews.reject(id, reason, user.name()), user, redirect);
    }
}
