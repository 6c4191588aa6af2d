package dev.refundfence.app.desk.review;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskProblem;
import dev.refundfence.app.desk.page.DeskRequests;
import dev.refundfence.app.desk.page.Labels;
import dev.refundfence.app.desk.page.Message;
import dev.refundfence.app.desk.page.Messages;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.desk.refund.DecisionForm;
import dev.refundfence.app.desk.refund.RefundViewModels;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.outbox.UndeliveredEvents;
import dev.refundfence.engine.books.rules.PaymentBooks.OutflowEntry;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.report.RefundDetails.Refund;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.Reviews.ProposalSummary;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.http.ProblemException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.propertyeditors.CustomCollectionEditor;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * Applies one decision to many inbox entries that wait for the same reason. Each refund is decided in its own transaction, and is rejected
 * if it has changed since the form was shown. One rejection does not stop the others.
 */
@Controller
class DecideTogetherController {

    private static final Logger LOG = LoggerFactory.getLogger(DecideTogetherController.class);

    private static final Pattern CALLER_KEY_VERSION = Pattern.compile("([^/]{1,64})/([^/]{1,128})/([^/]{1,64})");
    private static final Pattern PROPOSAL_ID_AND_EFFECT = Pattern.compile("(\\d{1,18})/(.+)");
    private static final Pattern ID = Pattern.compile("\\d{1,18}");

    private final BulkForms forms;
    private final RefundViewModels views;
    private final WorkList workList;
    private final Reviews reviews;
    private final ReviewService service;
    private final UndeliveredEvents events;

    DecideTogetherController(
            BulkForms forms,
            RefundViewModels views,
            WorkList workList,
            Reviews reviews,
            ReviewService service,
            UndeliveredEvents events) {
        this.forms = forms;
        this.views = views;
        this.workList = workList;
        this.reviews = reviews;
        this.service = service.forBulk();
        this.events = events;
    }

    /**
     * The outcome of the form's decision for one of the selected refunds.
     *
     * @param explanation the outcome or the rejection in words; empty when the results page is only refreshed
     */
    record Result(String caller, String key, Status status, Message explanation) {
        enum Status {
            REJECTED,
            APPLIED,
            AWAITS_APPROVAL,
            APPROVED_BEFORE
        }

        public boolean saved() {
            return status != Status.REJECTED;
        }
    }

    /** A row of the results page. {@code refund} is the refund's current state; null if there is no such refund. */
    record ResultRow(Result result, @Nullable Refund refund) {}

    /**
     * The form's fields. {@code selected} has the values of the ticked {@link BulkForms.Row}s. {@code batch} is null
     * unless the form lists only one batch's refunds.
     */
    record Form(
            String cause,
            @Nullable Long batch,
            List<String> selected,
            String resolution,
            String evidence,
            String reason) {

        Form {
            // Not stripped, because CallerAccessInterceptor has checked the cause as it was sent.
            cause = Objects.requireNonNullElse(cause, "");
            selected = Objects.requireNonNullElse(selected, List.of());
            resolution = DeskRequests.typed(resolution);
            evidence = DeskRequests.typed(evidence);
            reason = DeskRequests.typed(reason);
        }

        Form withCause(String other) {
            return new Form(other, batch, selected, resolution, evidence, reason);
        }

        /** Parses all selected values, so that a malformed one rejects the form before anything is stored. */
        List<MatchResult> parseSelected(Pattern form) {
            if (selected.isEmpty() || selected.size() > BulkForms.MAX_ROWS) {
                throw DeskProblem.DESK_FORM.exception("many.select_some", BulkForms.MAX_ROWS);
            }
            List<Matcher> values =
                    selected.stream().distinct().map(form::matcher).toList();
            if (!values.stream().allMatch(Matcher::matches)) {
                throw DeskProblem.DESK_FORM.exception("many.damaged");
            }
            return List.copyOf(values);
        }
    }

    /** Otherwise Spring splits a list's only value at its commas. */
    @InitBinder
    void keepValuesWhole(WebDataBinder binder) {
        binder.registerCustomEditor(List.class, new CustomCollectionEditor(List.class));
    }

    @GetMapping("/desk/many")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView form(
            @RequestParam String cause,
            @RequestParam @Nullable Long batch,
            @RequestParam(defaultValue = "") String only,
            CurrentUser user) {
        return formPage(new Form(cause, batch, List.of(only), "", "", ""), user)
                .addObject("all", only.isEmpty())
                .addObject("withMoneyLines", false);
    }

    /** Shows the form again with all rows or none selected, and changes nothing. It is a POST so that it keeps what was typed. */
    @PostMapping("/desk/many")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView select(
            @RequestParam String cause,
            @RequestParam boolean all,
            @ModelAttribute("typed") Form typed,
            CurrentUser user) {
        Form form = new Form(cause, typed.batch(), List.of(), typed.resolution(), typed.evidence(), typed.reason());
        return formPage(form, user).addObject("all", all).addObject("withMoneyLines", all);
    }

    @PostMapping("/desk/many/decide")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    ModelAndView decide(@RequestParam String cause, @ModelAttribute("typed") Form typed, CurrentUser user) {
        Form form = typed.withCause(cause);
        return runOrShowFormAgain(form, user, () -> {
            List<MatchResult> refunds = form.parseSelected(CALLER_KEY_VERSION);
            if (form.resolution().isEmpty()) {
                throw DeskProblem.DESK_FORM.exception("form.choose");
            }
            ResolutionBody.requireText("evidence", form.evidence());
            ResolutionBody.requireText("reason", form.reason());
            return resultsPageWithSummary(
                    user.scope(),
                    refunds.stream()
                            .map(refund -> decideOne(refund, form, user))
                            .toList());
        });
    }

    private Result decideOne(MatchResult refund, Form form, CurrentUser user) {
        return tryDecision(refund.group(1), refund.group(2), user, () -> {
            RefundKey key = RefundViewModels.parseKey(refund.group(1), refund.group(2));
            Subject subject = new Subject.OfRefund(key);
            String version = refund.group(3);
            ResolutionBody body = form.resolution().equals(Resolution.CONFIRM_SUCCEEDED.word())
                    ? bookingOf(service.reviewStateOrThrow(user.scope(), subject), version, form)
                    : ResolutionBody.withoutDetails(form.resolution(), version, form.evidence(), form.reason());
            return service.applyOrPropose(user.scope(), subject, body, user.name());
        });
    }

    /** Books the refund's own id and amount. They are those that the page showed, or else {@code seenVersion} no longer matches. */
    private static ResolutionBody bookingOf(ReviewState state, String seenVersion, Form form) {
        OutflowEntry payout = state.wrongAmountPayout();
        if (payout == null) {
            throw new ProblemException(
                    state.version().equals(seenVersion)
                            ? OperatorProblem.BULK_NOT_SUPPORTED
                            : OperatorProblem.REVIEW_CHANGED,
                    "the provider has not confirmed a different amount for this refund; review it individually");
        }
        Money paid = Objects.requireNonNull(payout.outflow().amount());
        return new ResolutionBody(
                form.resolution(),
                seenVersion,
                form.evidence(),
                form.reason(),
                payout.outflow().reference(),
                paid.minor(),
                paid.currency(),
                null,
                null,
                null,
                null);
    }

    @PostMapping("/desk/many/approve")
    @PreAuthorize("hasRole('APPROVER')")
    @CallerScoped
    ModelAndView approve(@ModelAttribute("typed") Form typed, CurrentUser user) {
        Form form = typed.withCause(OpenReview.PROPOSED);
        return runOrShowFormAgain(form, user, () -> {
            Map<Long, String> effects = new HashMap<>();
            form.parseSelected(PROPOSAL_ID_AND_EFFECT)
                    .forEach(value -> effects.put(Long.valueOf(value.group(1)), value.group(2)));
            return resultsPageWithSummary(
                    user.scope(),
                    reviews.proposals(user.scope(), List.copyOf(effects.keySet())).stream()
                            .map(proposal -> approveOne(proposal, effects.getOrDefault(proposal.id(), ""), user))
                            .toList());
        });
    }

    private Result approveOne(ProposalSummary proposal, String effect, CurrentUser user) {
        String key = Objects.requireNonNullElse(
                proposal.operationKey(), message("common.about_payment", proposal.paymentId()));
        Result result = tryDecision(
                proposal.caller(), key, user, () -> service.approve(user.scope(), proposal.id(), effect, user.name()));
        return result.saved() && ApprovalController.isDecided(proposal)
                ? new Result(
                        proposal.caller(),
                        key,
                        Result.Status.APPROVED_BEFORE,
                        Message.of(message("many.approved_before")))
                : result;
    }

    @PostMapping("/desk/many/clear/{cause:returned|unpaid|reopened|balance_changed|orphans|events}")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    @CallerScoped
    ModelAndView clearFromInbox(
            @PathVariable String cause,
            @ModelAttribute("typed") Form typed,
            CurrentUser user,
            RedirectAttributes redirect) {
        Form form = typed.withCause(cause);
        return runOrShowFormAgain(form, user, () -> {
            String reason = ResolutionBody.requireText("reason", form.reason());
            int done = switch (BulkForms.Kind.of(cause)) {
                case RETURNED, UNPAID, REOPENED, BALANCE_CHANGED ->
                    workList.markHandled(user.scope(), selectedIds(form), user.name(), reason);
                case ORPHANS -> reviews.dismissOrphans(selectedIds(form), user.name(), reason);
                default ->
                    events.retryUndeliverable(
                            form.parseSelected(Pattern.compile(".{1,64}")).stream()
                                    .map(MatchResult::group)
                                    .toList(),
                            user.name(),
                            reason);
            };
            LOG.info("{} inbox entries of type {} were cleared", done, cause);
            int skipped = Set.copyOf(form.selected()).size() - done;
            Notice.flashSuccess(
                    redirect,
                    Messages.joinSentences(
                            done == 0 ? "" : message("many.done", done),
                            skipped == 0 ? "" : message("many.skipped", skipped)));
            return new ModelAndView("redirect:/desk");
        });
    }

    private static List<Long> selectedIds(Form form) {
        return form.parseSelected(ID).stream()
                .map(id -> Long.valueOf(id.group()))
                .toList();
    }

    private static Result tryDecision(
            String caller, String key, CurrentUser user, Supplier<ReviewService.Outcome> decision) {
        try {
            ReviewService.Outcome outcome = decision.get();
            LOG.info(
                    "Resolution {} about {}/{}: {}",
                    outcome.id(),
                    caller,
                    key,
                    outcome.status().word());
            return outcome.status() == ReviewService.Status.APPLIED
                    ? new Result(caller, key, Result.Status.APPLIED, Message.of(message("many.applied")))
                    : new Result(caller, key, Result.Status.AWAITS_APPROVAL, Message.of(message("many.waits")));
        } catch (ProblemException rejected) {
            return new Result(caller, key, Result.Status.REJECTED, Message.rejection(rejected, user));
        }
    }

    /** Refreshes the results page, and changes nothing. It is a POST because the refunds' keys would not fit into a URL. */
    @PostMapping("/desk/many/results")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView refreshResults(
            Scope scope, @RequestParam(name = "refund", required = false) @Nullable List<String> refunds) {
        return resultsPage(
                scope,
                Stream.ofNullable(refunds)
                        .flatMap(List::stream)
                        .limit(BulkForms.MAX_ROWS)
                        .map(refund -> (refund + "/").split("/", -1))
                        .filter(parts -> Caller.isValid(parts[0]) && OperationKey.isValid(parts[1]))
                        .map(parts -> new Result(parts[0], parts[1], Result.Status.APPLIED, Message.of("")))
                        .toList());
    }

    private ModelAndView resultsPageWithSummary(Scope scope, List<Result> results) {
        long rejected = results.stream().filter(result -> !result.saved()).count();
        long before = results.stream()
                .filter(result -> result.status() == Result.Status.APPROVED_BEFORE)
                .count();
        long saved = results.size() - rejected - before;
        String text = Messages.joinSentences(
                message("many.saved", saved, results.size()),
                before == 0 ? "" : message("many.saved_before", before),
                results.stream().anyMatch(result -> result.status() == Result.Status.AWAITS_APPROVAL)
                        ? message("many.ask_colleague")
                        : "",
                rejected == 0 ? "" : message("many.others_first"));
        return resultsPage(scope, results)
                .addObject(Notice.ATTRIBUTE, new Notice(Notice.Kind.of(saved, rejected), text));
    }

    private ModelAndView resultsPage(Scope scope, List<Result> results) {
        Map<List<String>, Refund> refunds = views
                .findAll(
                        scope,
                        results.stream()
                                .filter(result -> Caller.isValid(result.caller()) && OperationKey.isValid(result.key()))
                                .map(result -> RefundViewModels.parseKey(result.caller(), result.key()))
                                .toList())
                .stream()
                .collect(Collectors.toMap(refund -> List.of(refund.caller(), refund.operationKey()), refund -> refund));
        List<ResultRow> lines = results.stream()
                .sorted(Comparator.comparing(Result::saved))
                .map(result -> new ResultRow(result, refunds.get(List.of(result.caller(), result.key()))))
                .toList();
        Map<String, Long> counts = lines.stream()
                .flatMap(line -> Stream.ofNullable(line.refund()))
                .collect(Collectors.groupingBy(Labels::badge, TreeMap::new, Collectors.counting()));
        return new ModelAndView("many-results", Map.of("lines", lines, "counts", counts));
    }

    private ModelAndView runOrShowFormAgain(Form form, CurrentUser user, Supplier<ModelAndView> action) {
        try {
            return action.get();
        } catch (ProblemException rejected) {
            return DecisionForm.withRejection(formPage(form, user).addObject("all", false), rejected, user);
        }
    }

    private ModelAndView formPage(Form form, CurrentUser user) {
        return new ModelAndView(
                "many",
                Map.of(
                        "form",
                        form,
                        "bulk",
                        forms.forCause(form.cause(), form.batch(), user),
                        "answers",
                        BulkForms.answersTo(form.cause()),
                        "answersForOwnPage",
                        BulkForms.answersForOwnPage(form.cause()),
                        "allowed",
                        BulkForms.isAvailableTo(form.cause(), user)));
    }
}
