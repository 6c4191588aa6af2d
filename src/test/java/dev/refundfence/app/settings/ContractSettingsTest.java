package dev.refundfence.app.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.refundfence.provider.AccountTerms;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderType;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** What an operator declares about an account at a provider without keys. */
class ContractSettingsTest {
    private static final AccountTerms.DailyWindow EVENING =
            new AccountTerms.DailyWindow(LocalTime.of(20, 5), LocalTime.of(20, 35), ZoneId.of("Asia/Taipei"));
    private static final ProviderContract WITH_BATCH = ServiceLoader.load(ProviderType.class).stream()
            .map(ServiceLoader.Provider::get)
            .filter(type -> type.name().equals("ecpay"))
            .findFirst()
            .orElseThrow()
            .contract();

    private static AccountTerms with(String key, String value) {
        return new Binder(new MapConfigurationPropertySource(Map.of("contract." + key, value)))
                .bind("contract", ContractSettings.class)
                .get()
                .applyTo(WITH_BATCH)
                .account();
    }

    @Test
    void only_refunder_leaves_the_batch_as_it_is() {
        assertThat(with("only-refunder", "true")).isEqualTo(new AccountTerms(true, EVENING));
        assertThat(with("only-refunder-since", "2027-01-15T09:00:00Z").onlyRefunderSince())
                .isEqualTo("2027-01-15T09:00:00Z");
    }

    @Test
    void batch_is_moved_or_taken_away() {
        assertThat(with("no-sends", "01:00-01:30 UTC"))
                .isEqualTo(new AccountTerms(
                        false,
                        new AccountTerms.DailyWindow(LocalTime.of(1, 0), LocalTime.of(1, 30), ZoneId.of("UTC"))));
        assertThat(with("no-sends", "none").dailyBatch()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"20:05-20:35", "25:00-26:00 UTC", "20:05-20:35 Taipei", "never"})
    void malformed_batch_is_refused_with_an_example(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> with("no-sends", text))
                .withMessageContaining("contract.no-sends must be like");
    }
}
