package dev.refundfence.engine.review;

import dev.refundfence.core.Caller;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.intake.rules.SingleOperatorAllowance;
import dev.refundfence.engine.refund.RefundHistory;
import dev.refundfence.engine.review.rules.DecisionFacts;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionRules;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.provider.ProviderContract;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the facts and choices that operators are shown. Takes no lock. Thread-safe. */
public record ReviewStates(ProviderDirectory providers, OperatorPermissions permissions) {

    /** A refund or a payment, with the rows from which its {@code state} was computed. {@code job} is null for a payment. */
    public record Shown(
            Subject subject,
            PaymentsRecord payment,
            @Nullable RefundHistory job,
            DecisionFacts facts,
            ReviewState state) {

        /** Throws if the subject is a payment. */
        public RefundHistory history() {
            return Objects.requireNonNull(job);
        }
    }

    /** Leaves out the subjects that do not exist. The number of statements depends on their callers and providers, and not on their number. */
    public List<Shown> read(Tx tx, Scope scope, Collection<? extends Subject> subjects) {
        Map<Caller, List<Subject>> byCaller = subjects.stream()
                .filter(subject -> scope.includes(subject.caller().value()))
                .collect(Collectors.groupingBy(Subject::caller));
        List<DecisionFactsReader.Displayed> found = byCaller.entrySet().stream()
                .flatMap(own ->
                        DecisionFactsReader.readWithoutLock(tx, own.getKey(), own.getValue(), this::suggestedDetails)
                                .stream())
                .toList();
        Function<PaymentsRecord, SingleOperatorAllowance> allowances = permissions
                .alone()
                .allowances(
                        tx, found.stream().map(shown -> shown.rows().payment()).toList());
        return found.stream()
                .map(shown -> toShown(shown, allowances.apply(shown.rows().payment())))
                .toList();
    }

    private Proposal.Details suggestedDetails(DecisionFacts facts) {
        ResolutionRules rules = rulesIfProviderKnown(facts);
        return rules == null ? Proposal.Details.NONE : rules.suggestedDetails();
    }

    private Shown toShown(DecisionFactsReader.Displayed shown, SingleOperatorAllowance allowance) {
        ResolutionRules rules = rulesIfProviderKnown(shown.facts());
        ReviewState state =
                shown.facts().reviewState(rules == null ? List.of() : rules.choices(shown.suggested(), allowance));
        return new Shown(shown.subject(), shown.rows().payment(), shown.rows().job(), shown.facts(), state);
    }

    @Nullable
    ResolutionRules rulesIfProviderKnown(DecisionFacts facts) {
        ProviderContract contract = providers.contract(facts.payment().provider());
        return contract == null ? null : new ResolutionRules(facts, contract);
    }
}
