package dev.refundfence.spring;

/** The SQL that differs between the databases that can hold the outbox. */
enum Dialect {
    // The server is identified by more than its host name, which can repeat, such as mysql-0 in two Kubernetes
    // namespaces. MySQL adds its server_uuid. MariaDB has none and skips that versioned comment, so the last 12 digits
    // of UUID(), which are the server's hardware address, are added too.
    MYSQL(
            "outbox-mysql.sql",
            "ON DUPLICATE KEY UPDATE name = name",
            "SELECT CONCAT_WS('', DATABASE()), CONCAT_WS(' ', @@hostname, @@port, RIGHT(UUID(), 12) /*!80000 , @@server_uuid */)"),
    // The schema is the one in which the search path finds the table, so tenants may share a table in "public".
    POSTGRESQL("outbox-postgresql.sql", "ON CONFLICT DO NOTHING", """
            SELECT concat(current_database(), '.',
                    (SELECT relnamespace::regnamespace FROM pg_class WHERE oid = to_regclass('refund_outbox'))),
                extract(epoch FROM pg_postmaster_start_time())"""),
    /** For an application's tests only. Of two concurrent inserts of one key, the second throws. */
    H2(
            "outbox-postgresql.sql",
            "",
            "SELECT CONCAT(CURRENT_CATALOG, '.', CURRENT_SCHEMA), COALESCE(DATABASE_PATH(), 'memory')");

    /** The resource that creates the table. */
    final String createTableScript;

    /** The clause that makes an INSERT ignore a duplicate key. In PostgreSQL that error would abort the transaction. */
    final String ignoreDuplicate;

    /** Selects the schema and the server of a {@link TableLocation}. */
    final String locationQuery;

    Dialect(String createTableScript, String ignoreDuplicate, String locationQuery) {
        this.createTableScript = createTableScript;
        this.ignoreDuplicate = ignoreDuplicate;
        this.locationQuery = locationQuery;
    }

    /** {@code product} is the database's name as the JDBC driver reports it. */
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
