package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.OBSERVATION_MATCHES;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;

import dev.refundfence.core.Money;
import dev.refundfence.core.Truncate;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.Response;
import java.util.List;
import org.jooq.Condition;
import org.jooq.Record1;
import org.jooq.Record2;
import org.jooq.Select;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The append-only log of observations: what providers have reported about refunds in responses, webhooks and settlement files. The
 * application's database user can erase the text of a row, but cannot otherwise update or delete it. All methods run in the current
 * transaction.
 */
public final class ObservationLog {

    private static final int MAX_STATUS_WORD_LENGTH = 64;
    /** Our own idempotency keys fit {@code provider_key}. A longer one belongs to another system and is truncated. */
    private static final int MAX_PROVIDER_KEY_LENGTH = 64;

    private static final int MAX_REFUND_ID_LENGTH = 255;

    private ObservationLog() {}

    /**
     * Which refund an observation is about, as far as we know.
     *
     * @param jobId the ID in {@code refund_jobs}; null if no refund matches yet
     * @param attempt the number of the attempt that got this response; null if the report is not a response to our call
     * @param providerKey the idempotency key that we sent to the provider; null if unknown
     * @param providerRefundId the provider's refund ID, which is stored if the outcome includes none; null if unknown
     */
    public record RefundReference(
            @Nullable Long jobId,
            @Nullable Long attempt,
            @Nullable String providerKey,
            @Nullable String providerRefundId) {}

    /**
     * Stores an observation and returns its ID. The observation is marked as a proof if {@link Origin#isProof} is true and it belongs to a
     * known refund. Storing the same observation again fails with a duplicate key error (MySQL error 1062).
     *
     * @param origin where the report came from, which must be a send, a lookup, an event or a settlement file
     * @param dedupKey identifies the observation among those of its provider, so a repeated report must have the same value
     */
    public static long append(
            Tx tx, Origin origin, String dedupKey, RefundReference about, ProviderOutcome outcome, Response response) {
        Money amount = response.amount();
        Declined declined = outcome instanceof Declined decline ? decline : null;

        return tx.insertInto(PROVIDER_OBSERVATIONS)
                .set(PROVIDER_OBSERVATIONS.PROVIDER, origin.provider())
                .set(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT, origin.account())
                .set(PROVIDER_OBSERVATIONS.DEDUP_KEY, dedupKey)
                .set(PROVIDER_OBSERVATIONS.KIND, origin.source())
                .set(PROVIDER_OBSERVATIONS.IS_PROOF, origin.isProof() && about.jobId() != null)
                .set(PROVIDER_OBSERVATIONS.JOB_ID, about.jobId())
                .set(PROVIDER_OBSERVATIONS.ATTEMPT, about.attempt())
                .set(
                        PROVIDER_OBSERVATIONS.PROVIDER_KEY,
                        Truncate.textOrNull(about.providerKey(), MAX_PROVIDER_KEY_LENGTH))
                .set(PROVIDER_OBSERVATIONS.OUTCOME, OutcomeKind.of(outcome))
                .set(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID, providerRefundIdToStore(about, outcome, response))
                .set(PROVIDER_OBSERVATIONS.DETAIL, OutcomeColumns.detail(outcome))
                .set(PROVIDER_OBSERVATIONS.STATUS_WORD, Truncate.text(response.statusWord(), MAX_STATUS_WORD_LENGTH))
                .set(PROVIDER_OBSERVATIONS.AMOUNT_MINOR, amount == null ? null : amount.minor())
                .set(PROVIDER_OBSERVATIONS.CURRENCY, amount == null ? null : amount.currency())
                .set(PROVIDER_OBSERVATIONS.BANK_REFERENCE, response.bankReference())
                .set(PROVIDER_OBSERVATIONS.PAYLOAD, response.payload())
                .set(PROVIDER_OBSERVATIONS.REASON, response.reason())
                .set(PROVIDER_OBSERVATIONS.REVIEW_REASON, OutcomeColumns.reviewReason(outcome))
                .set(PROVIDER_OBSERVATIONS.REPLAYED, declined != null && declined.replayed())
                .set(PROVIDER_OBSERVATIONS.RECEIVED_AT, DatabaseClock.NOW)
                .returningResult(PROVIDER_OBSERVATIONS.ID)
                .fetchSingle()
                .value1();
    }

    /**
     * Selects the IDs of a refund's observations, including those that were matched to the refund after they were stored. Uses UNION,
     * because with OR the server scans the whole log.
     */
    public static Select<Record1<Long>> idsAbout(long jobId) {
        return DSL.select(PROVIDER_OBSERVATIONS.ID)
                .from(PROVIDER_OBSERVATIONS)
                .where(PROVIDER_OBSERVATIONS.JOB_ID.eq(jobId))
                .unionAll(DSL.select(OBSERVATION_MATCHES.OBSERVATION_ID)
                        .from(OBSERVATION_MATCHES)
                        .where(OBSERVATION_MATCHES.JOB_ID.eq(jobId)));
    }

    /** Whether {@link #idsAbout} selects anything. */
    static Condition existsAbout(long jobId) {
        return DSL.exists(DSL.selectOne().from(PROVIDER_OBSERVATIONS).where(PROVIDER_OBSERVATIONS.JOB_ID.eq(jobId)))
                .orExists(DSL.selectOne().from(OBSERVATION_MATCHES).where(OBSERVATION_MATCHES.JOB_ID.eq(jobId)));
    }

    /** Like {@link #idsAbout}, for several refunds. The columns are {@code id} and {@code job_id}. */
    public static Select<Record2<Long, Long>> idsAboutAny(List<Long> jobIds) {
        return DSL.select(PROVIDER_OBSERVATIONS.ID, PROVIDER_OBSERVATIONS.JOB_ID)
                .from(PROVIDER_OBSERVATIONS)
                .where(PROVIDER_OBSERVATIONS.JOB_ID.in(jobIds))
                .union(DSL.select(OBSERVATION_MATCHES.OBSERVATION_ID, OBSERVATION_MATCHES.JOB_ID)
                        .from(OBSERVATION_MATCHES)
                        .where(OBSERVATION_MATCHES.JOB_ID.in(jobIds)));
    }

    /** Selects the observations of {@link #idsAbout}. */
    public static Condition isAbout(long jobId) {
        Table<?> ids = idsAbout(jobId).asTable("about");
        return PROVIDER_OBSERVATIONS.ID.in(
                DSL.select(ids.field(PROVIDER_OBSERVATIONS.ID)).from(ids));
    }

    private static @Nullable String providerRefundIdToStore(
            RefundReference about, ProviderOutcome outcome, Response response) {
        String named = outcome.namedRefundId();
        String shown = about.providerRefundId() == null ? response.providerRefundId() : about.providerRefundId();
        return named == null ? Truncate.textOrNull(shown, MAX_REFUND_ID_LENGTH) : named;
    }
}
