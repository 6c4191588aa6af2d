package dev.refundfence.app.desk;

import dev.refundfence.app.reviews.ResolutionBody;
import dev.refundfence.app.reviews.ReviewService;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.StrictJson;
import dev.refundfence.refund.Money;
import dev.refundfence.store.query.RefundDetails.Resolved;
import dev.refundfence.store.review.Resolution;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatusCode;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Deciding about one refund, and approving a decision. Both are bound to what the operator saw. */
@Controller
class DecideController {

    private static final Logger LOG = LoggerFactory.getLogger(DecideController.class);
    private static final String APPROVED = "The decision is approved and applied.";

    private final Stories stories;
    private final ReviewService service;

    DecideController(Stories stories, ReviewService service) {
        this.stories = stories;
        this.service = service;
    }

    /** The form's fields. {@code amount} is in major units; it and the next two count only for "it was paid". */
    record Form(
            String resolution,
            String evidence,
            String reason,
            String amount,
            String currency,
            String providerRefundId) {

        static Form of(Map<String, String> fields) {
            UnaryOperator<String> field = name -> fields.getOrDefault(name, "").strip();
            return new Form(
                    field.apply("resolution"),
                    field.apply("evidence"),
                    field.apply("reason"),
                    field.apply("amount"),
                    field.apply("currency").toUpperCase(Locale.ROOT),
                    field.apply("providerRefundId"));
        }

        ResolutionBody body(long attempt, String orderedCurrency) {
            if (!resolution.equals(Resolution.CONFIRM_SUCCEEDED.word())) {
                return new ResolutionBody(resolution, attempt, evidence, reason, null, null, null);
            }
            long minor = minor(currency.isEmpty() ? orderedCurrency : currency);
            return new ResolutionBody(
                    resolution,
                    attempt,
                    evidence,
                    reason,
                    providerRefundId,
                    minor,
                    currency.isEmpty() ? null : currency);
        }

        // No separators: "1,500" is 1500 to some readers and 1.5 to others.
        private long minor(String paidIn) {
            if (!Money.isCurrency(paidIn)) {
                throw StrictJson.invalid("the currency must be a code such as EUR");
            }
            int decimals = Math.max(0, Currency.getInstance(paidIn).getDefaultFractionDigits());
            if (!amount.matches("(?=.*[1-9])\\d{1,11}" + (decimals == 0 ? "" : "(\\.\\d{1," + decimals + "})?"))) {
                throw StrictJson.invalid("enter the amount paid like "
                        + new Money(123_450, paidIn).toString().replaceFirst(" .*", "") + ", without commas");
            }
            return new BigDecimal(amount).movePointRight(decimals).longValueExact();
        }
    }

    @GetMapping("/desk/decide")
    ModelAndView form(@RequestParam String scope, @RequestParam String key, Reader reader) {
        return page(stories.read(scope, key, reader), Form.of(Map.of()), reader);
    }

    @PostMapping("/desk/decide")
    ModelAndView decide(
            @RequestParam long attempt,
            @RequestParam Instant seen,
            @RequestParam Map<String, String> fields,
            Reader reader,
            RedirectAttributes redirect) {
        String scope = fields.getOrDefault("scope", "");
        String key = fields.getOrDefault("key", "");
        Form form = Form.of(fields);
        Story story = stories.read(scope, key, reader);
        // The fence alone would let this replace a colleague's proposal, which does not raise the attempt.
        if (!story.after(seen).isEmpty()
                && !story.hasDecision(reader, seen, form.resolution(), form.evidence(), form.reason())) {
            return changed(story, seen, form, reader);
        }
        try {
            ReviewService.Outcome outcome = service.resolve(
                    Stories.key(scope, key), form.body(attempt, story.refund().currency()), reader.name());
            LOG.info("Resolution {} about {}/{}: {}", outcome.id(), scope, key, outcome.status());
            Notice.done(
                    redirect,
                    outcome.status().equals("applied")
                            ? "Your decision is applied."
                            : "Your decision is saved. Nothing happens until a second person approves it.");
            return new ModelAndView("redirect:" + reader.link(scope, key));
        } catch (ProblemException refused) {
            Story now = stories.read(scope, key, reader);
            return now.after(seen).isEmpty()
                    ? refusal(page(now, form, reader), refused.problem().status(), Words.refusal(refused, reader))
                    : changed(now, seen, form, reader);
        }
    }

    @PostMapping("/desk/approve")
    String approve(
            @RequestParam long id,
            @RequestParam String effect,
            @RequestParam Instant seen,
            @RequestParam Map<String, String> fields,
            Reader reader,
            RedirectAttributes redirect) {
        Story story = stories.read(fields.getOrDefault("scope", ""), fields.getOrDefault("key", ""), reader);
        String page = "redirect:/desk/refund" + story.query();
        if (story.isApprovedBy(reader, id)) {
            Notice.done(redirect, APPROVED);
            return page;
        }
        Resolved waiting = story.proposal();
        if (waiting == null || waiting.id() != id || !story.after(seen).isEmpty()) {
            Notice.refused(redirect, "The refund changed after you opened it, so this approval changed nothing.");
            return page + "&seen=" + seen;
        }
        try {
            LOG.info(
                    "Resolution {}: {}",
                    id,
                    service.approve(id, effect, reader.name()).status());
            Notice.done(redirect, APPROVED);
            return page;
        } catch (ProblemException refused) {
            Notice.refused(redirect, "Nothing was approved. " + Words.refusal(refused, reader));
            return page + "&seen=" + seen;
        }
    }

    /** Keeps the typed text, but the resolution must be chosen again. */
    private ModelAndView changed(Story story, Instant seen, Form form, Reader reader) {
        Form kept =
                new Form("", form.evidence(), form.reason(), form.amount(), form.currency(), form.providerRefundId());
        return refusal(page(story, kept, reader), 409, "The refund changed after you opened it.")
                .addObject("changes", story.after(seen));
    }

    private static ModelAndView refusal(ModelAndView page, int status, String why) {
        page.setStatus(HttpStatusCode.valueOf(status));
        return page.addObject(Notice.ATTRIBUTE, Notice.refusal("Nothing was saved. " + why));
    }

    private ModelAndView page(Story story, Form form, Reader reader) {
        long minor = story.refund().amountMinor();
        String currency = story.refund().currency();
        List<Choice> choices = story.offered().stream()
                .map(offer ->
                        Choice.of(offer, reader.money(minor, currency), service.needsApproval(offer, minor, currency)))
                .toList();
        List<Timeline.Event> latest = story.events()
                .subList(Math.max(0, story.events().size() - 6), story.events().size());
        return new ModelAndView("decide")
                .addObject("story", story)
                .addObject("form", form)
                .addObject("choices", choices)
                .addObject("latest", latest)
                .addObject("changes", List.of())
                .addObject("dashboard", stories.dashboard(story))
                .addObject("poll", StoryController.poll(story));
    }
}
