package dev.refundfence.services;

/**
 * One schema and the two users that may use it.
 *
 * @param url JDBC address of the schema with the driver's settings that the fence depends on
 * @param migrationUser has all rights on this schema with grant option
 * @param migrationPassword its password
 * @param user the application's user: it has no rights until the migration grants them, table by table
 * @param password its password
 */
public record SchemaAccess(String url, String migrationUser, String migrationPassword, String user, String password) {

    /** Creates the application's tables and grants {@code user} its rights. This module does not know those tables. */
    @FunctionalInterface
    public interface Migration {
        void run(String url, String migrationUser, String migrationPassword, String user, String password);
    }

    public void migrate(Migration migration) {
        migration.run(url, migrationUser, migrationPassword, user, password);
    }

    /** Without the passwords. */
    @Override
    public String toString() {
        return "SchemaAccess[" + url + ", " + migrationUser + ", " + user + "]";
    }
}
