package dev.refundfence.engine.evidence;

import dev.refundfence.engine.books.LockedOutflow;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.ObservationLog;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.sql.DuplicateKeyException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The one entry for what providers say about refunds: responses, webhooks, lookups, listed refunds and settlement lines. Evidence needs no
 * fence, and never ends a claim.
 *
 * <p>A lookup that finds nothing is no report ({@link OutflowLookups}), and {@link OrphanMatcher} only matches reports that are stored
 * already.
 */
final class Evidence {

    private Evidence() {}

    /**
     * What {@link #record} has done.
     *
     * @param observationId null if the report was not appended to the log
     * @param outflow null unless the report was applied to an outflow of its own
     */
    record Recorded(
            Match match,
            @Nullable Long observationId,
            @Nullable LockedOutflow outflow) {}

    /**
     * Matches the report to our refund, appends it to the log, wakes the refund, records the money, and checks the payment.
     *
     * @throws DuplicateKeyException if the report is in the log already
     */
    static Recorded record(Tx tx, Report report) {
        Match match = Match.lock(tx, report);
        Long observationId = appendAndWake(tx, report, match);
        OutflowRecorder.Applied applied = OutflowRecorder.record(tx, report, match);
        if (applied.news() != null) {
            observationId = appendAndWake(tx, applied.news(), match);
        }
        PaymentChecks.after(tx, report, match, applied);
        return new Recorded(match, observationId, applied.outflow());
    }

    /** Returns the observation's ID; null for a kind of report that is not appended as it arrives. */
    private static @Nullable Long appendAndWake(Tx tx, Report report, Match match) {
        return switch (report) {
            case Report.CallResponse response -> append(response);
            case Report.ResponseOfLostRefund(Origin origin, SendRequest send, CallResult call) -> {
                var about = new ObservationLog.RefundReference(
                        null, null, send.providerKey().value(), null);
                yield ObservationLog.append(tx, origin, dedupKey(origin, call), about, call.outcome(), response(call));
            }
            case Report.Event event ->
                match instanceof Match.Ours(LockedRefund refund) ? append(refund, event) : appendOrphan(tx, event);
            // We ask for these again and again, so they are appended only if they bring news. Each observation would
            // reopen the refund's manual review.
            case Report.LookupResult _, Report.ListedExternalRefund _ -> null;
            case Report.Repeat _ -> null;
        };
    }

    private static long append(Report.CallResponse report) {
        LockedRefund refund = report.refund();
        long id = appendResponse(refund.tx, refund.row(), report.origin(), report.call());
        refund.reloadEvidence();
        // A response that arrives in time wakes nobody: its worker evaluates it before the claim ends, and so before
        // any other send.
        if (report.isLate()) {
            refund.tx.reportAfterCommit(new MetricEvent.LateResponse());
            ReconcileTriggers.onNewObservation(refund, refund.history().observation(id));
        }
        return id;
    }

    /**
     * Only the log's part of {@link #record}. That is all there is to do for a {@linkplain OutflowRecorder#leavesToItsWorker plain
     * success}.
     */
    static long appendResponse(Tx tx, Refund refund, Origin origin, CallResult call) {
        tx.reportAfterCommit(new MetricEvent.EvidenceStored(origin.source().word(), true));
        var about = new ObservationLog.RefundReference(
                refund.id(), call.fence().attempt().number(), refund.providerKey(), null);
        return ObservationLog.append(tx, origin, dedupKey(origin, call), about, call.outcome(), response(call));
    }

    private static long append(LockedRefund refund, Report.Event report) {
        ProviderEvent event = report.event();
        Refund row = refund.row();
        refund.tx.reportAfterCommit(
                new MetricEvent.EvidenceStored(report.origin().source().word(), true));
        var about = new ObservationLog.RefundReference(
                row.id(), null, row.providerKey(), event.refundRef().providerRefundId());
        ProviderOutcome outcome = event.outcomeFor().apply(refund.sendRequest());
        long id =
                ObservationLog.append(refund.tx, report.origin(), report.dedupKey(), about, outcome, event.response());
        refund.reloadEvidence();
        ReconcileTriggers.onNewObservation(refund, refund.history().observation(id));
        return id;
    }

    /** An orphan keeps its reported outcome, because it may be matched to a refund later. */
    private static long appendOrphan(Tx tx, Report.Event report) {
        ProviderEvent event = report.event();
        ReportedRefund reported = event.refund();
        ProviderOutcome outcome = reported == null ? ProviderEvent.CHANGED : reported.outcome();
        tx.reportAfterCommit(
                new MetricEvent.EvidenceStored(report.origin().source().word(), false));
        var about = new ObservationLog.RefundReference(
                null, null, event.refundRef().providerKey(), event.refundRef().providerRefundId());
        return ObservationLog.append(tx, report.origin(), report.dedupKey(), about, outcome, event.response());
    }

    /** A claim makes only one call, so the claim ID identifies the response if it is stored twice. */
    private static String dedupKey(Origin origin, CallResult call) {
        return origin.source().word() + "/" + call.fence().claimId();
    }

    private static Response response(CallResult call) {
        return Objects.requireNonNull(call.response());
    }
}
