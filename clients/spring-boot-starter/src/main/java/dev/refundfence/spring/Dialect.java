package dev.refundfence.spring;

/** The SQL that differs between the databases that can hold the outbox. */
enum Dialect {
    // A host name alone can repeat, such as mysql-0 in two Kubernetes namespaces. MariaDB has no server_uuid and
    // skips the versioned comment, so the end of a UUID, the server's hardware address, is added too.
    MYSQL(
            "outbox-mysql.sql",
            "ON DUPLICATE KEY UPDATE name = name",
            "SELECT CONCAT_WS('', DATABASE()), CONCAT_WS(' ', @@hostname, @@port, RIGHT(UUID(), 12) /*!80000 , @@server_uuid */)"),
    // The schema is the one in which the search path finds the table, so tenants may share a table in "public".
    POSTGRESQL("outbox-postgresql.sql", "ON CONFLICT DO NOTHING", """
            SELECT concat(current_database(), '.',
                    (SELECT relnamespace::regnamespace FROM pg_class WHERE oid = to_regclass('refund_outbox'))),
                extract(epoch FROM pg_postmaster_start_time())"""),
    /** For a shop's tests. Of two concurrent inserts of one key, the second throws. */
    H2(
            "outbox-postgresql.sql",
            "",
            "SELECT CONCAT(CURRENT_CATALOG, '.', CURRENT_SCHEMA), COALESCE(DATABASE_PATH(), 'memory')");

    /** The resource that creates the table. */
    final String createTableScript;

    /** Ends an {@code INSERT}, so that a duplicate key does not fail it. PostgreSQL would abort the caller's transaction. */
    final String ignoreDuplicate;

    /** Selects the schema and the server of a {@link TableLocation}. */
    final String locationQuery;

    Dialect(String createTableScript, String ignoreDuplicate, String locationQuery) {
        this.createTableScript = createTableScript;
        this.ignoreDuplicate = ignoreDuplicate;
        this.locationQuery = locationQuery;
    }

    /** {@code product}: the name that the JDBC driver reports. */
    static Dialect of(String product) {
        return switch (product) {
            case "MySQL", "MariaDB" -> MYSQL;
            case "PostgreSQL" -> POSTGRESQL;
            case "H2" -> H2;
            default ->
                throw new IllegalStateException("the refund outbox needs MySQL, MariaDB, PostgreSQL or H2, not "
                        + product + "; refund-fence.enabled=false switches the starter off");
        };
    }
}
