package dev.refundfence.app.settings;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.RefundLabels;
import dev.refundfence.provider.report.PlainReport;
import dev.refundfence.provider.report.ReportFormat;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

/**
 * The settings under {@code refunds.providers.<name>}. The provider's contract is our list of its guarantees and limits, and the ledger is
 * our own reference provider. Immutable. Call the other methods only if {@link #validate} finds no error.
 *
 * @param type The adapter to use, such as {@code stripe}. Defaults to the provider's name.
 * @param enabled whether this instance calls the provider
 * @param baseUrl The provider's API URL. Defaults to the test API for Adyen, {@code http://127.0.0.1:8090} for the ledger, and the live API
 *     for the others.
 * @param account The merchant account that took the payments, in the format shown on the provider's page. Required for every built-in type
 *     except the ledger.
 * @param webhookSecrets The webhook signing secret (for PayPal, the webhook ID), or two during a rotation. Without it, webhooks are
 *     rejected. Required for Adyen.
 * @param connectTimeout The connection timeout. The default depends on the provider.
 * @param readTimeout The timeout for a whole request and its response. The default depends on the provider.
 * @param requestsPerSecond The rate limit, shared by all instances. The default depends on the provider.
 * @param settlementFormat The format of the provider's settlement files, such as {@code stripe}. Defaults to the provider's type.
 * @param settlementDelay How long a refund can be absent from settlement files before it is reported as missing. Set it longer than your
 *     payout interval.
 * @param contract overrides for the provider's contract
 * @param values all of the provider's settings as text, including those that only its adapter knows; the empty name binds them from the
 *     provider's own prefix
 */
public record ProviderProperties(
        @DefaultValue("") String type,
        @DefaultValue("true") boolean enabled,
        @Nullable URI baseUrl,
        @DefaultValue(ProviderSettings.NO_ACCOUNT) String account,
        @DefaultValue List<String> webhookSecrets,
        @Nullable Duration connectTimeout,
        @Nullable Duration readTimeout,
        @Nullable Double requestsPerSecond,
        @Nullable String settlementFormat,
        @DefaultValue("7d") Duration settlementDelay,
        @DefaultValue ContractSettings contract,
        @Name("") @DefaultValue Map<String, String> values) {

    ProviderProperties withDefaultType(String name) {
        return new ProviderProperties(
                type.isEmpty() ? name : type,
                enabled,
                baseUrl,
                account,
                webhookSecrets,
                connectTimeout,
                readTimeout,
                requestsPerSecond,
                settlementFormat,
                settlementDelay,
                contract,
                values);
    }

    public ProviderType installedType() {
        return Objects.requireNonNull(InstalledProviders.types().get(type));
    }

    /**
     * The settings for the provider's adapter, with defaults and overrides applied. For an invalid value, throws an
     * {@link IllegalArgumentException} whose message begins with the key.
     */
    public ProviderSettings settings() {
        URI address = baseUrl == null ? installedType().defaultBaseUrl() : baseUrl;
        if (address == null) {
            throw new IllegalArgumentException("base-url is not set: set it to the provider's API URL");
        }
        ProviderContract usual = installedType().contract();
        var wire = new ProviderContract.HttpLimits(
                Objects.requireNonNullElse(connectTimeout, usual.httpLimits().connectTimeout()),
                Objects.requireNonNullElse(readTimeout, usual.httpLimits().readTimeout()),
                Objects.requireNonNullElse(requestsPerSecond, usual.httpLimits().requestsPerSecond()));
        ProviderContract agreed = contract.applyTo(usual.with(wire));
        if (webhookSecrets.isEmpty()) {
            agreed = agreed.with(agreed.timeLimits().withWebhookFallbackPolling(List.of()));
        }
        return new ProviderSettings(address, account, agreed, webhookSecrets, values);
    }

    /** The format of the provider's own settlement files; our own CSV format if it has none. */
    public ReportFormat reportFormat() {
        Map<String, ReportFormat> formats = InstalledProviders.formats();
        return Objects.requireNonNull(formats.getOrDefault(
                settlementFormat == null ? type : settlementFormat, formats.get(PlainReport.NAME)));
    }

    /** The validation errors. Each begins with a key relative to {@code refunds.providers.<name>}. */
    List<String> validate() {
        if (!InstalledProviders.types().containsKey(type)) {
            return List.of("type must be one of " + InstalledProviders.types().keySet()
                    + "; for a custom type, put its jar in the REFUNDS_PLUGINS folder");
        }
        List<String> errors = new ArrayList<>();
        if (settlementFormat != null && !InstalledProviders.formats().containsKey(settlementFormat)) {
            errors.add("settlement-format must be one of "
                    + InstalledProviders.formats().keySet());
        }
        if (settlementDelay.isNegative()) {
            errors.add("settlement-delay must not be negative, for example 7d");
        }
        try {
            ProviderSettings settings = settings();
            errors.addAll(installedType().validate(settings));
            errors.addAll(RefundLabels.validate(installedType(), settings));
            if (!webhookSecrets.isEmpty()) {
                SettingsValidator.addErrorIfUnparsable(
                        errors, "webhook-secrets", () -> installedType().webhookReader(settings));
            }
        } catch (IllegalArgumentException impossible) {
            errors.add(String.valueOf(impossible.getMessage()));
        }
        return errors;
    }

    @Override
    public String toString() {
        return "Provider[type=" + type + ", account=" + account + "]";
    }
}
