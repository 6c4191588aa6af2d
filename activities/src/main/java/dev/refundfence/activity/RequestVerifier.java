package dev.refundfence.activity;

import dev.refundfence.core.Caller;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.workflow.contract.RawRequest;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RequestSigner;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates requests that arrive through Temporal. Without a signature, any user of the Temporal namespace could claim to be any
 * caller. Thread-safe.
 */
public final class RequestVerifier {

    private final Map<String, List<RequestSigner>> signers;
    private final boolean trustsNamespace;

    /**
     * @param signers the signers of each configured caller, one per secret
     * @param trustsNamespace whether unsigned requests are accepted. An invalid signature is always rejected
     */
    public RequestVerifier(Map<String, List<RequestSigner>> signers, boolean trustsNamespace) {
        this.signers = Map.copyOf(signers);
        this.trustsNamespace = trustsNamespace;
    }

    /**
     * Returns null if the request is authentic, and the rejection otherwise. Call {@link #decrypt} and validate the caller and key first.
     */
    @Nullable
    Rejected verify(RefundRequest request) {
        if (request.signature() == null && request.encryptedText() == null) {
            return verifyUnsigned(request);
        }
        if (request.encryptedText() == null
                && signersOf(request).stream().anyMatch(signer -> signer.hasSigned(request))) {
            return null;
        }
        return new Rejected(
                RejectionCode.SIGNATURE_INVALID,
                "signature: does not match the request for any secret in refunds.callers." + request.caller()
                        + ".secrets. Check the caller and the secret, and sign exactly the fields that you send, without nulls");
    }

    /** Whether a malformed request comes from this caller. Call {@link #decrypt} first. */
    boolean isAuthentic(Caller caller, RefundRequest request) {
        return isAuthentic(caller, request.signature(), signer -> signer.hasSigned(request));
    }

    /** Whether undecodable input comes from this caller. */
    boolean isAuthentic(Caller caller, RawRequest request) {
        return isAuthentic(caller, request.text("signature"), signer -> signer.hasSigned(request));
    }

    private boolean isAuthentic(Caller caller, @Nullable String signature, Predicate<RequestSigner> hasSigned) {
        List<RequestSigner> own = signers.get(caller.value());
        return own != null
                && (signature == null ? trustsNamespace : own.stream().anyMatch(hasSigned));
    }

    private @Nullable Rejected verifyUnsigned(RefundRequest request) {
        if (!trustsNamespace) {
            return new Rejected(
                    RejectionCode.SIGNATURE_MISSING,
                    "signature: required by this installation. Sign the request as described in docs/reference/workflow.md");
        }
        return signers.containsKey(request.caller())
                ? null
                : new Rejected(
                        RejectionCode.BODY_INVALID,
                        "caller: " + request.caller()
                                + " is not configured. Use one of the names under refunds.callers");
    }

    /**
     * Decrypts the reason, metadata and provider fields. Returns the request unchanged if none of the caller's secrets can decrypt them.
     */
    RefundRequest decrypt(RefundRequest request) {
        if (request.encryptedText() == null) {
            return request;
        }
        return signersOf(request).stream()
                .flatMap(signer -> signer.decrypt(request).stream())
                .findFirst()
                .orElse(request);
    }

    private List<RequestSigner> signersOf(RefundRequest request) {
        return signers.getOrDefault(Objects.toString(request.caller(), ""), List.of());
    }
}
