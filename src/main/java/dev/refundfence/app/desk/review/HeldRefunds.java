package dev.refundfence.app.desk.review;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.OtherRefundTotals;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads what an approver must see of refunds that wait for an approval, by as many statements for fifty as for one. Thread-safe. */
@Component
class HeldRefunds {

    private final RefundQueries refunds;
    private final Resolutions resolutions;

    HeldRefunds(RefundQueries refunds, Resolutions resolutions) {
        this.refunds = refunds;
        this.resolutions = resolutions;
    }

    /**
     * A refund that awaits its approval.
     *
     * @param reason the requester's free text; null if none
     * @param sentFields the provider fields and metadata that go to the provider
     * @param requestedBy the operator who requested the refund; null if a calling service did
     * @param other the payment's other refunds, ours and those made elsewhere, shown as a warning that this one may be a duplicate
     */
    record HeldRefund(
            RefundDetails.Refund refund,
            @Nullable String reason,
            Map<String, Object> sentFields,
            @Nullable String requestedBy,
            StoredPayment stored,
            OtherRefundTotals other,
            ShownProposal seen) {

        boolean isRequestedBy(CurrentUser user) {
            return user.name().equalsIgnoreCase(requestedBy);
        }
    }

    /**
     * The proposal to send a refund, as a page has shown it. {@code effect} identifies what an approval would do. The form sends it back,
     * and the approval is rejected if the effect has changed since.
     */
    record ShownProposal(String caller, String key, long proposal, String effect) {

        /** Parses {@link #value}. A malformed text gives the proposal id 0, which does not exist and so is rejected. */
        static ShownProposal parse(String value) {
            String[] parts = (value + "///").split("/", -1);
            return new ShownProposal(
                    parts[0], parts[1], parts[2].matches("\\d{1,18}") ? Long.parseLong(parts[2]) : 0, parts[3]);
        }

        public String value() {
            return caller + "/" + key + "/" + proposal + "/" + effect;
        }
    }

    /** In the order of the keys. Leaves out the refunds that are not held for an approval. */
    List<HeldRefund> find(Scope scope, List<RefundKey> keys) {
        // Read the proposals before the details that the page shows. If a refund changes in between, the form carries
        // the outdated effect and the approval is rejected, so nobody approves facts that the page did not show.
        Map<Subject, ReviewState> states = resolutions.reviewStates(
                scope, keys.stream().map(Subject.OfRefund::new).toList());
        Map<RefundKey, RefundQueries.HeldForApproval> details = refunds.findHeldForApproval(scope, keys);
        List<HeldRefund> found = new ArrayList<>();
        for (RefundKey key : keys) {
            ReviewState state = states.get(new Subject.OfRefund(key));
            RefundQueries.HeldForApproval held = details.get(key);
            if (state != null && state.proposal() != null && held != null) {
                RefundDetails.Refund refund = held.request().refund();
                found.add(new HeldRefund(
                        refund,
                        held.request().extras().reason(),
                        held.request().sentFields(),
                        held.requestedBy(),
                        held.payment(),
                        state.otherRefundTotals(),
                        new ShownProposal(
                                refund.caller(),
                                refund.operationKey(),
                                state.proposal(),
                                Objects.requireNonNull(state.effect()))));
            }
        }
        return found;
    }
}
