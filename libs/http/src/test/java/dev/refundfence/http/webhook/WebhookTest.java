package dev.refundfence.http.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.refundfence.signature.WebhookSecret;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"", "hook", "ftp://a/hook", "http:///hook", "http://user:pw@a/hook", "http://a/h#b", "http://a b"
            })
    void invalid_url_is_rejected_without_being_printed(String url) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Webhook.parseAddress(url))
                .withMessage("must be an http or https URL without credentials or a fragment");
    }

    @Test
    void url_and_secret_are_never_printed() {
        assertThat(Webhook.of(Webhook.parseAddress("http://a/token"), WebhookSecret.decode("whsec_" + base64(32))))
                .hasToString("Webhook[hidden]");
    }

    private static String base64(int bytes) {
        return Base64.getEncoder().encodeToString(new byte[bytes]);
    }
}
