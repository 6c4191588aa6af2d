package dev.refundfence.app.desk.payment;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskRequests;
import dev.refundfence.app.desk.page.Labels;
import dev.refundfence.app.desk.page.Message;
import dev.refundfence.app.desk.page.Messages;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RegistrationResult;
import dev.refundfence.engine.intake.Registrations;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.workflow.contract.PaymentRequest;
import dev.refundfence.workflow.contract.PaymentRequestValidator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * Fetches a payment from its provider and registers it, so that it can be refunded although no calling service has registered it. If it is
 * registered already, our records of it are updated.
 */
@Controller
class PaymentLookupController {

    private static final String PATH = "/desk/new-refund/provider";

    private final Registrations registrations;
    private final Providers providers;
    private final RefundsProperties properties;

    PaymentLookupController(Registrations registrations, Providers providers, RefundsProperties properties) {
        this.registrations = registrations;
        this.providers = providers;
        this.properties = properties;
    }

    /**
     * The form's fields, as typed. {@code id} is the provider's id of the payment. {@code order} is the id under which the calling service
     * knows the payment; empty to use {@code id}. {@code seller} is empty for a payment on the merchant's own account.
     */
    record Form(String provider, String id, String caller, String order, String seller) {

        Form {
            provider = Objects.requireNonNullElse(provider, "");
            id = DeskRequests.typed(id);
            caller = Objects.requireNonNullElse(caller, "");
            order = DeskRequests.typed(order);
            seller = DeskRequests.typed(seller);
        }

        PaymentRequestValidator.ParseResult parse() {
            var payment = new PaymentRequest(provider, null, id, seller.isEmpty() ? null : seller, null, null, null);
            return PaymentRequestValidator.parse(caller, order.isEmpty() ? id : order, payment);
        }
    }

    /** The form preselects no calling service unless there is only one, because a payment registered for the wrong one cannot be moved. */
    @GetMapping(PATH)
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    String form(Scope scope, @RequestParam(defaultValue = "") String id, Model model) {
        return show(scope, new Form("", id, "", "", ""), model);
    }

    @PostMapping(PATH)
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    String lookUp(Form form, CurrentUser user, Model model, RedirectAttributes redirect) {

        if (!properties.callers().containsKey(form.caller()) || !registrations.canLookUp(form.provider())) {
            return showFormWithRejection(user.scope(), form, Message.of(message("lookup.choose")), model);
        }
        RegistrationResult answer = switch (form.parse()) {
            case PaymentRequestValidator.Parsed(ValidPaymentRequest request) ->
                registrations.lookUpAndRegister(user.scope(), request, user.name());
            case PaymentRequestValidator.Rejected(RejectionCode code, String message) ->
                new RegistrationResult.Rejected(code, message);
        };
        return switch (answer) {
            case RegistrationResult.Registered(StoredPayment stored) ->
                redirectToPayment(stored.payment(), "lookup.registered", user, redirect);
            case RegistrationResult.AlreadyRegistered(StoredPayment stored) ->
                redirectToPayment(stored.payment(), "lookup.known", user, redirect);
            case RegistrationResult.Rejected(RejectionCode code, String message) ->
                showFormWithRejection(user.scope(), form, advice(code, message), model);
        };
    }

    private static Message advice(RejectionCode code, String detail) {
        return Messages.exists("lookup." + code.word())
                ? Message.of(message("lookup." + code.word()))
                : Message.ofCode(code.word(), detail);
    }

    private static String redirectToPayment(
            Payment payment, String message, CurrentUser user, RedirectAttributes redirect) {
        String caller = payment.caller().value();
        Notice.flashSuccess(
                redirect,
                message(message, caller, Labels.provider(payment.providerRef().provider())));
        return "redirect:" + user.paymentLink(caller, payment.paymentId());
    }

    private String showFormWithRejection(Scope scope, Form form, Message why, Model model) {
        model.addAttribute(Notice.ATTRIBUTE, Notice.rejection(why));
        return show(scope, form, model);
    }

    private String show(Scope scope, Form form, Model model) {
        Map<Boolean, List<String>> byLookupSupport =
                providers.names().stream().sorted().collect(Collectors.partitioningBy(registrations::canLookUp));
        model.addAttribute("form", form)
                .addAttribute("hasSellers", providers.anySupportsSellers())
                .addAttribute("readable", byLookupSupport.get(true))
                .addAttribute("unreadable", Labels.providers(byLookupSupport.getOrDefault(false, List.of())))
                .addAttribute(
                        "callers",
                        properties.callers().keySet().stream()
                                .filter(scope::includes)
                                .sorted()
                                .toList());
        return "payment-lookup";
    }
}
