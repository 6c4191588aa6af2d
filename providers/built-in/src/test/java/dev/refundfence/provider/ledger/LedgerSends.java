package dev.refundfence.provider.ledger;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.SendRequest;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One send and the entry that the ledger makes of it. */
final class LedgerSends {

    static final RefundKey KEY = new RefundKey(new Caller("shop"), new OperationKey("refund-1"));
    static final ProviderKey PROVIDER_KEY = ProviderKey.derive(KEY, ProviderKey.MAX_LENGTH);
    static final String REQUEST =
            "{\"ref_tx\":\"debit-1\",\"account_id\":\"wallet-1\",\"amount_minor\":1500,\"currency\":\"TWD\"}";

    private LedgerSends() {}

    static ProviderGateway gateway(URI address, ProviderContract contract) {
        return new LedgerProvider()
                .open(new ProviderSettings(address, "default", contract, List.of(), Map.of("secret", "s".repeat(32))));
    }

    static SendRequest sendRequest(@Nullable String sentRequest) {
        return new SendRequest(
                KEY, "ledger", PROVIDER_KEY, "wallet-1/debit-1", new Money(1500, "TWD"), null, sentRequest, null);
    }

    /** The ledger's response; {@code moved} is {@code refunded_minor}. */
    static String entry(String status, long moved) {
        return """
                {"op":"REFUND","status":"%s","tx_id":"%s","ref_tx":"debit-1","account_id":"wallet-1","amount_minor":1500,\
                "currency":"TWD","balance_minor":98765,"refunded_minor":%d,"replayed":false}""".formatted(status, PROVIDER_KEY, moved);
    }

    static String problem(int status, String code) {
        return """
                {"type":"about:blank","title":"T","status":%d,"detail":"D","code":"%s"}""".formatted(status, code);
    }
}
