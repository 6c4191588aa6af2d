package dev.refundfence.http.webhook;

import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookSigningException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A receiver's address and signing secret. Neither is ever printed, since an address may contain a token. Immutable and thread-safe. */
public final class Webhook {

    private final URI address;
    private final com.standardwebhooks.Webhook signer;

    private Webhook(URI address, com.standardwebhooks.Webhook signer) {
        this.address = address;
        this.signer = signer;
    }

    /** Parses an address. Throws {@link IllegalArgumentException}, without quoting the address, if it is invalid. */
    public static URI parseAddress(String url) {
        try {
            URI address = new URI(url);
            boolean http = "http".equals(address.getScheme()) || "https".equals(address.getScheme());
            if (http && address.getHost() != null && address.getUserInfo() == null && address.getFragment() == null) {
                return address;
            }
        } catch (URISyntaxException unreadable) {
            throw badAddress(unreadable);
        }
        throw badAddress(null);
    }

    /** {@code address} comes from {@link #parseAddress}, and {@code secret} from {@link dev.refundfence.signature.WebhookSecret}. */
    public static Webhook of(URI address, byte[] secret) {
        try {
            return new Webhook(address, new com.standardwebhooks.Webhook(secret));
        } catch (EmptyWebhookSecretException empty) {
            throw new IllegalArgumentException("a webhook secret must not be empty", empty);
        }
    }

    HttpRequest.Builder signedRequest(DueEvent event, Instant at) {
        try {
            String body = event.body();
            return HttpRequest.newBuilder(address)
                    .POST(BodyPublishers.ofString(body))
                    .header("Content-Type", "application/json")
                    .header("webhook-id", event.id())
                    .header("webhook-timestamp", Long.toString(at.getEpochSecond()))
                    .header("webhook-signature", signer.sign(event.id(), at.getEpochSecond(), body));
        } catch (WebhookSigningException missing) {
            throw new IllegalStateException("every Java platform has HmacSHA256", missing);
        }
    }

    private static IllegalArgumentException badAddress(@Nullable Exception why) {
        return new IllegalArgumentException("must be an http or https URL without credentials or a fragment", why);
    }

    @Override
    public String toString() {
        return "Webhook[hidden]";
    }
}
