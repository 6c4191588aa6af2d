package dev.refundfence.workflow.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoAnswerException;
import dev.refundfence.core.Caller;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusRequest;
import io.temporal.common.converter.DefaultDataConverter;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestSignerTest {

    private static final Instant THEN = Instant.ofEpochSecond(1_780_000_000);
    private static final EarlierRefund FULL = new EarlierRefund(3_000, THEN, "re_1", "old-1");
    private static final EarlierRefund BARE = new EarlierRefund(500, null, null, null);
    private static final RequestSigner SIGNER = new RequestSigner("s".repeat(32));
    private static final PaymentRequest PAYMENT =
            new PaymentRequest("shop", "p-1", "stripe", "acct", "pi_1", null, 9_000L, "EUR", List.of(FULL), null);
    private static final RefundRequest REFUND = new RefundRequest(
            "shop",
            "r-1",
            "p-1",
            1500,
            "EUR",
            "退款\n\"\037",
            Map.of("b", "", "a", "1"),
            true,
            PAYMENT,
            null,
            null,
            null,
            null,
            null);
    private static final StatusRequest STATUS = new StatusRequest("shop", "r-1", "n", null);

    @Test
    void outcomes_are_signed_with_their_request() {
        var requests = new CallerRequests("shop", "s".repeat(32));
        var request = requests.outcomesRequest(null, "one");
        String page = SIGNER.signAnswer("{\"items\":[],\"next_cursor\":\"first\"}", request.signature());

        assertThat(requests.parseOutcomes(page, request).nextCursor()).isEqualTo("first");
        assertThatThrownBy(() -> requests.parseOutcomes(page.replace("first", "forged"), request))
                .isInstanceOf(NoAnswerException.class);
        assertThatThrownBy(() -> requests.parseOutcomes(page, requests.outcomesRequest(null, "two")))
                .isInstanceOf(NoAnswerException.class);
    }

    /** The expected values were made with Python's hmac and json, as docs/reference/signed-requests.md describes. */
    @Test
    void signatures_are_as_documented() {
        assertThat(SIGNER.signRefund(RefundRequest.of("shop", "r-1", "p-1", 1500, "EUR")))
                .isEqualTo("e3ac5c85165b0b95b5a70f78dcd4da8ba093907e1ba99746da105eeabb4d6166");
        assertThat(SIGNER.signRefund(REFUND))
                .isEqualTo("a2b505723fa1d5dddf090067076a4987dc9c17f8b8e50dbf793e6a2f53708c70");
        assertThat(SIGNER.signPayment(PAYMENT))
                .isEqualTo("d6ee0eafc968722ff2a2d9f24a189e4516d0b322bd7f2f83541c9ad3211f8a3a");
        assertThat(SIGNER.signStatus(STATUS))
                .isEqualTo("b6f61991ba4fdc43b597dad5738ce874ac27a349248ed9387b070b41a2d5c0a3");
        assertThat(SIGNER.signCancel(new RefundKey(new Caller("shop"), new OperationKey("r-1"))))
                .isEqualTo("803091f14b9b2fa7459e39e3657455a9273b71ff235648edb78a95037107e7c7");
    }

    /** The fields are found by reflection, so this fails for a new field that the signature leaves out. */
    @Test
    void a_change_of_any_field_changes_the_signature() throws ReflectiveOperationException {
        assertEveryFieldIsSigned(REFUND, SIGNER::signRefund);
        assertEveryFieldIsSigned(PAYMENT, SIGNER::signPayment);
        assertEveryFieldIsSigned(
                new PaymentRequest(
                        "shop", "p-1", "stripe", "acct", "pi_1", "acct_7", 9_000L, "EUR", List.of(FULL), null),
                SIGNER::signPayment);
        assertEveryFieldIsSigned(STATUS, SIGNER::signStatus);
    }

    private static <T extends Record> void assertEveryFieldIsSigned(T request, Function<T, String> sign)
            throws ReflectiveOperationException {
        Map<String, Object> changes = changesOf(request);
        assertThat(changes.remove(".signature")).isNotNull();
        assertThat(changes).isNotEmpty().allSatisfy((field, changed) -> {
            @SuppressWarnings("unchecked") // A changed copy has the class of its original.
            T tampered = (T) changed;
            assertThat(sign.apply(tampered)).as(field).isNotEqualTo(sign.apply(request));
        });
    }

    /** Copies of the value that each differ from it in one field, by that field's path. */
    private static Map<String, Object> changesOf(Object value) throws ReflectiveOperationException {
        Map<String, Object> changes = new HashMap<>();
        if (value instanceof Record) {
            RecordComponent[] fields = value.getClass().getRecordComponents();
            Class<?>[] types = Stream.of(fields).map(RecordComponent::getType).toArray(Class<?>[]::new);
            Object[] values = new Object[fields.length];
            for (int i = 0; i < fields.length; i++) {
                values[i] = fields[i].getAccessor().invoke(value);
            }
            for (int i = 0; i < fields.length; i++) {
                Object field = values[i] == null && types[i] == Boolean.class ? Boolean.FALSE : values[i];
                field = field == null && types[i] == Long.class ? Long.valueOf(0) : field;
                field = field == null && types[i] == Map.class ? Map.of() : field;
                for (var change : changesOf(field).entrySet()) {
                    Object[] changed = values.clone();
                    changed[i] = change.getValue();
                    changes.put(
                            "." + fields[i].getName() + change.getKey(),
                            value.getClass().getConstructor(types).newInstance(changed));
                }
            }
        } else if (value instanceof List<?> list) {
            changesOf(list.get(0)).forEach((path, changed) -> changes.put(path, List.of(changed)));
        } else if (value instanceof Map) {
            changes.put("", Map.of("a", "1"));
        } else if (value instanceof Long number) {
            changes.put("", number + 1);
        } else if (value instanceof Boolean flag) {
            changes.put("", !flag);
        } else if (value instanceof Instant time) {
            changes.put("", time.plusMillis(1));
        } else {
            // A field of a type that is not handled above fails in the record's constructor.
            changes.put("", value + "x");
        }
        return changes;
    }

    @Test
    void the_encrypted_text_can_be_neither_stripped_nor_replaced_by_a_plain_one() {
        RefundRequest sent = SIGNER.signAndEncrypt(REFUND);

        assertThat(SIGNER.signRefund(SIGNER.decrypt(sent).orElseThrow())).isEqualTo(sent.signature());
        assertThat(Stream.of(
                                sent.withText(null, null, null, null),
                                sent.withText("forged", REFUND.metadata(), null, null),
                                sent.withText(null, null, null, "damaged"))
                        .map(SIGNER::signRefund))
                .doesNotContain(sent.signature());
    }

    @Test
    void no_part_of_a_carried_payment_can_be_stripped_or_swapped() {
        assertThat(Stream.of(
                                payment("pi_1", null, FULL, BARE),
                                null,
                                payment("pi_2", null, FULL, BARE),
                                payment("pi_1", new Money(9_000, "EUR"), FULL, BARE),
                                payment("pi_1", null),
                                payment("pi_1", null, FULL),
                                payment("pi_1", null, BARE),
                                payment("pi_1", null, FULL, new EarlierRefund(500, null, null, null, true)),
                                payment("pi_1", null, new EarlierRefund(3_001, THEN, "re_1", "old-1"), BARE),
                                payment("pi_1", null, new EarlierRefund(3_000, null, "re_1", "old-1"), BARE),
                                payment("pi_1", null, new EarlierRefund(3_000, THEN, null, "old-1"), BARE),
                                payment("pi_1", null, new EarlierRefund(3_000, THEN, "re_1", null), BARE),
                                payment("pi_1", null, new EarlierRefund(3_000, THEN, "old-1", "re_1"), BARE),
                                payment(
                                        "pi_1",
                                        null,
                                        new EarlierRefund(3_000, THEN, "re_1", null),
                                        new EarlierRefund(500, null, null, "old-1")))
                        .map(RequestSignerTest::signatureWith))
                .doesNotHaveDuplicates();
    }

    private static NewPayment payment(String providersId, Money captured, EarlierRefund... earlier) {
        return new NewPayment("p-1", "stripe", providersId, captured).withEarlierRefunds(List.of(earlier));
    }

    /** The signature that a client sends. It must be the one that the workers expect for the request that arrives. */
    private static String signatureWith(NewPayment payment) {
        List<RefundRequest> sent = new ArrayList<>();
        new CallerRequests("shop", "s".repeat(32))
                .request(
                        new NewRefund("r-1", "p-1", new Money(1500, "EUR"), null, Map.of(), false, payment),
                        (refundRequest, request) -> {
                            sent.add(refundRequest);
                            return new AcceptResult(AcceptResult.ACCEPTED, "ready", null, null);
                        });
        RefundRequest arrived = RefundDataConverter.create()
                .fromPayload(
                        DefaultDataConverter.STANDARD_INSTANCE
                                .toPayload(sent.get(0))
                                .orElseThrow(),
                        RefundRequest.class,
                        RefundRequest.class);
        assertThat(SIGNER.signRefund(arrived)).isEqualTo(arrived.signature());
        return arrived.signature();
    }

    @Test
    void provider_fields_are_signed_and_encrypted() {
        RefundRequest plain = RefundRequest.of("shop", "r-1", "pay-1", 100, "EUR");
        RefundRequest request = plain.withText(
                null, null, Map.of("lineItems", List.of(Map.of("description", "for Miller", "quantity", 1L))), null);
        RefundRequest sent = SIGNER.signAndEncrypt(request);

        assertThat(sent.toString()).doesNotContain("Miller");
        assertThat(SIGNER.signRefund(SIGNER.decrypt(sent).orElseThrow()))
                .isEqualTo(sent.signature())
                .isNotEqualTo(SIGNER.signRefund(plain));
    }

    @Test
    void text_is_read_only_with_its_secret_on_its_own_request_and_undamaged() {
        RequestSigner own = new RequestSigner("a".repeat(32));
        RefundRequest request =
                new RefundRequest("shop", "r-1", "pay-1", 100, "EUR", "for Miller", Map.of("name", "Miller"));
        RefundRequest sent = own.signAndEncrypt(request);

        assertThat(sent.toString()).doesNotContain("Miller");
        assertThat(own.decrypt(sent)).contains(request.signed(sent.signature()));
        assertThat(new RequestSigner("b".repeat(32)).decrypt(sent)).isEmpty();
        assertThat(own.decrypt(sent.signed("of another request"))).isEmpty();
        for (String damaged : List.of("", "?", "AAAA" + sent.encryptedText())) {
            assertThat(own.decrypt(sent.withText(null, null, null, damaged))).isEmpty();
        }
    }
}
