package dev.refundfence.provider.ledger;

import dev.refundfence.signature.Signer;
import java.net.URI;
import java.time.Duration;
import java.util.Set;

/**
 * The ledger's address and our credentials. The ledger scopes keys by client, so another address or client is another account: a
 * refund sent to one cannot be looked up at the other.
 *
 * @param baseUrl {@code http} or {@code https} address, without the path {@code /ledger/v1}; a slash at the end is dropped
 * @param account the name of this account, as it is stored with payments
 * @param signer signs with our client id at the ledger
 * @param connectTimeout until the connection is established; above zero
 * @param readTimeout from the request's first byte to the end of the reply; above zero
 */
public record LedgerSettings(
        URI baseUrl, String account, Signer signer, Duration connectTimeout, Duration readTimeout) {

    private static final Set<String> SCHEMES = Set.of("http", "https");

    /** Throws an {@link IllegalArgumentException} that names the invalid setting. */
    public LedgerSettings {
        if (!SCHEMES.contains(String.valueOf(baseUrl.getScheme())) || baseUrl.getHost() == null) {
            throw new IllegalArgumentException("base-url must be an http or https address, not " + baseUrl);
        }
        if (baseUrl.getRawQuery() != null || baseUrl.getRawFragment() != null || baseUrl.getRawUserInfo() != null) {
            throw new IllegalArgumentException("base-url must have no user, query or fragment");
        }
        if (account.isBlank()) {
            throw new IllegalArgumentException("account must not be blank; 'default' is usual");
        }
        baseUrl = URI.create(baseUrl.toString().replaceFirst("/+$", ""));
    }

    /** With the contract's default time-outs. */
    public LedgerSettings(URI baseUrl, String account, Signer signer) {
        this(baseUrl, account, signer, LedgerContract.CONNECT_TIMEOUT, LedgerContract.READ_TIMEOUT);
    }

    URI at(String path) {
        return URI.create(baseUrl + "/ledger/v1/" + path);
    }
}
