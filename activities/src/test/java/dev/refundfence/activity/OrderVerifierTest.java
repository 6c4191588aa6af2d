package dev.refundfence.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.OrderSigner;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrderVerifierTest {

    @ParameterizedTest
    @CsvSource({
        "shop,old,false,",
        "shop,new,false,",
        "shop,other,false,SIGNATURE_INVALID",
        "unknown,old,false,SIGNATURE_INVALID",
        "shop,,false,SIGNATURE_MISSING",
        "shop,,true,",
        "shop,other,true,SIGNATURE_INVALID"
    })
    void both_secrets_of_the_scope_sign_and_a_wrong_signature_is_never_taken(
            String scope, String secret, boolean allowUnsigned, RefusalCode expected) {
        RefundKey key = new RefundKey(new Scope(scope), new OperationKey("r-1"));
        OrderVerifier verifier =
                new OrderVerifier(Map.of("shop", List.of(signer("old"), signer("new"))), allowUnsigned);

        var refusal = verifier.verify(
                key.scope(), secret == null ? null : signer(secret).signCancel(key), signer -> signer.signCancel(key));

        assertThat(refusal == null ? null : refusal.code()).isEqualTo(expected);
    }

    private static OrderSigner signer(String secret) {
        return new OrderSigner(secret.repeat(32));
    }
}
