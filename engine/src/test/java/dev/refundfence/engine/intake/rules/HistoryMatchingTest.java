package dev.refundfence.engine.intake.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.engine.intake.rules.HistoryMatching.KnownRefund;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class HistoryMatchingTest {

    private static final Instant JUNE_3 = Instant.parse("2020-06-03T12:00:00Z");
    private static final Money FIFTEEN = new Money(1_500, "EUR");

    private static Instant daysLater(int days) {
        return JUNE_3.plus(Duration.ofDays(days));
    }

    /** A refund listed by a provider that lists all refunds. */
    private static KnownRefund listed(String id, int days) {
        return new KnownRefund(id, true, FIFTEEN, true, daysLater(days), null, null, true, false);
    }

    private static EarlierRefund declaredAt(Instant at) {
        return new EarlierRefund(1_500, at, null, null);
    }

    private static Map<Integer, KnownRefund> match(List<EarlierRefund> declared, KnownRefund... known) {
        return HistoryMatching.match(declared, "EUR", List.of(known));
    }

    @Test
    void refunds_with_same_id_match_even_if_amount_and_date_differ() {
        KnownRefund known = listed("re_1", 100);

        assertThat(match(List.of(declaredAt(null), new EarlierRefund(1, JUNE_3, "re_1", null)), known))
                .isEqualTo(Map.of(1, known));
    }

    @Test
    void different_refund_ids_do_not_match() {
        assertThat(match(List.of(new EarlierRefund(1_500, JUNE_3, "re_2", null)), listed("re_1", 0)))
                .isEmpty();
    }

    @Test
    void refunds_without_an_id_are_matched_by_amount_and_approximate_date() {
        assertThat(match(List.of(declaredAt(JUNE_3)), listed("re_1", 3))).hasSize(1);
        assertThat(match(List.of(declaredAt(JUNE_3)), listed("re_1", 4))).isEmpty();
        assertThat(match(List.of(new EarlierRefund(1_501, JUNE_3, null, null)), listed("re_1", 0)))
                .isEmpty();
    }

    @Test
    void two_imported_refunds_cannot_match_same_provider_refund() {
        assertThat(match(List.of(declaredAt(null), declaredAt(null)), listed("re_1", 0)))
                .containsOnlyKeys(0);
    }

    @Test
    void imported_refund_with_date_is_matched_before_one_without_date() {
        KnownRefund older = listed("re_1", 0);
        KnownRefund newer = listed("re_2", 30);

        assertThat(match(List.of(declaredAt(null), declaredAt(JUNE_3)), older, newer))
                .isEqualTo(Map.of(0, newer, 1, older));
    }

    @Test
    void equal_amount_is_not_enough_to_match_a_refund_known_only_from_a_webhook() {
        assertThat(match(
                        List.of(declaredAt(null)),
                        new KnownRefund("re_1", true, FIFTEEN, true, JUNE_3, null, null, false, false)))
                .isEmpty();
    }

    @Test
    void refunds_with_the_same_operation_key_match_only_if_their_dates_are_close() {
        var period = new HistoryMatching.SendPeriod(JUNE_3, daysLater(10));
        var ours = new KnownRefund("re_1", true, FIFTEEN, true, null, period, "return-1", false, false);
        IntPredicate matchesOnDay =
                day -> !match(List.of(new EarlierRefund(1_500, daysLater(day), null, "return-1")), ours)
                        .isEmpty();

        assertThat(matchesOnDay).accepts(-3, 5, 13).rejects(-4, 14);
    }

    @Test
    void different_operation_keys_do_not_match() {
        var known = new KnownRefund("re_1", true, FIFTEEN, true, JUNE_3, null, "return-1", true, false);

        assertThat(match(List.of(new EarlierRefund(1_500, JUNE_3, null, "return-2")), known))
                .isEmpty();
        assertThat(match(List.of(new EarlierRefund(1_500, null, null, "return-1")), known))
                .hasSize(1);
    }

    @Test
    void imported_refund_is_not_matched_to_failed_provider_refund() {
        assertThat(match(
                        List.of(declaredAt(JUNE_3)),
                        new KnownRefund("re_1", true, FIFTEEN, false, JUNE_3, null, null, true, false)))
                .isEmpty();
    }
}
