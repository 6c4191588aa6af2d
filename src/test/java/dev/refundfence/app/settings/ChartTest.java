package dev.refundfence.app.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.refundfence.services.CondaForge;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Helm lints and renders the chart with the example's values. No Kubernetes runs it. */
@Tag("service")
class ChartTest {
    private static final String POD = "/spec/template/spec";
    private static final String CONTAINER = POD + "/containers/0";

    @TempDir
    private Path root;

    /** The output, with the status as its last line. */
    private static String helm(String command, String... more) throws IOException, InterruptedException {
        Path helm = CondaForge.HELM.find(Progress.to(System.out)).orElseGet(() -> abort("there is no helm"));
        List<String> line = new ArrayList<>(
                List.of("" + helm, command, "deploy/helm/refund-fence", "--values", "examples/helm-values.yaml"));
        line.addAll(List.of(more));
        Process process = new ProcessBuilder(line)
                .directory(Folders.home().toFile())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), UTF_8) + "\n# exit " + process.waitFor();
    }

    private static Map<String, JsonNode> rendered() throws IOException, InterruptedException {
        Map<String, JsonNode> byKind = new HashMap<>();
        for (Object document : new Yaml().loadAll(helm("template"))) {
            JsonNode object = JsonMapper.shared().valueToTree(document);
            byKind.put(object.path("kind").asString(), object);
        }
        return byKind;
    }

    @Test
    void chart_passes_the_linter_and_names_a_value_that_is_missing_or_unsafe() throws Exception {
        assertThat(helm("lint", "--strict")).endsWith("exit 0");
        assertThat(helm("template", "--set", "database.url="))
                .contains("database.url must be like")
                .endsWith("exit 1");
        assertThat(helm("template", "--set", "migration.secret=refunds")).contains("must differ");
    }

    @Test
    void pods_are_restricted_and_only_the_job_has_the_migration_password() throws Exception {
        Map<String, JsonNode> objects = rendered();

        assertThat(objects)
                .containsOnlyKeys("Job", "ConfigMap", "Deployment", "Service", "PodDisruptionBudget", "Ingress");
        assertThat(List.of(objects.get("Job"), objects.get("Deployment"))).allSatisfy(owner -> {
            assertThat(owner.at(POD + "/securityContext/runAsUser").asInt()).isEqualTo(10_001);
            assertThat(owner.at(CONTAINER + "/securityContext/readOnlyRootFilesystem")
                            .asBoolean())
                    .isTrue();
            assertThat(owner.at(CONTAINER + "/volumeMounts").findValuesAsString("mountPath"))
                    .contains("/tmp");
        });
        assertThat(objects.get("Job").findValuesAsString("secretName")).containsExactly("refunds-migration");
        assertThat(objects.get("Deployment").findValuesAsString("secretName")).containsExactly("refunds");
        assertThat(objects.get("Ingress").findValuesAsString("path")).containsExactly("/refunds");
    }

    @Test
    void application_takes_the_rendered_settings_and_secrets_as_echo_writes_them() throws Exception {
        Map<String, JsonNode> objects = rendered();
        String secret = "s".repeat(32);
        write(
                "etc/refunds/settings.yml",
                objects.get("ConfigMap").at("/data/settings.yml").asString());
        for (String key :
                List.of("refunds.db.password", "refunds.clients.shop.secrets", "refunds.providers.ledger.secret")) {
            write("run/secrets/refunds/" + key, secret + "\n");
        }
        write("run/secrets/refunds/password-of-ann", "{noop}" + secret + "\n");
        Map<String, Object> variables = new HashMap<>();
        objects.get("Deployment")
                .at(CONTAINER + "/env")
                .forEach(variable -> variables.put(
                        variable.path("name").asString(),
                        variable.path("value").asString().replaceAll(":/(?=etc|run)", ":" + root + "/")));
        var environment = new StandardEnvironment();
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));

        ConfigDataEnvironmentPostProcessor.applyTo(environment);

        assertThat(SettingsCheck.faults(Binder.get(environment))).isEmpty();
        RefundsProperties settings = Binder.get(environment).bindOrCreate("refunds", RefundsProperties.class);
        assertThat(settings.db().password()).isEqualTo(secret);
        assertThat(settings.clients().get("shop").secrets()).containsExactly(secret);
        assertThat(settings.clients().get("shop").limits()).containsEntry("EUR", 5_000_000L);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }
}
