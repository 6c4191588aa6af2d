package dev.refundfence.engine.evidence;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.RefundHistory;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.engine.refund.rules.OutcomeRules;
import dev.refundfence.engine.refund.rules.RefundFacts;
import dev.refundfence.engine.refund.rules.RefundPolicy;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the facts for {@link OutcomeRules}. Each query runs only if its result can matter, so an ordinary refund needs none beyond its
 * {@link RefundHistory}.
 */
public final class OutcomeReader {
    private OutcomeReader() {}

    /** The outcome for {@link RefundPolicy}: what the provider has reported or, if that is unknown, what operators have confirmed. */
    public static ProviderOutcome outcomeToDecideOn(LockedRefund refund, ProviderContract contract) {
        ProviderOutcome outcome = combinedOutcome(refund, contract);
        return OutcomeRules.acceptsConfirmation(outcome)
                ? OutcomeRules.withConfirmation(outcome, refund.payoutConfirmedByOperators())
                : outcome;
    }

    /** What the provider has reported. The result can change within a transaction, because recording an outflow can refute a hint. */
    public static ProviderOutcome combinedOutcome(LockedRefund refund, ProviderContract contract) {
        return combinedOutcome(refund, refund.facts(), contract);
    }

    /** The same, as the refund's next send will see it. */
    public static ProviderOutcome outcomeBeforeNextSend(LockedRefund refund, ProviderContract contract) {
        return combinedOutcome(refund, refund.facts().withAction(NextAction.SEND), contract);
    }

    private static ProviderOutcome combinedOutcome(LockedRefund refund, RefundFacts facts, ProviderContract contract) {
        RefundHistory history = refund.history();
        List<Observation> observations = history.observationsOfCurrentKey();
        return OutcomeRules.combine(
                facts,
                history.outcomeOfNewestClaim(),
                observations,
                refutedRefundIds(refund, observations),
                contract.isFailureFinal());
    }

    private static Set<String> refutedRefundIds(LockedRefund refund, List<Observation> observations) {
        List<String> hintedIds = observations.stream()
                .filter(observation -> !observation.isProof())
                .flatMap(hint -> Stream.ofNullable(hint.providerRefundId()))
                .toList();
        if (hintedIds.isEmpty()) {
            return Set.of();
        }
        // Search by refund ID and not by payment, because correcting a payment's ID detaches its outflows.
        return refund.tx
                .select(OUTFLOWS.REFERENCE)
                .from(OUTFLOWS)
                .where(Outflows.ofAccount(refund.row().provider(), refund.row().providerAccount(), OutflowKind.REFUND))
                .and(OUTFLOWS.REFERENCE.in(hintedIds))
                .and(OUTFLOWS.STATE.eq(OutflowState.REVERSED))
                .fetchSet(OUTFLOWS.REFERENCE);
    }
}
