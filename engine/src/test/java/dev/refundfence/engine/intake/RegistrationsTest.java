package dev.refundfence.engine.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.calls.ScriptedGateway;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.refund.ValidRefundRequest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("service")
class RegistrationsTest {
    @AutoClose
    private static StoreFixture store;

    @BeforeAll
    static void open() {
        store = StoreFixture.shared();
    }

    @ParameterizedTest
    @ValueSource(strings = {"XXX", "XTS", "XAU", "USN", "DEM", "HRK", "VEF"})
    void new_payment_needs_a_currency_that_is_in_use(String currency) {
        assertThat(register("pay-" + currency, "wallet/" + currency, new Money(100, currency)))
                .isInstanceOfSatisfying(
                        RegisterAnswer.Refused.class,
                        refused -> assertThat(refused.code()).isEqualTo(RefusalCode.CURRENCY_INVALID));
    }

    @Test
    void captured_amount_with_too_many_decimals_is_rejected() {
        // The test contract takes TWD without decimals, ISO 4217 has two.
        assertThat(register("pay-cents", "wallet/cents", new Money(150, "TWD")))
                .isInstanceOfSatisfying(
                        RegisterAnswer.Refused.class,
                        refused -> assertThat(refused.message()).startsWith("captured_minor: "));
    }

    @Test
    void payment_whose_currency_was_withdrawn_later_can_still_be_refunded_and_read() {
        String payment = store.payment(100, "HRK");
        ValidRefundRequest refund = StoreFixture.request("kuna", payment, new Money(50, "HRK"));

        assertThat(register(payment, "debit-" + payment, new Money(100, "HRK")))
                .isInstanceOf(RegisterAnswer.AlreadyRegistered.class);
        assertThat(store.acceptances.accept(refund)).isInstanceOf(AcceptAnswer.Accepted.class);
        assertThat(new RefundQueries(store.transactions).find(refund.key())).isNotNull();
    }

    private static RegisterAnswer register(String id, String atProvider, Money captured) {
        return new Registrations(store.transactions, new ScriptedGateway().alone())
                .register(new ValidPaymentRequest(
                        StoreFixture.SHOP,
                        id,
                        new ValidPaymentRequest.ProviderRef("ledger", null, atProvider),
                        captured));
    }
}
