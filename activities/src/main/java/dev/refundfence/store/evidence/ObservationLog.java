package dev.refundfence.store.evidence;

import static dev.refundfence.schema.Tables.OBSERVATION_MATCHES;
import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;

import dev.refundfence.refund.Bounded;
import dev.refundfence.refund.CallResult.Reply;
import dev.refundfence.refund.Money;
import dev.refundfence.store.database.PlainSql;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The append-only log of what was heard. The application's database user can neither change nor delete a row. All methods work inside
 * the caller's transaction.
 */
public final class ObservationLog {

    private static final int STATUS_WORD_LENGTH = 64;
    // Ours are shorter; a longer one is somebody else's, and kept as far as it goes.
    private static final int PROVIDER_KEY_LENGTH = 64;
    private static final int REFUND_ID_LENGTH = 255;

    private ObservationLog() {}

    /** Stores a fact and answers its id. A fact that was stored before is a duplicate key, MySQL's error 1062. */
    public static long append(DSLContext sql, NewObservation what) {
        NewObservation.Source source = what.source();
        Reply heard = what.heard();
        Money amount = heard.amount();
        return PlainSql.insert(
                sql,
                "INSERT INTO provider_observations (provider, provider_account, dedup_key, kind, verified, "
                        + "job_id, attempt, provider_key, outcome, provider_refund_id, detail, status_word, "
                        + "amount_minor, currency, bank_reference, payload, heard_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?, "
                        + "?, ?, ?, ?, ?, ?, ?, ?, UTC_TIMESTAMP(6))",
                source.provider(),
                source.account(),
                source.dedupKey(),
                source.kind(),
                source.verified(),
                what.about().jobId(),
                what.about().attempt(),
                Bounded.orNull(what.about().providerKey(), PROVIDER_KEY_LENGTH),
                what.outcome().word(),
                refundId(what),
                OutcomeColumns.detail(what.outcome()),
                Bounded.text(heard.statusWord(), STATUS_WORD_LENGTH),
                amount == null ? null : amount.minor(),
                amount == null ? null : amount.currency(),
                heard.bankReference(),
                heard.payload());
    }

    /** A refund's observations, those matched later included. Two indexes, and no OR between them: with one the server reads the whole log. */
    public static Condition isAbout(long jobId) {
        Table<?> heard = DSL.select(PROVIDER_OBSERVATIONS.ID)
                .from(PROVIDER_OBSERVATIONS)
                .where(PROVIDER_OBSERVATIONS.JOB_ID.eq(jobId))
                .unionAll(DSL.select(OBSERVATION_MATCHES.OBSERVATION_ID)
                        .from(OBSERVATION_MATCHES)
                        .where(OBSERVATION_MATCHES.JOB_ID.eq(jobId)))
                .asTable("heard");
        return PROVIDER_OBSERVATIONS.ID.in(
                DSL.select(heard.field(PROVIDER_OBSERVATIONS.ID)).from(heard));
    }

    private static @Nullable String refundId(NewObservation what) {
        String named = what.outcome().namedRefundId();
        String shown = what.about().providerRefundId() == null
                ? what.heard().providerRefundId()
                : what.about().providerRefundId();
        return named == null ? Bounded.orNull(shown, REFUND_ID_LENGTH) : named;
    }
}
