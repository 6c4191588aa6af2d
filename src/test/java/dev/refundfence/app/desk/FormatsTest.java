package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.page.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.app.desk.login.LoginController;
import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.refund.DecisionForm;
import dev.refundfence.app.desk.review.BulkForms;
import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.core.Money;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.settlement.DifferenceKind;
import dev.refundfence.http.ProblemException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The desk's words and formats. */
class FormatsTest {

    private static final CurrentUser USER =
            new CurrentUser("ann", List.of(), Scope.ALL, false, ZoneOffset.UTC, Instant.EPOCH);

    @Test
    void discrepancies_are_worded_the_same_on_screen_and_in_downloads() {
        for (DifferenceKind kind : DifferenceKind.values()) {
            assertThat(message("difference." + kind.word())).isEqualTo(kind.title());
            assertThat(message("explanation." + kind.word()))
                    .isEqualTo(kind.advice().replace('\'', '’'));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"EUR|€1,234.56", "JPY|JP¥123,456", "KWD|KWD\u00a0123.456", "USD|US$1,234.56"})
    void amount_uses_currency_symbol_and_decimals(String currency, String shown) {
        assertThat(USER.money(123_456, currency)).isEqualTo(shown);
    }

    @Test
    void taiwan_dollars_omit_zero_cents() {
        assertThat(USER.money(150_000, "TWD")).isEqualTo("NT$1,500");
        assertThat(USER.money(-150_000, "TWD")).isEqualTo("-NT$1,500");
        assertThat(USER.money(150_050, "TWD")).isEqualTo("NT$1,500.50");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1500", "1,500", "1,500.00", "NT$1,500", "１，５００"})
    void taiwan_dollar_amount_can_be_typed_with_commas_or_symbol(String amount) {
        assertThat(paid(amount, "TWD").movedMinor()).isEqualTo(150_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1,50", "15,00", "1,5000", "0,500", "1.500", ",500", "0", "1500²"})
    void comma_is_never_decimal_separator_in_taiwan_dollars(String amount) {
        assertThatThrownBy(() -> paid(amount, "TWD")).hasMessageContaining("1500 or 1,500");
    }

    @ParameterizedTest
    @CsvSource({"15, '', 1500", "15.5, '', 1550", "15, JPY, 15", "0.001, KWD, 1"})
    void typed_amount_is_converted_from_major_to_minor_units(String amount, String currency, long minor) {
        assertThat(paid(amount, currency).movedMinor()).isEqualTo(minor);
    }

    @ParameterizedTest
    @CsvSource({"'1,500', ''", "1.500, ''", "0.00, ''", "-1, ''", "1e3, ''", "'', ''", "1.5, JPY", "15, EURO"})
    void ambiguous_amount_is_rejected(String amount, String currency) {
        assertThatThrownBy(() -> paid(amount, currency)).isInstanceOf(ProblemException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "//evil.example",
                "https://evil.example/desk",
                "/desk/../v1",
                "/desk@evil.example",
                "/desk?a={b}",
                "/desk?a=\r\nb"
            })
    void login_never_redirects_to_another_site(String next) {
        assertThat(LoginController.safeRedirectTarget(next)).isEqualTo("/desk");
    }

    @Test
    void displayed_total_of_huge_amounts_does_not_overflow() {
        assertThat(USER.sums(List.of(new Money(Long.MAX_VALUE, "JPY"), new Money(5, "JPY"))))
                .isEqualTo("JP¥9,223,372,036,854,775,812");
    }

    @Test
    void long_list_is_truncated_with_notice() {
        var row = new BulkForms.Row("1", "key", "", "\"".repeat(1_000), null, Instant.EPOCH);

        var bulk = new BulkForms.BulkForm(BulkForms.Kind.DECIDE, Collections.nCopies(40, row), List.of());

        assertThat(bulk.rows()).hasSizeBetween(10, 150_000 / 6_000);
        assertThat(bulk.isFull()).isTrue();
    }

    private static ResolutionBody paid(String amount, String currency) {
        return new DecisionForm("confirm_succeeded", "v", "e", "r", amount, "", currency, "re_1", "", false)
                .toResolutionBody("EUR");
    }
}
