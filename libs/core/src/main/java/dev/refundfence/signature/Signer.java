package dev.refundfence.signature;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.greenbytes.http.sfv.ByteSequenceItem;
import org.greenbytes.http.sfv.Dictionary;
import org.greenbytes.http.sfv.InnerList;
import org.greenbytes.http.sfv.Item;
import org.greenbytes.http.sfv.Parameters;
import org.greenbytes.http.sfv.StringItem;

/** Signs the requests of one caller. Each retry must be signed again. Immutable and thread-safe. */
public final class Signer {

    private final String keyId;
    private final SigningSecret secret;

    /** Creates a signer. {@code keyId} is the caller's name, which the server uses to find the secret. */
    public Signer(String keyId, SigningSecret secret) {
        this.keyId = keyId;
        this.secret = secret;
    }

    /**
     * Returns the headers for a request that is sent now: {@code Signature-Input}, {@code Signature}, and {@code Content-Digest} if there
     * is a body.
     */
    public Map<String, String> sign(Signable request) {
        return sign(request, Instant.now(), SignatureProfile.newNonce());
    }

    /**
     * Like {@link #sign(Signable)}, with a given time and nonce.
     *
     * @param created the signature's time; fractions of a second are dropped
     * @param nonce 16 to 64 characters, unique to this request
     */
    Map<String, String> sign(Signable request, Instant created, String nonce) {
        InnerList covered = componentNames(request).withParams(parameters(created, nonce));
        byte[] signature = secret.sign(request.signatureBase(covered.serialize()));
        Map<String, String> headers = new LinkedHashMap<>();
        if (request.contentDigest() != null) {
            headers.put("Content-Digest", request.contentDigest());
        }
        headers.put(
                "Signature-Input",
                Dictionary.of(Map.of(SignatureProfile.LABEL, covered)).serialize());
        headers.put(
                "Signature",
                Dictionary.of(Map.of(SignatureProfile.LABEL, ByteSequenceItem.valueOf(signature)))
                        .serialize());
        return headers;
    }

    private static InnerList componentNames(Signable request) {
        List<Item<?>> names = request.components().keySet().stream()
                .<Item<?>>map(StringItem::of)
                .toList();
        return InnerList.of(names);
    }

    private Parameters parameters(Instant created, String nonce) {
        Map<String, Object> parameters = new LinkedHashMap<>();
        parameters.put(SignatureProfile.CREATED, created.getEpochSecond());
        parameters.put(SignatureProfile.NONCE, nonce);
        parameters.put(SignatureProfile.KEY_ID, keyId);
        parameters.put(SignatureProfile.ALG, SignatureProfile.ALGORITHM);
        return Parameters.of(parameters);
    }
}
