package dev.refundfence.services;

/** Ends and restarts one server: a child process, a container or a server inside this JVM. Not thread-safe. */
interface ServerControl {
    /** Stops the server for good. Idempotent. */
    void stop();

    /** Ends the server without warning, as a crash does. It can be started again. */
    default void kill() {
        throw new UnsupportedOperationException("this server cannot be killed");
    }

    /** Starts the server at its address, and waits until it answers. */
    default void start() {
        throw new UnsupportedOperationException("this server cannot be restarted");
    }
}
