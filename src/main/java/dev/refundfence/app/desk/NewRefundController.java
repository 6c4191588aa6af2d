package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.Messages.message;

import dev.refundfence.app.operator.RefundRequestService;
import dev.refundfence.app.operator.RefundRequestService.OperatorRefund;
import dev.refundfence.app.operator.RefundRequestService.RequestResult;
import dev.refundfence.http.ProblemException;
import dev.refundfence.store.payment.Payment;
import dev.refundfence.store.payment.Payments.StoredPayment;
import dev.refundfence.store.query.RefundDetails;
import dev.refundfence.store.query.RefundFilter;
import dev.refundfence.store.query.RefundFilter.Ids;
import dev.refundfence.store.query.RefundQueries;
import dev.refundfence.store.query.RefundQueries.RefundWithExtras;
import dev.refundfence.store.query.RefundSearch;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The page New refund: a form, a preview, and then the request. The operation key is generated before the form is shown
 * and is part of its address, so a double click, a reload and the back button all repeat the same request.
 */
@Controller
class NewRefundController {

    private static final String PATH = "/desk/new-refund";
    private static final Pattern KEY = Pattern.compile("desk-[0-9a-f]{16}");
    private static final int EARLIER_REFUNDS = 10;

    private final RefundRequestService service;
    private final RefundSearch search;
    private final RefundQueries refunds;

    NewRefundController(RefundRequestService service, RefundSearch search, RefundQueries refunds) {
        this.service = service;
        this.search = search;
        this.refunds = refunds;
    }

    /** The form's fields, as typed. An empty {@code caller} means whichever caller has the payment. */
    record Form(String key, String caller, String payment, String amount, String reason) {

        static Form of(Map<String, String> fields) {
            String key = fields.getOrDefault("key", "");
            if (!KEY.matcher(key).matches()) {
                throw DeskProblem.DESK_ADDRESS.exception("new_refund.damaged");
            }
            return new Form(
                    key,
                    field(fields, "caller"),
                    field(fields, "payment"),
                    field(fields, "amount"),
                    field(fields, "reason"));
        }

        private static String field(Map<String, String> fields, String name) {
            return fields.getOrDefault(name, "").strip();
        }
    }

    @GetMapping(PATH)
    String form(@RequestParam Map<String, String> parameters, Model model) {
        if (!parameters.containsKey("key")) {
            return "redirect:"
                    + ListFilters.of(parameters, List.of("caller", "payment"))
                            .with("key", newKey())
                            .toUrl(PATH);
        }
        return show(Form.of(parameters), null, model);
    }

    /** The field {@code step} is {@code change} to edit the form, {@code send} to request, or empty to preview. */
    @PostMapping(PATH)
    String submit(
            @RequestParam Map<String, String> fields, CurrentUser user, Model model, RedirectAttributes redirect) {
        Form form = Form.of(fields);
        String step = fields.getOrDefault("step", "");
        if (step.equals("change")) {
            return show(form, null, model);
        }
        StoredPayment stored;
        OperatorRefund line;
        try {
            stored = payment(form);
            line = line(form, stored.payment());
        } catch (ProblemException wrong) {
            return show(form, Message.of(wrong.problem()), model);
        }
        // A form must never make two refunds. Keys are unique only for one caller, so the intake would accept this key
        // again if the form was changed to another caller's payment.
        RefundDetails.Refund existingRefund = existingRefund(form);
        if (existingRefund != null
                && !(step.equals("send") && existingRefund.caller().equals(line.caller()))) {
            return show(form, null, model);
        }
        RequestResult result = service.request(line, !step.equals("send"), user.name());
        if (result.status().equals("refused")) {
            String left = user.money(stored.refundableMinor(), line.currency());
            Message why = Message.of(result);
            return show(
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
            return "redirect:" + user.refundLink(line.caller(), line.operationKey());
        }
        return preview(form, line, stored, model);
    }

    private String preview(Form form, OperatorRefund line, StoredPayment stored, Model model) {
        model.addAttribute("form", form)
                .addAttribute("line", line)
                .addAttribute("stored", stored)
                .addAttribute(
                        "earlier",
                        refunds.paidOrOpen(
                                stored.payment().caller(), line.paymentId(), line.amountMinor(), EARLIER_REFUNDS));
        return "new-refund-preview";
    }

    private String show(Form form, @Nullable Message refusal, Model model) {
        RefundDetails.Refund existingRefund = existingRefund(form);
        if (refusal != null) {
            model.addAttribute(Notice.ATTRIBUTE, Notice.refusal(refusal));
        }
        List<StoredPayment> matches = candidates(form);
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
                        EARLIER_REFUNDS)
                .items()
                .stream()
                .map(RefundWithExtras::refund)
                // The search ignores case, but a key in another case is another refund.
                .filter(refund -> refund.operationKey().equals(form.key()))
                .findAny()
                .orElse(null);
    }

    private List<StoredPayment> candidates(Form form) {
        List<StoredPayment> found = search.payments(form.payment()).stream()
                .filter(stored -> form.caller().isEmpty()
                        || stored.payment().caller().value().equals(form.caller()))
                .toList();
        // The text may be one payment's own id and another's id at the provider. With a caller chosen, the own id wins,
        // because that is what the preview's form sends back.
        List<StoredPayment> own = found.stream()
                .filter(stored -> stored.payment().paymentId().equals(form.payment()))
                .toList();
        return own.isEmpty() || form.caller().isEmpty() ? found : own;
    }

    private StoredPayment payment(Form form) {
        List<StoredPayment> matches = candidates(form);
        if (matches.size() != 1) {
            throw DeskProblem.DESK_FORM.exception(
                    matches.isEmpty() ? "new_refund.no_payment" : "new_refund.several_payments");
        }
        return matches.getFirst();
    }

    private static OperatorRefund line(Form form, Payment payment) {
        String currency = payment.captured().currency();
        long minor = AmountField.parseMinor(form.amount(), currency);
        if (form.reason().isEmpty()) {
            throw DeskProblem.DESK_FORM.exception("new_refund.no_reason");
        }
        return new OperatorRefund(
                payment.caller().value(), form.key(), payment.paymentId(), minor, currency, form.reason());
    }

    // 60 random bits, short enough to read out. A collision would pay nothing: the form would say "already sent".
    private static String newKey() {
        return "desk-" + UUID.randomUUID().toString().replace("-", "").substring(0, 16);
    }
}
