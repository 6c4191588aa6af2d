package dev.refundfence.store.database;

/**
 * The address of a database and the credentials for it.
 *
 * @param url JDBC address; its schema holds the tables
 */
public record DatabaseLogin(String url, String user, String password) {

    /** Without the password. */
    @Override
    public String toString() {
        return "DatabaseLogin[" + user + "]";
    }
}
