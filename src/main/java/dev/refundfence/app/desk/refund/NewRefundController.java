package dev.refundfence.app.desk.refund;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.AmountField;
import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskProblem;
import dev.refundfence.app.desk.page.DeskRequests;
import dev.refundfence.app.desk.page.ListFilters;
import dev.refundfence.app.desk.page.Message;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.RefundRequestService;
import dev.refundfence.app.operator.RefundRequestService.OperatorRefund;
import dev.refundfence.app.operator.RefundRequestService.RequestResult;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundFilter;
import dev.refundfence.engine.report.RefundFilter.Ids;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.engine.report.RefundQueries.RefundWithExtras;
import dev.refundfence.engine.report.RefundSearch;
import dev.refundfence.http.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The page New refund: a form, a preview, and then the request. The refund's idempotency key is generated before the form is shown and is
 * part of its address, so a double click, a reload and the back button all repeat the same request. The request carries the balance that the
 * preview has shown, so of two people who preview the same refund at once, only the first makes it.
 */
@Controller
class NewRefundController {

    private static final String PATH = "/desk/new-refund";
    private static final Pattern KEY_FORMAT = Pattern.compile("desk-[0-9a-f]{16}");
    private static final int MAX_OTHER_REFUNDS = 10;

    private final RefundRequestService service;
    private final RefundSearch search;
    private final RefundQueries refunds;

    NewRefundController(RefundRequestService service, RefundSearch search, RefundQueries refunds) {
        this.service = service;
        this.search = search;
        this.refunds = refunds;
    }

    /** The form's fields, as typed. {@code caller} is the service, such as a shop, that registered the payment; empty to search all. */
    record Form(String key, String caller, String payment, String amount, String reason) {

        Form {
            key = DeskRequests.typed(key);
            caller = DeskRequests.typed(caller);
            payment = DeskRequests.typed(payment);
            amount = DeskRequests.typed(amount);
            reason = DeskRequests.typed(reason);
        }

        void requireOwnKey() {
            if (!KEY_FORMAT.matcher(key).matches()) {
                throw DeskProblem.DESK_ADDRESS.exception("new_refund.damaged");
            }
        }
    }

    @GetMapping(PATH)
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    String form(Form form, @RequestParam Map<String, String> parameters, Model model) {
        if (!parameters.containsKey("key")) {
            return "redirect:"
                    + ListFilters.of(parameters, List.of("caller", "payment"))
                            .with("key", newKey())
                            .toUrl(PATH);
        }
        form.requireOwnKey();
        return showForm(form, null, model);
    }

    /** The field {@code step} is {@code change} to edit the form again, {@code send} to request the refund, or empty to preview it. */
    @PostMapping(PATH)
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    String submit(
            Form form,
            @RequestParam(defaultValue = "") String step,
            @RequestParam @Nullable String seen,
            CurrentUser user,
            Model model,
            RedirectAttributes redirect) {
        form.requireOwnKey();
        if (step.equals("change")) {
            return showForm(form, null, model);
        }
        StoredPayment stored;
        OperatorRefund request;
        try {
            stored = requireOnePayment(form);
            request = toRefundRequest(form, stored.payment(), seenBalance(seen));
        } catch (ProblemException wrong) {
            return showForm(form, Message.of(wrong), model);
        }
        // One form must never make two refunds. Keys are unique only within one calling service, so this key would be
        // accepted again if the form was changed to another service's payment.
        RefundDetails.Refund existingRefund = existingRefund(form);
        if (existingRefund != null
                && !(step.equals("send") && existingRefund.caller().equals(request.caller()))) {
            return showForm(form, null, model);
        }
        RequestResult result = service.request(request, !step.equals("send"), user.name());
        if (result.status().equals("refused")) {
            String left = user.money(stored.refundableMinor(), request.currency());
            Message why = Message.of(result);
            return showForm(
                    form,
                    "exceeds_refundable".equals(result.code())
                            ? Message.of(message("new_refund.left", left)).prefixedWith(why.text())
                            : why,
                    model);
        }
        if (step.equals("send")) {
            Notice.flashSuccess(
                    redirect,
                    result.status().equals("accepted")
                            ? message("new_refund.recorded")
                            : message("new_refund.recorded_before"));
            return "redirect:" + user.refundLink(request.caller(), request.operationKey());
        }
        return preview(form, request, stored, model);
    }

    private String preview(Form form, OperatorRefund request, StoredPayment stored, Model model) {
        model.addAttribute("form", form)
                .addAttribute("line", request)
                .addAttribute("stored", stored)
                .addAttribute(
                        "earlier",
                        refunds.refundsPaidOrStillPayable(
                                stored.payment().caller(),
                                request.paymentId(),
                                request.amountMinor(),
                                MAX_OTHER_REFUNDS));
        return "new-refund-preview";
    }

    private String showForm(Form form, @Nullable Message refusal, Model model) {
        RefundDetails.Refund existingRefund = existingRefund(form);
        if (refusal != null) {
            model.addAttribute(Notice.ATTRIBUTE, Notice.refusal(refusal));
        }
        List<StoredPayment> matches = matchingPayments(form);
        model.addAttribute("known", matches.size() == 1 ? matches.getFirst() : null);
        model.addAttribute("isUnknown", matches.isEmpty() && !form.payment().isEmpty());
        model.addAttribute("form", form).addAttribute("sent", existingRefund).addAttribute("callers", search.callers());
        return "new-refund";
    }

    /** The refund that this form's key has already made, even a refused one; null if there is none. */
    private RefundDetails.@Nullable Refund existingRefund(Form form) {
        return search
                .page(
                        new RefundFilter(form.key(), Set.of(), null, null, null, false, null, null, Ids.ANY),
                        null,
                        MAX_OTHER_REFUNDS)
                .items()
                .stream()
                .map(RefundWithExtras::refund)
                // The search ignores upper and lower case, but keys are case-sensitive.
                .filter(refund -> refund.operationKey().equals(form.key()))
                .findAny()
                .orElse(null);
    }

    private List<StoredPayment> matchingPayments(Form form) {
        List<StoredPayment> found = search.paymentsWithId(form.payment()).stream()
                .filter(stored -> form.caller().isEmpty()
                        || stored.payment().caller().value().equals(form.caller()))
                .toList();
        // The typed id may be the caller's id of one payment and the provider's id of another. If the form names a
        // caller, the match by the caller's id wins, because the preview's form submits that id.
        List<StoredPayment> own = found.stream()
                .filter(stored -> stored.payment().paymentId().equals(form.payment()))
                .toList();
        return own.isEmpty() || form.caller().isEmpty() ? found : own;
    }

    private StoredPayment requireOnePayment(Form form) {
        List<StoredPayment> matches = matchingPayments(form);
        if (matches.size() != 1) {
            throw DeskProblem.DESK_FORM.exception(
                    matches.isEmpty() ? "new_refund.no_payment" : "new_refund.several_payments");
        }
        return matches.getFirst();
    }

    /** The refundable minor units that the preview has shown; null before the preview. */
    private static @Nullable Long seenBalance(@Nullable String seen) {
        if (seen != null && !seen.matches("\\d{1,16}")) {
            throw DeskProblem.DESK_FORM.exception("new_refund.damaged");
        }
        return seen == null ? null : Long.valueOf(seen);
    }

    private static OperatorRefund toRefundRequest(Form form, Payment payment, @Nullable Long seenBalance) {
        String currency = payment.captured().currency();
        long minor = AmountField.parseMinor(form.amount(), currency);
        if (form.reason().isEmpty()) {
            throw DeskProblem.DESK_FORM.exception("new_refund.no_reason");
        }
        return new OperatorRefund(
                payment.caller().value(),
                form.key(),
                payment.paymentId(),
                minor,
                currency,
                form.reason(),
                false,
                seenBalance);
    }

    // 60 random bits, short enough to read out. If a key is ever repeated, the form says "already sent" and nothing is
    // paid.
    private static String newKey() {
        return "desk-" + UUID.randomUUID().toString().replace("-", "").substring(0, 16);
    }
}
