package dev.refundfence.services;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A running Temporal server, started by us or external, that has the refund search attributes. Thread-safe. */
public final class TemporalServer implements AutoCloseable {
    /** Name and type of each search attribute; the same as in the workflow contract, which a test compares. */
    public static final Map<String, String> SEARCH_ATTRIBUTES = Collections.unmodifiableMap(new TreeMap<>(Map.of(
            "RefundState", "Keyword",
            "RefundNextAction", "Keyword",
            "RefundProvider", "Keyword",
            "RefundScope", "Keyword",
            "RefundPaymentId", "Keyword",
            "RefundReviewReason", "Keyword",
            "RefundAttempt", "Int",
            "RefundAmountMinor", "Int")));

    /** The id of the schedule that records which database uses a namespace. */
    public static final String OWNER_SCHEDULE = "refund-fence-database";

    private final String address;
    private final String namespace;
    private final @Nullable String uiUrl;
    private volatile boolean embedded;
    private final Runnable stop;
    private final Runnable close = this::close;

    /** {@code stop} ends the server if it is ours and is harmless when called twice; {@code uiUrl} is null without a UI. */
    TemporalServer(String address, String namespace, @Nullable String uiUrl, Runnable stop) {
        this.address = address;
        this.namespace = namespace;
        this.uiUrl = uiUrl;
        this.stop = stop;
        AtExit.add(close);
    }

    /** The one server that all tests of this JVM share: in memory, without UI; stopped when the JVM ends. */
    public static TemporalServer shared() {
        return Shared.FOUND;
    }

    /**
     * Uses the first that is available: the address in {@code TEMPORAL_ADDRESS}, a {@code temporal} on the PATH, conda-forge's, the
     * test server inside this JVM. The choice and each failure are reported to {@code progress}.
     *
     * @throws ServiceMissingException if the address is given and unreachable
     */
    public static TemporalServer find(Progress progress, TemporalPlace place) {
        return TemporalSearch.find(progress, place);
    }

    /** The test server inside this JVM, whatever else is there: in memory, no UI, no list, no reset. {@code port} 0 takes a free one. */
    public static TemporalServer inJvm(int port) {
        return InJvmTemporal.start(port);
    }

    static TemporalServer embedded(String address, Runnable stop) {
        TemporalServer server = new TemporalServer(address, "default", null, stop);
        server.embedded = true;
        return server;
    }

    /** Whether it is the test server, which cannot list, reset or delete workflows, add namespaces or limit a rate. */
    public boolean isEmbedded() {
        return embedded;
    }

    /** Host and port, as {@code TEMPORAL_ADDRESS} wants them. */
    public String address() {
        return address;
    }

    public String namespace() {
        return namespace;
    }

    /** The address of the web UI, empty where there is none or we do not know it. */
    public Optional<String> uiUrl() {
        return Optional.ofNullable(uiUrl);
    }

    /** Stops the server if we started it. Idempotent. */
    @Override
    public void close() {
        AtExit.remove(close);
        stop.run();
    }

    private static final class Shared {
        static final TemporalServer FOUND = find(
                Progress.to(System.out),
                new TemporalPlace(Folders.temporary("refunds-temporal"), 0, 0, TemporalPlace.Keeping.MEMORY));
    }
}
