package dev.refundfence.activity;

import dev.refundfence.core.Scope;
import dev.refundfence.refund.AcceptAnswer.Refused;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.OrderSigner;
import dev.refundfence.workflow.contract.RefundOrder;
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
public final class OrderVerifier {

    private static final Logger LOG = LoggerFactory.getLogger(OrderVerifier.class);

    private final Map<String, List<OrderSigner>> signers;
    private final boolean allowUnsigned;

    /**
     * Creates a verifier for these callers.
     *
     * @param signers by the caller's name, one signer for each of the caller's secrets
     * @param allowUnsigned whether a request without a signature is accepted; one with a wrong signature never is
     */
    public OrderVerifier(Map<String, List<OrderSigner>> signers, boolean allowUnsigned) {
        this.signers = Map.copyOf(signers);
        this.allowUnsigned = allowUnsigned;
        if (allowUnsigned) {
            LOG.warn(
                    "refunds.allow-unsigned-orders is set: any user of the Temporal namespace can refund in any caller's name");
        }
    }

    /** Null if the signature is accepted; else the refusal. {@code expected} signs the request with one secret. */
    @Nullable
    Refused verify(Scope scope, @Nullable String signature, Function<OrderSigner, String> expected) {
        String fix = "; give RefundClient one of refunds.clients." + scope + ".secrets";
        if (signature == null) {
            return allowUnsigned ? null : new Refused(RefusalCode.SIGNATURE_MISSING, "signature: there is none" + fix);
        }
        return signerOf(scope, signature, expected) != null
                ? null
                : new Refused(RefusalCode.SIGNATURE_INVALID, "signature: it does not match this order" + fix);
    }

    /** The signer for that secret of the caller which gives this signature; null if no secret does. */
    @Nullable
    OrderSigner signerOf(Scope scope, String signature, Function<OrderSigner, String> expected) {
        byte[] given = signature.getBytes(StandardCharsets.UTF_8);
        return signers.getOrDefault(scope.value(), List.of()).stream()
                .filter(signer -> MessageDigest.isEqual(expected.apply(signer).getBytes(StandardCharsets.UTF_8), given))
                .findFirst()
                .orElse(null);
    }

    /** The request with reason and metadata in plain text; empty if none of the caller's secrets decrypts them. */
    Optional<RefundOrder> decrypt(RefundOrder order) {
        return signers.getOrDefault(Objects.toString(order.scope(), ""), List.of()).stream()
                .flatMap(signer -> signer.decrypt(order).stream())
                .findFirst();
    }
}
