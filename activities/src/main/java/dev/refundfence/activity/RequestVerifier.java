package dev.refundfence.activity;

import dev.refundfence.core.Caller;
import dev.refundfence.refund.AcceptAnswer.Refused;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RequestSigner;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the signatures of requests that come through Temporal, where any user of the namespace could name any
 * caller. Thread-safe.
 */
public final class RequestVerifier {

    private static final Logger LOG = LoggerFactory.getLogger(RequestVerifier.class);

    private final Map<String, List<RequestSigner>> signers;
    private final boolean allowUnsigned;

    /** {@code signers}: by the caller's name, one for each of its secrets. A wrong signature is refused even with {@code allowUnsigned}. */
    public RequestVerifier(Map<String, List<RequestSigner>> signers, boolean allowUnsigned) {
        this.signers = Map.copyOf(signers);
        this.allowUnsigned = allowUnsigned;
        if (allowUnsigned) {
            LOG.warn(
                    "refunds.allow-unsigned-requests is set: any user of the Temporal namespace can refund in any caller's name");
        }
    }

    /** Null if the signature is accepted; else the refusal. {@code expected} computes the request's signature with a given signer. */
    @Nullable
    Refused verify(Caller caller, @Nullable String signature, Function<RequestSigner, String> expected) {
        String fix =
                "; sign with one of refunds.callers." + caller + ".secrets, as docs/how-to/start-a-workflow.md shows";
        if (signature == null) {
            return allowUnsigned ? null : new Refused(RefusalCode.SIGNATURE_MISSING, "signature: there is none" + fix);
        }
        return matchingSigner(caller, signature, expected) != null
                ? null
                : new Refused(
                        RefusalCode.SIGNATURE_INVALID,
                        "signature: it does not match this request, as happens with a wrong secret or caller, a misspelt or missing field such as bulk, a signed null, or a number in quotes"
                                + fix);
    }

    @Nullable
    RequestSigner matchingSigner(Caller caller, String signature, Function<RequestSigner, String> expected) {
        byte[] given = signature.getBytes(StandardCharsets.UTF_8);
        return signers.getOrDefault(caller.value(), List.of()).stream()
                .filter(signer -> MessageDigest.isEqual(expected.apply(signer).getBytes(StandardCharsets.UTF_8), given))
                .findFirst()
                .orElse(null);
    }

    /** The request with reason and metadata in plain text; empty if none of the caller's secrets decrypts them. */
    Optional<RefundRequest> decrypt(RefundRequest request) {
        return signers.getOrDefault(Objects.toString(request.caller(), ""), List.of()).stream()
                .flatMap(signer -> signer.decrypt(request).stream())
                .findFirst();
    }
}
