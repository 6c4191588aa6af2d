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
 * @param type The adapter to use: a built-in type such as {@code stripe}, or one that you have added. The default is the provider's name.
 * @param enabled Whether this instance calls the provider. A disabled provider needs no other setting.
 * @param baseUrl The address of its API. The default is {@code http://127.0.0.1:8090} for the ledger, the test address
 *     for Adyen, and the live address for the others.
 * @param account The merchant account, mode and region that the payments were taken with. Every built-in type but the ledger requires it,
 *     in the form that its page in docs/providers gives.
 * @param webhookSecrets The secret that signs its webhooks, or two during a rotation: {@code whsec_…} at Stripe and the
 *     ledger, and the webhook's id at PayPal. Adyen requires it. Without one, {@code POST /webhooks/<name>} is rejected.
 * @param connectTimeout How long connecting may take. The default is its contract's.
 * @param readTimeout How long a call may take, from the first byte of the request to the last byte of the response. The
 *     default is its contract's.
 * @param requestsPerSecond The rate limit for all requests to the provider, across all instances. The default is its
 *     contract's.
 * @param settlementFormat The report that {@code ./refunds settlement} takes besides our own CSV format: {@code stripe}, {@code adyen},
 *     {@code paypal}, or one that you have added. The default is the one named like its type, if there is one.
 * @param settlementDelay How long after we record a refund as paid it may be absent from the provider's settlement files before it is
 *     reported as missing. Make it longer than the time between payouts.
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
            throw new IllegalArgumentException("base-url is not set: give the provider's API address");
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
                    + ", or the jar that brings it must be in the folder REFUNDS_PLUGINS");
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
