package dev.refundfence.activity;

import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RequestSigner;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Authenticates the caller of a request that comes through Temporal, where any user of the namespace could name any caller. Thread-safe. */
public final class RequestVerifier {

    private final Map<String, List<RequestSigner>> signers;
    private final boolean trustsNamespace;

    /**
     * @param signers for each configured caller, one for each of its secrets
     * @param trustsNamespace whether a request needs no signature. A wrong one is rejected even then
     */
    public RequestVerifier(Map<String, List<RequestSigner>> signers, boolean trustsNamespace) {
        this.signers = Map.copyOf(signers);
        this.trustsNamespace = trustsNamespace;
    }

    /** Returns null if the request is authentic. Its caller and key must be valid, and it must have passed {@link #decrypt}. */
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
                "signature: it does not match this request under any of refunds.callers." + request.caller()
                        + ".secrets. Check the caller and the secret, and sign exactly the fields that you send, without nulls");
    }

    private @Nullable Rejected verifyUnsigned(RefundRequest request) {
        if (!trustsNamespace) {
            return new Rejected(
                    RejectionCode.SIGNATURE_MISSING,
                    "signature: this installation requires one. Sign the request as docs/reference/workflow.md shows");
        }
        return signers.containsKey(request.caller())
                ? null
                : new Rejected(
                        RejectionCode.BODY_INVALID,
                        "caller: " + request.caller()
                                + " is not configured. Use one of the names under refunds.callers");
    }

    /** The request with reason, metadata and provider fields in plain text. Unchanged if none of the caller's secrets decrypts them. */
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
