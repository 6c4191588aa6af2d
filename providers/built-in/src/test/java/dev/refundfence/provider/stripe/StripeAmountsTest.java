package dev.refundfence.provider.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.refundfence.core.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Amounts according to Stripe's page on currencies. The first column is the amount as displayed. */
class StripeAmountsTest {

    @ParameterizedTest(name = "{0} = {1} {2} -> {3}")
    @CsvSource({
        "145.05 EUR, 14505, EUR, 14505",
        "9899 JPY, 9899, JPY, 9899",
        "1.230 KWD, 1230, KWD, 1230",
        "100.00 TWD, 10000, TWD, 10000",
        "100.00 HUF, 10000, HUF, 10000",
        "2790 ISK, 2790, ISK, 279000",
        "5 UGX, 5, UGX, 500",
        "500.00 MGA, 50000, MGA, 500"
    })
    void amount_converts_to_stripe_units_and_back_unchanged(String people, long minor, String currency, long wire) {
        Money amount = new Money(minor, currency);

        assertThat(amount).hasToString(people);
        assertThat(StripeAmounts.toWire(amount)).isEqualTo(wire);
        assertThat(StripeAmounts.fromWire(wire, currency.toLowerCase(java.util.Locale.ROOT)))
                .isEqualTo(amount);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"BIF", "CLP", "DJF", "GNF", "JPY", "KMF", "KRW", "PYG", "RWF", "VND", "VUV", "XAF", "XOF", "XPF"
            })
    void zero_decimal_currency_is_sent_in_whole_units(String currency) {
        assertThat(StripeAmounts.toWire(new Money(500, currency))).isEqualTo(500);
    }

    @Test
    void amount_with_too_many_decimals_is_rejected_instead_of_rounded() {
        assertThatIllegalArgumentException().isThrownBy(() -> StripeAmounts.toWire(new Money(50_050, "MGA")));
        assertThat(StripeAmounts.fromWire(279_050, "isk")).isNull();
        assertThat(StripeAmounts.fromWire(100, "no currency")).isNull();
    }
}
