package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.Messages.say;

import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.RefundKey;
import dev.refundfence.store.query.RefundDetails.Resolved;
import dev.refundfence.workflow.contract.WorkflowIds;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.HttpStatusCode;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/** One refund's page. */
@Controller
class StoryController {

    private final Stories stories;
    private final RefundsProperties properties;
    private final String namespace;

    StoryController(
            Stories stories, RefundsProperties properties, @Value("${spring.temporal.namespace}") String namespace) {
        this.stories = stories;
        this.properties = properties;
        this.namespace = namespace;
    }

    /** Events after {@code seen} are marked as new. */
    @GetMapping("/desk/refund")
    String show(
            @RequestParam String scope,
            @RequestParam String key,
            @RequestParam @Nullable Instant seen,
            Reader reader,
            Model model) {
        Story story = stories.read(scope, key, reader);
        model.addAttribute("story", story)
                .addAttribute("summary", Summary.of(story, reader))
                .addAttribute("changes", seen == null ? List.of() : story.after(seen))
                .addAttribute("dashboard", stories.dashboard(story))
                .addAttribute("workflow", story.refund().attempt() > 0 ? workflow(Stories.key(scope, key)) : null)
                .addAttribute("poll", poll(story));
        Resolved proposal = story.proposal();
        if (proposal != null) {
            model.addAttribute("proposed", Proposed.of(proposal, story.standing()));
        }
        return "refund";
    }

    static String poll(Story story) {
        return "/desk/refund/news" + story.query() + "&seen=" + story.seen();
    }

    @GetMapping("/desk/refund/news")
    ModelAndView news(@RequestParam String scope, @RequestParam String key, @RequestParam Instant seen, Reader reader) {
        boolean changed = !stories.read(scope, key, reader).after(seen).isEmpty();
        return news(changed, say("refund.changed"), reader.link(scope, key) + "&seen=" + seen);
    }

    /** The answer to a page's polling. It is the last one if the page is out of date. */
    static ModelAndView news(boolean changed, String text, String link) {
        return new ModelAndView(
                "parts :: news",
                Map.of("text", text, "link", link),
                HttpStatusCode.valueOf(changed ? DeskSecurity.STOP_POLLING : 204));
    }

    /** Only for a refund that was claimed. One that was only queued or held may have no workflow. */
    private @Nullable String workflow(RefundKey key) {
        String ui = properties.desk().temporalUi().replaceFirst("/$", "");
        return ui.isEmpty()
                ? null
                : ui + "/namespaces/" + Reader.encode(namespace) + "/workflows/" + Reader.encode(WorkflowIds.of(key));
    }
}
