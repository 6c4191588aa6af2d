package dev.refundfence.app.desk.refund;

import dev.refundfence.core.Money;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundDetails.Observation;
import dev.refundfence.engine.report.RefundDetails.ResolutionRow;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Resolution;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Picks the provider's reports that a refund's page quotes. Templates call the public methods. */
public record ProviderReports(RefundDetails details) {

    /** The newest report of a rejection, failure or error; null if there is none. */
    @Nullable
    Observation latestError() {
        return newest(seen -> seen.reason() != null || (seen.isProof() && isRefusal(seen)));
    }

    /**
     * The newest verified answer; null if there is none, or if it names no amount. Lines of settlement files are left out, because any
     * reviewer could upload a forged file.
     */
    public @Nullable Observation latest() {
        Observation latest = newest(seen -> seen.isProof() && seen.kind() != ReportSource.SETTLEMENT);
        return latest != null && hasAmount(latest) ? latest : null;
    }

    /** Whether the {@link #latest} answer has another amount or currency than the request. */
    public boolean differsFromRequest() {
        Observation report = latest();
        return report != null
                && !(Objects.equals(report.amountMinor(), details.refund().amountMinor())
                        && details.refund().currency().equals(report.currency()));
    }

    /** The provider's ID of the refund: the recorded one, or else the one in its newest answer; null if there is none. */
    public @Nullable String refundId() {
        Observation latest = latest();
        String recorded = details.refund().providerRefundId();
        return recorded != null || latest == null || latest.outcome() == OutcomeKind.AMBIGUOUS
                ? recorded
                : latest.providerRefundId();
    }

    /** The newest line of a settlement file that has another amount than our records; null if there is none. */
    public @Nullable Observation differingLine() {
        Money recorded = details.refund().paidOrRequested();
        // A line in another currency may be a converted payout, so it is shown only if it was stored as a mismatch.
        return newest(seen -> hasAmount(seen)
                && seen.kind() == ReportSource.SETTLEMENT
                && (recorded.currency().equals(seen.currency())
                        ? !Objects.equals(seen.amountMinor(), recorded.minor())
                        : seen.outcome() == OutcomeKind.MISMATCH));
    }

    /** Whether the proposal records an ID or an amount that the provider has not reported, or otherwise disagrees with the provider. */
    public boolean contradict(ResolutionRow proposal) {
        Observation report = latest();
        boolean booksWhatWasReported = report != null
                && Objects.equals(proposal.providerRefundId(), report.providerRefundId())
                && Objects.equals(proposal.effectMinor(), report.amountMinor())
                && Objects.equals(proposal.effectCurrency(), report.currency());
        return speakAgainst(proposal.resolution()) || (proposal.providerRefundId() != null && !booksWhatWasReported);
    }

    /** Whether the provider's last answer disagrees with this decision, whatever its details are. */
    public boolean speakAgainst(Resolution resolution) {
        Observation report = latest();
        return switch (resolution) {
            case CONFIRM_SUCCEEDED -> report == null;
            case CONFIRM_NOTHING_MOVED, PAID_ANOTHER_WAY, SEND_AGAIN, SEND_WITHOUT_REVERSAL ->
                report != null && !isRefusal(report);
            default -> false;
        };
    }

    private @Nullable Observation newest(Predicate<Observation> which) {
        return details.evidence().reversed().stream().filter(which).findFirst().orElse(null);
    }

    private static boolean isRefusal(Observation seen) {
        return seen.outcome() == OutcomeKind.DECLINED || seen.outcome() == OutcomeKind.FAILED;
    }

    static boolean hasAmount(Observation seen) {
        return seen.amountMinor() != null && seen.currency() != null && Money.isCurrency(seen.currency());
    }
}
