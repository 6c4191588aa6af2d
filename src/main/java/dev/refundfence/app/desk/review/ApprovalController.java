package dev.refundfence.app.desk.review;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Labels;
import dev.refundfence.app.desk.page.ListFilters;
import dev.refundfence.app.desk.page.Message;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.desk.refund.RefundViewModels;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.rules.OtherMoney;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.http.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The Approvals pages, where a second operator approves or rejects refunds that may not be sent to the provider without an approval. Such a
 * refund is stored with a proposal to send it, and these pages approve or reject that proposal through {@link ReviewService}.
 */
@Controller
class ApprovalController {

    private static final String LIST_PATH = "/desk/approvals";
    private static final int PAGE_SIZE = 50;
    private static final int MAX_OTHER_REFUNDS = 10;

    private final ReviewService reviewService;
    private final WorkList workList;
    private final RefundQueries refunds;
    private final Payments payments;
    private final Resolutions resolutions;

    ApprovalController(
            ReviewService reviewService,
            WorkList workList,
            RefundQueries refunds,
            Payments payments,
            Resolutions resolutions) {
        this.reviewService = reviewService;
        this.workList = workList;
        this.refunds = refunds;
        this.payments = payments;
        this.resolutions = resolutions;
    }

    /**
     * A refund that awaits its approval.
     *
     * @param reason the requester's free text; null if none
     * @param sentFields the provider fields and metadata that go to the provider
     * @param requestedBy the operator who requested the refund; null if a calling service did
     * @param other the payment's other refunds, ours and those made elsewhere, shown as a warning that this one may be a duplicate
     */
    record HeldRefund(
            RefundDetails.Refund refund,
            @Nullable String reason,
            Map<String, Object> sentFields,
            @Nullable String requestedBy,
            StoredPayment stored,
            OtherMoney other,
            ShownProposal seen) {}

    /**
     * The proposal to send a refund, as a page has shown it. {@code effect} identifies what an approval would do. The form sends it back,
     * and the approval is refused if the effect has changed since.
     */
    record ShownProposal(String caller, String key, long proposal, String effect) {

        /** Parses {@link #value}. A malformed text gives the proposal id 0, which does not exist and so is refused. */
        static ShownProposal parse(String value) {
            String[] parts = (value + "///").split("/", -1);
            return new ShownProposal(
                    parts[0], parts[1], parts[2].matches("\\d{1,18}") ? Long.parseLong(parts[2]) : 0, parts[3]);
        }

        public String value() {
            return caller + "/" + key + "/" + proposal + "/" + effect;
        }
    }

    @GetMapping(LIST_PATH)
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    String list(@RequestParam Map<String, String> given, CurrentUser user, Model model) {
        ListFilters query = ListFilters.of(given, List.of("after"));
        List<OpenReview> found = workList.awaitingDecision(Reviews.HELD_APPROVAL, null, query.after(), PAGE_SIZE + 1);
        List<HeldRefund> waiting = found.stream()
                .limit(PAGE_SIZE)
                .flatMap(item -> Stream.ofNullable(
                        findRefundAwaitingApproval(RefundViewModels.parseKey(item.caller(), Labels.itemName(item)))))
                .toList();
        List<HeldRefund> requestedByOthers =
                waiting.stream().filter(refund -> !isRequestedBy(refund, user)).toList();
        List<HeldRefund> withoutWarning = requestedByOthers.stream()
                .filter(refund -> refund.other().equals(OtherMoney.NONE))
                .toList();
        model.addAttribute("waiting", waiting)
                .addAttribute("others", requestedByOthers)
                .addAttribute("plain", withoutWarning)
                .addAttribute(
                        "sums",
                        user.sums(withoutWarning.stream()
                                .map(HeldRefund::refund)
                                .map(refund -> new Money(refund.amountMinor(), refund.currency()))
                                .toList()));
        if (found.size() > PAGE_SIZE) {
            OpenReview last = found.get(PAGE_SIZE - 1);
            model.addAttribute(
                    "later",
                    query.withCursor(new PageCursor(last.since(), last.id())).toUrl(LIST_PATH));
        }
        return "approvals";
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
        HeldRefund waiting = findRefundAwaitingApproval(refund);
        if (waiting == null) {
            Notice.flashRefusal(redirect, message("approvals.not_waiting"));
            return "redirect:" + user.refundLink(caller, key);
        }
        model.addAttribute("it", waiting)
                .addAttribute("own", isRequestedBy(waiting, user))
                .addAttribute(
                        "earlier",
                        refunds
                                .refundsPaidOrStillPayable(
                                        refund.caller(),
                                        waiting.refund().paymentId(),
                                        waiting.refund().amountMinor(),
                                        MAX_OTHER_REFUNDS)
                                .stream()
                                .filter(other -> !other.operationKey().equals(key))
                                .toList());
        return "approval";
    }

    /** Null unless the refund is held for an approval. */
    private @Nullable HeldRefund findRefundAwaitingApproval(RefundKey key) {
        // Read the proposal before the details that the page shows. If the refund changes in between, the form carries
        // the outdated effect and the approval is refused, so nobody approves facts that the page did not show.
        ReviewState reviewState = resolutions.reviewState(new Subject.OfRefund(key));
        RefundDetails details = refunds.details(key);
        if (reviewState == null
                || reviewState.proposal() == null
                || details == null
                || !HoldReason.APPROVAL.word().equals(details.hold())) {
            return null;
        }
        RefundDetails.Refund refund = details.refund();
        RefundQueries.RefundWithExtras request = Objects.requireNonNull(refunds.find(key));
        return new HeldRefund(
                refund,
                request.extras().reason(),
                request.sentFields(),
                details.requestedBy(),
                payments.find(key.caller(), refund.paymentId()).orElseThrow(),
                reviewState.otherMoney(),
                new ShownProposal(
                        refund.caller(),
                        refund.operationKey(),
                        reviewState.proposal(),
                        Objects.requireNonNull(reviewState.effect())));
    }

    @PostMapping(LIST_PATH + "/approve")
    @PreAuthorize("hasRole('APPROVER')")
    @CallerScoped
    String approve(HttpServletRequest form, CurrentUser user, RedirectAttributes redirect) {
        return decideSelected(
                form, true, user, redirect, seen -> reviewService.approve(seen.proposal(), seen.effect(), user.name()));
    }

    @PostMapping(LIST_PATH + "/reject")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    @CallerScoped
    String reject(@RequestParam String reason, HttpServletRequest form, CurrentUser user, RedirectAttributes redirect) {
        return decideSelected(
                form,
                false,
                user,
                redirect,
                seen -> reviewService.reject(seen.proposal(), reason.strip(), user.name()));
    }

    /** Approves or rejects the selected refunds. Each is decided by itself, so one refusal does not stop the others. */
    private static String decideSelected(
            HttpServletRequest form,
            boolean approves,
            CurrentUser user,
            RedirectAttributes redirect,
            Consumer<ShownProposal> decision) {
        String[] chosen = Objects.requireNonNullElse(
                form.getParameterValues(form.getParameter("all") == null ? "refund" : "listed"), new String[0]);
        if (chosen.length == 0 || chosen.length > PAGE_SIZE) {
            Notice.flashRefusal(
                    redirect, message(approves ? "approvals.tick_to_approve" : "approvals.tick_to_reject", PAGE_SIZE));
            return "redirect:" + LIST_PATH;
        }
        List<Message> refusals = new ArrayList<>();
        String next = LIST_PATH;
        for (String refund : chosen) {
            ShownProposal seen = ShownProposal.parse(refund);
            try {

                next = form.getParameter("alone") == null ? LIST_PATH : user.refundLink(seen.caller(), seen.key());
                decision.accept(seen);
            } catch (ProblemException refused) {
                String which = message(approves ? "approvals.not_approved" : "approvals.not_rejected", seen.key());
                refusals.add(Message.ofUncapitalized(refused).prefixedWith(which));
            }
        }
        int count = chosen.length - refusals.size();
        List<Message> parts = new ArrayList<>(refusals);
        if (count > 0) {
            parts.addFirst(Message.of(message(approves ? "approvals.approved" : "approvals.rejected", count)));
        }
        redirect.addFlashAttribute(Notice.ATTRIBUTE, new Notice(refusals.isEmpty(), parts));
        return "redirect:" + next;
    }

    private static boolean isRequestedBy(HeldRefund refund, CurrentUser user) {
        return user.name().equalsIgnoreCase(refund.requestedBy());
    }
}
