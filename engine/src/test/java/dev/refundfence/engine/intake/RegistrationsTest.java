package dev.refundfence.engine.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidPaymentRequest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("service")
class RegistrationsTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    @ParameterizedTest
    @ValueSource(strings = {"XXX", "XTS", "XAU", "USN", "DEM", "RUR", "VEF"})
    void rejects_obsolete_and_non_monetary_currency_codes(String currency) {
        assertThat(register("pay-" + currency, "wallet/" + currency, new Money(100, currency)))
                .isInstanceOfSatisfying(
                        RegistrationResult.Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo(RejectionCode.CURRENCY_INVALID));
    }

    @Test
    void captured_amount_with_too_many_decimals_is_rejected() {
        // The test contract allows no decimals for TWD, although ISO 4217 defines two.
        assertThat(register("pay-cents", "wallet/cents", new Money(150, "TWD")))
                .isInstanceOfSatisfying(
                        RegistrationResult.Rejected.class,
                        rejected -> assertThat(rejected.message()).startsWith("captured_minor: "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"BGN", "ANG", "HRK", "SLL", "ZWL", "VES", "XOF", "XCD"})
    void accepts_current_and_recently_withdrawn_currencies(String currency) {
        assertThat(register("pay-" + currency, "wallet/" + currency, new Money(100, currency)))
                .isInstanceOf(RegistrationResult.Registered.class);
    }

    @ParameterizedTest
    @CsvSource({
        "CREDENTIALS_REJECTED, correct them under refunds.providers.ledger",
        "UNREACHABLE, check refunds.providers.ledger.base-url"
    })
    void failure_to_fetch_a_payment_says_which_setting_to_check(StopReason reason, String fix) {
        var registrations = store.engine(new ScriptedGateway().failingToFindPayments(reason)).registrations;
        var unread = new ValidPaymentRequest.ProviderRef("ledger", null, "wallet/unread");

        assertThat(registrations.register(new ValidPaymentRequest(StoreFixture.SHOP, "pay-unread", unread, null)))
                .isInstanceOfSatisfying(RegistrationResult.Rejected.class, rejected -> {
                    assertThat(rejected.code()).isEqualTo(RejectionCode.PROVIDER_UNAVAILABLE);
                    assertThat(rejected.message()).contains(fix);
                });
    }

    private static RegistrationResult register(String id, String atProvider, Money captured) {
        return store.engine.registrations.register(new ValidPaymentRequest(
                StoreFixture.SHOP, id, new ValidPaymentRequest.ProviderRef("ledger", null, atProvider), captured));
    }
}
