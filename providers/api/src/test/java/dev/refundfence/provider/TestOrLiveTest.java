package dev.refundfence.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code provider check} makes refunds, so a live account must never pass for a test account. */
class TestOrLiveTest {

    @ParameterizedTest
    @CsvSource({
        "https://sandbox.example, 7/test, true, true",
        "https://sandbox.example, 7/live, true, false",
        "https://live.example, 7/live, false, true",
        "https://live.example, 7/test, false, false",
        "https://live.example, 8/live, false, false",
        "http://127.0.0.1:9000, 7/test, true, true",
        "http://127.0.0.1:9000, 7/live, false, true"
    })
    void account_must_name_the_merchant_and_the_mode_of_its_address(
            URI address, String account, boolean test, boolean valid) {
        var settings = new ProviderSettings(
                address, account, ProviderContract.NO_GUARANTEES, List.of(), Map.of("merchant-id", "7"));

        assertThat(settings.isTestMode("sandbox.example")).isEqualTo(test);
        assertThat(settings.validateAccount("merchant-id", "sandbox.example").isEmpty())
                .isEqualTo(valid);
    }
}
