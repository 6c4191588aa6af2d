package dev.refundfence.app.cli;

import dev.refundfence.app.check.Finding;
import dev.refundfence.app.check.ProviderCheck;
import dev.refundfence.app.check.ProviderCheck.PaymentUnderTest;
import dev.refundfence.app.check.WebhookListener;
import dev.refundfence.app.settings.ProviderProperties;
import dev.refundfence.app.settings.SettingsCheck;
import dev.refundfence.app.text.TextTables;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.ProviderType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests a provider with real refunds in a test account. It reads the application's settings, but needs no running application. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        description = "Makes two tiny test refunds to verify the provider's guarantees.",
        footer = {
            "Reads the same provider settings as serve, and rejects live accounts.",
            "Exits with status 1 if a guarantee is broken, or if the prerequisites or amounts could not be verified."
        })
final class ProviderCheckCommand extends PrintingCommand {

    @Command(
            name = "provider",
            mixinStandardHelpOptions = true,
            description = "Checks a provider against your own test account.",
            subcommands = ProviderCheckCommand.class)
    static final class ProviderGroup {}

    private static final int MAX_PORT = 65_535;

    @Parameters(paramLabel = "NAME", description = "The provider's configured name, such as stripe.")
    private String providerName;

    @Option(
            names = "--payment",
            required = true,
            paramLabel = "ID",
            description = "The provider's ID for a captured test payment.")
    private String payment;

    @Option(names = "--currency", paramLabel = "CODE", description = "The payment's currency. Required for Adyen.")
    private @Nullable String currency;

    @Option(
            names = "--listen",
            paramLabel = "PORT",
            description = "Receive webhooks on this local port. Required for Adyen.")
    private @Nullable Integer webhookPort;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "How long to wait for a refund or its webhook (default: ${DEFAULT-VALUE}).")
    private int waitSeconds = 25;

    @Override
    public Integer call() throws InterruptedException {
        ProviderProperties provider = loadProviderSettings();
        ProviderType type = provider.installedType();
        ProviderSettings settings = provider.settings();
        if (!type.isTest(settings)) {
            throw new IllegalArgumentException("this check makes refunds, so it requires a test account," + " but "
                    + providerName + " is not configured with one");
        }
        if (waitSeconds < 1) {
            throw new IllegalArgumentException("--wait must be at least 1");
        }
        ProviderGateway gateway = type.open(settings);
        try {
            gateway.requirePaymentId(payment);
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException("--payment " + malformed.getMessage(), malformed);
        }
        var subject = new PaymentUnderTest(providerName, payment, currency, Duration.ofSeconds(waitSeconds));
        printProgress("This makes two tiny refunds of %s, in the test account %s at %s."
                .formatted(payment, settings.account(), settings.baseUrl()));
        List<Finding> findings;
        try (WebhookListener listener = webhookListener(type, settings)) {
            findings = new ProviderCheck(gateway, subject, step -> printProgress("  " + step)).run(listener);
        }
        print(
                toJson(type, findings),
                () -> findings.forEach(finding -> out().printf(
                                "%-31s %-14s %s%n",
                                finding.promise().title(),
                                finding.verdict().word(),
                                TextTables.sanitize(finding.text()))));
        boolean failed = findings.stream().anyMatch(finding -> switch (finding.promise()) {
            case AMOUNTS, PREREQUISITES -> finding.verdict() != Finding.Verdict.KEPT;
            default -> finding.verdict() == Finding.Verdict.BROKEN;
        });
        return failed ? ExitStatus.FAILURE : ExitStatus.SUCCESS;
    }

    private ProviderProperties loadProviderSettings() {
        return SettingsCheck.bindProvider(SettingArguments.read(), providerName);
    }

    private @Nullable WebhookListener webhookListener(ProviderType type, ProviderSettings settings) {
        if (webhookPort == null) {
            return null;
        }
        if (webhookPort < 1
                || webhookPort > MAX_PORT
                || settings.webhookSecrets().isEmpty()) {
            throw new IllegalArgumentException(
                    "--listen requires a port from 1 to 65535, and the provider's webhook-secrets setting");
        }
        try {
            return new WebhookListener(type.webhookReader(settings), webhookPort);
        } catch (IOException taken) {
            throw new IllegalArgumentException(
                    "--listen requires a free port, but " + webhookPort + " is in use", taken);
        }
    }

    private static String toJson(ProviderType type, List<Finding> findings) {
        ObjectNode report = JsonMapper.shared().createObjectNode().put("type", type.name());
        ArrayNode items = report.putArray("findings");
        findings.forEach(finding -> items.addObject()
                .put("promise", finding.promise().name().toLowerCase(Locale.ROOT))
                .put("verdict", finding.verdict().name().toLowerCase(Locale.ROOT))
                .put("text", finding.text()));
        return report.toString();
    }
}
