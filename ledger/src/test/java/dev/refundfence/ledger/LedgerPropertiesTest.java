package dev.refundfence.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.LedgerProperties.CallerSettings;
import dev.refundfence.ledger.LedgerProperties.Hook;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LedgerPropertiesTest {

    @Test
    void settings_are_printed_without_their_secrets() {
        CallerSettings caller =
                new CallerSettings(List.of("hidden-1", "hidden-2"), new Hook("http://hidden@h/hook", "whsec_hidden"));
        LedgerProperties settings = new LedgerProperties(Map.of("shop", caller), Duration.ofMinutes(5), List.of());
        assertThat(settings.toString()).contains("shop", "2 secrets").doesNotContain("hidden");
    }
}
