package dev.refundfence.engine.intake.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.engine.intake.rules.HistoryMatching.KnownRefund;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HistoryMatchingTest {

    private static final Instant JUNE_3 = Instant.parse("2020-06-03T12:00:00Z");
    private static final Money FIFTEEN = new Money(1_500, "EUR");

    private static Instant daysLater(int days) {
        return JUNE_3.plus(Duration.ofDays(days));
    }

    /** Of a provider that lists all refunds. */
    private static KnownRefund listed(String id, int days) {
        return new KnownRefund(id, true, FIFTEEN, true, daysLater(days), null, true, false);
    }

    private static EarlierRefund of(Instant at) {
        return new EarlierRefund(1_500, at, null, null);
    }

    private static Map<Integer, KnownRefund> match(List<EarlierRefund> declared, KnownRefund... known) {
        return HistoryMatching.match(declared, "EUR", List.of(known));
    }

    @Test
    void an_id_decides_whatever_the_amount_and_the_date() {
        KnownRefund known = listed("re_1", 100);

        assertThat(match(List.of(of(null), new EarlierRefund(1, JUNE_3, "re_1", null)), known))
                .isEqualTo(Map.of(1, known));
    }

    @Test
    void two_ids_are_two_refunds() {
        assertThat(match(List.of(new EarlierRefund(1_500, JUNE_3, "re_2", null)), listed("re_1", 0)))
                .isEmpty();
    }

    @Test
    void without_an_id_the_amount_must_be_equal_and_the_dates_at_most_three_days_apart() {
        assertThat(match(List.of(of(JUNE_3)), listed("re_1", 3))).hasSize(1);
        assertThat(match(List.of(of(JUNE_3)), listed("re_1", 4))).isEmpty();
        assertThat(match(List.of(new EarlierRefund(1_501, JUNE_3, null, null)), listed("re_1", 0)))
                .isEmpty();
    }

    @Test
    void a_known_refund_is_used_once() {
        assertThat(match(List.of(of(null), of(null)), listed("re_1", 0))).containsOnlyKeys(0);
    }

    @Test
    void a_refund_with_a_date_chooses_before_one_without() {
        KnownRefund older = listed("re_1", 0);
        KnownRefund newer = listed("re_2", 30);

        assertThat(match(List.of(of(null), of(JUNE_3)), older, newer)).isEqualTo(Map.of(0, newer, 1, older));
    }

    @Test
    void an_amount_alone_does_not_identify_a_refund_that_only_a_webhook_has_shown() {
        assertThat(match(List.of(of(null)), new KnownRefund("re_1", true, FIFTEEN, true, JUNE_3, null, false, false)))
                .isEmpty();
    }

    @Test
    void two_keys_are_two_refunds() {
        var known = new KnownRefund("re_1", true, FIFTEEN, true, JUNE_3, "return-1", true, false);

        assertThat(match(List.of(new EarlierRefund(1_500, JUNE_3, null, "return-2")), known))
                .isEmpty();
        assertThat(match(List.of(new EarlierRefund(1_500, null, null, "return-1")), known))
                .hasSize(1);
    }

    @Test
    void a_failed_refund_is_not_taken_for_one_that_was_paid() {
        assertThat(match(List.of(of(JUNE_3)), new KnownRefund("re_1", true, FIFTEEN, false, JUNE_3, null, true, false)))
                .isEmpty();
    }
}
