package dev.refundfence.services;

/** The delay between two polls of another process. */
final class Pause {
    private static final int MILLISECONDS = 50;

    private Pause() {}

    /** @throws ServiceMissingException if the thread is interrupted */
    static void briefly() {
        try {
            Thread.sleep(MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServiceMissingException("interrupted while a service was starting", e);
        }
    }
}
