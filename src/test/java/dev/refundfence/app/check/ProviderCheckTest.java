package dev.refundfence.app.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.check.Finding.Promise;
import dev.refundfence.app.check.Finding.Verdict;
import dev.refundfence.app.cli.Commands;
import dev.refundfence.app.settings.InstalledProviders;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakePayPal;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeProvider.ContractViolation;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.testkit.TestAccount;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The check against each fake, and against fakes that break one promise. */
@Tag("slow")
class ProviderCheckTest {

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "adyen", "paypal", "mollie"})
    void compliant_provider_passes_all_checks(String name) throws Exception {
        List<Finding> findings = check(name, null);

        assertThat(with(Verdict.BROKEN, findings)).isEmpty();
        assertThat(with(Verdict.NOT_CHECKABLE, findings))
                .isEqualTo(name.equals("adyen") ? List.of(Promise.DELAY, Promise.BY_ID) : List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "stripe, REJECTS_CREDENTIALS, CREDENTIALS",
        "adyen, REJECTS_CREDENTIALS, CREDENTIALS",
        "paypal, REJECTS_CREDENTIALS, CREDENTIALS",
        "mollie, REJECTS_CREDENTIALS, CREDENTIALS",
        "stripe, REFUNDS_A_HUNDREDFOLD, AMOUNTS",
        "adyen, REFUNDS_A_HUNDREDFOLD, AMOUNTS",
        "paypal, REFUNDS_A_HUNDREDFOLD, AMOUNTS",
        "mollie, REFUNDS_A_HUNDREDFOLD, AMOUNTS",
        "stripe, IGNORES_KEYS, KEY",
        "adyen, IGNORES_KEYS, KEY LOST_RESPONSE",
        "paypal, IGNORES_KEYS, KEY",
        "mollie, IGNORES_KEYS, KEY",
        "stripe, DROPS_REFERENCES, LOST_RESPONSE",
        "adyen, DROPS_REFERENCES, LOST_RESPONSE",
        "paypal, DROPS_REFERENCES, LOST_RESPONSE",
        "mollie, DROPS_REFERENCES, LOST_RESPONSE",
        "stripe, LISTS_NOTHING, DELAY",
        "paypal, LISTS_NOTHING, DELAY",
        "mollie, LISTS_NOTHING, DELAY",
        "stripe, FINDS_NO_REFUND_BY_ID, BY_ID",
        "paypal, FINDS_NO_REFUND_BY_ID, BY_ID",
        "mollie, FINDS_NO_REFUND_BY_ID, BY_ID",
        "stripe, SIGNS_WRONGLY, WEBHOOK",
        "adyen, SIGNS_WRONGLY, WEBHOOK",
        "paypal, SIGNS_WRONGLY, WEBHOOK",
        "mollie, SIGNS_WRONGLY, WEBHOOK",
        "adyen, SENDS_NO_WEBHOOKS, WEBHOOK"
    })
    void each_kind_of_provider_misbehavior_is_detected(String name, ContractViolation breach, String broken)
            throws Exception {
        assertThat(with(Verdict.BROKEN, check(name, breach)))
                .isEqualTo(Stream.of(broken.split(" ")).map(Promise::valueOf).toList());
    }

    @Test
    void setup_check_reports_missing_webhook_subscription() throws Exception {
        try (var paypal = new FakePayPal()) {
            var account =
                    new TestAccount(InstalledProviders.types().get("paypal"), paypal.address(), paypal.settings());
            paypal.capture(paypal.paymentId(1), 10_000, "EUR");
            paypal.setSubscribedEventTypes("PAYMENT.CAPTURE.REFUNDED");

            Finding finding = Prerequisites.check(
                    account.gateway(), account.readPayment(paypal.paymentId(1), new Money(10_000, "EUR")));

            assertThat(finding.verdict()).isEqualTo(Verdict.BROKEN);
            assertThat(finding.text()).contains("PAYMENT.SALE.REFUNDED").doesNotContain("PAYMENT.CAPTURE.REFUNDED");
        }
    }

    @Test
    void setup_check_fails_for_unknown_or_uncaptured_payment() throws Exception {
        try (FakeProvider fake = FakeProvider.start("mollie")) {
            var account = new TestAccount(InstalledProviders.types().get("mollie"), fake.address(), fake.settings());
            fake.capture(fake.paymentId(1), 10_000, "EUR");
            fake.showAsUncollected(fake.paymentId(1), "authorized");

            assertThat(Stream.of(fake.paymentId(1), fake.paymentId(2))
                            .map(id -> Prerequisites.check(
                                    account.gateway(), account.readPayment(id, new Money(10_000, "EUR")))))
                    .extracting(Finding::verdict)
                    .containsExactly(Verdict.NOT_CHECKABLE, Verdict.BROKEN);
        }
    }

    @Test
    void command_hides_secrets_and_rejects_live_api_key(@TempDir Path folder) throws Exception {
        try (FakeProvider mollie = FakeProvider.start("mollie")) {
            mollie.capture("tr_1", 10_000, "EUR");
            String key = mollie.settings().get("api-key");

            assertThat(command(folder, mollie, key, "test"))
                    .startsWith("This makes two tiny refunds")
                    .contains("{\"promise\":\"key\",\"verdict\":\"kept\"")
                    .doesNotContain(key)
                    .endsWith("exit 0");
            assertThat(command(folder, mollie, key.replace("test_", "live_"), "live"))
                    .contains("requires a test account")
                    .endsWith("exit 2");
            assertThat(mollie.paidOrPendingAmounts("tr_1")).containsExactly(1L, 2L);
        }
    }

    private static String command(Path folder, FakeProvider mollie, String key, String mode) throws Exception {
        Path output = folder.resolve(mode);
        Map<String, String> environment = Map.of(
                "REFUNDS_PROVIDERS_MOLLIE_BASE_URL",
                mollie.address().toString(),
                "REFUNDS_PROVIDERS_MOLLIE_ACCOUNT",
                "pfl_1/" + mode,
                "REFUNDS_PROVIDERS_MOLLIE_API_KEY",
                key);
        int status = Commands.start(environment, output, "provider", "check", "mollie", "--payment", "tr_1", "--json")
                .waitFor();
        return Files.readString(output) + "exit " + status;
    }

    private static List<Promise> with(Verdict verdict, List<Finding> findings) {
        return findings.stream()
                .filter(finding -> finding.verdict() == verdict)
                .map(Finding::promise)
                .toList();
    }

    private static List<Finding> check(String name, ContractViolation breach) throws Exception {
        ProviderType type = InstalledProviders.types().get(name);
        try (FakeProvider fake = FakeProvider.start(name)) {
            ProviderSettings usual = new TestAccount(type, fake.address(), fake.settings()).settings();
            // A fake lists at once.
            var atOnce = new ProviderContract.LookupPromise(
                    usual.contract().lookup().ways(), Duration.ZERO, 1, Duration.ZERO, 3);
            var settings = new ProviderSettings(
                    usual.baseUrl(),
                    usual.account(),
                    usual.contract().with(atOnce),
                    usual.webhookSecrets(),
                    usual.values());
            Stream.ofNullable(breach).forEach(fake::violate);
            fake.capture(fake.paymentId(1), 10_000, "EUR");
            // Only a webhook that never comes uses its time up.
            boolean waitsInVain =
                    breach == ContractViolation.SIGNS_WRONGLY || breach == ContractViolation.SENDS_NO_WEBHOOKS;
            var subject = new ProviderCheck.PaymentUnderTest(
                    name, fake.paymentId(1), "EUR", waitsInVain ? Duration.ofMillis(500) : Duration.ofMinutes(1));
            try (var listener = new WebhookListener(type.webhookReader(settings), 0)) {
                fake.sendWebhooksTo(listener.address());
                List<Finding> findings = new ProviderCheck(type.open(settings), subject, step -> {}).run(listener);
                System.out.println(name + " " + breach + ": " + findings);
                return findings;
            }
        }
    }
}
