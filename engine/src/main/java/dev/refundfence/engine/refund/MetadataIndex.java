package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.METADATA_INDEX;

import dev.refundfence.core.Sha256;
import dev.refundfence.engine.db.Inserts;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.MetadataIndexRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import java.util.Collection;
import java.util.Locale;

/**
 * Lets operators find a refund by a metadata value. For example, {@code email=Jane@example.com} is stored as a hash, and a search for
 * {@code jane@example.com} in the field {@code email} computes the same hash.
 *
 * <p>Every metadata entry is indexed, whichever fields are configured as searchable. So a field can be made searchable later without
 * indexing the stored refunds again. All methods run in the current transaction.
 */
public final class MetadataIndex {

    private static final int HASH_LENGTH = 32;

    private MetadataIndex() {}

    /** Hashes a metadata entry, ignoring the value's case and any whitespace around it. */
    public static String hash(String field, String value) {
        return Sha256.hex(field + "=" + value.strip().toLowerCase(Locale.ROOT)).substring(0, HASH_LENGTH);
    }

    /** Indexes the refund's metadata. Runs no statement if the refund has none. */
    static void add(Tx tx, RefundJobsRecord refund) {
        Inserts.all(
                tx,
                SentFields.metadata(refund.getOperationKey(), refund.getMetadata()).entrySet().stream()
                        .map(entry -> hash(entry.getKey(), entry.getValue()))
                        .distinct()
                        .map(hash -> new MetadataIndexRecord(refund.getId(), hash, refund.getCreatedAt()))
                        .toList());
    }

    /** Erases the hashes together with the metadata, because a hash would let somebody confirm a guessed value. */
    public static void erase(Tx tx, Collection<Long> refundIds) {
        tx.deleteFrom(METADATA_INDEX).where(METADATA_INDEX.JOB_ID.in(refundIds)).execute();
    }
}
