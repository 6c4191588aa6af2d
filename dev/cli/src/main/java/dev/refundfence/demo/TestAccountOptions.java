package dev.refundfence.demo;

import dev.refundfence.app.settings.InstalledProviders;
import dev.refundfence.app.settings.ProviderProperties;
import dev.refundfence.app.settings.SettingsCheck;
import dev.refundfence.core.Money;
import dev.refundfence.services.ProductionVariables;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import picocli.CommandLine.Option;

/** The options with which {@code up} uses a test account at a real provider in place of the ledger. */
final class TestAccountOptions {
    /** At these providers the key alone selects the account, so the setting {@code account} is only a label. */
    private static final Set<String> KEY_NAMES_THE_ACCOUNT = Set.of("stripe", "mollie");

    @Option(
            names = "--provider",
            required = true,
            paramLabel = "NAME",
            description = "Use your test account at this provider instead of the ledger.")
    private String provider;

    @Option(names = "--payment", paramLabel = "ID", description = "The provider's ID for a test payment to refund.")
    private @Nullable String payment;

    @Option(names = "--currency", paramLabel = "CODE", description = "The test payment's currency (default: EUR).")
    private String currency = "EUR";

    @Option(
            names = "--captured",
            paramLabel = "MINOR",
            description = "The test payment's amount in minor units, for Adyen.")
    private @Nullable Long capturedMinor;

    /**
     * Picks this provider's variables, and no others, from the environment. One with {@code TEST_} before its name wins.
     *
     * @throws IllegalArgumentException if they are invalid or may move real money, or {@code --payment} is malformed. It quotes no secret
     */
    Map<String, String> checkedSettings(Map<String, String> environment) {
        Set<String> known = new TreeSet<>(InstalledProviders.types().keySet());
        known.remove("ledger");
        if (!known.contains(provider)) {
            throw new IllegalArgumentException("--provider must be one of " + String.join(", ", known));
        }
        String prefix = "REFUNDS_PROVIDERS_" + provider.toUpperCase(Locale.ROOT) + "_";
        Map<String, String> variables = new HashMap<>(environment);
        variables.putAll(ProductionVariables.testSettingsIn(environment));
        variables.keySet().removeIf(name -> !name.startsWith(prefix));
        variables.put(prefix + "TYPE", provider);
        if (KEY_NAMES_THE_ACCOUNT.contains(provider)) {
            String key = variables.get(prefix + "API_KEY");
            if (key == null) {
                throw new IllegalArgumentException(prefix + "API_KEY is not set: export it with your test key");
            }
            // Matches the key, so that a live key is rejected below for being live, and not for its account.
            variables.putIfAbsent(prefix + "ACCOUNT", key.contains("test_") ? "local/test" : "local/live");
        }
        check(variables, prefix);
        return variables;
    }

    private void check(Map<String, String> variables, String prefix) {
        var source = new SystemEnvironmentPropertySource(
                StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, Map.copyOf(variables));
        String fix = "Set " + prefix + "* for a test account, as docs/providers/" + provider + ".md describes.";
        ProviderProperties bound;
        try {
            bound = SettingsCheck.bindProvider(new Binder(ConfigurationPropertySources.from(source)), provider);
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(invalid.getMessage() + "\n" + fix, invalid);
        }
        if (!bound.installedType().isTest(bound.settings())) {
            throw new IllegalArgumentException(
                    "up does not accept a live account, because the local stack is not safe for real money. " + fix);
        }
        if (payment != null) {
            try {
                bound.installedType().open(bound.settings()).requirePaymentId(payment);
            } catch (IllegalArgumentException malformed) {
                throw new IllegalArgumentException("--payment: " + malformed.getMessage(), malformed);
            }
        }
    }

    /** Shell commands that refund 100 minor units of the payment. They refer to the bearer key through its variable, and never print it. */
    String requestToPaste(Path callerScript) {
        var amount = new Money(100, currency);
        String id = Objects.requireNonNullElse(payment, "PAYMENT_ID");
        // The same at every start, so that pasting again pays nothing twice. Some providers' ids do not fit in a path.
        String name = provider + "-" + Integer.toHexString(id.hashCode());
        String captured = capturedMinor == null
                ? ""
                : ",\"captured_minor\":%s,\"currency\":\"%s\"".formatted(capturedMinor, currency);
        return """

                To refund %1$s of your test payment %2$s, paste this:

                    . '%3$s' &&
                    curl "$REFUND_FENCE_URL/v1/refunds" -H "Authorization: Bearer $REFUND_FENCE_BEARER_KEY" \\
                      -H 'Idempotency-Key: refund-%4$s' -H 'Content-Type: application/json' \\
                      -d '{"payment_id":"%4$s","amount_minor":%5$s,"currency":"%6$s",
                           "payment":{"provider":"%7$s","provider_payment_id":"%2$s"%8$s}}'

                Paste it again to see the outcome; it pays only once.
                """.formatted(
                        amount,
                        id,
                        callerScript.toString().replace("'", "'\\''"),
                        name,
                        amount.minor(),
                        currency,
                        provider,
                        captured);
    }
}
