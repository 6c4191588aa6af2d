package dev.refundfence.app.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.metrics.ProviderCallObserver;
import dev.refundfence.app.startup.ProcessingConfiguration;
import dev.refundfence.engine.dispatch.PermitBalances;
import dev.refundfence.http.webhook.Webhook;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ledger.LedgerContract;
import dev.refundfence.provider.stripe.StripeContract;
import dev.refundfence.services.Folders;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ClassPathResource;

/** The validation of the settings, and the documented defaults. */
class RefundsPropertiesTest {

    private static final String STRIPE = "refunds.providers.stripe.";

    private static final Map<String, String> WORKING = Map.of(
            "refunds.db.url",
            "jdbc:mysql://h:3306/refunds",
            "refunds.db.user",
            "app",
            "refunds.workflow-authentication",
            "namespace",
            "refunds.desk.session-key",
            "k".repeat(32),
            "refunds.providers.ledger.secret",
            "s".repeat(32));

    @Test
    void defaults_are_valid_and_match_documentation() {
        RefundsProperties properties = bind(Map.of());

        assertThat(properties.validate()).isEmpty();
        assertThat(properties.lease()).isEqualTo(Duration.ofSeconds(30));
        assertThat(properties.duplicateThresholdPercent()).isEqualTo(50);
        assertThat(properties.sweepEvery()).isEqualTo(Duration.ofSeconds(5));
        assertThat(properties.admissionTimeout()).isEqualTo(Duration.ofSeconds(15));
        assertThat(properties
                        .providers()
                        .get("ledger")
                        .settings()
                        .contract()
                        .httpLimits()
                        .readTimeout())
                .isEqualTo(Duration.ofSeconds(3));
        assertThat(properties.providers().get("ledger").account()).isEqualTo("default");
    }

    @Test
    void workflow_authentication_must_be_configured() {
        Map<String, String> settings = new HashMap<>(WORKING);
        settings.remove("refunds.workflow-authentication");

        assertThat(SettingsCheck.validate(new Binder(new MapConfigurationPropertySource(settings))))
                .singleElement()
                .asString()
                .startsWith("refunds.workflow-authentication is required")
                .contains("set namespace", "or signature");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "refunds.lease|0s",
                "refunds.db.request-timeout|1s",
                "refunds.db.url|mysql://h/refunds",
                "refunds.db.url|jdbc:mysql://h:3306",
                "refunds.db.url|jdbc:mysql://a:3306,b:3306/refunds",
                "refunds.db.url|jdbc:mysql:replication://a/refunds",
                "refunds.db.migration-password|any",
                "refunds.sweep-every|0s",
                "refunds.duplicate-threshold-percent|-1",
                "refunds.duplicate-threshold-percent|101",
                "refunds.admission-timeout|-1s",
                "refunds.providers.ledger.type|square",
                "refunds.providers.ledger.base-url|ledger:8090",
                "refunds.providers.ledger.settlement-format|excel",
                "refunds.providers.ledger.caller|Not A Caller",
                "refunds.providers.ledger.secret|too short",
                "refunds.providers.ledger.order-number-from|payment-id",
                "refunds.providers.ledger.send-reason|true",
                "refunds.providers.ledger.webhook-secrets|too short",
                "refunds.providers.ledger.connect-timeout|0s",
                "refunds.providers.ledger.read-timeout|0s",
                "refunds.providers.ledger.requests-per-second|0",
                "refunds.providers.ledger.contract.key-life|-1s",
                "refunds.providers.ledger.contract.visibility-delay|-1s",
                "refunds.providers.ledger.contract.not-found-times|0",
                "refunds.providers.ledger.contract.not-found-span|-1s",
                "refunds.providers.ledger.contract.max-requests-per-lookup|0",
                "refunds.providers.ledger.contract.polling|0s",
                "refunds.providers.ledger.contract.pending-for|-1s",
                "refunds.providers.ledger.contract.unknown-for|-1s",
                "refunds.providers.ledger.contract.max-in-flight|-1s",
                "refunds.signature-window|0s",
                "refunds.callers.shop.secrets|too short",
                "refunds.callers.shop.requests-per-second|0",
                "refunds.callers.shop.bearer-key-hashes|the key itself",
                "refunds.approval.above.EUR|-1",
                "refunds.approval.above.ERU|1",
                "refunds.callers.shop.events.url|ftp://shop/hook",
                "refunds.callers.shop.events.secret|too short",
            })
    void error_says_which_setting_is_invalid(String key, String value) {
        String setting = key.substring(key.lastIndexOf('.') + 1);
        assertThat(faults(Map.of(key, value)))
                .anySatisfy(fault -> assertThat(fault).contains(setting));
    }

    @ParameterizedTest
    @CsvSource(
            nullValues = "none",
            value = {
                "'',{noop}12345678901234567890123456789012,viewer,name",
                "ann lee,{noop}12345678901234567890123456789012,viewer,name",
                "ann,'',viewer,password",
                "ann,{noop},viewer,password",
                "ann,{noop}1234567890123456789012345678901,viewer,password",
                "ann,12345678901234567890123456789012,viewer,password",
                "ann,{bcrypt}$2a$04$12345678901234567890123456789012345678901234567890123,viewer,password",
                "ann,{noop}12345678901234567890123456789012,root,roles",
                "ann,{noop}12345678901234567890123456789012,'',roles",
                "ann,{bcrypt}$2a$12$12345678901234567890123456789012345678901234567890123,approver,none",
            })
    void rejects_guessable_operator_credentials(String name, String password, String roles, String fault) {
        String key = "refunds.operators[0].";
        List<String> faults = faults(Map.of(key + "name", name, key + "password", password, key + "roles", roles));

        if (fault == null) {
            assertThat(faults).isEmpty();
        } else {
            assertThat(faults).singleElement().asString().startsWith(key + fault);
        }
    }

    @Test
    void operator_names_are_case_insensitive() {
        String secret = "{noop}" + "s".repeat(32);
        assertThat(faults(Map.of(
                        "refunds.operators[0].name",
                        "ann",
                        "refunds.operators[0].password",
                        secret,
                        "refunds.operators[0].roles",
                        "viewer",
                        "refunds.operators[1].name",
                        "ANN",
                        "refunds.operators[1].password",
                        secret,
                        "refunds.operators[1].roles",
                        "viewer")))
                .singleElement()
                .asString()
                .contains("duplicate name");
    }

    @Test
    void stripe_requires_api_key_and_account_name() {
        assertThat(faults(Map.of(STRIPE + "type", "stripe", STRIPE + "webhook-secrets", "hidden")))
                .hasSize(3)
                .anySatisfy(fault -> assertThat(fault).startsWith(STRIPE + "api-key"))
                .anySatisfy(fault -> assertThat(fault).startsWith(STRIPE + "account"))
                .anySatisfy(fault ->
                        assertThat(fault).startsWith(STRIPE + "webhook-secrets").doesNotContain("hidden"));
        assertThat(faults(Map.of(STRIPE + "type", "stripe", STRIPE + "api-key", "pk_live_1", STRIPE + "account", "a")))
                .singleElement()
                .asString()
                .startsWith(STRIPE + "api-key")
                .doesNotContain("pk_live_1");
    }

    @Test
    void disabled_provider_is_not_validated() {
        assertThat(faults(Map.of(STRIPE + "enabled", "false", STRIPE + "api-key", "revoked")))
                .isEmpty();
    }

    @Test
    void environment_variables_in_stripe_guide_are_enough_to_configure_stripe() throws IOException {
        Map<String, Object> variables =
                new HashMap<>(Map.of("REFUNDS_DB_URL", "jdbc:mysql://h/refunds", "REFUNDS_DB_USER", "app"));
        variables.put("REFUNDS_WORKFLOW_AUTHENTICATION", "namespace");
        Pattern.compile("export (REFUNDS_PROVIDERS_\\w+)=(\\S+)")
                .matcher(Files.readString(Folders.home().resolve("docs/providers/stripe.md")))
                .results()
                .forEach(line -> variables.put(line.group(1), line.group(2).replace("…", "hidden".repeat(6))));
        RefundsProperties properties = new Binder(ConfigurationPropertySources.from(List.of(
                        new SystemEnvironmentPropertySource("systemEnvironment", variables),
                        new YamlPropertySourceLoader()
                                .load("defaults", new ClassPathResource("application.yml"))
                                .getFirst())))
                .bind("refunds", RefundsProperties.class)
                .get();

        assertThat(properties.validate()).isEmpty();
        assertThat(properties.toString()).contains("type=stripe").doesNotContain("hidden");
        ProviderGateway stripe = new ProcessingConfiguration()
                .providers(properties, new PermitBalances(), new ProviderCallObserver(ObservationRegistry.NOOP))
                .get("stripe");
        assertThat(stripe.account()).isEqualTo("acct_1A2b3C/test");
        assertThat(stripe.contract()).isEqualTo(StripeContract.DEFAULT);
    }

    @Test
    void rejects_stripe_test_key_for_live_account() {
        String stripe = "refunds.providers.stripe.";

        assertThat(faults(Map.of(
                        stripe + "type", "stripe",
                        stripe + "api-key", "rk_test_hidden",
                        stripe + "account", "acct_1/live")))
                .singleElement()
                .asString()
                .startsWith(stripe + "account");
    }

    @Test
    void all_errors_are_reported_together() {
        assertThat(faults(Map.of("refunds.lease", "0s", "refunds.sweep-every", "0s")))
                .hasSize(2);
    }

    @Test
    void outgoing_webhooks_require_url_and_secret() {
        String url = "refunds.callers.shop.events.url";
        String secret = "refunds.callers.shop.events.secret";
        Map<String, String> both = Map.of(url, "https://shop/hook?token=t", secret, "whsec_" + "c2Vj".repeat(8));

        assertThat(receiver(Map.of())).isEmpty();
        assertThat(receiver(Map.of(url, "", secret, ""))).isEmpty();
        assertThat(receiver(both)).isPresent();
        assertThat(faults(ofShop(Map.of(url, "https://shop/hook"))))
                .singleElement()
                .asString()
                .startsWith(secret);
        assertThat(faults(ofShop(Map.of(secret, both.get(secret)))))
                .singleElement()
                .asString()
                .startsWith(url);
        assertThat(bind(both).toString()).doesNotContain("token", "c2Vj");
    }

    private static Optional<Webhook> receiver(Map<String, String> changes) {
        assertThat(faults(ofShop(changes))).isEmpty();
        return bind(ofShop(changes)).callers().get("shop").events().toWebhook();
    }

    private static Map<String, String> ofShop(Map<String, String> changes) {
        Map<String, String> all = new HashMap<>(changes);
        all.put("refunds.callers.shop.secrets", "s".repeat(32));
        return all;
    }

    @Test
    void url_is_printed_without_credentials() {
        RefundsProperties.Db db = new RefundsProperties.Db(
                "jdbc:mysql://root:secret@h:3306/refunds?user=root&password=secret",
                "app",
                "secret",
                "owner",
                "secret",
                "",
                List.of(),
                Duration.ZERO,
                Duration.ZERO);

        assertThat(db.redactedUrl()).isEqualTo("jdbc:mysql://h:3306/refunds");
        assertThat(db.toString()).doesNotContain("secret");
    }

    @Test
    void settings_are_printed_without_their_secrets() {
        assertThat(bind(Map.of()).toString()).contains("type=ledger").doesNotContain("sss");
    }

    @ParameterizedTest
    @CsvSource({
        // With webhooks, the operator's own polling, the lookups of a refund that is pending for five days.
        "true, , 5",
        "false, , 22",
        "true, 12h, 10"
    })
    void polling_is_less_frequent_when_webhooks_are_configured(boolean webhooks, String polling, int expected) {
        Map<String, String> settings = new HashMap<>(Map.of("p.type", "stripe"));
        if (webhooks) {
            settings.put("p.webhook-secrets", "whsec_test");
        }
        if (polling != null) {
            settings.put("p.contract.polling", polling);
        }
        var limits = new Binder(new MapConfigurationPropertySource(settings))
                .bind("p", ProviderProperties.class)
                .get()
                .settings()
                .contract()
                .timeLimits();

        int lookups = 0;
        Duration next = limits.pendingPollDelay(Duration.ZERO);
        while (next.compareTo(Duration.ofDays(5)) <= 0) {
            lookups++;
            next = next.plus(limits.pendingPollDelay(next));
        }

        assertThat(lookups).isEqualTo(expected);
    }

    @Test
    void overriding_some_provider_settings_keeps_defaults_for_the_rest() {
        var usual = bind(Map.of()).providers().get("ledger").contract().applyTo(LedgerContract.DEFAULT);
        var agreed = bind(Map.of(
                        "refunds.providers.ledger.contract.key-life", "0s",
                        "refunds.providers.ledger.contract.polling", "7s,9s",
                        "refunds.providers.ledger.contract.webhook-is-proof", "true"))
                .providers()
                .get("ledger")
                .contract()
                .applyTo(LedgerContract.DEFAULT);

        assertThat(usual).isEqualTo(LedgerContract.DEFAULT);
        assertThat(agreed.key().life()).isZero();
        assertThat(agreed.timeLimits().polling()).containsExactly(Duration.ofSeconds(7), Duration.ofSeconds(9));
        assertThat(agreed.capabilities().webhookIsProof()).isTrue();
        assertThat(agreed.lookup()).isEqualTo(usual.lookup());
        assertThat(agreed.timeLimits().maxInFlight())
                .isEqualTo(usual.timeLimits().maxInFlight());
    }

    private static List<String> faults(Map<String, String> changes) {
        return SettingsCheck.validate(binder(changes));
    }

    private static RefundsProperties bind(Map<String, String> changes) {
        return binder(changes).bind("refunds", RefundsProperties.class).get();
    }

    private static Binder binder(Map<String, String> changes) {
        Map<String, String> settings = new HashMap<>(WORKING);
        settings.putAll(changes);
        return new Binder(new MapConfigurationPropertySource(settings));
    }

    @Test
    void rejects_negative_limit_or_invalid_currency() {
        String shop = "refunds.callers.shop.";
        assertThat(bind(Map.of(
                                shop + "secrets",
                                "s".repeat(32),
                                shop + "limits.eur",
                                "5",
                                shop + "limits.EURO",
                                "5",
                                shop + "limits.USD",
                                "-1"))
                        .validate())
                .map(fault -> fault.substring(0, fault.indexOf(' ')))
                .containsExactlyInAnyOrder(shop + "limits.EURO", shop + "limits.USD");
    }

    @ParameterizedTest
    @CsvSource({
        "refunds.lease, (REFUNDS_LEASE) must be a duration",
        "refunds.allow-plain-http-bearer-keys, true or false",
        "refunds.providers.ledger.requests-per-second, a number",
        "refunds.providers.ledger.base-url, https://",
        "refunds.providers.ledger.contract.polling, a duration",
        "refunds.providers.ledger.webhook-secrets[1], without gaps",
        "refunds.alone.per-day.eur, a whole number",
        "refunds.callers.shop, a group",
        "server.port, a whole number"
    })
    void value_of_the_wrong_type_is_not_printed_in_the_error(String key, String fix) {
        assertThat(faults(Map.of(key, "very soon", "refunds.admission-timeout", "later", "refunds.sweep-every", "0s")))
                .hasSize(3)
                .anySatisfy(fault -> assertThat(fault)
                        .startsWith(key.replace("[1]", ""))
                        .contains(fix)
                        .doesNotContain("soon"));
    }

    @Test
    void rejects_secret_containing_line_break() {
        assertThat(faults(Map.of("refunds.callers.shop.secrets[0]", "s".repeat(64) + "\n")))
                .anySatisfy(fault -> assertThat(fault)
                        .contains("REFUNDS_CALLERS_SHOP_SECRETS_0", "line break")
                        .doesNotContain("sss"));
    }

    @Test
    void temporary_folder_must_be_writable() {
        assertThat(faults(Map.of("java.io.tmpdir", "/no/such/folder")))
                .singleElement()
                .asString()
                .contains("/no/such/folder", "mount a volume");
    }

    @Test
    void rejects_url_as_temporal_address() {
        assertThat(faults(Map.of("spring.temporal.connection.target", "http://temporal:7233")))
                .singleElement()
                .asString()
                .startsWith("TEMPORAL_ADDRESS");
    }

    @ParameterizedTest
    @CsvSource({"3s, PT12S", "30s, PT93S"})
    void provider_call_may_take_longer_if_the_read_timeout_is_raised(String readTimeout, Duration longestCall) {
        Map<String, String> slow = Map.of("refunds.providers.ledger.read-timeout", readTimeout);

        assertThat(faults(slow)).isEmpty();
        assertThat(new ProcessingConfiguration()
                        .providers(bind(slow), new PermitBalances(), new ProviderCallObserver(ObservationRegistry.NOOP))
                        .contract("ledger")
                        .longestCallTimeout())
                .isEqualTo(longestCall);
    }

    @Test
    void password_mistakenly_put_in_database_host_is_not_printed() {
        assertThat(RefundsProperties.Db.redactedUrl("jdbc:mysql://(host=db,password=hidden)/refunds"))
                .contains("host=db")
                .doesNotContain("hidden");
    }
}
