package dev.refundfence.spring;

/** The SQL that differs between the databases that can hold the outbox. */
enum Dialect {
    // The location query must tell database servers apart, and a host name can repeat, such as mysql-0 in two
    // Kubernetes namespaces. So it also selects the server's hardware address (the last 12 digits of UUID()) and
    // server_uuid. MariaDB has no server_uuid, and skips the versioned comment around it.
    MYSQL(
            "outbox-mysql.sql",
            "outbox-upgrade-mysql.sql",
            "ON DUPLICATE KEY UPDATE name = name",
            "SELECT CONCAT_WS('', DATABASE()), CONCAT_WS(' ', @@hostname, @@port, RIGHT(UUID(), 12) /*!80000 , @@server_uuid */)",
            "SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(3)) DIV 1000"),
    // The location query selects the schema that holds refund_outbox, not the connection's current schema, so that
    // tenants with schemas of their own can share one table in "public".
    POSTGRESQL(
            "outbox-postgresql.sql",
            "outbox-upgrade-postgresql.sql",
            "ON CONFLICT DO NOTHING",
            """
            SELECT concat(current_database(), '.',
                    (SELECT relnamespace::regnamespace FROM pg_class WHERE oid = to_regclass('refund_outbox'))),
                extract(epoch FROM pg_postmaster_start_time())""",
            "SELECT CAST(floor(extract(epoch FROM clock_timestamp()) * 1000) AS BIGINT)"),
    /** For tests and experiments. If two transactions insert the same key concurrently, the second throws. */
    H2(
            "outbox-postgresql.sql",
            "outbox-upgrade-h2.sql",
            "",
            "SELECT CONCAT(CURRENT_CATALOG, '.', CURRENT_SCHEMA), COALESCE(DATABASE_PATH(), 'memory')",
            "SELECT CAST(FLOOR(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) * 1000) AS BIGINT)");

    final String createTableScript;

    /** Converts the table of version 0.1 or 0.2. */
    final String upgradeTableScript;

    /** The clause that makes an INSERT ignore a duplicate key. In PostgreSQL that error would abort the transaction. */
    final String ignoreDuplicateClause;

    /** Selects the outbox table's schema and the database server's ID, to check that two connections reach the same table. */
    final String locationQuery;

    /** Selects the milliseconds since 1970, whatever the session's time zone is. */
    final String nowQuery;

    Dialect(
            String createTableScript,
            String upgradeTableScript,
            String ignoreDuplicate,
            String locationQuery,
            String nowQuery) {
        this.createTableScript = createTableScript;
        this.upgradeTableScript = upgradeTableScript;
        this.ignoreDuplicateClause = ignoreDuplicate;
        this.locationQuery = locationQuery;
        this.nowQuery = nowQuery;
    }

    /** {@code product} is the database's name as the JDBC driver reports it. */
    static Dialect of(String product) {
        return switch (product) {
            case "MySQL", "MariaDB" -> MYSQL;
            case "PostgreSQL" -> POSTGRESQL;
            case "H2" -> H2;
            default ->
                throw new IllegalStateException("the refund outbox needs MySQL, MariaDB, PostgreSQL or H2, not "
                        + product + "; set refund-fence.enabled=false to disable the starter");
        };
    }
}
