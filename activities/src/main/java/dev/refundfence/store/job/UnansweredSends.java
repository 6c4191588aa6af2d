package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import java.time.Instant;
import org.jooq.DSLContext;

/**
 * The sends without an answer of a payment's refunds that have ended unpaid. The failure that ended such a refund may be that of a refund
 * which somebody made by hand under our key. Our own request can then still arrive, and pay the debt that is about to be paid again.
 */
public final class UnansweredSends {

    private UnansweredSends() {}

    /**
     * Whether one of another refund than {@code job} may be carried out too late for a read of the payment to show it.
     *
     * @param askedAt a database time before the payment was read
     */
    public static boolean mayArrive(DSLContext sql, RefundJobsRecord job, ProviderContract contract, Instant askedAt) {
        Instant shownIfBegunBy = askedAt.minus(contract.timeLimits().maxInFlight())
                .minus(contract.lookup().visibilityDelay());
        return sql.fetchExists(
                REFUND_JOBS.join(REFUND_ATTEMPTS).on(REFUND_ATTEMPTS.JOB_ID.eq(REFUND_JOBS.ID)),
                REFUND_JOBS.SCOPE.eq(job.getScope()),
                REFUND_JOBS.PAYMENT_ID.eq(job.getPaymentId()),
                REFUND_JOBS.ENDED_UNPAID.eq(true),
                REFUND_JOBS.ID.ne(job.getId()),
                REFUND_ATTEMPTS.KIND.eq(NextAction.SEND.word()),
                REFUND_ATTEMPTS.CALLED_AT.gt(shownIfBegunBy),
                REFUND_ATTEMPTS
                        .OUTCOME
                        .isNull()
                        .or(REFUND_ATTEMPTS.OUTCOME.eq(new ProviderOutcome.Unknown("").word())));
    }
}
