package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.WAITING_FILES;

import dev.refundfence.core.Truncate;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.schema.tables.records.WaitingFilesRecord;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.jooq.Condition;

/**
 * Stores an uploaded file while the uploader maps its columns, so that any instance can serve the next page. The file contains personal
 * data, so only its uploader can read it, and it is deleted after {@link #LIFETIME} at the latest. Memory use does not grow with the file
 * size. Thread-safe.
 */
public record PendingUploads(Transactions transactions) {
    public static final Duration LIFETIME = Duration.ofHours(1);

    private static final int PART_BYTES = 512 * 1024;
    private static final int PARTS_PER_DELETE = 16;
    private static final int MAX_NAME_LENGTH = 200;
    private static final Condition IS_EXPIRED = WAITING_FILES.CREATED_AT.lt(DatabaseClock.nowPlus(LIFETIME.negated()));

    /** Stores the file in place of the operator's earlier one, and returns its id. */
    public String keep(String operator, String name, InputStream bytes) throws IOException {
        deleteAll(WAITING_FILES.UPLOADED_BY.eq(operator));
        String id = UUID.randomUUID().toString();
        for (int part = 0; ; part++) {
            byte[] content = bytes.readNBytes(PART_BYTES);
            int number = part;
            transactions.write(tx -> tx.insertInto(WAITING_FILES)
                    .set(WAITING_FILES.UPLOADED_BY, operator)
                    .set(WAITING_FILES.ID, id)
                    .set(WAITING_FILES.PART, number)
                    .set(WAITING_FILES.NAME, Truncate.text(name, MAX_NAME_LENGTH))
                    .set(WAITING_FILES.CONTENT, content)
                    .set(WAITING_FILES.CREATED_AT, DatabaseClock.NOW)
                    .execute());
            if (content.length == 0) {
                return id;
            }
        }
    }

    /** Copies the file, and returns its name. Empty if the operator has no such file, or a part is gone; then use nothing that was copied. */
    public Optional<String> copyTo(String operator, String id, OutputStream into) throws IOException {
        for (int part = 0; ; part++) {
            Condition isThisPart = isFile(operator, id).and(WAITING_FILES.PART.eq(part));
            WaitingFilesRecord row = transactions
                    .read(tx -> tx.fetchOptional(WAITING_FILES, isThisPart, IS_EXPIRED.not()))
                    .orElse(null);
            if (row == null) {
                return Optional.empty();
            }
            if (row.getContent().length == 0) {
                return Optional.of(row.getName());
            }
            into.write(row.getContent());
        }
    }

    public boolean exists(String operator, String id) {
        return transactions.read(tx -> tx.fetchExists(WAITING_FILES, isFile(operator, id), IS_EXPIRED.not()));
    }

    /** Returns false if the operator has no such file. */
    public boolean delete(String operator, String id) {
        return deleteAll(isFile(operator, id));
    }

    /** Deletes what is older than {@link #LIFETIME}. */
    public void deleteExpired() {
        deleteAll(IS_EXPIRED);
    }

    private boolean deleteAll(Condition which) {
        boolean hasDeleted = false;
        while (transactions.read(tx -> tx.fetchExists(WAITING_FILES, which))) {
            transactions.write(tx -> tx.deleteFrom(WAITING_FILES)
                    .where(which)
                    .limit(PARTS_PER_DELETE)
                    .execute());
            hasDeleted = true;
        }
        return hasDeleted;
    }

    private static Condition isFile(String operator, String id) {
        return WAITING_FILES.UPLOADED_BY.eq(operator).and(WAITING_FILES.ID.eq(id));
    }
}
