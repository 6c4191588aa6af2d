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

/** The rules about the provider's refund that {@code confirm_succeeded} names. */
record BookingRules(Situation situation) {

    /** One operator may only book the confirmed outflow that pays an approved refund already and is not pending, within the threshold. */
    boolean needsTwo(Details details, Staff staff) {
        OutflowsRecord row = booked(details);
        Money moved = details.moved(situation.ordered());
        return row == null
                || !situation.row().getId().equals(row.getJobId())
                || !Outflows.of(row).isConfirmed()
                // Without a proof, only a file may have said which refund it pays.
                || (row.getProven() == null && Outflows.of(row).source().isRefutable())
                // Two operators have decided about it, and the provider has overturned that.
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

    /** For the list of choices: the outflow that pays the refund, or else one that may have. */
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

    /** The newest look-up whose total may or may not include our send; null if there is none. */
    @Nullable
    Observation unclearDifference() {
        return situation.history().observations().stream()
                .filter(observation -> observation.outcome().equals(DifferenceRules.UNCLEAR))
                .max(Comparator.comparingLong(Observation::id))
                .orElse(null);
    }

    @Nullable
    Refused refusal(Details details) {
        OutflowsRecord row = booked(details);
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
        // Operators may overrule an amount that is only reported, but only by naming one.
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

    /** Whether the provider has named it in answer to our own key. One of another amount may be made by hand, beside our send. */
    boolean answersOurSend(Details details) {
        return situation.own(Kind.REFUND).stream()
                .anyMatch(outflow -> outflow.reference().equals(details.providerRefundId())
                        && !outflow.source().isRefutable()
                        && (outflow.source() == Outflow.Source.SEND
                                || situation.ordered().equals(outflow.amount())));
    }

    private @Nullable OutflowsRecord booked(Details details) {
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
