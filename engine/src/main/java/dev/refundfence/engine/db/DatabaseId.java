package dev.refundfence.engine.db;

import static dev.refundfence.engine.schema.Tables.DATABASE_ID;

/** Distinguishes this database from others that use the same Temporal server. */
public final class DatabaseId {

    private DatabaseId() {}

    /** Returns the schema's name and the id that its migration generated. A copy under the same schema name returns the same text. */
    public static String read(Transactions transactions) {
        return transactions.read(
                tx -> "schema " + tx.fetchValue("SELECT DATABASE()") + " (id " + tx.fetchValue(DATABASE_ID.ID) + ")");
    }
}
