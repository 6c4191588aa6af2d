package dev.refundfence.app.cli;

import dev.refundfence.signature.Signable;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import java.nio.file.Path;
import java.util.Map;

/**
 * A caller's credentials and the application's address. They come from the environment or the running stack, never
 * from arguments, which other processes can read.
 */
record ClientLogin(String url, String scope, String secret) {

    /** Throws an {@link IllegalArgumentException} that names any missing variable. */
    static ClientLogin find(Map<String, String> environment, Path folder) {
        String url = LocalStack.applicationUrl(environment, folder);
        String scope = environment.get("REFUNDS_CLIENT");
        String secret = environment.get("REFUNDS_SECRET");
        if (scope != null && secret != null) {
            return new ClientLogin(url, scope, secret);
        }
        return LocalStack.running(folder)
                .flatMap(LocalStack::client)
                .filter(client -> secret == null && (scope == null || scope.equals(client.name())))
                .map(client -> new ClientLogin(url, client.name(), client.secret()))
                .orElseThrow(() -> new IllegalArgumentException("which caller asks? Set "
                        + (scope == null ? "REFUNDS_CLIENT to its name" : "")
                        + (scope == null && secret == null ? " and " : "")
                        + (secret == null ? "REFUNDS_SECRET to what it signs with" : "")
                        + ", or start a stack with ./refunds up, which has a caller"));
    }

    ApiClient apiClient() {
        var signer = new Signer(scope, SigningSecret.of(secret));
        return new ApiClient(url, "/v1", (headers, method, address, bodySha256) -> {
            signer.sign(Signable.ofHash(method.name(), address, bodySha256, null))
                    .forEach(headers::set);
        });
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return scope + " at " + url;
    }
}
