package dev.refundfence.app.desk.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskProblem;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.Sha256;
import java.util.Base64;
import javax.crypto.spec.SecretKeySpec;
import org.springframework.security.crypto.encrypt.AesGcmBytesEncryptor;
import org.springframework.security.crypto.encrypt.BytesEncryptor;
import org.springframework.stereotype.Component;

/**
 * Encrypts a searched text for the address of its results. The text may be a customer's e-mail address, and addresses reach the logs of
 * proxies and the browser's history. Only the operator who has searched can open a token, on any instance. Thread-safe.
 */
@Component
final class SearchTokens {

    private final String sessionKey;

    SearchTokens(RefundsProperties properties) {
        this.sessionKey = properties.desk().sessionKey();
    }

    String encrypt(String text, CurrentUser user) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(cipher(user).encrypt(text.getBytes(UTF_8)));
    }

    /** Throws a {@code ProblemException} if the token is altered or another operator's, or the session key has changed. */
    String decrypt(String token, CurrentUser user) {
        try {
            return new String(cipher(user).decrypt(Base64.getUrlDecoder().decode(token)), UTF_8);
        } catch (RuntimeException unreadable) {
            // A token fails in the decoder or in the cipher, which throw different exceptions.
            throw DeskProblem.DESK_ADDRESS.exception("filter.search");
        }
    }

    // Never the key of the sessions themselves, with which a search would encrypt a forged session.
    private BytesEncryptor cipher(CurrentUser user) {
        byte[] key = Sha256.digest(("search\n" + user.name() + "\n" + sessionKey).getBytes(UTF_8));
        return AesGcmBytesEncryptor.withSecretKey(new SecretKeySpec(key, "AES")).build();
    }
}
