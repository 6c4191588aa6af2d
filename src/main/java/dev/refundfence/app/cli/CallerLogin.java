package dev.refundfence.app.cli;

import dev.refundfence.signature.Signable;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import java.nio.file.Path;
import java.util.Map;

/**
 * The credentials of a caller, a service that requests refunds, and the application's address. They come from environment variables or from
 * the local services that {@code ./refunds up} started, never from arguments, which other processes can read.
 */
record CallerLogin(String url, String caller, String secret) {

    /** Prefers the environment to the local services. If neither has a login, an {@link IllegalArgumentException} says what to set. */
    static CallerLogin find(Map<String, String> environment, Path stackFolder) {
        String url = LocalStack.applicationUrl(environment, stackFolder);
        String caller = environment.get("REFUNDS_CALLER");
        String secret = environment.get("REFUNDS_SECRET");
        if (caller != null && secret != null) {
            return new CallerLogin(url, caller, secret);
        }
        return LocalStack.findRunning(stackFolder)
                .flatMap(LocalStack::callerLogin)
                .filter(login -> secret == null && (caller == null || caller.equals(login.name())))
                .map(login -> new CallerLogin(url, login.name(), login.secret()))
                .orElseThrow(() -> new IllegalArgumentException("no caller credentials found. Set "
                        + (caller == null ? "REFUNDS_CALLER to the caller's name" : "")
                        + (caller == null && secret == null ? " and " : "")
                        + (secret == null ? "REFUNDS_SECRET to the caller's signing secret" : "")
                        + LocalStack.orStartOne()));
    }

    ApiClient apiClient() {
        var signer = new Signer(caller, SigningSecret.of(secret));
        return new ApiClient(url, "/v1", (headers, method, address, bodySha256) -> {
            signer.sign(Signable.ofBodyHash(method.name(), address, bodySha256, null))
                    .forEach(headers::set);
        });
    }

    @Override
    public String toString() {
        return caller + " at " + url;
    }
}
