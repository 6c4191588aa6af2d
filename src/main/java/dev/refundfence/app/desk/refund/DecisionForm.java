package dev.refundfence.app.desk.refund;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.AmountField;
import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskProblem;
import dev.refundfence.app.desk.page.Message;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.http.ProblemException;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The form fields of an operator's decision (a resolution) about a refund or a payment, as typed. The browser also sends the fields of the
 * resolutions that were not chosen, and those are ignored.
 *
 * @param version the {@link ReviewState#version} of the facts that the page showed
 * @param amount in major units
 * @param lost the amount that a dispute took, in major units; empty if the dispute was won
 * @param selectedId the id of the payout, open question, dispute or caller to which the resolution applies. It is read from the HTML field whose
 *     name is the chosen resolution
 * @param needsApproval whether the page has said that the chosen resolution needs a second person
 */
public record DecisionForm(
        String resolution,
        String version,
        String evidence,
        String reason,
        String amount,
        String lost,
        String currency,
        String providerRefundId,
        String selectedId,
        boolean needsApproval) {

    public static final DecisionForm EMPTY = of(Map.of());
    private static final String ID = "\\d{1,18}";

    public static DecisionForm of(Map<String, String> fields) {
        UnaryOperator<String> field = name -> fields.getOrDefault(name, "").strip();
        return new DecisionForm(
                field.apply("resolution"),
                field.apply("version"),
                field.apply("evidence"),
                field.apply("reason"),
                field.apply("amount"),
                field.apply("lost"),
                field.apply("currency").toUpperCase(Locale.ROOT),
                field.apply("providerRefundId"),
                field.apply(field.apply("resolution")),
                fields.containsKey(field.apply("resolution") + "-needs-approval"));
    }

    /**
     * The form as it is first shown. The id and the amount of a booking are those of {@link RefundViewModel#provenPayout}, which the page
     * shows.
     */
    public static DecisionForm prefilledFor(RefundViewModel view) {
        String currency = view.refund().currency();
        Outflow payout = view.provenPayout();
        return payout == null || payout.amount() == null
                ? EMPTY
                : booking(payout.reference(), payout.amount(), currency);
    }

    private static DecisionForm booking(String providerRefundId, Money paid, String requestedCurrency) {
        BigDecimal major = BigDecimal.valueOf(paid.minor(), Money.decimals(paid.currency()));
        return of(Map.of(
                "providerRefundId",
                providerRefundId,
                "amount",
                major.toPlainString().replaceFirst("\\.0+$", ""),
                "currency",
                paid.currency().equals(requestedCurrency) ? "" : paid.currency()));
    }

    public boolean hasChosen(Resolution which) {
        return which.word().equals(resolution);
    }

    /** Whether the operator chose this decision, for the payout, case, dispute or caller with this ID. */
    public boolean hasSelected(Resolution which, Object id) {
        return hasChosen(which) && selectedId.equals(id.toString());
    }

    /** Whether the operator has sent this form, which is shown again because it was rejected. */
    public boolean wasSent() {
        return !version.isEmpty();
    }

    /** The service that keeps the page's word: a decision that was announced as waiting waits, even if the limits allow more by now. */
    public ReviewService asAnnounced(ReviewService service) {
        return needsApproval ? service.withApproval() : service;
    }

    /** Throws a {@link ProblemException} if a field that the resolution needs is missing or unclear. */
    public ResolutionBody toResolutionBody(String paymentCurrency) {
        Resolution chosen = Stream.of(Resolution.values())
                .filter(known -> known.word().equals(resolution))
                .findAny()
                .orElseThrow(() -> DeskProblem.DESK_FORM.exception("form.choose"));
        boolean confirmsPaid = chosen == Resolution.CONFIRM_SUCCEEDED;
        String otherCurrency = confirmsPaid && !currency.isEmpty() ? currency : null;
        Long minor = switch (chosen) {
            case CONFIRM_SUCCEEDED, RECORD_TRANSFER ->
                AmountField.parseMinor(amount, Objects.requireNonNullElse(otherCurrency, paymentCurrency));
            case CLOSE_DISPUTE -> lost.isEmpty() ? null : AmountField.parseMinor(lost, paymentCurrency);
            default -> null;
        };
        boolean namesOutflow = chosen == Resolution.CONFIRM_OUTFLOW || chosen == Resolution.DISMISS_OUTFLOW;
        return new ResolutionBody(
                resolution,
                version,
                evidence,
                reason,
                confirmsPaid ? providerRefundId : null,
                minor,
                otherCurrency,
                namesOutflow ? Long.valueOf(selectedId(ID)) : null,
                chosen == Resolution.ACCEPT_DIFFERENCE ? Long.valueOf(selectedId(ID)) : null,
                chosen == Resolution.CLOSE_DISPUTE ? selectedId(".+") : null,
                chosen == Resolution.MOVE_PAYMENT ? selectedId(".+") : null);
    }

    /** The form to show after a rejection: the typed text stays, but the chosen resolution is cleared if the version has changed. */
    public DecisionForm withChoiceClearedIfOutdated(ReviewState now) {
        return version.equals(now.version())
                ? this
                : new DecisionForm(
                        "", now.version(), evidence, reason, amount, lost, currency, providerRefundId, "", false);
    }

    public static void flashSaved(RedirectAttributes redirect, ReviewService.Outcome outcome) {
        Notice.flashSuccess(
                redirect,
                outcome.status() == ReviewService.Status.APPLIED ? message("decide.applied") : message("decide.saved"));
    }

    public static ModelAndView withRejection(ModelAndView page, ProblemException rejected, CurrentUser user) {
        page.setStatus(HttpStatusCode.valueOf(rejected.status()));
        return page.addObject(
                Notice.ATTRIBUTE,
                Notice.rejection(Message.rejection(rejected, user).prefixedWith(message("decide.not_saved"))));
    }

    private String selectedId(String pattern) {
        if (!selectedId.matches(pattern)) {
            throw DeskProblem.DESK_FORM.exception("form.choose_which");
        }
        return selectedId;
    }
}
