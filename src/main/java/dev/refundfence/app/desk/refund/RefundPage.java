package dev.refundfence.app.desk.refund;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.ProposalView;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.batch.LineSearch;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundDetails.ResolutionRow;
import dev.refundfence.workflow.contract.WorkflowIds;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.ModelAndView;

/** Builds one refund's page, which includes the form that decides the refund. Thread-safe. */
@Component
public final class RefundPage {

    private final RefundViewModels views;
    private final LineSearch lines;
    private final RefundsProperties properties;
    private final String namespace;

    RefundPage(
            RefundViewModels views,
            LineSearch lines,
            RefundsProperties properties,
            @Value("${spring.temporal.namespace}") String namespace) {
        this.views = views;
        this.lines = lines;
        this.properties = properties;
        this.namespace = namespace;
    }

    /** {@code seen} is the time of the newest timeline event that the user saw before, or null. Later events are marked as new. */
    public ModelAndView of(RefundViewModel view, DecisionForm form, @Nullable Instant seen, CurrentUser user) {
        ResolutionRow proposal = view.proposal();
        RefundKey key = view.refund().key();
        return new ModelAndView("refund")
                .addObject("view", view)
                .addObject("summary", RefundSummary.of(view, user))
                .addObject("origin", lines.origins(user.scope(), List.of(key)).get(key))
                .addObject(
                        "waitingLines",
                        lines.ofPayment(
                                        user.scope(),
                                        key.caller(),
                                        view.refund().paymentId())
                                .waiting())
                .addObject("choices", RefundChoices.of(view.situation(), user))
                .addObject("buttons", RefundButton.of(view, user))
                .addObject("form", form)
                .addObject("proposed", proposal == null ? null : ProposalView.of(proposal, view.standing()))
                .addObject("changes", seen == null ? List.of() : view.eventsAfter(seen))
                .addObject("dashboard", views.dashboardUrl(view))
                .addObject("workflow", hasWorkflow(view.refund()) ? workflowUrl(key) : null)
                .addObject("poll", "/desk/refund/news" + view.queryString() + "&seen=" + view.newestEventAt());
    }

    /** A refund that is queued for its first send may have no workflow. A held one, which is open and never due, gets one at once. */
    private static boolean hasWorkflow(RefundDetails.Refund refund) {
        return refund.attempt() > 0 || (refund.closedAt() == null && refund.nextRunAt() == null);
    }

    /** The address of the refund's workflow in Temporal's UI; null if no UI is configured. */
    private @Nullable String workflowUrl(RefundKey key) {
        String ui = properties.desk().temporalUi().replaceFirst("/$", "");
        return ui.isEmpty()
                ? null
                : ui + "/namespaces/" + CurrentUser.encode(namespace) + "/workflows/"
                        + CurrentUser.encode(WorkflowIds.forRefund(key));
    }
}
