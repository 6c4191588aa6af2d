package dev.refundfence.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.signature.SigningSecret;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RequestSigner;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the validation and authentication of requests that arrive through Temporal, against a real database. */
@Tag("service")
class WorkflowRequestsTest {
    private static final RequestSigner OLD_SECRET = new RequestSigner("o".repeat(32));
    private static final RequestSigner NEW_SECRET = new RequestSigner("n".repeat(32));
    private static final RequestSigner WRONG_SECRET = new RequestSigner("w".repeat(32));
    private static final IntakeResult.Rejected UNDECODABLE =
            new IntakeResult.Rejected(RejectionCode.BODY_INVALID, "amountMinor: expected a whole number");
    private static final IntakeResult.Conflict CONFLICT = new IntakeResult.Conflict("operation_key: already used");

    @AutoClose
    private static final StoreFixture STORE = StoreFixture.shared();

    private final WorkflowRequests requiringSignatures = requests(STORE.engine, false);
    private final WorkflowRequests trustingNamespace = requests(STORE.engine, true);
    private final String key = UUID.randomUUID().toString();
    private final String payment = STORE.payment();
    private final RefundRequest request = RefundRequest.of("shop", key, payment, 1500, "EUR");

    static WorkflowRequests requests(Engine engine, boolean trustsNamespace) {
        return new WorkflowRequests(
                new RequestVerifier(Map.of("shop", List.of(OLD_SECRET, NEW_SECRET)), trustsNamespace),
                engine.refunds,
                engine.rejectedRequests);
    }

    @Test
    void unsigned_request_needs_a_trusted_namespace() {
        assertRejected(requiringSignatures.accept(request), RejectionCode.SIGNATURE_MISSING, "signature");
        assertThat(trustingNamespace.accept(request)).isInstanceOf(IntakeResult.Accepted.class);
    }

    @Test
    void accepts_old_and_new_signing_secret_during_rotation() {
        var second = new RefundRequest(
                "shop", key + "-2", payment, 500L, "EUR", "broken", null, null, null, null, null, null);

        assertThat(requiringSignatures.accept(OLD_SECRET.sign(request))).isInstanceOf(IntakeResult.Accepted.class);
        IntakeResult accepted = requiringSignatures.accept(NEW_SECRET.sign(second));

        assertThat(STORE.rows
                        .job(((IntakeResult.Accepted) accepted).refund().jobId())
                        .getReason())
                .isEqualTo("broken");
    }

    @Test
    void wrong_signature_is_always_rejected() {
        for (RefundRequest forged :
                List.of(WRONG_SECRET.sign(request), WRONG_SECRET.sign(withText("encrypted", null)))) {
            assertRejected(requiringSignatures.accept(forged), RejectionCode.SIGNATURE_INVALID, "signature");
            assertRejected(trustingNamespace.accept(forged), RejectionCode.SIGNATURE_INVALID, "signature");
        }
        assertThat(requiringSignatures.accept(NEW_SECRET.sign(request))).isInstanceOf(IntakeResult.Accepted.class);
    }

    @Test
    void unknown_caller_is_always_rejected() {
        RefundRequest unknown = RefundRequest.of("other-shop", key, payment, 1500, "EUR");

        assertRejected(trustingNamespace.accept(unknown), RejectionCode.BODY_INVALID, "caller");
        assertRejected(
                requiringSignatures.accept(NEW_SECRET.sign(unknown)), RejectionCode.SIGNATURE_INVALID, "signature");
    }

    @Test
    void request_body_is_validated_before_the_signature_is_checked() {
        RefundRequest invalid = RefundRequest.of("shop", key, payment, 1500, "euro");

        assertRejected(requiringSignatures.accept(invalid), RejectionCode.BODY_INVALID, "currency");
        assertRejected(requiringSignatures.accept(WRONG_SECRET.sign(invalid)), RejectionCode.BODY_INVALID, "currency");
    }

    @Test
    void exact_repeat_of_accepted_request_needs_no_signature() {
        requiringSignatures.accept(NEW_SECRET.sign(request));

        assertThat(requiringSignatures.accept(request)).isInstanceOf(IntakeResult.AlreadyAccepted.class);
        assertRejected(
                requiringSignatures.accept(RefundRequest.of("shop", key, payment, 9, "EUR")),
                RejectionCode.SIGNATURE_MISSING,
                "signature");
    }

    @ParameterizedTest
    @ValueSource(strings = {"USD", "euro"})
    void rejected_request_is_recorded_only_if_the_caller_is_authenticated(String currency) {
        var rejected = STORE.engine.rejectedRequests;
        RefundRequest wrong = RefundRequest.of("shop", key, payment, 1500, currency);

        requiringSignatures.accept(wrong);
        trustingNamespace.accept(WRONG_SECRET.sign(wrong));
        trustingNamespace.accept(RefundRequest.of("other-shop", key, payment, 1500, currency));
        assertThat(rejected.search(Scope.ALL, key)).isEmpty();

        requiringSignatures.accept(NEW_SECRET.sign(wrong));
        trustingNamespace.accept(RefundRequest.of("shop", key + "-2", payment, 1500, currency));
        assertThat(rejected.ofPayment(Scope.ALL, "shop", List.of(payment))).hasSize(2);
    }

    @Test
    void invalid_start_is_recorded_only_if_the_caller_is_authenticated() {
        var rejected = STORE.engine.rejectedRequests;
        var wrongId = new IntakeResult.Rejected(RejectionCode.WORKFLOW_ID_INVALID, "workflow ID");

        requiringSignatures.recordRejection(request, "my-refund", wrongId);
        trustingNamespace.recordRejection(WRONG_SECRET.sign(request), "my-refund", wrongId);
        assertThat(rejected.search(Scope.ALL, key)).isEmpty();

        requiringSignatures.recordRejection(NEW_SECRET.sign(withText("encrypted", null)), "my-refund", wrongId);
        assertThat(rejected.search(Scope.ALL, key))
                .singleElement()
                .hasFieldOrPropertyWithValue("code", "workflow_id_invalid");
    }

    @Test
    void conflict_with_a_waiting_request_is_recorded_only_if_the_caller_is_authenticated() {
        var rejected = STORE.engine.rejectedRequests;

        requiringSignatures.recordConflict(request, CONFLICT);
        trustingNamespace.recordConflict(WRONG_SECRET.sign(request), CONFLICT);
        assertThat(rejected.search(Scope.ALL, key)).isEmpty();

        requiringSignatures.recordConflict(NEW_SECRET.sign(withText("encrypted", null)), CONFLICT);
        assertThat(rejected.search(Scope.ALL, key))
                .singleElement()
                .hasFieldOrPropertyWithValue("code", RejectedRequests.CONFLICT);
    }

    @Test
    void conflict_leaves_the_inbox_if_its_own_request_takes_the_key() {
        var rejected = STORE.engine.rejectedRequests;
        trustingNamespace.recordConflict(request, CONFLICT);
        trustingNamespace.recordConflict(RefundRequest.of("shop", key, payment, 900, "EUR"), CONFLICT);

        trustingNamespace.accept(request);
        rejected.deleteResolved();

        assertThat(rejected.search(Scope.ALL, key)).singleElement().hasFieldOrPropertyWithValue("amount.minor", 900L);
    }

    @Test
    void undecodable_input_is_recorded_only_if_the_caller_is_authenticated() {
        var rejected = STORE.engine.rejectedRequests;
        String canonical = """
                {"amountMinor":1998.9999999999998,"caller":"shop","operationKey":"%s","paymentId":"p"}""".formatted(key);
        String signature = HexFormat.of()
                .formatHex(SigningSecret.of("n".repeat(32)).sign("refund-fence request v1\nrefund\n" + canonical));
        String signed = "{\"signature\": \"" + signature + "\", \"reason\": null, " + canonical.substring(1);

        requiringSignatures.recordUndecodable(canonical, "any", UNDECODABLE);
        requiringSignatures.recordUndecodable("", "refund/shop/" + key, UNDECODABLE);
        trustingNamespace.recordUndecodable(signed.replace("1998", "1999"), "any", UNDECODABLE);
        trustingNamespace.recordUndecodable("", "refund/other-shop/" + key, UNDECODABLE);
        assertThat(rejected.search(Scope.ALL, key)).isEmpty();

        requiringSignatures.recordUndecodable(signed, "any", UNDECODABLE);
        assertThat(rejected.search(Scope.ALL, key)).singleElement().hasFieldOrPropertyWithValue("paymentId", "p");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[1", "{\"a\": [1", "{\"caller\": 5}", "{\"amountMinor\": 99999999999999999999}"})
    void workflow_id_identifies_input_that_has_no_key(String json) {
        trustingNamespace.recordUndecodable(json, "refund/shop/" + key, UNDECODABLE);

        assertThat(STORE.engine.rejectedRequests.search(Scope.ALL, key)).hasSize(1);
    }

    // If the inputs of the next two tests caused an exception, Temporal would retry the activity forever. The stuck run
    // would then block later requests with the same operation key.

    @ParameterizedTest
    @ValueSource(longs = {0, -1, Long.MIN_VALUE, Long.MAX_VALUE})
    void rejects_an_amount_out_of_range(long amount) {
        RefundRequest invalid = RefundRequest.of("shop", key, payment, amount, "EUR");

        assertRejected(trustingNamespace.accept(invalid), RejectionCode.AMOUNT_INVALID, "amount_minor");
        assertRejected(requiringSignatures.accept(invalid), RejectionCode.SIGNATURE_MISSING, "signature");
    }

    @Test
    void accepts_control_characters_and_huge_metadata() {
        String text = "\0 \ud800 \ud83d\ude00";
        RefundRequest unusual = withText(text, Map.of(text, text, "long", "x".repeat(1_500_000)));

        assertThat(requiringSignatures.accept(NEW_SECRET.sign(unusual))).isInstanceOf(IntakeResult.Accepted.class);
    }

    private RefundRequest withText(String reason, Map<String, String> metadata) {
        return new RefundRequest("shop", key, payment, 1500L, "EUR", reason, metadata, null, null, null, null, null);
    }

    private static void assertRejected(IntakeResult result, RejectionCode code, String field) {
        assertThat(result).isInstanceOfSatisfying(IntakeResult.Rejected.class, rejected -> {
            assertThat(rejected.code()).isEqualTo(code);
            assertThat(rejected.message()).startsWith(field);
        });
    }
}
