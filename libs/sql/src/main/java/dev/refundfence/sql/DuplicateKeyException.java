package dev.refundfence.sql;

/** MySQL's error 1062: a row with this key already exists. The transaction was rolled back. */
public final class DuplicateKeyException extends DatabaseFailedException {

    private static final long serialVersionUID = 1L;

    DuplicateKeyException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Whether this unique key was violated. MySQL and MariaDB both name it in the message; MySQL prefixes the table's name. */
    public boolean violatesKey(String keyName) {
        String message = getMessage();
        return message != null && message.contains(keyName + "'");
    }
}
