package dev.refundfence.signature;

import dev.refundfence.core.Caller;
import java.util.ArrayList;
import java.util.List;

/** Reads a caller's signing secrets from the settings, and collects all validation errors. */
public final class CallerSecrets {

    private CallerSecrets() {}

    /**
     * Returns the valid secrets of one caller.
     *
     * @param settingsPrefix the setting that lists the callers, such as {@code ledger.callers}; used only in error messages
     * @param texts the configured secrets: one, or two during a rotation
     * @param errors receives one line per validation error. Each line includes the setting and the fix, but never a secret
     */
    public static List<SigningSecret> read(
            String settingsPrefix, String caller, List<String> texts, List<String> errors) {
        String key = settingsPrefix + "." + caller;
        if (!Caller.isValid(caller)) {
            errors.add(key + ": the caller name must be 1 to 64 characters of a-z 0-9 -");
        }
        if (texts.isEmpty() || texts.size() > SignatureVerifier.MAX_SECRETS) {
            errors.add(key + ".secrets must contain one secret, or two during a rotation");
        }
        List<SigningSecret> secrets = new ArrayList<>();
        for (String text : texts) {
            try {
                secrets.add(SigningSecret.of(text));
            } catch (IllegalArgumentException invalid) {
                errors.add(key + ".secrets: " + invalid.getMessage());
            }
        }
        return secrets;
    }
}
