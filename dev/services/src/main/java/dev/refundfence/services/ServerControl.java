package dev.refundfence.services;

/** Ends and restarts one server: a child process, a container or a server inside this JVM. Not thread-safe. */
interface ServerControl {
    /** Starts the server at its address, and waits until it answers. */
    void start();

    /** Ends the server without warning, as a crash does. It can be started again. */
    void kill();

    /** Ends the server for good. Idempotent. */
    void stop();

    /** A control that can only stop its server; {@link #start} and {@link #kill} throw. */
    static ServerControl stoppedBy(Runnable stop) {
        return new ServerControl() {
            @Override
            public void start() {
                throw new UnsupportedOperationException("this server cannot be restarted");
            }

            @Override
            public void kill() {
                throw new UnsupportedOperationException("this server cannot be killed");
            }

            @Override
            public void stop() {
                stop.run();
            }
        };
    }
}
