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
        description = "Makes two tiny refunds of a test payment, and says which of the provider's promises hold.",
        footer = {
            "It takes the provider's settings as serve does, such as REFUNDS_PROVIDERS_MOLLIE_API_KEY,",
            "and rejects those of a live account. The output has no secret. Exit status 1 if a promise is broken,",
            "if the prerequisites are not shown to hold, or if no refund could be made."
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
            description = "The provider's id of a captured test payment.")
    private String payment;

    @Option(
            names = "--currency",
            paramLabel = "CODE",
            description = "Its currency, where the provider cannot be asked (Adyen).")
    private @Nullable String currency;

    @Option(
            names = "--listen",
            paramLabel = "PORT",
            description = "Take the webhooks on this port of 127.0.0.1, at any path. Adyen needs it.")
    private @Nullable Integer webhookPort;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "For a refund to show, and for its webhook (${DEFAULT-VALUE}).")
    private int waitSeconds = 25;

    @Override
    public Integer call() throws InterruptedException {
        ProviderProperties provider = loadProviderSettings();
        ProviderType type = provider.installedType();
        ProviderSettings settings = provider.settings();
        if (!type.isTest(settings)) {
            throw new IllegalArgumentException("the check makes refunds, and the settings of " + providerName
                    + " are not those of a test account");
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
                    "--listen needs a port from 1 to 65535, and the setting webhook-secrets");
        }
        try {
            return new WebhookListener(type.webhookReader(settings), webhookPort);
        } catch (IOException taken) {
            throw new IllegalArgumentException("--listen needs a free port, which " + webhookPort + " is not", taken);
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
