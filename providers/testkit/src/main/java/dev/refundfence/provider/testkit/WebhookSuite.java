package dev.refundfence.provider.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import dev.refundfence.provider.WebhookMessage.Forged;
import dev.refundfence.provider.testkit.ProviderFixture.RefundCase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The additional tests for an adapter with webhooks. */
public abstract class WebhookSuite extends ProviderSuite {

    private final WebhookFixture fixture;

    protected WebhookSuite(WebhookFixture fixture) {
        super(fixture);
        this.fixture = fixture;
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "HALF_A_CENT_MORE")
    void an_event_says_what_a_look_up_would_say(RefundCase reported) throws IOException {
        String body = fixture.event(reported);
        Authentic event = (Authentic) read(fixture.signed(body, Instant.now()), body);

        assertThat(event.event().about().providerKey())
                .isEqualTo(fixture.order().providerKey().value());
        assertThat(event.event().meaning().apply(fixture.order()))
                .isEqualTo(lookUp(fixture.found(reported)).outcome());
        assertThat(event.event().reply().payload()).doesNotContain(ProviderFixture.PRIVATE);
    }

    @Test
    void a_message_that_is_changed_unsigned_or_of_another_time_is_forged() {
        String body = fixture.event(RefundCase.DONE);

        assertThat(read(fixture.signed(body, Instant.now()), body + " ")).isInstanceOf(Forged.class);
        assertThat(read(Map.of(), body)).isInstanceOf(Forged.class);
        for (int minutes : new int[] {-10, 10}) {
            assertThat(read(fixture.signed(body, Instant.now().plus(Duration.ofMinutes(minutes))), body))
                    .isInstanceOf(Forged.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{}", "no JSON"})
    void an_authentic_message_that_cannot_be_read_is_kept_and_says_nothing(String body) {
        Authentic event = (Authentic) read(fixture.signed(body, Instant.now()), body);

        assertThat(event.event().id()).isNotEmpty();
        assertThat(event.event().meaning().apply(fixture.order())).isInstanceOf(Unknown.class);
    }

    private WebhookMessage read(Map<String, List<String>> headers, String body) {
        return fixture.webhooks().read(headers, body.getBytes(StandardCharsets.UTF_8));
    }
}
