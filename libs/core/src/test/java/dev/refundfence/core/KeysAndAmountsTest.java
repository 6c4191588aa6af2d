package dev.refundfence.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the validation and formatting of operation keys, caller names and amounts. */
class KeysAndAmountsTest {

    @ParameterizedTest
    @ValueSource(strings = {"a", "Z", "0", "order:77_refund.1@shop-A", "-", "..."})
    void accepts_operation_key_with_allowed_characters(String text) {
        assertThat(new OperationKey(text)).hasToString(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "a b", "a/b", "a\n", "\n", "é", "a\0", "a+b", "a,b", ".", ".."})
    void rejects_operation_key_with_invalid_characters(String text) {
        assertThatThrownBy(() -> new OperationKey(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("operation key must be");
    }

    @Test
    void operation_key_has_at_most_128_characters() {
        assertThat(OperationKey.isValid("k".repeat(128))).isTrue();
        assertThat(OperationKey.isValid("k".repeat(129))).isFalse();
    }

    @Test
    void operation_keys_are_case_sensitive() {
        assertThat(new OperationKey("A")).isNotEqualTo(new OperationKey("a"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Shop", "shop_1", "shop.1", "shop/1", "shop\n"})
    void rejects_caller_name_with_invalid_characters(String text) {
        assertThatThrownBy(() -> new Caller(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("caller must match");
    }

    @Test
    void caller_name_has_at_most_64_characters() {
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
    void formats_amount_in_major_units(long minor, String currency, String expected) {
        assertThat(new Money(minor, currency)).hasToString(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "twd", "TW", "TWDX", "ABC", "T D"})
    void rejects_unknown_currency_code(String currency) {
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
    void parses_only_unambiguous_amounts(String typed, String currency, Long minor) {
        if (minor == null) {
            assertThatThrownBy(() -> Money.parseMajorUnits(typed, currency)).hasMessageContaining("look like 1500");
        } else {
            assertThat(Money.parseMajorUnits(typed, currency)).isEqualTo(new Money(minor, currency));
        }
    }
}
