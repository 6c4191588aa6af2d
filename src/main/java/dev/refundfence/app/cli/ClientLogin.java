package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.Connection;
import dev.refundfence.app.cli.call.SignedRequests;
import dev.refundfence.signature.Signable;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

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

    Connection connection() {
        return new Connection(url, new SignedRequests(signer()));
    }

    /** Signs a call whose body is not in memory. {@code sha256}: of that body; null for none. */
    void sign(Call call, byte @Nullable [] sha256, HttpHeaders headers) {
        signer().sign(Signable.ofHash(call.method(), URI.create(url + call.path()), sha256, null))
                .forEach(headers::set);
    }

    private Signer signer() {
        return new Signer(scope, SigningSecret.of(secret));
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return scope + " at " + url;
    }
}
