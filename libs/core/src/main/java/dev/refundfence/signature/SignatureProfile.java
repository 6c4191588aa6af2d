package dev.refundfence.signature;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.Set;

/** The only accepted signature format, a profile of RFC 9421. A signature in any other format is rejected. */
final class SignatureProfile {

    static final String LABEL = "sig1";
    static final String ALGORITHM = "hmac-sha256";

    static final String CREATED = "created";
    static final String NONCE = "nonce";
    static final String KEY_ID = "keyid";
    static final String ALG = "alg";
    static final Set<String> PARAMETERS = Set.of(CREATED, NONCE, KEY_ID, ALG);

    private static final int MIN_NONCE_LENGTH = 16;
    private static final int MAX_NONCE_LENGTH = 64;
    private static final int NONCE_BYTES = 24;
    private static final SecureRandom RANDOM = new SecureRandom();

    private SignatureProfile() {}

    /** Returns a random nonce, which lets the server detect a replayed request. */
    static String newNonce() {
        byte[] bytes = new byte[NONCE_BYTES];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    static boolean hasValidNonceLength(String text) {
        return text.length() >= MIN_NONCE_LENGTH && text.length() <= MAX_NONCE_LENGTH;
    }
}
