package dev.refundfence.ledger;

import java.net.URI;

/** A ledger that is reachable over HTTP, in this JVM or in another process. */
public interface Addressed {

    URI at(String path);
}
