package dev.refundfence.app.cli;

import static dev.refundfence.app.cli.ApiClient.encode;

import dev.refundfence.app.text.TextTables;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/**
 * Base of {@code pause}, {@code resume} and {@code rate-limit}. Each changes a provider's controls (whether sending refunds to it is paused
 * and how many requests a second it gets), and then prints them.
 */
abstract class ProviderControlsCommand extends PrintingCommand {

    @Parameters(index = "0", paramLabel = "PROVIDER", description = "The provider's configured name.")
    private String provider;

    /** The fields to send to the operator API; empty to only show the current controls. */
    abstract Map<String, Object> changedControls();

    /** Sends the change to the operator API, and returns the provider's new controls. */
    JsonNode update(ApiClient api, String path, Map<String, Object> changedControls) {
        return api.put(path, changedControls);
    }

    @Override
    public Integer call() {
        Map<String, Object> changedControls = changedControls();
        String path = "/providers/" + encode(provider);
        ApiClient api = ApiClient.forOperator();
        JsonNode controls = changedControls.isEmpty() ? api.get(path) : update(api, path, changedControls);
        return print(controls, () -> TextTables.printFields(out(), controls));
    }

    @Command(
            name = "pause",
            mixinStandardHelpOptions = true,
            description =
                    "Stops sending refunds to a provider, on all instances. Lookups and calls in flight continue.")
    static final class Pause extends ProviderControlsCommand {

        @Option(names = "--reason", required = true, description = "Saved in the audit log.")
        private String reason;

        @Override
        Map<String, Object> changedControls() {
            return Map.of("sends_paused", true, "reason", reason);
        }
    }

    @Command(
            name = "resume",
            mixinStandardHelpOptions = true,
            description = "Resumes sending refunds to a paused provider.")
    static final class Resume extends ProviderControlsCommand {

        @Option(names = "--reason", required = true, description = "Saved in the audit log.")
        private String reason;

        @Override
        Map<String, Object> changedControls() {
            return Map.of("sends_paused", false, "reason", reason);
        }

        @Override
        JsonNode update(ApiClient api, String path, Map<String, Object> changedControls) {
            JsonNode current = api.get(path);
            Map<String, Object> body = new HashMap<>(changedControls);

            if (current.path("sends_paused").asBoolean()) {
                body.put("changed_at", current.path("changed_at").asString());
                printProgress("Ending this pause:");
                TextTables.printFields(spec.commandLine().getErr(), current);
                spec.commandLine().getErr().flush();
            }
            return api.put(path, body);
        }
    }

    @Command(
            name = "rate-limit",
            mixinStandardHelpOptions = true,
            description = "Sets or shows a provider's rate limit. All instances share the limit.",
            footer = "Short bursts can reach twice the limit.")
    static final class RateLimit extends ProviderControlsCommand {

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "N",
                description = "Requests per second. Omit to show the current limit.")
        private @Nullable Double requestsPerSecond;

        @Option(names = "--reason", description = "Saved in the audit log. Required with N.")
        private @Nullable String reason;

        @Override
        Map<String, Object> changedControls() {
            if (requestsPerSecond == null) {
                return Map.of();
            }
            if (reason == null) {
                throw new ParameterException(spec.commandLine(), "--reason is required to change the limit");
            }
            return Map.of("requests_per_second", requestsPerSecond, "reason", reason);
        }
    }
}
