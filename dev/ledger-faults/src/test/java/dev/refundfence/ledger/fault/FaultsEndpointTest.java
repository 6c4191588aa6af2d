package dev.refundfence.ledger.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.http.LedgerClient;
import dev.refundfence.services.DatabaseServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
@Tag("slow")
class FaultsEndpointTest {

    @Test
    void endpoint_is_disabled_without_fault_profile() {
        try (TestLedger ledger = TestLedger.start(DatabaseServer.shared().freshSchema())) {
            LedgerClient caller = LedgerClient.fresh(ledger);
            assertThat(caller.get("/ledger/_faults").code()).isEqualTo("not_found");
            assertThat(caller.put("/ledger/_faults", "{\"faults\":[]}").status())
                    .isEqualTo(404);
            assertThat(caller.get("/ledger/_faults/movements").status()).isEqualTo(404);
            assertThat(ledger.setting("server.address")).isEqualTo("127.0.0.1");
            assertThat(ledger.setting("management.server.address")).isEqualTo("127.0.0.1");
        }
    }

    @Test
    void unknown_query_parameter_is_rejected() {
        LedgerClient caller = LedgerClient.fresh(DevLedger.RUNNING);
        assertThat(caller.get("/ledger/_faults/movements?key=a&refTx=a").code()).isEqualTo("parameter_invalid");
    }
}
