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

    private static final CurrentUser USER = new CurrentUser("ann", List.of(), ZoneOffset.UTC, Instant.EPOCH);

    @Test
    void a_difference_is_explained_alike_on_the_page_and_in_the_downloaded_statement() {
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
    void an_amount_has_the_sign_and_the_decimals_of_its_currency(String currency, String shown) {
        assertThat(USER.money(123_456, currency)).isEqualTo(shown);
    }

    @Test
    void taiwan_dollars_show_cents_only_if_there_are_any() {
        assertThat(USER.money(150_000, "TWD")).isEqualTo("NT$1,500");
        assertThat(USER.money(-150_000, "TWD")).isEqualTo("-NT$1,500");
        assertThat(USER.money(150_050, "TWD")).isEqualTo("NT$1,500.50");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1500", "1,500", "1,500.00", "NT$1,500", "１，５００"})
    void taiwan_dollars_are_typed_as_they_are_shown(String amount) {
        assertThat(paid(amount, "TWD").movedMinor()).isEqualTo(150_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1,50", "15,00", "1,5000", "0,500", "1.500", ",500", "0", "1500²"})
    void in_taiwan_dollars_a_comma_never_begins_the_cents(String amount) {
        assertThatThrownBy(() -> paid(amount, "TWD")).hasMessageContaining("1500 or 1,500");
    }

    @ParameterizedTest
    @CsvSource({"15, '', 1500", "15.5, '', 1550", "15, JPY, 15", "0.001, KWD, 1"})
    void a_typed_amount_is_in_major_units(String amount, String currency, long minor) {
        assertThat(paid(amount, currency).movedMinor()).isEqualTo(minor);
    }

    @ParameterizedTest
    @CsvSource({"'1,500', ''", "1.500, ''", "0.00, ''", "-1, ''", "1e3, ''", "'', ''", "1.5, JPY", "15, EURO"})
    void an_unclear_amount_is_rejected(String amount, String currency) {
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
    void a_login_leads_to_no_other_site(String next) {
        assertThat(LoginController.safeRedirectTarget(next)).isEqualTo("/desk");
    }

    @Test
    void a_sum_of_reported_amounts_does_not_overflow() {
        assertThat(USER.sums(List.of(new Money(Long.MAX_VALUE, "JPY"), new Money(5, "JPY"))))
                .isEqualTo("JP¥9,223,372,036,854,775,812");
    }

    @Test
    void a_list_of_long_texts_is_cut_and_says_so() {
        var row = new BulkForms.Row("1", "key", "", "\"".repeat(1_000), null, Instant.EPOCH);

        var bulk = new BulkForms.BulkForm("decide", Collections.nCopies(40, row), List.of());

        assertThat(bulk.rows()).hasSizeBetween(10, 150_000 / 6_000);
        assertThat(bulk.isFull()).isTrue();
    }

    private static ResolutionBody paid(String amount, String currency) {
        return new DecisionForm("confirm_succeeded", "v", "e", "r", amount, "", currency, "re_1", "", false)
                .toResolutionBody("EUR");
    }
}
