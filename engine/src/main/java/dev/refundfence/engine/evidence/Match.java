package dev.refundfence.engine.evidence;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.books.Cases;
import dev.refundfence.engine.books.DisputeReports;
import dev.refundfence.engine.books.LockedOutflow;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentReads;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.ClaimedRefund;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.ObservationLog;
import dev.refundfence.engine.refund.OutcomeColumns;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.StaleFenceException;
import dev.refundfence.engine.refund.Transitions;
import dev.refundfence.engine.refund.UnclaimedRefund;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

/** Which of our refunds a {@link Report} is about. */
sealed interface Match {

    record Ours(LockedRefund refund) implements Match {}

    /** The report is about an external refund, or about a refund that we do not know yet. */
    record None() implements Match {}

    /** Finds the refund, and locks it. */
    static Match lock(Tx tx, Report report) {
        return switch (report) {
            case Report.CallResponse response -> new Ours(response.refund());
            case Report.Event(Origin origin, _, ProviderEvent event) -> lock(tx, origin, event.refundRef(), event.refund());
            case Report.Repeat repeat -> lock(tx, repeat.origin(), repeat.about(), repeat.reported());
            case Report.LookupResult found -> {
                ReportedRefund reported = Objects.requireNonNull(found.shown().refund());
                Match match = lock(tx, found.origin(), found.shown().refundRef(), reported);
                // The lookup has shown whose refund this is, so earlier reports that had only its ID now match too.
                if (match instanceof Ours(LockedRefund refund)) {
                    OrphanMatcher.matchByProviderRefundId(refund, reported.providerRefundId());
                }
                yield match;
            }
            case Report.ResponseOfLostRefund _, Report.ListedExternalRefund _ -> new None();
        };
    }

    /** Searches by the report's idempotency key, or else by the provider's refund ID. */
    private static Match lock(Tx tx, Origin origin, ProviderEvent.RefundRef about, @Nullable ReportedRefund reported) {
        String key = about.providerKey();
        LockedRefund byKey = key == null ? null : LockedRefund.lockByProviderKey(tx, origin.provider(), origin.account(), key);
        if (byKey != null && (reported == null || !isOfAnotherSeller(byKey, reported))) {
            return new Ours(byKey);
        }
        String id = about.providerRefundId();
        Long jobId = id == null ? null : findJobIdByProviderRefundId(tx, origin, id);
        return jobId == null ? new None() : new Ours(LockedRefund.lock(tx, jobId));
    }

    /** A seller can write any idempotency key into its own refunds' metadata, so a key proves nothing outside that seller's account. */
    private static boolean isOfAnotherSeller(LockedRefund ours, ReportedRefund reported) {
        List<String> ids = reported.providerPaymentIds();
        Payment.ProviderRef at = ours.payment.providerRef();
        return !ids.isEmpty()
                && !ids.contains(at.providerPaymentId())
                && ours.tx.fetchExists(
                        PAYMENTS,
                        EvidenceInbox.isAnyPayment(at.provider(), at.account(), ids),
                        PAYMENTS.SELLER.isDistinctFrom(ours.payment.row().getSeller()));
    }

    private static @Nullable Long findJobIdByProviderRefundId(Tx tx, Origin origin, String providerRefundId) {
        OutflowsRecord outflow = Outflows.findRefund(tx, origin.provider(), origin.account(), providerRefundId);
        if (outflow != null) {
            // A refund at the provider may be recorded as paying our refund although we did not send it: for example,
            // the caller's old system paid the same request. Its failure must not be mistaken for the failure of our
            // own send.
            boolean wasSentByAnotherSystem = outflow.getAssigned() && outflow.getBookedAt() == null;
            return Outflows.isRefundLinkTrusted(outflow) && !wasSentByAnotherSystem ? outflow.getJobId() : null;
        }
        return tx.fetchValue(
                REFUND_JOBS.ID,
                DSL.and(
                        REFUND_JOBS.PROVIDER.eq(origin.provider()),
                        REFUND_JOBS.PROVIDER_ACCOUNT.eq(origin.account()),
                        REFUND_JOBS.PROVIDER_REFUND_ID.eq(providerRefundId)));
    }

}
