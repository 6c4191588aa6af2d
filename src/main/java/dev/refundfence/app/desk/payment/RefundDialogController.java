package dev.refundfence.app.desk.payment;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.AmountField;
import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskProblem;
import dev.refundfence.app.desk.page.DeskRequests;
import dev.refundfence.app.desk.page.Message;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.RefundRequestService;
import dev.refundfence.app.operator.RefundRequestService.OperatorRefund;
import dev.refundfence.app.operator.RefundRequestService.RequestResult;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.report.RefundFilter;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.engine.report.RefundSearch;
import dev.refundfence.engine.types.Debt;
import dev.refundfence.http.ProblemException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The dialog that refunds a payment, on that payment's page: an amount, and then a confirmation. The refund's idempotency key is generated
 * with the first step and is part of the second's address, so a double click, a reload and the back button all repeat the same request. The
 * request carries the balance that the confirmation has shown, so of two tabs that confirm a refund at once, only the first makes it.
 * That balance also marks the payment's external money as seen, so the page must list that money.
 */
@Controller
class RefundDialogController {

    private static final String PATH = "/desk/payment/refund";

    private final PaymentController paymentPage;
    private final RefundRequestService service;
    private final RefundQueries refunds;
    private final RefundSearch search;

    RefundDialogController(
            PaymentController paymentPage, RefundRequestService service, RefundQueries refunds, RefundSearch search) {
        this.paymentPage = paymentPage;
        this.service = service;
        this.refunds = refunds;
        this.search = search;
    }

    /**
     * The second step, as shown and as sent back.
     *
     * @param seen the payment's refundable minor units when it was shown
     * @param newest the key of the payment's newest refund at that time; empty if it had none
     * @param alone whether the operator was told that the refund needs no second person
     * @param item the inbox item whose place the refund takes; null or empty if there is none
     */
    record Confirmation(
            String caller,
            String id,
            String key,
            long minor,
            String currency,
            long seen,
            String newest,
            boolean alone,
            @Nullable String item) {}

    /** Shows what the refund would do. Stores nothing. */
    @GetMapping(PATH)
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    ModelAndView preview(
            @RequestParam String caller,
            @RequestParam String id,
            @RequestParam String key,
            @RequestParam String amount,
            @RequestParam(defaultValue = "") String item,
            CurrentUser user,
            RedirectAttributes redirect) {
        RefundForm.requireOwnKey(key);
        ModelAndView page = paymentPage.show(caller, id, "", null, item, user);
        var stored = (StoredPayment) Objects.requireNonNull(page.getModel().get("stored"));
        String currency = stored.payment().captured().currency();
        long minor;
        try {
            minor = AmountField.parseMinor(DeskRequests.typed(amount), currency);
        } catch (ProblemException wrong) {
            return askForAmountAgain(page, amount, Message.of(wrong));
        }
        long seen = stored.refundableMinor();
        String newest = newestOtherRefund(user.scope(), stored.payment().caller(), id, key);
        RequestResult result = service.preview(
                user.scope(),
                new OperatorRefund(caller, key, id, minor, currency, null, false, seen, null),
                RequestSource.operator(user.name()));
        if (result.wasSentBefore()) {
            return new ModelAndView(redirectToEarlierRefund(result, user, redirect));
        }
        var source = (ItemsToRefund.Item) page.getModel().get("item");
        if (source == null && !item.isEmpty()) {
            // The page says that the item has left the inbox.
            return page;
        }
        if (result.status() == RefundRequestService.Status.REJECTED) {
            return askForAmountAgain(page, amount, Message.of(result, new Money(minor, currency), user));
        }
        String replaced = Optional.ofNullable(source)
                .map(it -> it.takenOverBy(minor))
                .map(Debt::text)
                .orElse("");
        var others = refunds.refundsPaidOrStillPayable(stored.payment().caller(), id, minor, 1);
        return page.addObject(
                        "confirmation",
                        new Confirmation(
                                caller, id, key, minor, currency, seen, newest, !result.awaitsApproval(), replaced))
                .addObject("hasOtherRefunds", !others.isEmpty())
                .addObject("hasSameAmount", others.stream().anyMatch(other -> other.amountMinor() == minor));
    }

    /** A refund that was announced as waiting for a second person waits, even if the limits would let it go out by now. */
    @PostMapping(PATH)
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    String send(Confirmation shown, @RequestParam String reason, CurrentUser user, RedirectAttributes redirect) {
        RefundForm.requireOwnKey(shown.key());
        String why = DeskRequests.typed(reason);
        if (why.isEmpty()) {
            throw DeskProblem.DESK_FORM.exception("new_refund.no_reason");
        }
        var refund = new OperatorRefund(
                shown.caller(),
                shown.key(),
                shown.id(),
                shown.minor(),
                shown.currency(),
                why,
                false,
                shown.seen(),
                null);
        Optional<Debt> item = Debt.parse(Objects.requireNonNullElse(shown.item(), ""));
        Debt madeFrom = item.orElse(null);
        String backToPayment = "redirect:"
                + item.map(it -> user.refundItemLink(shown.caller(), shown.id(), it.text()))
                        .orElse(user.paymentLink(shown.caller(), shown.id()));
        // A dry run first, because a stored rejection would show as a failed refund beside the one of the first tab.
        RequestResult result =
                service.preview(user.scope(), refund, new RequestSource.Operator(user.name(), madeFrom, false));
        if (result.status() == RefundRequestService.Status.ACCEPTED) {
            // The balance alone would miss a waiting 20.00 that was withdrawn and made anew in another tab.
            if (!newestOtherRefund(user.scope(), new Caller(shown.caller()), shown.id(), shown.key())
                    .equals(shown.newest())) {
                Notice.flashRejection(redirect, message("request.balance_changed"));
                return backToPayment;
            }
            result = service.request(
                    user.scope(), refund, new RequestSource.Operator(user.name(), madeFrom, !shown.alone()));
        }
        if (result.wasSentBefore()) {
            return redirectToEarlierRefund(result, user, redirect);
        }
        if (result.status() == RefundRequestService.Status.REJECTED) {
            redirect.addFlashAttribute(
                    Notice.ATTRIBUTE,
                    Notice.rejection(Message.of(result, new Money(shown.minor(), shown.currency()), user)));
            return backToPayment;
        }
        Notice.flashSuccess(
                redirect, result.awaitsApproval() ? message("new_refund.recorded") : message("new_refund.made"));
        return "redirect:" + user.refundLink(result.caller(), result.operationKey());
    }

    private String newestOtherRefund(Scope scope, Caller caller, String paymentId, String ownKey) {
        return search.page(scope, RefundFilter.ofPayment(caller, paymentId), null, 2).items().stream()
                .map(item -> item.refund().operationKey())
                .filter(key -> !key.equals(ownKey))
                .findFirst()
                .orElse("");
    }

    private static String redirectToEarlierRefund(RequestResult result, CurrentUser user, RedirectAttributes redirect) {
        Notice.flashSuccess(redirect, message("new_refund.recorded_before"));
        return "redirect:" + user.refundLink(result.caller(), result.operationKey());
    }

    /** With a new key, because a rejection can use up its key. */
    private static ModelAndView askForAmountAgain(ModelAndView page, String amount, Message why) {
        return page.addObject("refundForm", RefundForm.withNewKey(amount))
                .addObject(Notice.ATTRIBUTE, Notice.rejection(why));
    }
}
