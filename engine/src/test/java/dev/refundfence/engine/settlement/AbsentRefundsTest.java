package dev.refundfence.engine.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.settlement.SettlementFile.Content;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.refund.Fence;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("service")
class AbsentRefundsTest {
    private static final Content ACCOUNT =
            new Content(StoreFixture.LEDGER, StoreFixture.ACCOUNT, "", "plain", "", 0, null, null, null, null);

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @ParameterizedTest
    @CsvSource({"re_, NULL, 1", ParsedRefund.LOCAL_ID_PREFIX + ", NULL, 0", "re_, \"acct_club\", 0"})
    void refund_is_reported_missing_only_if_the_settlement_file_should_list_it(
            String prefix, String seller, int missing) {
        Fence fence = store.newStartedSend();
        store.rows.execute("UPDATE payments SET seller = " + seller);
        String id = prefix + store.rows.job(fence.jobId()).getProviderKey();
        store.callAndWrite(fence, NextAction.SEND, new Succeeded(id));

        var absent = store.transactions.read(sql -> new AbsentRefunds(store.transactions, ACCOUNT).absencesOf(sql, id));

        assertThat(store.rows.job(fence.jobId()).getProviderRefundId()).isEqualTo(id);
        assertThat(absent).hasSize(missing);
    }
}
