package dev.refundfence.app.desk.review;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Message;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.desk.page.RefundNames;
import dev.refundfence.app.desk.refund.RefundViewModels;
import dev.refundfence.app.desk.review.HeldRefunds.HeldRefund;
import dev.refundfence.app.desk.review.HeldRefunds.ShownProposal;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.batch.LineSearch;
import dev.refundfence.engine.report.RefundDetails.Refund;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.http.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * Lets a second operator approve or reject refunds that may not be sent to the provider without an approval, one on its page or many in the
 * inbox. Such a refund is stored with a proposal to send it, which is approved or rejected through {@link ReviewService}.
 */
@Controller
class ApprovalController {

    private static final String LIST_PATH = "/desk?cause=" + Reviews.HELD_APPROVAL;
    private static final int PAGE_SIZE = InboxController.PAGE_SIZE;
    private static final int MAX_OTHER_REFUNDS = 10;

    private final ReviewService reviewService;
    private final RefundQueries refunds;
    private final HeldRefunds heldRefunds;
    private final LineSearch lines;
    private final Reviews reviews;

    ApprovalController(
            ReviewService reviewService,
            RefundQueries refunds,
            HeldRefunds heldRefunds,
            LineSearch lines,
            Reviews reviews) {
        this.lines = lines;
        this.reviews = reviews;
        this.reviewService = reviewService;
        this.refunds = refunds;
        this.heldRefunds = heldRefunds;
    }

    @GetMapping("/desk/approval")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    String show(
            @RequestParam String caller,
            @RequestParam String key,
            CurrentUser user,
            Model model,
            RedirectAttributes redirect) {
        RefundKey refund = RefundViewModels.parseKey(caller, key);
        HeldRefund waiting = heldRefunds.find(user.scope(), List.of(refund)).stream()
                .findAny()
                .orElse(null);
        if (waiting == null) {
            Notice.flashRejection(redirect, message("approvals.not_waiting"));
            return "redirect:" + user.refundLink(caller, key);
        }
        String paymentId = waiting.refund().paymentId();
        List<Refund> earlier = refunds
                .refundsPaidOrStillPayable(
                        refund.caller(), paymentId, waiting.refund().amountMinor(), MAX_OTHER_REFUNDS)
                .stream()
                .filter(other -> !other.operationKey().equals(key))
                .toList();
        model.addAttribute("it", waiting)
                .addAttribute("own", waiting.isRequestedBy(user))
                .addAttribute("earlier", earlier)
                .addAttribute("names", RefundNames.ofRefunds(user.scope(), lines, earlier));
        return "approval";
    }

    @PostMapping("/desk/approvals/approve")
    @PreAuthorize("hasRole('APPROVER')")
    @CallerScoped
    String approve(HttpServletRequest form, CurrentUser user, RedirectAttributes redirect) {
        return decideSelected(
                form,
                true,
                user,
                redirect,
                seen -> reviewService.approve(user.scope(), seen.proposal(), seen.effect(), user.name()));
    }

    @PostMapping("/desk/approvals/reject")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    @CallerScoped
    String reject(@RequestParam String reason, HttpServletRequest form, CurrentUser user, RedirectAttributes redirect) {
        return decideSelected(
                form,
                false,
                user,
                redirect,
                seen -> reviewService.reject(user.scope(), seen.proposal(), reason.strip(), user.name()));
    }

    /** Approves or rejects the selected refunds. Each is decided by itself, so one rejection does not stop the others. */
    private String decideSelected(
            HttpServletRequest form,
            boolean approves,
            CurrentUser user,
            RedirectAttributes redirect,
            Consumer<ShownProposal> decision) {
        String[] chosen = Objects.requireNonNullElse(
                form.getParameterValues(form.getParameter("all") == null ? "refund" : "listed"), new String[0]);
        if (chosen.length == 0 || chosen.length > PAGE_SIZE) {
            Notice.flashRejection(
                    redirect, message(approves ? "approvals.tick_to_approve" : "approvals.tick_to_reject", PAGE_SIZE));
            return "redirect:" + LIST_PATH;
        }
        List<Message> rejections = new ArrayList<>();
        String next = LIST_PATH;
        int decidedBefore = 0;
        List<ShownProposal> selected =
                Stream.of(chosen).distinct().map(ShownProposal::parse).toList();
        for (ShownProposal seen : selected) {
            boolean wasDecided = reviews.proposals(user.scope(), List.of(seen.proposal())).stream()
                    .anyMatch(ApprovalController::isDecided);
            try {

                next = form.getParameter("alone") == null ? LIST_PATH : user.refundLink(seen.caller(), seen.key());
                decision.accept(seen);
                decidedBefore += wasDecided ? 1 : 0;
            } catch (ProblemException rejected) {
                String which = message(approves ? "approvals.not_approved" : "approvals.not_rejected", seen.key());
                Message why =
                        wasDecided ? Message.of(message("approvals.not_open")) : Message.rejection(rejected, user);
                rejections.add(why.prefixedWith(which));
            }
        }
        int count = selected.size() - rejections.size() - decidedBefore;
        List<Message> parts = new ArrayList<>(rejections);
        if (decidedBefore > 0) {
            parts.addFirst(Message.of(message("approvals.done_before", decidedBefore)));
        }
        if (count > 0) {
            parts.addFirst(Message.of(message(approves ? "approvals.approved" : "approvals.rejected", count)));
        }
        redirect.addFlashAttribute(Notice.ATTRIBUTE, new Notice(Notice.Kind.of(count, rejections.size()), parts));
        return "redirect:" + next;
    }

    /** The engine answers a repeated approval or rejection like the first, so only the earlier status tells them apart. */
    static boolean isDecided(Reviews.ProposalSummary proposal) {
        return switch (proposal.status()) {
            case WAITING, REQUESTED -> false;
            case APPLIED, REJECTED, OUTDATED -> true;
        };
    }
}
