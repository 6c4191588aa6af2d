package dev.refundfence.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import java.util.ServiceLoader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Version 0.2.0 produced these keys. Never change them: a request that is repeated on a new or restored database must reach its provider
 * under the same key, or it is paid again.
 */
class ProviderKeyVectorsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stripe | bzumwppenoknqediqt3yq7za5kx74ueo5lsh7wxhvcme5ut7hrcq | 5rbetw3xpvkxjab4rcsen62uzfr5tvxdunexacqjh6ag5bn62p6a
            adyen  | bzumwppenoknqediqt3yq7za5kx74ueo5lsh7wxhvcme5ut7hrcq | 5rbetw3xpvkxjab4rcsen62uzfr5tvxdunexacqjh6ag5bn62p6a
            ledger | bzumwppenoknqediqt3yq7za5kx74ueo5lsh7wxhvcme5ut7hrcq | 5rbetw3xpvkxjab4rcsen62uzfr5tvxdunexacqjh6ag5bn62p6a
            paypal | 0e68cb3d-e46b-84d8-841a-213de21fc83a | 69e0c04d-97bd-8117-ad57-92b75c15c0a6
            mollie | 0e68cb3d-e46b-84d8-841a-213de21fc83a | 69e0c04d-97bd-8117-ad57-92b75c15c0a6
            """)
    void idempotency_keys_for_each_provider_match_known_values(
            String provider, String firstKey, String keyAfterDecline) {
        ProviderType type = ServiceLoader.load(ProviderType.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(installed -> installed.name().equals(provider))
                .findFirst()
                .orElseThrow();

        ProviderKey key = type.contract().key().keyOf(new RefundKey(new Caller("shop"), new OperationKey("RMA-5")));

        assertThat(key.value()).isEqualTo(firstKey);
        assertThat(key.next().value()).isEqualTo(keyAfterDecline);
    }
}
