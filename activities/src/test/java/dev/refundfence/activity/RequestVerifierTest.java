package dev.refundfence.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.RequestSigner;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestVerifierTest {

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
    void both_secrets_of_the_caller_sign_and_a_wrong_signature_is_never_taken(
            String caller, String secret, boolean allowUnsigned, RefusalCode expected) {
        RefundKey key = new RefundKey(new Caller(caller), new OperationKey("r-1"));
        RequestVerifier verifier =
                new RequestVerifier(Map.of("shop", List.of(signer("old"), signer("new"))), allowUnsigned);

        var refusal = verifier.verify(
                key.caller(), secret == null ? null : signer(secret).signCancel(key), signer -> signer.signCancel(key));

        assertThat(refusal == null ? null : refusal.code()).isEqualTo(expected);
    }

    private static RequestSigner signer(String secret) {
        return new RequestSigner(secret.repeat(32));
    }
}
