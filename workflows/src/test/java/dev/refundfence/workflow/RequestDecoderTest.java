package dev.refundfence.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.workflow.contract.PaymentRequest;
import dev.refundfence.workflow.contract.RefundRequest;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import io.temporal.common.converter.DefaultDataConverter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestDecoderTest {

    @Test
    void decodes_request_serialized_by_temporals_default_converter() {
        var earlier = new EarlierRefund(500, Instant.parse("2026-05-28T20:26:40.123Z"), "re_0", "old-1", true);
        var payment = new PaymentRequest("stripe", "acct", "pi_1", "acct_7", 9000L, "EUR", List.of(earlier));
        var request = new RefundRequest(
                "shop",
                "r-1",
                "p-1",
                1500L,
                "EUR",
                "broken",
                Map.of("order", "7"),
                true,
                payment,
                false,
                9000L,
                Map.of("reverse_transfer", true),
                "note",
                "signature",
                "encrypted");

        assertThat(RequestDecoder.decode(DefaultDataConverter.STANDARD_INSTANCE
                        .toPayloads(request)
                        .orElseThrow()))
                .isEqualTo(new Input.Decoded(request));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"amount": 30}                          | amount: unknown field. The fields are all, amountMinor,
            {"amount_minor": 3000}                  | amount_minor: unknown field
            {"payment": {"id": "Miller"}}           | payment.id: unknown field. The fields are capturedMinor,
            {"ann@Miller.example": 1}               | (redacted): unknown field
            {"metadata": {"Ann Miller": 1}}         | metadata.(redacted): expected a string
            {"amountMinor": 12.5}                   | amountMinor: expected a whole number
            {"amountMinor": 1e3}                    | amountMinor: expected a whole number
            {"amountMinor": "3000"}                 | amountMinor: expected a whole number
            {"amountMinor": "Miller"}               | amountMinor: expected a whole number
            {"amountMinor": ""}                     | amountMinor: expected a whole number
            {"amountMinor": [3000]}                 | amountMinor: expected a whole number
            {"amountMinor": 99999999999999999999}   | amountMinor: malformed, out of range
            {"operationKey": 1.10}                  | operationKey: expected a string
            {"reason": {"name": "Miller"}}          | reason: expected a string
            {"all": "true"}                         | all: expected true or false
            {"all": 1}                              | all: expected true or false
            {"metadata": "Miller"}                  | metadata: expected an object
            {"payment": "Miller"}                   | payment: expected an object
            {"payment": {"earlierRefunds": {}}}     | payment.earlierRefunds: expected an array
            {"payment": {"earlierRefunds": [{"refundedAt": "Miller"}]}} | payment.earlierRefunds.0.refundedAt: expected a time
            {"amountMinor": 1, "amountMinor": 2}    | input: not valid JSON, or a field is duplicated
            {"reason": Miller}                      | input: not valid JSON
            {"reason": "Miller"} {}                 | input: expected one JSON object
            ["Miller"]                              | input: expected one JSON object
            "Miller"                                | input: expected one JSON object
            null                                    | input: expected one JSON object
            ``                                      | input: expected one JSON object
            """)
    void error_shows_field_and_expected_format(String json, String message) {
        assertThat(rejection("json/plain", json.getBytes(UTF_8)))
                .startsWith(message)
                .doesNotContain("Miller");
    }

    @ParameterizedTest
    @ValueSource(strings = {"binary/encrypted", "binary/plain", "json/protobuf", ""})
    void rejects_payload_that_is_not_plain_json(String encoding) {
        assertThat(rejection(encoding, "{}".getBytes(UTF_8))).contains("must be json/plain", "payload codec");
    }

    @Test
    void rejects_null() {
        assertThat(rejection("binary/null", new byte[0])).startsWith("input: expected one JSON object");
    }

    static Stream<Named<String>> hugeInputs() {
        return Stream.of(
                Named.of("number", "{\"amountMinor\": " + "9".repeat(1_000_000) + "}"),
                Named.of("name", "{\"" + "n".repeat(40_000) + "\": 1}"),
                Named.of("nesting", "{\"providerFields\": {\"a\": " + "[".repeat(1_000_000)),
                Named.of("time", "{\"payment\": {\"earlierRefunds\": [{\"refundedAt\": 99999999999999999}]}}"));
    }

    @ParameterizedTest
    @MethodSource("hugeInputs")
    void huge_input_gets_a_short_error(String json) {
        assertThat(rejection("json/plain", json.getBytes(UTF_8))).hasSizeLessThan(500);
    }

    /** Any other exception would fail the workflow task, which Temporal retries forever. */
    @Test
    void corrupt_input_never_causes_an_unexpected_exception() {
        byte[] valid = """
                {"caller":"shop","amountMinor":1500,"metadata":{"a":"b"},"providerFields":{"a":[1,true]},
                 "payment":{"earlierRefunds":[{"amountMinor":5,"refundedAt":"2026-05-28T20:26:40Z"}]}}""".getBytes(UTF_8);
        var random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            byte[] damaged = valid.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);

            assertThat(RequestDecoder.decode(arguments("json/plain", damaged))).isNotNull();
        }
    }

    private static String rejection(String encoding, byte[] data) {
        return ((Input.Undecodable) RequestDecoder.decode(arguments(encoding, data))).problem();
    }

    private static Payloads arguments(String encoding, byte[] data) {
        return Payloads.newBuilder()
                .addPayloads(Payload.newBuilder()
                        .putMetadata("encoding", ByteString.copyFromUtf8(encoding))
                        .setData(ByteString.copyFrom(data)))
                .build();
    }
}
