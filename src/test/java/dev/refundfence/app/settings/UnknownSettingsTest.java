package dev.refundfence.app.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.support.SpringApplicationJsonEnvironmentPostProcessor;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

/** A setting is understood or rejected. Each test changes a configuration that starts. */
@Tag("slow")
class UnknownSettingsTest {

    private static final String SECRET = "hidden".repeat(6);

    private final Map<String, Object> variables = new HashMap<>(Map.of(
            "REFUNDS_DB_URL", "jdbc:mysql://db/refunds",
            "REFUNDS_DB_USER", "app",
            "REFUNDS_WORKFLOW_AUTHENTICATION", "namespace",
            "REFUNDS_DESK_SESSION_KEY", SECRET,
            "REFUNDS_CALLERS_SHOP_SECRETS_0", SECRET,
            "REFUNDS_PROVIDERS_STRIPE_API_KEY", "sk_test_hidden",
            "REFUNDS_PROVIDERS_STRIPE_ACCOUNT", "acct_1/test"));

    private final Map<String, Object> file = new HashMap<>(Map.of(
            "refunds.operators[0].name", "ann",
            "refunds.operators[0].password", "{noop}" + SECRET,
            "refunds.operators[0].roles", "viewer"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "refunds.approvals.above.EUR",
                "refunds.approval.EUR",
                "refunds.callers.shop.limit.EUR",
                "refunds.operators[0].caller",
                "refunds.db.check-evry",
                "refunds.sweep.every",
                "refunds.providers.stripe.contract.max-in-fligth",
                "refunds.providers.stripe.max-in-flight",
                "refunds.providers.stripe.reverse-transfers",
                "refunds.providers.stripe.webhook-secret",
                "refunds.plugins",
                "refund.approval.above.EUR",
                "approval.above.EUR",
                "REFUNDS_APPROVALS_ABOVE_EUR",
                "REFUNDS_CALLERS_SHOP_LIMIT_EUR",
                "REFUNDS_ALONE_PER_DAY_EUR",
                "REFUNDS_DB_PASWORD",
                "REFUNDS_PROVIDERS_STRIPE_SEND_REASONS",
                "REFUNDS_PROVIDERS_STRIPE_CONTRACT_MAXIN_FLIGHT",
                "REFUNDS_PLUGIN",
                "REFUND_APPROVAL_ABOVE_EUR",
                "REFUDNS_APPROVAL_ABOVE_EUR",
                "REFUMDS_PROVIDERS_STRIPE_REVERSE_TRANSFER",
                "REFUNDSAPPROVAL_ABOVE_EUR",
                "refunds-approval.above.EUR"
            })
    void misspelled_setting_is_rejected(String name) {
        set(name, SECRET);

        assertThat(errors()).containsExactly(name + " is not a setting (see docs/reference/settings.md)");
    }

    @Test
    void setting_a_limit_per_payment_without_a_daily_limit_is_an_error() {
        set("refunds.operators[0].roles", "reviewer");
        set("REFUNDS_ALONE_PERPAYMENT_EUR", "5000");
        assertThat(errors()).singleElement().asString().contains("must list the same currencies");

        set("refunds.alone.per-day.EUR", "-1");
        assertThat(errors()).singleElement().asString().startsWith("refunds.alone.per-day.EUR must be");

        set("refunds.alone.per-day.EUR", "20000");
        assertThat(errors()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "refunds.providers.stripe.contract.max-in-flight | 3600 | a duration with its unit",
                "refunds.providers.stripe.contract.polling | 5s,60 | a duration with its unit",
                "refunds.providers.stripe.contract.polling[0] | 60 | a duration with its unit",
                "REFUNDS_LEASE | ${UNSET:30} | a duration with its unit",
                "REFUNDS_APPROVAL_ABOVE_EUR | '' | a whole number",
                "REFUNDS_APPROVAL_ABOVE | 5000 | a group of settings",
                "REFUNDS_DB | hidden | is not a setting",
                "REFUNDS_DB_PORT | 3306 | is not a setting",
                "REFUNDS_CALLERS_SHOP_SECRETS_0 | ${A_LONG_NAME_FOR_THE_SECRET_OF_THE_SHOP} | that is not set",
                "REFUNDS_PROVIDERS_STRIPE_WEBHOOK_SECRETS_1 | hidden | without gaps",
                "REFUNDS_PROVIDERS_STRIPE_HASH_KEY | hidden | is not a setting",
                "REFUNDS_PROVIDERS_STRIPPE_API_KEY | hidden | type must be one of",
                "refunds.desk.dashboards.strpe | https://hidden | may contain only [stripe]",
                "refunds.operators[0].callers | shpo | may contain only [shop]",
                "refunds.operators[0].callers | '' | is empty",
                "refunds.db.migration-password-file | pom.xml | must not be readable",
                "refunds.db.password:hidden | x | refunds.db.password is ignored"
            })
    void ambiguous_value_such_as_duration_without_unit_is_rejected(String name, String value, String error) {
        set(name, value);

        assertThat(errors()).singleElement().asString().contains(error).doesNotContain("hidden");
    }

    @Test
    void all_yaml_errors_are_reported_together() throws IOException {
        String yaml = """
                refunds:
                  approvals.above.EUR: 5000
                  review:
                  sweepEvery: 0s
                  callers:
                    shop:
                      limit: {EUR: 5000}
                  providers.stripe.contract.max-in-flight: 3600
                """;
        var loader = new YamlPropertySourceLoader();
        var resource = new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8));
        StandardEnvironment environment = environment();
        environment.getPropertySources().addLast(loader.load("yaml", resource).getFirst());

        assertThat(SettingsCheck.validate(SettingsCheck.settingsOf(environment)))
                .map(error -> error.substring(0, error.indexOf(' ')))
                .containsExactlyInAnyOrder(
                        "refunds.approvals.above.EUR",
                        "refunds.sweep-every",
                        "refunds.callers.shop.limit.EUR",
                        "refunds.providers.stripe.contract.max-in-flight");
    }

    @Test
    void each_setting_in_json_environment_variable_is_validated() {
        set("SPRING_APPLICATION_JSON", "{\"refunds\": {\"sweepEvery\": \"9s\", \"leese\": \"9s\"}}");
        StandardEnvironment environment = environment();
        new SpringApplicationJsonEnvironmentPostProcessor()
                .postProcessEnvironment(environment, new SpringApplication());

        assertThat(SettingsCheck.validate(SettingsCheck.settingsOf(environment)))
                .containsExactly("refunds.leese is not a setting (see docs/reference/settings.md)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "REFUNDS",
                "REFUNDS_DB",
                "REFUND_DB",
                "REFUNDS_TEMPORAL",
                "REFUNDS_PROVIDERS",
                "REFUNDS_CALLERS_SHOP"
            })
    void environment_variables_injected_by_kubernetes_are_not_mistaken_for_settings(String service) {
        variables.putAll(Map.of(
                service + "_SERVICE_HOST", "10.0.0.7",
                service + "_SERVICE_PORT", "8080",
                service + "_SERVICE_PORT_HTTP", "8080",
                service + "_PORT", "tcp://10.0.0.7:8080",
                service + "_PORT_8080_TCP", "tcp://10.0.0.7:8080",
                service + "_PORT_8080_TCP_PROTO", "tcp",
                service + "_PORT_8080_TCP_PORT", "8080",
                service + "_PORT_8080_TCP_ADDR", "10.0.0.7"));
        set("REFUNDS_DB_URL", "jdbc:mysql://${" + service + "_SERVICE_HOST}/refunds");

        assertThat(errors()).isEmpty();
        RefundsProperties bound = settings().bindOrCreate("refunds", RefundsProperties.class);
        assertThat(bound.providers()).containsOnlyKeys("stripe");
        assertThat(bound.db().url()).isEqualTo("jdbc:mysql://10.0.0.7/refunds");
    }

    @Test
    void legitimate_settings_are_not_reported_as_unknown() {
        set("refunds.db.user", "overridden");
        set("refunds.callers.shop.secrets[0]", "overridden");
        set("refunds.callers.shop.secrets[1]", "overridden");
        set("refunds.providers.stripe.apiKey", "overridden");
        set("refunds.lease", "${REFUNDS_OUR_LEASE}");
        set("REFUNDS_OUR_LEASE", "20s");
        set("refunds.providers.gone.enabled", "false");
        set("refunds.providers.gone.token", SECRET);
        List.of("URL", "CALLER", "SECRET", "OPERATOR", "OPERATOR_PASSWORD", "DB_MIGRATION_USER", "DB_USER_HOSTS")
                .forEach(name -> set("REFUNDS_" + name, "any"));
        List.of("URL", "CALLER", "SECRET", "BEARER_KEY").forEach(name -> set("REFUND_FENCE_" + name, "any"));
        List.of("REFUND_BATCH_SIZE", "LEDGER_DB_URL", "FRONTEND_DB_URL", "DB_URL")
                .forEach(name -> set(name, "of another program"));

        assertThat(errors()).isEmpty();
    }

    private void set(String name, String value) {
        (Character.isUpperCase(name.charAt(0)) ? variables : file).put(name, value);
    }

    private List<String> errors() {
        return SettingsCheck.validate(settings());
    }

    private Binder settings() {
        return SettingsCheck.settingsOf(environment());
    }

    private StandardEnvironment environment() {
        var environment = new StandardEnvironment();
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));
        environment.getPropertySources().addLast(new MapPropertySource("file", file));
        return environment;
    }
}
