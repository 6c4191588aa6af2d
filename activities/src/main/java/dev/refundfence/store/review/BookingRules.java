package dev.refundfence.store.review;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.rules.CaseReason;
import dev.refundfence.rules.DifferenceRules;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.Outflow.Kind;
import dev.refundfence.schema.tables.records.OutflowsRecord;
import dev.refundfence.store.evidence.Observation;
import dev.refundfence.store.job.Holds;
import dev.refundfence.store.payment.Outflows;
import dev.refundfence.store.review.Proposal.Details;
import dev.refundfence.store.review.ResolutionAnswer.Obstacle;
import dev.refundfence.store.review.ResolutionAnswer.Refused;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules for {@code confirm_succeeded}, by which operators record a refund as paid and name the provider's refund that paid it. */
record BookingRules(Situation situation) {

    /**
     * One operator suffices only if the named outflow is confirmed, not pending, and the only one that pays this refund, and if the amount
     * is within the four-eyes threshold.
     */
    boolean needsTwo(Details details, Staff staff) {
        OutflowsRecord row = namedOutflow(details);
        Money moved = details.moved(situation.ordered());
        return row == null
                || !situation.row().getId().equals(row.getJobId())
                || !Outflows.of(row).isConfirmed()
                // Without a proof, only a settlement file or an operator may have linked the outflow to this refund.
                || (row.getProven() == null && Outflows.of(row).source().isRefutable())
                // Operators have decided on this outflow or relied on it, and no decision of theirs stands now.
                || (row.getWatched() && !row.getOverruled())
                || !moved.equals(Outflows.of(row).amount())
                || situation.books().paying(situation.refund()).stream().anyMatch(other -> other.id() != row.getId())
                || situation.refund().refused()
                || Outflows.of(row).status().proven() == ReportedRefund.Status.PENDING
                || Holds.lacksApproval(situation.sql(), situation.row(), situation.payment())
                || !moved.currency().equals(situation.ordered().currency())
                || !staff.mayDecideAlone(situation.ordered())
                || !staff.mayDecideAlone(moved);
    }

    /** The details that an operator will probably give: the outflow that pays the refund, or else one that may have paid it. */
    Details likelyDetails() {
        Observation unclear = unclearDifference();
        if (unclear != null
                && unclear.providerRefundId() != null
                && situation.own(Kind.REFUND).isEmpty()) {
            return Details.booking(unclear.providerRefundId(), null);
        }
        return Stream.concat(
                        situation.own(Kind.REFUND).stream(),
                        situation.suspects().mayHavePaid().stream()
                                .filter(outflow -> outflow.kind() == Kind.REFUND && outflow.pays() == null))
                .findFirst()
                .map(outflow -> outflow.amount() == null
                        ? Details.booking(outflow.reference(), null)
                        : new Details(
                                outflow.reference(),
                                outflow.amount().minor(),
                                outflow.amount().currency(),
                                null,
                                null,
                                null))
                .orElse(Details.NONE);
    }

    /** The newest look-up that could not tell whether the payment's refunded total includes our send; null if there is none. */
    @Nullable
    Observation unclearDifference() {
        return situation.history().observations().stream()
                .filter(observation -> observation.outcome().equals(DifferenceRules.UNCLEAR))
                .max(Comparator.comparingLong(Observation::id))
                .orElse(null);
    }

    @Nullable
    Refused refusal(Details details) {
        OutflowsRecord row = namedOutflow(details);
        if (situation.refund().state().isClosed()
                && (row == null || !situation.row().getId().equals(row.getJobId()))) {
            return new Refused(
                    Obstacle.NOT_APPLICABLE, "provider_refund_id must name an outflow that pays this closed refund");
        }
        if (row == null) {
            return null;
        }
        Outflow outflow = Outflows.of(row);
        boolean ofPayment =
                row.getScope() == null ? Outflows.paymentIds(row).isEmpty() : situation.outflow(row.getId()) != null;
        if (!ofPayment || (outflow.pays() != null && !situation.row().getId().equals(outflow.pays()))) {
            return taken();
        }
        if (!outflow.counts() && outflow.status().proven() != null) {
            return new Refused(
                    Obstacle.NOT_APPLICABLE,
                    outflow.describe()
                            + " has failed or was dismissed; if the customer has it, use confirm_outflow first");
        }
        Money reported = outflow.amount();
        if (row.getBookedAt() != null
                && situation.books().difference(situation.refund()) == CaseReason.NOT_PAID_AFTER_ALL
                && outflow.isConfirmed()) {
            return new Refused(
                    Obstacle.NOT_APPLICABLE,
                    "the refund is booked as " + outflow.describe()
                            + " already, which is pending; wait for it, or use accept_difference");
        }
        // Operators may replace an unproven amount, but only by giving moved_minor explicitly.
        boolean binding = outflow.status().proven() != null || details.movedMinor() == null;
        return reported == null || !binding || reported.equals(details.moved(situation.ordered()))
                ? null
                : new Refused(
                        Obstacle.MOVED_MINOR_INVALID,
                        "the provider says that " + reported + " moved: give moved_minor " + reported.minor()
                                + " and moved_currency " + reported.currency());
    }

    static Refused taken() {
        return new Refused(
                Obstacle.PROVIDER_REFUND_ID_TAKEN,
                "the provider's refund of that id belongs to another refund or payment");
    }

    /** Whether the named outflow is the result of our own send. A refund of another amount under our key may have been made by hand. */
    boolean answersOurSend(Details details) {
        return situation.own(Kind.REFUND).stream()
                .anyMatch(outflow -> outflow.reference().equals(details.providerRefundId())
                        && !outflow.source().isRefutable()
                        && (outflow.source() == Outflow.Source.SEND
                                || situation.ordered().equals(outflow.amount())));
    }

    private @Nullable OutflowsRecord namedOutflow(Details details) {
        String id = details.providerRefundId();
        return id == null
                ? null
                : Outflows.findRefund(
                        situation.sql(),
                        situation.row().getProvider(),
                        situation.row().getProviderAccount(),
                        id);
    }
}
