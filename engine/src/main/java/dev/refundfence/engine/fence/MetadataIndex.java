package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.METADATA_INDEX;

import dev.refundfence.core.Sha256;
import dev.refundfence.engine.db.Inserts;
import dev.refundfence.engine.schema.tables.records.MetadataIndexRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import java.util.Collection;
import java.util.Locale;
import org.jooq.DSLContext;

/**
 * Lets operators find a refund by a value of its metadata. For example, {@code email=Jane@example.com} is stored as a hash, and a search for
 * {@code jane@example.com} in the field {@code email} computes the same hash.
 *
 * <p>Every entry is indexed, whichever fields the installation lets operators search. So naming another field needs no pass over the
 * stored refunds. The methods run in the current transaction.
 */
public final class MetadataIndex {

    private static final int HASH_LENGTH = 32;

    private MetadataIndex() {}

    /** Ignores the value's case, and blanks around it. */
    public static String hash(String field, String value) {
        return Sha256.hex(field + "=" + value.strip().toLowerCase(Locale.ROOT)).substring(0, HASH_LENGTH);
    }

    /** Runs no statement for a refund without metadata. */
    static void add(DSLContext sql, RefundJobsRecord refund) {
        Inserts.all(
                sql,
                Jobs.metadata(refund.getOperationKey(), refund.getMetadata()).entrySet().stream()
                        .map(entry -> hash(entry.getKey(), entry.getValue()))
                        .distinct()
                        .map(hash -> new MetadataIndexRecord(refund.getId(), hash, refund.getCreatedAt()))
                        .toList());
    }

    /** A hash can confirm a guess of the value, so it is erased with the metadata. */
    public static void erase(DSLContext sql, Collection<Long> refundIds) {
        sql.deleteFrom(METADATA_INDEX)
                .where(METADATA_INDEX.JOB_ID.in(refundIds))
                .execute();
    }
}
