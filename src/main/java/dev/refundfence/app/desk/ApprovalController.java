package dev.refundfence.app.desk;

import dev.refundfence.app.reviews.ApprovalService;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.refund.OperationKey;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.Scope;
import dev.refundfence.store.payment.Payments;
import dev.refundfence.store.query.RefundQueries;
import dev.refundfence.store.review.Approvals.Waiting;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Approval before sending. Each form names its refunds as {@code scope/key/digest}, which binds it to what was shown. */
@Controller
class ApprovalController {

    private static final String LIST = "/desk/approvals";
    private static final int PAGE = 50;
    private static final int OTHER_REFUNDS = 10;

    private final ApprovalService service;
    private final Payments payments;
    private final RefundQueries refunds;

    ApprovalController(ApprovalService service, Payments payments, RefundQueries refunds) {
        this.service = service;
        this.payments = payments;
        this.refunds = refunds;
    }

    @GetMapping(LIST)
    String list(@RequestParam(defaultValue = "0") long after, Reader reader, Model model) {
        List<Waiting> found = service.waiting(after, PAGE + 1);
        List<Waiting> waiting = found.stream().limit(PAGE).toList();
        List<Waiting> others =
                waiting.stream().filter(refund -> !isOwn(refund, reader)).toList();
        Map<String, Long> sums = new TreeMap<>();
        others.forEach(refund -> sums.merge(refund.currency(), refund.amountMinor(), Long::sum));
        model.addAttribute("waiting", waiting)
                .addAttribute("others", others)
                .addAttribute("sums", sums)
                .addAttribute(
                        "later",
                        found.size() > PAGE
                                ? LIST + "?after=" + waiting.getLast().id()
                                : null);
        return "approvals";
    }

    @GetMapping("/desk/approval")
    String show(
            @RequestParam String scope,
            @RequestParam String key,
            Reader reader,
            Model model,
            RedirectAttributes redirect) {
        RefundKey refund = key(scope, key);
        Waiting waiting = service.waiting(refund);
        if (waiting == null) {
            Notice.refused(redirect, "This refund does not wait for an approval.");
            return "redirect:" + reader.link(scope, key);
        }
        model.addAttribute("it", waiting)
                .addAttribute("own", isOwn(waiting, reader))
                .addAttribute(
                        "stored",
                        payments.find(refund.scope(), waiting.paymentId()).orElseThrow())
                .addAttribute(
                        "earlier",
                        refunds
                                .list(new RefundQueries.Page(
                                        refund.scope(),
                                        null,
                                        waiting.paymentId(),
                                        null,
                                        null,
                                        null,
                                        null,
                                        OTHER_REFUNDS))
                                .items()
                                .stream()
                                .filter(other -> !other.operationKey().equals(key))
                                .toList());
        return "approval";
    }

    @PostMapping(LIST + "/approve")
    String approve(HttpServletRequest form, Reader reader, RedirectAttributes redirect) {
        return decide(form, "approved", reader, redirect, (key, digest) -> service.approve(key, digest, reader.name()));
    }

    @PostMapping(LIST + "/reject")
    String reject(@RequestParam String reason, HttpServletRequest form, Reader reader, RedirectAttributes redirect) {
        return decide(
                form,
                "rejected",
                reader,
                redirect,
                (key, digest) -> service.reject(key, digest, reason.strip(), reader.name()));
    }

    /** Each refund is decided by itself, so one refusal does not stop the others. */
    private static String decide(
            HttpServletRequest form,
            String done,
            Reader reader,
            RedirectAttributes redirect,
            BiConsumer<RefundKey, String> decision) {
        String[] chosen = Objects.requireNonNullElse(
                form.getParameterValues(form.getParameter("all") == null ? "refund" : "listed"), new String[0]);
        if (chosen.length == 0 || chosen.length > PAGE) {
            Notice.refused(redirect, "Nothing was " + done + ". Tick 1 to " + PAGE + " refunds first.");
            return "redirect:" + LIST;
        }
        List<String> refusals = new ArrayList<>();
        String next = LIST;
        for (String refund : chosen) {
            String[] parts = (refund + "//").split("/", -1);
            try {
                RefundKey key = key(parts[0], parts[1]);
                next = form.getParameter("alone") == null ? LIST : reader.link(parts[0], parts[1]);
                decision.accept(key, parts[2]);
            } catch (ProblemException refused) {
                refusals.add(
                        parts[1] + " was not " + done + ": " + refused.problem().detail() + ".");
            }
        }
        int count = chosen.length - refusals.size();
        String summary = count == 0 ? "" : (count == 1 ? "1 refund is " : count + " refunds are ") + done + ". ";
        if (refusals.isEmpty()) {
            Notice.done(redirect, summary.strip());
        } else {
            Notice.refused(redirect, summary + String.join(" ", refusals));
        }
        return "redirect:" + next;
    }

    private static boolean isOwn(Waiting refund, Reader reader) {
        return reader.name().equalsIgnoreCase(refund.requestedBy());
    }

    private static RefundKey key(String scope, String key) {
        if (!Scope.isValid(scope) || !OperationKey.isValid(key)) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "there is no such refund");
        }
        return new RefundKey(new Scope(scope), new OperationKey(key));
    }
}
