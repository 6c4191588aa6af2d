package dev.refundfence.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.ProviderContract.Alphabet;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.Resend;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProviderKeyTest {

    private static ProviderKey key(String caller, String operationKey, int length) {
        return ProviderKey.derive(new RefundKey(new Caller(caller), new OperationKey(operationKey)), length);
    }

    // Computed by Python: base32(sha256(caller + NUL + operation key)), lower case, without padding.
    @ParameterizedTest
    @CsvSource({
        "shop, refund-1, lccdc4pulpmlxidi4ciiyeb6ln74vs3p7khch5lzbl2jle5gty2a",
        "shop, Refund-1, oun7yzwp2tgufzzolnfvyzuronvqdzqdn2vlc3tlguqnqlsqrnvq",
        "a, b, lgzhdlq3xsy5ghkbskmbp5frn62dt22pgfjawwwr2xhjreqkoe4a"
    })
    void idempotency_keys_match_known_test_vectors(String caller, String operationKey, String expected) {
        assertThat(key(caller, operationKey, ProviderKey.MAX_LENGTH)).hasToString(expected);
    }

    @ParameterizedTest
    @ValueSource(ints = {16, 20, 51, 52})
    void shortened_key_is_prefix_of_full_key(int length) {
        String whole = key("shop", "refund-1", ProviderKey.MAX_LENGTH).value();

        assertThat(key("shop", "refund-1", length).value()).hasSize(length).isEqualTo(whole.substring(0, length));
    }

    @Test
    void idempotency_key_is_not_shortened_if_provider_allows_its_length() {
        assertThat(key("shop", "refund-1", 255)).isEqualTo(key("shop", "refund-1", ProviderKey.MAX_LENGTH));
    }

    @Test
    void rejects_provider_whose_maximum_key_length_is_too_short() {
        assertThatThrownBy(() -> key("shop", "refund-1", 15))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("a provider key needs at least 16 characters, not 15");
    }

    // Computed by Python from the same digest: its first 128 bits, less six for version 8 and the usual variant.
    @Test
    void idempotency_key_is_a_uuid_if_provider_requires_one() {
        RefundKey refund = new RefundKey(new Caller("shop"), new OperationKey("refund-1"));
        KeyPromise promise = new KeyPromise(Alphabet.UUID, 36, Duration.ZERO, Resend.NO_PROMISE);

        assertThat(promise.keyOf(refund)).hasToString("58843171-f45b-88bb-a81a-382423040f96");
        assertThat(UUID.fromString(promise.keyOf(refund).value()).version()).isEqualTo(8);
        assertThat(UUID.fromString(promise.keyOf(refund).value()).variant()).isEqualTo(2);
    }

    @Test
    void rejects_idempotency_key_containing_path_traversal() {
        assertThatIllegalArgumentException().isThrownBy(() -> new ProviderKey("../wallets"));
    }
}
