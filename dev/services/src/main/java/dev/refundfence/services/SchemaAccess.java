package dev.refundfence.services;

/**
 * One schema and the logins of its two users.
 *
 * @param url the schema's JDBC URL, with the driver settings that the application requires
 * @param migrationUser has all privileges on this schema, and may grant them
 * @param user the application's user, who has no privileges until the migration grants them, table by table
 */
public record SchemaAccess(String url, String migrationUser, String migrationPassword, String user, String password) {

    /** Creates the application's tables and grants {@code user} its rights. A callback, because this module cannot see the migrations. */
    @FunctionalInterface
    public interface Migration {
        void run(String url, String migrationUser, String migrationPassword, String user, String password);
    }

    public void migrate(Migration migration) {
        migration.run(url, migrationUser, migrationPassword, user, password);
    }

    /** Omits the passwords. */
    @Override
    public String toString() {
        return "SchemaAccess[" + url + ", " + migrationUser + ", " + user + "]";
    }
}
