package dev.refundfence.app.desk.payment;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskProblem;
import dev.refundfence.app.desk.page.ListFilters;
import dev.refundfence.app.desk.page.ProposalView;
import dev.refundfence.app.desk.page.RefundNames;
import dev.refundfence.app.desk.refund.DecisionForm;
import dev.refundfence.app.desk.refund.LineSummary;
import dev.refundfence.app.desk.refund.Timeline;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.batch.LineSearch;
import dev.refundfence.engine.books.rules.PaymentBooks.OutflowEntry;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.Registrations;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.engine.report.PaymentQueries;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundFilter;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.engine.report.RefundSearch;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.ReviewState.StoredCase;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.http.ProblemException;
import dev.refundfence.refund.RefundState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * One payment's page: where its money went and what is left. Operators decide here about its outflows (refunds, chargebacks and bank
 * transfers) and its cases (questions such as whether the customer was paid twice).
 */
@Controller
class PaymentController {

    private static final Logger LOG = LoggerFactory.getLogger(PaymentController.class);
    private static final int PAGE_SIZE = 50;

    private final PaymentQueries payments;
    private final PaymentBar bar;
    private final RefundSearch refunds;
    private final LineSearch lines;
    private final RejectedRequests rejectedRequests;
    private final ItemsToRefund items;
    private final Resolutions resolutions;
    private final ReviewService service;
    private final Registrations registrations;
    private final Set<String> callers;

    PaymentController(
            PaymentQueries payments,
            PaymentBar bar,
            RefundSearch refunds,
            LineSearch lines,
            RejectedRequests rejectedRequests,
            ItemsToRefund items,
            Resolutions resolutions,
            ReviewService service,
            Registrations registrations,
            RefundsProperties properties) {
        this.callers = properties.callers().keySet();
        this.registrations = registrations;
        this.resolutions = resolutions;
        this.service = service;
        this.payments = payments;
        this.bar = bar;
        this.refunds = refunds;
        this.lines = lines;
        this.rejectedRequests = rejectedRequests;
        this.items = items;
    }

    /**
     * {@code suggest} is the amount in minor units that the form for a new refund starts with, instead of all that is left. {@code item} is
     * the inbox item from which that refund is made, or empty.
     */
    @GetMapping("/desk/payment")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView show(
            @RequestParam String caller,
            @RequestParam String id,
            @RequestParam(defaultValue = "") String after,
            @RequestParam @Nullable Long suggest,
            @RequestParam(defaultValue = "") String item,
            CurrentUser user) {
        return page(
                paymentSubject(caller, id),
                ListFilters.of(Map.of("after", after), List.of("after")).after(),
                DecisionForm.EMPTY,
                suggest,
                item,
                user);
    }

    @PostMapping("/desk/payment/decide")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    ModelAndView decide(
            @RequestParam String caller,
            @RequestParam String id,
            @RequestParam Map<String, String> fields,
            CurrentUser user,
            RedirectAttributes redirect) {
        Subject.OfPayment payment = paymentSubject(caller, id);
        DecisionForm form = DecisionForm.of(fields);
        String currency = detailsOrThrow(user.scope(), payment)
                .stored()
                .payment()
                .captured()
                .currency();
        try {
            ReviewService.Outcome outcome = form.asAnnounced(service)
                    .applyOrPropose(
                            user.scope(),
                            payment,
                            form.toResolutionBody(currency).requireKnownCaller(callers),
                            user.name());
            LOG.info(
                    "Resolution {} about payment {}/{}: {}",
                    outcome.id(),
                    caller,
                    id,
                    outcome.status().word());
            DecisionForm.flashSaved(redirect, outcome);
            return new ModelAndView("redirect:" + user.paymentLink(caller, id));
        } catch (ProblemException rejected) {
            return DecisionForm.withRejection(page(payment, null, form, null, "", user), rejected, user);
        }
    }

    private ModelAndView page(
            Subject.OfPayment payment,
            @Nullable PageCursor after,
            DecisionForm form,
            @Nullable Long suggestedMinor,
            String itemText,
            CurrentUser user) {
        // The version is read before the details. If the payment changes in between, the form carries the older version
        // and is rejected, so nobody decides on facts that the page did not show.
        ReviewState reviewState = resolutions.reviewState(user.scope(), payment);
        if (reviewState == null) {
            throw notFound();
        }
        // Lines before refunds, so that a line that becomes a refund in between is not missing from both.
        LineSearch.Matches batchLines = lines.ofPayment(user.scope(), payment.caller(), payment.paymentId());
        PaymentQueries.Details details = detailsOrThrow(user.scope(), payment);
        List<RejectedRequests.RejectedRequest> rejections = rejectedRequests.ofPayment(
                user.scope(),
                payment.caller().value(),
                Stream.concat(
                                Stream.of(details.stored().payment().paymentId()),
                                Stream.ofNullable(details.stored().secondId()))
                        .toList());
        RefundSearch.Page ours = refunds.page(
                user.scope(), RefundFilter.ofPayment(payment.caller(), payment.paymentId()), after, PAGE_SIZE);
        List<RefundDetails.Refund> listed = ours.items().stream()
                .map(RefundQueries.RefundWithExtras::refund)
                .toList();
        ListFilters query = new ListFilters(Map.of("caller", payment.caller().value())).with("id", payment.paymentId());
        List<StoredCase> cases = reviewState.cases().stream()
                .sorted(Comparator.comparing(StoredCase::accepted))
                .limit(PAGE_SIZE)
                .toList();
        ProposalView proposed = details.resolutions().stream()
                .filter(proposal -> proposal.status() == ProposalStatus.WAITING)
                .map(proposal -> ProposalView.of(proposal, reviewState))
                .findAny()
                .orElse(null);
        ItemsToRefund.Item item = items.find(user.scope(), details.stored(), itemText);
        boolean isItemGone = item == null && !itemText.isEmpty();
        // A customer whose refund of 10.00 ended unpaid is not owed all 45.00 that are left.
        boolean mayOweLess = isItemGone
                || !rejections.isEmpty()
                || listed.stream()
                        .anyMatch(refund -> refund.state().isClosed() && refund.state() != RefundState.SUCCEEDED)
                || !reviewState.cases().isEmpty();
        long usualMinor = item != null
                ? item.suggestedMinor(details.stored())
                : mayOweLess ? 0 : details.stored().refundableMinor();
        long formMinor = Objects.requireNonNullElse(suggestedMinor, usualMinor);
        List<String> otherCallers = otherCallers(user.scope(), payment.caller());
        List<ReviewState.Choice> choices = reviewState.choices().stream()
                .filter(choice -> choice.resolution() != Resolution.MOVE_PAYMENT || !otherCallers.isEmpty())
                .toList();
        return new ModelAndView("payment")
                .addObject("item", item)
                .addObject("isItemGone", isItemGone)
                .addObject("details", details)
                .addObject("stored", details.stored())
                .addObject("parts", bar.parts(user.scope(), details.stored(), reviewState))
                .addObject(
                        "canLookUp",
                        !details.stored().payment().isMovedAway()
                                && registrations.canLookUp(
                                        details.stored().payment().providerRef().provider()))
                .addObject(
                        "disputedMinor",
                        disputedMinor(reviewState, details.stored().payment().captured()))
                .addObject(
                        "refundForm",
                        RefundForm.of(
                                formMinor, details.stored().payment().captured().currency()))
                .addObject("aloneUpTo", resolutions.aloneUpToMinor(payment))
                .addObject(
                        "hasRefundInReview",
                        ours.items().stream().anyMatch(it -> it.refund().state() == RefundState.MANUAL_REVIEW))
                .addObject("standing", reviewState)
                .addObject("outflows", outflowsToShow(reviewState))
                .addObject("cases", cases)
                .addObject("otherCallers", otherCallers)
                .addObject(
                        "choices",
                        choices.stream()
                                .filter(choice -> choice.obstacle() == null)
                                .toList())
                .addObject(
                        "mustMoveWait",
                        choices.stream()
                                .anyMatch(choice ->
                                        choice.resolution() == Resolution.MOVE_PAYMENT && choice.obstacle() != null))
                .addObject("movedTo", movedTo(details))
                .addObject("decisions", Timeline.decisions(details.resolutions()))
                .addObject("proposed", proposed)
                .addObject("form", form.withChoiceClearedIfOutdated(reviewState))
                .addObject("refunds", listed)
                .addObject("names", RefundNames.ofRefunds(user.scope(), lines, listed))
                .addObject(
                        "lines",
                        batchLines.lines().stream()
                                .filter(line -> line.refund() == null)
                                .toList())
                .addObject("rejected", rejections)
                .addObject("hasAllLines", batchLines.isComplete())
                .addObject("waitingLines", batchLines.waiting())
                .addObject("waitingSummary", LineSummary.ofWaiting(batchLines.waiting(), user))
                .addObject("first", query.toUrl("/desk/payment"))
                .addObject("isFirst", after == null)
                .addObject(
                        "older",
                        ours.next() == null
                                ? null
                                : query.withCursor(ours.next()).toUrl("/desk/payment"));
    }

    /**
     * The money that has left the payment, in the page's order: outflows about which a question is open first, then those that belong to
     * none of our refunds, and within each group the newest first.
     */
    private static List<OutflowEntry> outflowsToShow(ReviewState reviewState) {
        Predicate<OutflowEntry> hasCase = outflow -> reviewState.cases().stream()
                .filter(stored -> !stored.accepted())
                .anyMatch(stored -> Objects.equals(stored.outflow(), outflow.id())
                        || (stored.operationKey() != null
                                && stored.operationKey().equals(outflow.operationKey())));
        return reviewState.outflows().reversed().stream()
                .sorted(Comparator.comparing((OutflowEntry outflow) -> !hasCase.test(outflow))
                        .thenComparing(outflow -> outflow.operationKey() != null))
                .limit(PAGE_SIZE)
                .toList();
    }

    /** The callers to which this operator may move the payment. */
    private List<String> otherCallers(Scope scope, Caller owner) {
        return callers.stream()
                .filter(caller -> !caller.equals(owner.value()) && scope.includes(caller))
                .sorted()
                .toList();
    }

    /** The caller to which the payment was moved; null if it is still this caller's. */
    private static @Nullable String movedTo(PaymentQueries.Details details) {
        return details.resolutions().reversed().stream()
                .filter(decision -> details.stored().payment().isMovedAway() && decision.appliedAt() != null)
                .flatMap(decision -> Stream.ofNullable(decision.toCaller()))
                .findFirst()
                .orElse(null);
    }

    private static Subject.OfPayment paymentSubject(String caller, String id) {
        if (!Caller.isValid(caller)) {
            throw notFound();
        }
        return new Subject.OfPayment(new Caller(caller), id);
    }

    private PaymentQueries.Details detailsOrThrow(Scope scope, Subject.OfPayment payment) {
        PaymentQueries.Details details =
                payments.details(scope, payment.caller().value(), payment.paymentId());
        if (details == null) {
            throw notFound();
        }
        return details;
    }

    private static ProblemException notFound() {
        return DeskProblem.DESK_NOT_FOUND.exception("payment.not_found");
    }

    /** The sum of the open disputes, capped at the captured amount. An unknown or foreign-currency amount counts as the whole payment. */
    private static long disputedMinor(ReviewState reviewState, Money captured) {
        long named = reviewState.openDisputes().stream()
                .mapToLong(open ->
                        open.amount() != null && open.amount().currency().equals(captured.currency())
                                ? Math.min(open.amount().minor(), captured.minor())
                                : captured.minor())
                .sum();

        return named == 0 ? captured.minor() : Math.min(named, captured.minor());
    }
}
