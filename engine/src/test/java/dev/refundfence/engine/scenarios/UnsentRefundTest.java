package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.engine.worker.Worker;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.Response;
import dev.refundfence.refund.Fence;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a takeover, a refund whose send never began does not wait for a lookup that gets no answer. */
@Tag("service")
@Tag("slow")
class UnsentRefundTest {

    @AutoClose
    private static final StoreFixture STORE = StoreFixture.shared();

    private final ScriptedGateway provider = new ScriptedGateway();
    private final Worker worker = new Worker(STORE.pool, provider);

    @Test
    void inconclusive_lookup_does_not_block_a_refund_that_was_never_sent() {
        assertThat(nextAfterAnUnansweredLookup(STORE.newClaim(), null)).isEqualTo(NextAction.SEND);
    }

    @Test
    void refund_is_not_sent_if_a_lookup_finds_a_possible_match() {
        Fence stalled = STORE.newClaim();

        assertThat(nextAfterAnUnansweredLookup(stalled, "re-unclear-" + stalled.jobId()))
                .isEqualTo(NextAction.RECONCILE);
    }

    @Test
    void possibly_sent_refund_is_not_resent_after_inconclusive_lookup() {
        assertThat(nextAfterAnUnansweredLookup(STORE.newStartedSend(), null)).isEqualTo(NextAction.RECONCILE);
    }

    private NextAction nextAfterAnUnansweredLookup(Fence stalled, @Nullable String namedRefund) {
        Fence takeover = STORE.takeOver(stalled);
        provider.onNextCall(send -> new ProviderResult(
                new Unknown("unreadable_response"), new Response("http_200", null, "{}", namedRefund, null)));
        return worker.lookUpAndWrite(takeover).refund().nextAction();
    }
}
