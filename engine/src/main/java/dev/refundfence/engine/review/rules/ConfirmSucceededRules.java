package dev.refundfence.engine.review.rules;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.ResolutionResult.Rejected;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ReportSource;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules for {@code confirm_succeeded}, with which operators record a refund as paid and identify the provider's refund that paid it. An
 * outflow is our record of money that went to the customer, such as that refund at the provider.
 */
public record ConfirmSucceededRules(DecisionFacts facts) {

    /** The provider refund id and amount that an operator will probably enter: of the outflow that pays, or may have paid, the refund. */
    Details suggestedDetails() {
        return Stream.concat(
                        facts.outflowsPayingRefund(OutflowKind.REFUND).stream(),
                        facts.externalMoney().outflows().stream()
                                .filter(outflow ->
                                        outflow.kind() == OutflowKind.REFUND && outflow.paysRefundId() == null))
                .findFirst()
                .map(outflow -> outflow.amount() == null
                        ? Details.forConfirmSucceeded(outflow.reference(), null)
                        : new Details(
                                outflow.reference(),
                                outflow.amount().minor(),
                                outflow.amount().currency(),
                                null,
                                null,
                                null))
                .orElse(Details.NONE);
    }

    /**
     * Returns the refund's payout, if the provider itself has confirmed it as paid or pending. Returns null if there is no such payout, or
     * if other outflows also count toward the refund. A payout reported only by an unverified webhook, a settlement file or an operator
     * does not qualify.
     */
    public static @Nullable Outflow provenPayout(List<Outflow> outflowsOfRefund) {
        List<Outflow> payouts = outflowsOfRefund.stream()
                .filter(own -> own.kind() == OutflowKind.REFUND && own.lowersBalance())
                .toList();
        if (payouts.size() != 1) {
            return null;
        }
        Outflow payout = payouts.getFirst();
        return payout.isConfirmed()
                        && payout.status().proven() != null
                        && !payout.status().hasContradictingHint()
                ? payout
                : null;
    }

    @Nullable
    Rejected rejection(LoadedDetails loaded) {
        Details details = loaded.details();
        LoadedDetails.ProviderRefund named = loaded.providerRefund();
        if (facts.refund().state().isClosed() && (named == null || !paysThisRefund(named.outflow()))) {
            return new Rejected(
                    Obstacle.NOT_APPLICABLE,
                    "this refund is finished, so provider_refund_id must be the ID of a payout that is already recorded for it");
        }
        if (named == null) {
            return null;
        }
        Outflow outflow = named.outflow();
        boolean ofPayment = named.isAttached() ? facts.outflow(outflow.id()) != null : !named.namesPayment();
        if (!ofPayment || (outflow.paysRefundId() != null && !paysThisRefund(outflow))) {
            return refundIdTakenRejection();
        }
        if (!outflow.lowersBalance() && outflow.status().proven() != null) {
            return new Rejected(
                    Obstacle.NOT_APPLICABLE,
                    outflow.describe()
                            + " has failed or was dismissed; if the customer received the money, use confirm_outflow first");
        }
        Money reported = outflow.amount();
        if (named.isBooked()
                && facts.books().closedRefundMismatch(facts.refund()) == CaseReason.NOT_PAID_AFTER_ALL
                && outflow.isConfirmed()) {
            return new Rejected(
                    Obstacle.NOT_APPLICABLE,
                    "the refund is already recorded as paid by " + outflow.describe()
                            + ", which is still pending; wait for it to finish, or use accept_difference");
        }
        // Operators may replace the outflow's amount if the provider has not confirmed it, and they give moved_minor.
        boolean isReportedAmountFinal = outflow.status().proven() != null || details.movedMinor() == null;
        return reported == null
                        || !isReportedAmountFinal
                        || reported.equals(details.movedOrRequested(facts.requestedAmount()))
                ? null
                : new Rejected(
                        Obstacle.MOVED_MINOR_INVALID,
                        "the provider reports that it refunded " + reported + "; set moved_minor to " + reported.minor()
                                + " and moved_currency to " + reported.currency());
    }

    public static Rejected refundIdTakenRejection() {
        return new Rejected(
                Obstacle.PROVIDER_REFUND_ID_TAKEN,
                "this provider_refund_id belongs to a different refund or payment; check the ID");
    }

    /**
     * Whether our own send created the provider's refund that the operator specified. If the amounts differ, only the response to our send
     * can show that.
     */
    boolean isResultOfOurSend(Details details) {
        return facts.outflowsPayingRefund(OutflowKind.REFUND).stream()
                .anyMatch(outflow -> outflow.reference().equals(details.providerRefundId())
                        && !outflow.source().isSettlementFileOrOperator()
                        && (outflow.source() == ReportSource.SEND
                                || facts.requestedAmount().equals(outflow.amount())));
    }

    private boolean paysThisRefund(Outflow outflow) {
        return Objects.equals(facts.reviewed().id(), outflow.paysRefundId());
    }
}
