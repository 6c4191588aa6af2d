package dev.refundfence.engine.fence.evidence;

import static dev.refundfence.engine.schema.Tables.OBSERVATION_MATCHES;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;

import dev.refundfence.core.Money;
import dev.refundfence.core.Truncate;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.db.PlainSql;
import dev.refundfence.engine.fence.rules.CallResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.Reply;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The append-only log of observations: what providers have reported about refunds, in replies, webhooks and settlement files. The
 * application's database user cannot update or delete its rows, but only erase their text. All methods run in the caller's transaction.
 */
public final class ObservationLog {

    private static final int MAX_STATUS_WORD_LENGTH = 64;
    /** Our own idempotency keys fit {@code provider_key}. A longer one belongs to another system and is truncated. */
    private static final int MAX_PROVIDER_KEY_LENGTH = 64;

    private static final int MAX_REFUND_ID_LENGTH = 255;

    private ObservationLog() {}

    /**
     * Which refund an observation is about, as far as is known.
     *
     * @param jobId the id in {@code refund_jobs}; null if no refund matches yet
     * @param attempt the number of the refund's attempt whose provider call got this reply; null if it is not a reply
     * @param providerKey our idempotency key at the provider; null if unknown
     * @param providerRefundId the provider's id of the refund, stored if the outcome names none; null if unknown
     */
    public record RefundReference(
            @Nullable Long jobId,
            @Nullable Long attempt,
            @Nullable String providerKey,
            @Nullable String providerRefundId) {}

    /**
     * Stores an observation and returns its id. It is marked as proof, which can decide a refund's outcome, if {@link Origin#isProof} and
     * it belongs to a known refund. A repeat fails with a duplicate key (MySQL error 1062).
     *
     * @param origin its source must be a send, a look-up, an event or a settlement file
     * @param dedupKey the same for every repeat of this observation; unique per provider
     */
    public static long append(
            DSLContext sql,
            Origin origin,
            String dedupKey,
            RefundReference about,
            ProviderOutcome outcome,
            Reply reply) {
        Money amount = reply.amount();
        Declined declined = outcome instanceof Declined refusal ? refusal : null;

        return PlainSql.insert(
                sql,
                "INSERT INTO provider_observations (provider, provider_account, dedup_key, kind, is_proof, "
                        + "job_id, attempt, provider_key, outcome, provider_refund_id, detail, status_word, "
                        + "amount_minor, currency, bank_reference, payload, reason, review_reason, replayed, received_at) "
                        + "VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, UTC_TIMESTAMP(6))",
                origin.provider(),
                origin.account(),
                dedupKey,
                origin.source().word(),
                origin.isProof() && about.jobId() != null,
                about.jobId(),
                about.attempt(),
                Truncate.textOrNull(about.providerKey(), MAX_PROVIDER_KEY_LENGTH),
                outcome.word(),
                providerRefundIdToStore(about, outcome, reply),
                OutcomeColumns.detail(outcome),
                Truncate.text(reply.statusWord(), MAX_STATUS_WORD_LENGTH),
                amount == null ? null : amount.minor(),
                amount == null ? null : amount.currency(),
                reply.bankReference(),
                reply.payload(),
                reply.reason(),
                OutcomeColumns.reviewReason(outcome),
                declined != null && declined.replayed());
    }

    /**
     * Locks the refund and stores the reply to a successful send, in one statement. Returns false, and stores nothing, if the sending
     * worker's claim (its exclusive right to the refund) has ended. A repeat fails as in {@link #append}.
     */
    public static boolean appendSuccessIfStillClaimed(DSLContext sql, CallResult result, Reply reply) {
        Money amount = reply.amount();
        return PlainSql.execute(
                        sql,
                        "INSERT INTO provider_observations (provider, provider_account, provider_key, job_id, attempt, kind,"
                                + " is_proof, received_at, dedup_key, outcome, provider_refund_id, status_word, amount_minor,"
                                + " currency, bank_reference, payload) SELECT provider, provider_account, provider_key, id,"
                                + " attempt, 'send', TRUE, UTC_TIMESTAMP(6), ?, ?, ?, ?, ?, ?, ?, ? FROM refund_jobs"
                                + " WHERE id = ? AND claim_id = ? FOR UPDATE",
                        replyDedupKey("send", result.fence().claimId().toString()),
                        result.outcome().word(),
                        result.outcome().namedRefundId(),
                        Truncate.text(reply.statusWord(), MAX_STATUS_WORD_LENGTH),
                        amount == null ? null : amount.minor(),
                        amount == null ? null : amount.currency(),
                        reply.bankReference(),
                        reply.payload(),
                        result.fence().jobId(),
                        result.fence().claimId().toString())
                == 1;
    }

    /**
     * The {@code dedup_key} of the reply to the one provider call that was made under this claim id. {@code kind}: {@code send} or
     * {@code lookup}.
     */
    public static String replyDedupKey(String kind, String claimId) {
        return kind + "/" + claimId;
    }

    /**
     * Selects a refund's observations, including those that were stored without a refund and matched to it later. Uses UNION, because with
     * OR the server scans the whole log.
     */
    public static Condition isAbout(long jobId) {
        Table<?> ids = DSL.select(PROVIDER_OBSERVATIONS.ID)
                .from(PROVIDER_OBSERVATIONS)
                .where(PROVIDER_OBSERVATIONS.JOB_ID.eq(jobId))
                .unionAll(DSL.select(OBSERVATION_MATCHES.OBSERVATION_ID)
                        .from(OBSERVATION_MATCHES)
                        .where(OBSERVATION_MATCHES.JOB_ID.eq(jobId)))
                .asTable("about");
        return PROVIDER_OBSERVATIONS.ID.in(
                DSL.select(ids.field(PROVIDER_OBSERVATIONS.ID)).from(ids));
    }

    private static @Nullable String providerRefundIdToStore(
            RefundReference about, ProviderOutcome outcome, Reply reply) {
        String named = outcome.namedRefundId();
        String shown = about.providerRefundId() == null ? reply.providerRefundId() : about.providerRefundId();
        return named == null ? Truncate.textOrNull(shown, MAX_REFUND_ID_LENGTH) : named;
    }
}
