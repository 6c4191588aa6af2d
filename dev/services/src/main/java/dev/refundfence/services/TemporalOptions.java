package dev.refundfence.services;

import java.nio.file.Path;

/**
 * The folder, ports and storage of a Temporal server that we start. A port of 0 takes a free one.
 *
 * @param folder where the server writes its log, and its database file if it has one
 */
public record TemporalOptions(Path folder, int port, int uiPort, Storage storage) {
    /** Where the server stores its workflows. With a file, a workflow takes two to three times as long as in memory. */
    public enum Storage {
        /** Workflows are stored in a file and survive a restart. The web UI is on. */
        FILE_WITH_UI,
        /** Workflows are in memory and end with the server. The web UI is on. */
        MEMORY_WITH_UI,
        /** Workflows are in memory, and the web UI is off. Tests use this. */
        MEMORY
    }

    boolean withUi() {
        return storage != Storage.MEMORY;
    }
}
