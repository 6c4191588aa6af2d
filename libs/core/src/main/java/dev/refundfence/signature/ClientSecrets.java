package dev.refundfence.signature;

import dev.refundfence.core.Scope;
import java.util.ArrayList;
import java.util.List;

/** Reads a client's signing secrets from the settings and collects all faults. */
public final class ClientSecrets {

    private ClientSecrets() {}

    /**
     * Returns the valid secrets of one client.
     *
     * @param clients the settings prefix of the clients
     * @param scope the client's name there
     * @param texts one, or two during a rotation
     * @param errors receives one line per fault, naming the key and the fix but never a secret
     */
    public static List<SigningSecret> read(String clients, String scope, List<String> texts, List<String> errors) {
        String key = clients + "." + scope;
        if (!Scope.isValid(scope)) {
            errors.add(key + ": a caller is named by 1 to 64 characters of a-z 0-9 -");
        }
        if (texts.isEmpty() || texts.size() > SignatureVerifier.MAX_SECRETS) {
            errors.add(key + ".secrets must be one, or two while the caller changes from one to the other");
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
