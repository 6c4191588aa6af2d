package dev.refundfence.engine.review;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.rules.DifferenceRules;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.Outflow.Kind;
import dev.refundfence.engine.fence.Holds;
import dev.refundfence.engine.fence.evidence.Observation;
import dev.refundfence.engine.review.Proposal.Details;
import dev.refundfence.engine.review.ResolutionAnswer.Obstacle;
import dev.refundfence.engine.review.ResolutionAnswer.Refused;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.provider.ReportedRefund;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules for {@code confirm_succeeded}, by which operators book a refund (record it as paid) and name the provider's refund that paid
 * it. An outflow is our record of money that went back to the customer, such as that provider's refund.
 */
record BookingRules(DecisionFacts facts) {

    /**
     * One operator suffices only if the provider's refund that they name is confirmed as paid, is the only outflow that pays our refund,
     * and is small enough for one operator to decide.
     */
    boolean needsSecondOperator(Details details, OperatorPermissions permissions) {
        OutflowsRecord row = outflowNamedByOperator(details);
        Money moved = details.movedOrRequested(facts.requestedAmount());
        return row == null
                || !facts.refundRow().getId().equals(row.getJobId())
                || !Outflows.toOutflow(row).isConfirmed()
                // The provider has not confirmed the outflow, and only a settlement file or an operator reported it.
                || (row.getProven() == null && Outflows.toOutflow(row).source().isSettlementFileOrOperator())
                // We still poll the provider about this outflow (watched), for example because its success was only
                // inferred from a refunded total, and operators have not set its state (overruled).
                || (row.getWatched() && !row.getOverruled())
                || !moved.equals(Outflows.toOutflow(row).amount())
                || facts.books().unreversedOutflowsOf(facts.refund()).stream()
                        .anyMatch(other -> other.id() != row.getId())
                || facts.refund().refused()
                || Outflows.toOutflow(row).status().proven() == ReportedRefund.Status.PENDING
                || Holds.lacksApproval(facts.sql(), facts.refundRow(), facts.payment())
                || !moved.currency().equals(facts.requestedAmount().currency())
                || !permissions.mayDecideAlone(facts.requestedAmount())
                || !permissions.mayDecideAlone(moved);
    }

    /** The provider refund id and amount that an operator will probably enter: of the outflow that pays, or may have paid, the refund. */
    Details suggestedDetails() {
        Observation unclear = newestUnclearLookUp();
        if (unclear != null
                && unclear.providerRefundId() != null
                && facts.outflowsPayingRefund(Kind.REFUND).isEmpty()) {
            return Details.forConfirmSucceeded(unclear.providerRefundId(), null);
        }
        return Stream.concat(
                        facts.outflowsPayingRefund(Kind.REFUND).stream(),
                        facts.suspects().outflowsThatMayHavePaid().stream()
                                .filter(outflow -> outflow.kind() == Kind.REFUND && outflow.paysRefundId() == null))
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

    /** The newest look-up that could not tell whether the total that the provider shows as refunded includes our refund; null if none. */
    @Nullable
    Observation newestUnclearLookUp() {
        return facts.history().observations().stream()
                .filter(observation -> observation.outcome().equals(DifferenceRules.UNCLEAR))
                .max(Comparator.comparingLong(Observation::id))
                .orElse(null);
    }

    @Nullable
    Refused refusal(Details details) {
        OutflowsRecord row = outflowNamedByOperator(details);
        if (facts.refund().state().isClosed()
                && (row == null || !facts.refundRow().getId().equals(row.getJobId()))) {
            return new Refused(
                    Obstacle.NOT_APPLICABLE, "provider_refund_id must name an outflow that pays this closed refund");
        }
        if (row == null) {
            return null;
        }
        Outflow outflow = Outflows.toOutflow(row);
        boolean ofPayment =
                row.getCaller() == null ? Outflows.paymentIds(row).isEmpty() : facts.outflow(row.getId()) != null;
        if (!ofPayment
                || (outflow.paysRefundId() != null && !facts.refundRow().getId().equals(outflow.paysRefundId()))) {
            return refundIdTakenRefusal();
        }
        if (!outflow.lowersBalance() && outflow.status().proven() != null) {
            return new Refused(
                    Obstacle.NOT_APPLICABLE,
                    outflow.describe()
                            + " has failed or was dismissed; if the customer has it, use confirm_outflow first");
        }
        Money reported = outflow.amount();
        if (row.getBookedAt() != null
                && facts.books().closedRefundMismatch(facts.refund()) == CaseReason.NOT_PAID_AFTER_ALL
                && outflow.isConfirmed()) {
            return new Refused(
                    Obstacle.NOT_APPLICABLE,
                    "the refund is booked as " + outflow.describe()
                            + " already, which is pending; wait for it, or use accept_difference");
        }
        // Operators may replace the outflow's amount if the provider has not confirmed it, and they give moved_minor.
        boolean isReportedAmountFinal = outflow.status().proven() != null || details.movedMinor() == null;
        return reported == null
                        || !isReportedAmountFinal
                        || reported.equals(details.movedOrRequested(facts.requestedAmount()))
                ? null
                : new Refused(
                        Obstacle.MOVED_MINOR_INVALID,
                        "the provider says that " + reported + " moved: give moved_minor " + reported.minor()
                                + " and moved_currency " + reported.currency());
    }

    static Refused refundIdTakenRefusal() {
        return new Refused(
                Obstacle.PROVIDER_REFUND_ID_TAKEN,
                "the provider's refund of that id belongs to another refund or payment");
    }

    /** Whether our own send made the provider's refund that the operator names. If its amount differs, only our send's reply shows that. */
    boolean isResultOfOurSend(Details details) {
        return facts.outflowsPayingRefund(Kind.REFUND).stream()
                .anyMatch(outflow -> outflow.reference().equals(details.providerRefundId())
                        && !outflow.source().isSettlementFileOrOperator()
                        && (outflow.source() == Outflow.Source.SEND
                                || facts.requestedAmount().equals(outflow.amount())));
    }

    private @Nullable OutflowsRecord outflowNamedByOperator(Details details) {
        String id = details.providerRefundId();
        return id == null
                ? null
                : Outflows.findRefund(
                        facts.sql(),
                        facts.refundRow().getProvider(),
                        facts.refundRow().getProviderAccount(),
                        id);
    }
}
