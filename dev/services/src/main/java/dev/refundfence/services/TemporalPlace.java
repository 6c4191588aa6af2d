package dev.refundfence.services;

import java.nio.file.Path;

/**
 * The folder, ports and storage of a Temporal server that we start.
 *
 * @param folder gets its log, and its database if it is kept
 * @param port on the loopback address; 0 takes a free one
 * @param uiPort of the web UI; 0 takes a free one
 * @param keeping whether workflows are persisted, and whether there is a UI
 */
public record TemporalPlace(Path folder, int port, int uiPort, Keeping keeping) {
    /** A workflow takes two to three times as long with a file as in memory. */
    public enum Keeping {
        /** A file: workflows survive a restart. With the UI. */
        FILE_WITH_UI,
        /** Memory: everything ends with the server. With the UI. */
        MEMORY_WITH_UI,
        /** Memory and no UI, for tests. */
        MEMORY
    }

    boolean withUi() {
        return keeping != Keeping.MEMORY;
    }
}
