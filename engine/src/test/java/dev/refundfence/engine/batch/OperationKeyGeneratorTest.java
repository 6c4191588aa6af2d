package dev.refundfence.engine.batch;

import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static dev.refundfence.engine.batch.BatchFixture.line;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.refundfence.engine.types.LineVerdict;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One occasion refunds a payment, or each of its items, once. */
class OperationKeyGeneratorTest {

    @Test
    void keys_are_stable_across_versions() {
        assertThat(key("Festival 2026", "ch_1", null)).isEqualTo("festival2026-92b0aed005fd:0b85c756c7a36b711f0fb72b");
        assertThat(key("演唱會", "ch_1", "Seat 7"))
                .isEqualTo("occasion-dd6491cf1e92:0b85c756c7a36b711f0fb72b:c149c481eae87efd");
    }

    @Test
    void key_ignores_case_spacing_and_punctuation() {
        assertThat(Stream.of("festival2026", " FESTIVAL  2026 ", "Festival-2026!", "Ｆestival\u00a0２０２６"))
                .extracting(name -> key(name, "ch_1", null))
                .containsOnly(key("Festival 2026", "ch_1", null));
        assertThat(Stream.of("Show 1.12", "Show 11.2", "演唱會", "音樂節", "x".repeat(99) + "a", "x".repeat(99) + "b"))
                .extracting(name -> key(name, "ch_1", "7"))
                .doesNotHaveDuplicates();
        assertThat(key("Show", "ch_1", "007")).isEqualTo(key("Show", "ch_1", "7"));
    }

    @Test
    @Tag("service")
    void refund_uploaded_again_under_a_different_payment_id_is_rejected() {
        try (var shop = new BatchFixture()) {
            String whole = shop.store.payment();
            String byTicket = shop.store.payment();
            shop.approved(List.of(
                    line(key("show", "ch_1", null), whole, 2_000L), line(key("show", "ch_2", "1"), byTicket, 2_000L)));
            shop.runAndSend();

            long second = shop.checked(
                    ANN,
                    List.of(
                            line(key("show", "pi_1", null), whole, 100L),
                            line(key("show", "ch_1", "1"), whole, 200L),
                            line(key("show", "ch_2", null), byTicket, 300L),
                            line(key("show", "pi_2", "1"), byTicket, 400L),
                            line(key("show", "pi_2", "2"), byTicket, 500L),
                            line(key("parking", "pi_1", null), whole, 600L)));

            var again = tuple(LineVerdict.REJECTED, LineResult.OCCASION_REFUNDED);
            var payable = tuple(LineVerdict.NEEDS_CONFIRMATION, "may_be_paid");
            assertThat(shop.lines(second))
                    .extracting(LineResult::verdict, BatchFixture::codeOrWarnings)
                    .containsExactly(again, again, again, again, payable, payable);
        }
    }

    private static String key(String occasion, String payment, String item) {
        return new OperationKeyGenerator(occasion)
                .keyOf("stripe", payment, item)
                .value();
    }
}
