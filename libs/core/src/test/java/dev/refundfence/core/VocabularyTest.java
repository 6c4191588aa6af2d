package dev.refundfence.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Names and amounts: what is well-formed, what is rejected, and what makes two of them the same. */
class VocabularyTest {

    @ParameterizedTest
    @ValueSource(strings = {"a", "Z", "0", "order:77_refund.1@shop-A", "-", "..."})
    void an_operation_key_of_the_allowed_characters_is_taken(String text) {
        assertThat(new OperationKey(text)).hasToString(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "a b", "a/b", "a\n", "\n", "é", "a\0", "a+b", "a,b", ".", ".."})
    void an_operation_key_of_other_characters_is_rejected(String text) {
        assertThatThrownBy(() -> new OperationKey(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("operation key must be");
    }

    @Test
    void an_operation_key_has_at_most_128_characters() {
        assertThat(OperationKey.isValid("k".repeat(128))).isTrue();
        assertThat(OperationKey.isValid("k".repeat(129))).isFalse();
    }

    @Test
    void upper_and_lower_case_are_two_keys() {
        assertThat(new OperationKey("A")).isNotEqualTo(new OperationKey("a"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Shop", "shop_1", "shop.1", "shop/1", "shop\n"})
    void a_caller_of_other_characters_is_rejected(String text) {
        assertThatThrownBy(() -> new Caller(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("caller must match");
    }

    @Test
    void a_caller_has_at_most_64_characters() {
        assertThat(new Caller("s".repeat(64)).value()).hasSize(64);
        assertThat(Caller.isValid("s".repeat(65))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "1500, TWD, 15.00 TWD",
        "1500, JPY, 1500 JPY",
        "1500, KWD, 1.500 KWD",
        "-5, EUR, -0.05 EUR",
        "0, EUR, 0.00 EUR"
    })
    void an_amount_reads_as_people_write_it(long minor, String currency, String words) {
        assertThat(new Money(minor, currency)).hasToString(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "twd", "TW", "TWDX", "ABC", "T D"})
    void a_currency_that_iso_4217_does_not_know_is_rejected(String currency) {
        assertThatThrownBy(() -> new Money(1, currency))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("currency");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            15       | EUR | 1500
            15.5     | EUR | 1550
            15,50    | EUR | 1550
            1.500    | KWD | 1500
            1,500    | KWD |
            1,500    | EUR |
            1.500    | EUR |
            1.500    | JPY |
            1,500.00 | EUR |
            0.00     | EUR |
            -15      | EUR |
            """)
    void a_typed_amount_is_read_only_if_it_has_one_meaning(String typed, String currency, Long minor) {
        if (minor == null) {
            assertThatThrownBy(() -> Money.parseMajorUnits(typed, currency)).hasMessageContaining("look like 1500");
        } else {
            assertThat(Money.parseMajorUnits(typed, currency)).isEqualTo(new Money(minor, currency));
        }
    }
}
