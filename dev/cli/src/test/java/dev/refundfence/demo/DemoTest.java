package dev.refundfence.demo;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class DemoTest {

    @Test
    void demonstration_never_joins_a_real_application() {
        assertThatThrownBy(() -> Demo.refuseOthers(Map.of("REFUNDS_DB_USER", "refunds_app")))
                .hasMessageContaining("Unset it");
        assertThatCode(() -> Demo.refuseOthers(Map.of("REFUNDS_DB_URL", "jdbc:mysql://127.0.0.1/")))
                .doesNotThrowAnyException();
    }
}
