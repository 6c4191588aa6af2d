package dev.refundfence.signature;

import dev.refundfence.core.Sha256;
import dev.refundfence.signature.VerificationResult.Reason;
import dev.refundfence.signature.VerificationResult.Rejected;
import dev.refundfence.signature.VerificationResult.Verified;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.greenbytes.http.sfv.ByteSequenceItem;
import org.greenbytes.http.sfv.InnerList;
import org.greenbytes.http.sfv.IntegerItem;
import org.greenbytes.http.sfv.Item;
import org.greenbytes.http.sfv.ListElement;
import org.greenbytes.http.sfv.Parameterizable;
import org.greenbytes.http.sfv.Parameters;
import org.greenbytes.http.sfv.ParseException;
import org.greenbytes.http.sfv.Parser;
import org.greenbytes.http.sfv.StringItem;
import org.jspecify.annotations.Nullable;

/** Verifies the signatures of known callers' HTTP requests. Immutable and thread-safe. */
public final class SignatureVerifier {

    /** A caller can have two secrets during a rotation: the old one and the new one. */
    public static final int MAX_SECRETS = 2;

    // An unknown caller is checked against a dummy secret, so that timing does not reveal which callers exist.
    private static final List<SigningSecret> DUMMY_SECRETS =
            List.of(SigningSecret.of(SignatureProfile.newNonce() + SignatureProfile.newNonce()));

    private final Map<String, List<SigningSecret>> secrets;
    private final Duration maxClockSkew;

    /**
     * Creates a verifier for these callers.
     *
     * @param secrets one or two secrets per caller, keyed by the caller's name
     * @param maxClockSkew how far a signature's {@code created} time may be in the past or in the future
     * @throws IllegalArgumentException if a caller has no secret or more than two
     */
    public SignatureVerifier(Map<String, List<SigningSecret>> secrets, Duration maxClockSkew) {
        this.secrets = secrets.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, e -> requireOneOrTwoSecrets(e.getKey(), e.getValue())));
        this.maxClockSkew = maxClockSkew;
    }

    private static List<SigningSecret> requireOneOrTwoSecrets(String caller, List<SigningSecret> given) {
        if (given.isEmpty() || given.size() > MAX_SECRETS) {
            throw new IllegalArgumentException("the caller " + caller
                    + " must have one secret, or two during a rotation, but has " + given.size());
        }
        return List.copyOf(given);
    }

    /** The headers {@code Signature-Input} and {@code Signature} as received; each is null if missing. */
    public record Headers(@Nullable String input, @Nullable String signature) {}

    /**
     * Checks, in this order, that the headers are present, the signature is valid, and it has not expired.
     *
     * @param body the raw body; empty if there is none. Pass null if the body has not been read yet. The code that reads it must then call
     *     {@link Signable#matchesBodyDigest} before using it, because the signature covers only the body's digest
     */
    public VerificationResult verify(Signable request, Headers headers, byte @Nullable [] body, Instant now) {
        if (headers.input() == null || headers.signature() == null) {
            return new Rejected(
                    Reason.SIGNATURE_MISSING, "the Signature-Input or Signature header is missing; sign the request");
        }
        ParsedSignature parsed;
        try {
            parsed = ParsedSignature.read(request, headers.input(), headers.signature());
            require(
                    body == null || request.matchesBodyDigest(Sha256.digest(body)),
                    "Content-Digest must be sha-256=:<base64>: of the raw body, without other digests");
            require(
                    matchesCallersSecret(request, parsed),
                    "the signature does not match the request; check keyid and the secret (use its UTF-8 bytes as the key),"
                            + " and that the method, path and query did not change after signing");
        } catch (BrokenRuleException broken) {
            return new Rejected(Reason.SIGNATURE_INVALID, broken.getMessage() + " (docs/reference/signed-requests.md)");
        }
        Duration age = Duration.between(parsed.created(), now);
        if (age.abs().compareTo(maxClockSkew) > 0) {
            return new Rejected(
                    Reason.SIGNATURE_EXPIRED,
                    "the signature's created time is " + age.abs().toSeconds() + " seconds "
                            + (age.isNegative() ? "ahead of" : "behind")
                            + " the server's time, which is " + now.getEpochSecond()
                            + " (Unix time). At most "
                            + maxClockSkew.toSeconds()
                            + " seconds are allowed; check your clock, and create a new signature for each request");
        }
        return new Verified(parsed.keyId(), parsed.nonce());
    }

    private boolean matchesCallersSecret(Signable request, ParsedSignature parsed) {
        String base = request.signatureBase(parsed.parameters());
        byte[] given = new byte[parsed.signature().remaining()];
        parsed.signature().duplicate().get(given);
        boolean known = secrets.containsKey(parsed.keyId());
        boolean matches = false;
        for (SigningSecret secret : secrets.getOrDefault(parsed.keyId(), DUMMY_SECRETS)) {
            matches |= MessageDigest.isEqual(secret.sign(base), given);
        }
        return known && matches;
    }

    /**
     * A signature that is in the accepted format ({@link SignatureProfile}) but is not yet verified.
     *
     * @param parameters the value of {@code @signature-params} (RFC 9421): the signed components' names, then created, nonce, keyid and alg
     */
    private record ParsedSignature(
            Instant created, String nonce, String keyId, String parameters, ByteBuffer signature) {

        /** Parses both headers, which must be in the accepted format and list exactly this request's components. */
        static ParsedSignature read(Signable request, String input, String signature) throws BrokenRuleException {
            if (!(onlyMember("Signature-Input", input) instanceof InnerList covered)
                    || !coversExactlyRequestComponents(covered, request)) {
                throw new BrokenRuleException(request.components().keySet().stream()
                        .collect(Collectors.joining(
                                "\" \"",
                                "Signature-Input must cover exactly these components, in this order: (\"",
                                "\")")));
            }
            if (!(onlyMember("Signature", signature) instanceof ByteSequenceItem bytes) || !hasNoParameters(bytes)) {
                throw new BrokenRuleException("Signature must be " + SignatureProfile.LABEL + "=:<base64>:");
            }
            Parameters parameters = covered.params();
            require(
                    parameters.keySet().equals(SignatureProfile.PARAMETERS),
                    "Signature-Input must have the parameters created, nonce, keyid and alg; others, such as expires, are not allowed");
            require(
                    stringParameter(parameters, SignatureProfile.ALG).equals(SignatureProfile.ALGORITHM),
                    "alg must be \"" + SignatureProfile.ALGORITHM + "\"");
            require(
                    SignatureProfile.hasValidNonceLength(stringParameter(parameters, SignatureProfile.NONCE)),
                    "nonce must have 16 to 64 characters");
            if (!(parameters.get(SignatureProfile.CREATED) instanceof IntegerItem created)) {
                throw new BrokenRuleException("created must be a Unix timestamp in whole seconds");
            }
            return new ParsedSignature(
                    Instant.ofEpochSecond(created.longValue()),
                    stringParameter(parameters, SignatureProfile.NONCE),
                    stringParameter(parameters, SignatureProfile.KEY_ID),
                    covered.serialize(),
                    bytes.get());
        }

        private static String stringParameter(Parameters parameters, String name) throws BrokenRuleException {
            if (parameters.get(name) instanceof StringItem text) {
                return text.get();
            }
            throw new BrokenRuleException(name + " must be a string in double quotes");
        }

        /** Parses the header as a dictionary, and returns its only member, which must have the label sig1. */
        private static @Nullable ListElement<?> onlyMember(String name, String header) throws BrokenRuleException {
            try {
                var members = Parser.parseDictionary(header).get();
                require(
                        members.keySet().equals(Set.of(SignatureProfile.LABEL)),
                        name + " must have only the label " + SignatureProfile.LABEL);
                return members.get(SignatureProfile.LABEL);
            } catch (ParseException broken) {
                throw new BrokenRuleException(name + " must be a structured field dictionary (RFC 9651)");
            }
        }

        // The signature must cover exactly the request's components, in order. A signature that omitted the idempotency
        // key or the body's digest would also be valid for a different request.
        private static boolean coversExactlyRequestComponents(InnerList covered, Signable request) {
            return covered.get().stream().allMatch(item -> item instanceof StringItem && hasNoParameters(item))
                    && covered.get().stream()
                            .<Object>map(Item::get)
                            .toList()
                            .equals(List.copyOf(request.components().keySet()));
        }

        private static boolean hasNoParameters(Parameterizable<?> item) {
            return item.params().isEmpty();
        }
    }

    private static void require(boolean condition, String rule) throws BrokenRuleException {
        if (!condition) {
            throw new BrokenRuleException(rule);
        }
    }

    /** The request breaks a rule of the signature format. The message goes to the sender, and never quotes the request. */
    private static final class BrokenRuleException extends Exception {
        private static final long serialVersionUID = 1L;

        BrokenRuleException(String rule) {
            super(rule, null, false, false);
        }
    }
}
