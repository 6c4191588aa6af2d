package dev.refundfence.app.desk;

import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.Standing;
import java.util.LinkedHashMap;
import java.util.ArrayList;
import static dev.refundfence.app.desk.Messages.say;

import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.http.ProblemException;
import dev.refundfence.store.query.RefundDetails.Refund;
import dev.refundfence.store.review.Subject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Deciding about one refund, and approving or rejecting a decision about a refund or a payment. The store checks each. */
@Controller
class DecideController {

    private static final Logger LOG = LoggerFactory.getLogger(DecideController.class);

    private final Stories stories;
    private final ReviewService service;

    DecideController(Stories stories, ReviewService service) {
        this.stories = stories;
        this.service = service;
    }

    @GetMapping("/desk/decide")
    ModelAndView form(@RequestParam String scope, @RequestParam String key, Reader reader) {
        Story story = stories.read(scope, key, reader);
        return page(story, DecisionForm.first(story), reader);
    }

    /** {@code seen} only says which events to show as new after a refusal. */
    @PostMapping("/desk/decide")
    ModelAndView decide(
            @RequestParam Instant seen,
            @RequestParam Map<String, String> fields,
            Reader reader,
            RedirectAttributes redirect) {
        String scope = fields.getOrDefault("scope", "");
        String key = fields.getOrDefault("key", "");
        DecisionForm form = DecisionForm.of(fields);
        Refund refund = stories.find(scope, key);
        if (refund == null) {
            throw Stories.notFound();
        }
        try {
            ReviewService.Outcome outcome = service.resolve(
                    new Subject.OfRefund(Stories.key(scope, key)), form.body(refund.currency()), reader.name());
            LOG.info("Resolution {} about {}/{}: {}", outcome.id(), scope, key, outcome.status());
            DecisionForm.saved(redirect, outcome);
            return new ModelAndView("redirect:" + reader.link(scope, key));
        } catch (ProblemException refused) {
            Story now = stories.read(scope, key, reader);
            return DecisionForm.refused(page(now, form.again(now.standing()), reader), refused, reader)
                    .addObject("changes", now.after(seen));
        }
    }

    /** {@code back}: the page that showed the proposal; {@code seen}: when it was read, if it is a refund's. */
    @PostMapping("/desk/approve")
    String approve(
            @RequestParam long id,
            @RequestParam String effect,
            @RequestParam String back,
            @RequestParam @Nullable Instant seen,
            Reader reader,
            RedirectAttributes redirect) {
        Runnable approve = () -> service.approve(id, effect, reader.name());
        boolean isDone = Notice.of(approve, say("decide.approved"), say("decide.not_approved"), reader, redirect);
        return "redirect:" + LoginController.ownPage(isDone || seen == null ? back : back + "&seen=" + seen);
    }

    @PostMapping("/desk/reject")
    String reject(
            @RequestParam long id,
            @RequestParam String rejection,
            @RequestParam String back,
            Reader reader,
            RedirectAttributes redirect) {
        Runnable reject = () -> service.reject(id, rejection.strip(), reader.name());
        Notice.of(reject, say("decide.rejected"), say("decide.not_rejected"), reader, redirect);
        return "redirect:" + LoginController.ownPage(back);
    }

    private ModelAndView page(Story story, DecisionForm form, Reader reader) {
        List<Timeline.Event> latest = story.events()
                .subList(Math.max(0, story.events().size() - 6), story.events().size());
        return new ModelAndView("decide")
                .addObject("story", story)
                .addObject("summary", Summary.of(story, reader))
                .addObject("form", form)
                .addObject("impossible", impossible(story, reader))
                .addObject("latest", latest)
                .addObject("changes", List.of())
                .addObject("dashboard", stories.dashboard(story))
                .addObject("poll", StoryController.poll(story));
    }

    /** The resolutions that are not possible now, grouped by the reason. */
    private static Map<Told, List<Resolution>> impossible(Story story, Reader reader) {
        Map<Told, List<Resolution>> impossible = new LinkedHashMap<>();
        for (Standing.Choice choice : story.standing().choices()) {
            if (choice.obstacle() != null) {
                Told why = choice.resolution() == Resolution.SEND_AGAIN && story.reads() != null
                        ? Told.of(say("reads.never_again"))
                        : Told.refusal(ReviewService.problem(choice.obstacle()), reader);
                impossible.computeIfAbsent(why, any -> new ArrayList<>()).add(choice.resolution());
            }
        }
        return impossible;
    }
}
