package dev.refundfence.ledger.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.http.webhook.Receiver;
import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.http.LedgerClient;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/** The relays of a whole ledger, configured by its settings. */
@Tag("service")
@Tag("slow")
class RunningRelaysTest {

    @TempDir
    Path folder;

    @AfterEach
    void quiet() {
        LoggingSystem.get(getClass().getClassLoader()).setLogLevel(LoggingSystem.ROOT_LOGGER_NAME, LogLevel.WARN);
    }

    @Test
    @Timeout(180)
    void caller_receives_only_own_webhooks_and_secret_is_never_logged() throws Exception {
        try (Receiver receiver = Receiver.open()) {
            receiver.behaviour = Receiver.status(500);
            try (TestLedger ledger = ledger(receiver)) {
                LedgerClient shop = withDebit(new LedgerClient(ledger, "shop"));
                withDebit(new LedgerClient(ledger, "other")).refund("refund-1", "pay-1", 100);
                shop.refund("refund-1", "pay-1", 200);
                receiver.awaitArrivals(1);
                assertThat(receiver.arrivals.getFirst().body()).contains("\"refunded_minor\":200");
                assertThat(new EventRows(ledger, "other").states()).containsExactly("due 0 -");
                // An arrival is counted before it is answered.
                Waits.await().until(() -> log().contains("for shop was not delivered"));
                receiver.behaviour = Receiver.status(204);
                shop.refund("refund-2", "pay-1", 100);
                receiver.awaitArrivals(1);
            }
        }
        assertThat(log())
                .contains("for shop was not delivered (attempt 1): HTTP 500")
                .doesNotContain(Receiver.SECRET, Receiver.SECRET.substring("whsec_".length()), TestLedger.SECRET);
    }

    private TestLedger ledger(Receiver receiver) {
        // While another ledger runs in this JVM, Spring would keep that one's log settings.
        LoggingSystem.get(getClass().getClassLoader()).cleanUp();
        return TestLedger.start(
                DatabaseServer.shared().freshSchema(),
                "--ledger.callers.other.secrets=" + TestLedger.SECRET,
                "--ledger.callers.shop.secrets=" + TestLedger.SECRET,
                "--ledger.callers.shop.webhook.url=" + receiver.address(),
                "--ledger.callers.shop.webhook.secret=" + Receiver.SECRET,
                "--logging.level.root=debug",
                "--logging.threshold.console=off",
                "--logging.file.name=" + folder.resolve("ledger.log"));
    }

    private static LedgerClient withDebit(LedgerClient caller) {
        caller.post("/ledger/v1/wallets", null, "{\"account_id\":\"w\",\"currency\":\"TWD\",\"balance_minor\":1000}");
        caller.debit("pay-1", 500);
        return caller;
    }

    private String log() throws IOException {
        return Files.readString(folder.resolve("ledger.log"));
    }
}
