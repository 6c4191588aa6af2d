package dev.refundfence.ledger.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.ledger.TestLedger;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
@Tag("slow")
class CutResponsesTest {

    private final TestLedger ledger = DevLedger.RUNNING;

    private FaultClient client;

    @BeforeEach
    void no_faults() {
        client = FaultClient.by(ledger);
    }

    @Test
    void retry_after_dropped_response_returns_original_result() {
        client.plan("{'do':'cut_response','for_key':'refund-1','times':1}");
        assertThatThrownBy(() -> client.refund("refund-1")).isInstanceOf(UncheckedIOException.class);
        assertThat(client.refund("refund-1").body().path("replayed").asBoolean())
                .isTrue();
        assertThat(client.balance()).isEqualTo(600);
    }

    @Test
    void fault_drops_response_to_every_third_new_request() {
        client.plan("{'do':'cut_response','every':3}");
        List<Integer> cut = new ArrayList<>();
        for (int i = 1; i <= 5; i++) {
            if (isCut("refund-" + i)) {
                cut.add(i);
            }
            assertThat(isCut("refund-" + i)).isFalse();
        }
        assertThat(cut).containsExactly(3);
        assertThat(client.injected()).isEqualTo(1);
    }

    @Test
    void empty_fault_plan_turns_off_fault_injection() {
        client.plan("{'do':'cut_response','every':1}");
        assertThat(isCut("refund-1")).isTrue();
        client.plan("");
        assertThat(isCut("refund-2")).isFalse();
    }

    @Test
    void responses_to_rejected_requests_are_not_dropped() {
        client.plan("{'do':'cut_response','every':1}");
        assertThat(client.caller().refund("refund-1", "pay-1", 0).code()).isEqualTo("amount_invalid");
        assertThat(client.injected()).isZero();
    }

    private boolean isCut(String key) {
        try {
            assertThat(client.refund(key).status()).isEqualTo(200);
            return false;
        } catch (UncheckedIOException cut) {
            return true;
        }
    }
}
