package dev.refundfence.app.recovery;

import dev.refundfence.app.recovery.Installation.TestRefund;
import dev.refundfence.client.RefundClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Callers that keep requesting partial refunds at both providers until they are closed. Each retries a request until it is accepted. */
final class Load implements AutoCloseable {
    private static final Duration BETWEEN_REQUESTS = Duration.ofMillis(500);

    private final Installation installation;
    private final List<CompletableFuture<Void>> callers = new ArrayList<>();
    private volatile boolean isClosed;

    /** Starts one caller for each client and provider. */
    Load(Installation installation, List<RefundClient> clients) {
        this.installation = installation;
        for (RefundClient client : clients) {
            for (String provider : Installation.PROVIDERS) {
                callers.add(
                        CompletableFuture.runAsync(() -> keepRequesting(client, provider), Thread::startVirtualThread));
            }
        }
    }

    private void keepRequesting(RefundClient client, String provider) {
        while (!isClosed) {
            TestRefund refund = installation.newRefund(provider, Installation.PARTIAL);
            installation.register(refund);
            installation.await(
                    "the acceptance of " + refund, () -> Installation.isAccepted(client.request(refund.request())));
            LockSupport.parkNanos(BETWEEN_REQUESTS.toNanos());
        }
    }

    /** Waits until each caller's current request is accepted. */
    @Override
    public void close() {
        isClosed = true;
        callers.forEach(CompletableFuture::join);
    }
}
