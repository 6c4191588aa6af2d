package dev.refundfence.app.desk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.settings.RefundsProperties.Operator;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a cookie may cost before its login is proven. */
class SessionsTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "ann:x", "ann", "00:00", "00:00:ann", "::"})
    void a_made_up_cookie_is_refused_without_the_database(String cookie) {
        Operator ann = new Operator("ann", "{noop}" + "s".repeat(32), List.of("viewer"), "");

        assertThat(new Sessions(null, List.of(ann), Duration.ofHours(1), null, "the secret of the client", null)
                        .check(cookie, true))
                .isNull();
    }
}
